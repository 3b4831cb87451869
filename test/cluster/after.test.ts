/** Followers under the chart's roles, policies, Leases and history, on the real clock and with the real controllers. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { shardIndex } from '#core/reconcile/shard.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { faults } from '#test/support/fault-proxy.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { HELM } from '#test/support/helm.ts';
import { TIMEOUT_FACTOR } from '#test/support/test-length.ts';
import type { ApiServer } from './support/api-server.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { listAll, patchStatus } from './world/api.ts';
import { runInProcess } from './world/command-line.ts';
import {
  createsRun,
  installShardedChart,
  NAMESPACE,
  SHARDS,
  type ShardedChart,
} from './world/sharded-chart.ts';

const PREDECESSORS = { load: 'extract', report: 'load', migrate: 'plan/dump' };
const container = { name: 'main', image: 'app:1' };
const jobTemplate = {
  spec: { backoffLimit: 0, template: { spec: { restartPolicy: 'Never', containers: [container] } } },
};

let server: ApiServer;
let chart: ShardedChart;

const now = (): Instant => instant(Math.floor(Date.now() / 1000));
const shardOf = (name: string): number =>
  shardIndex({ metadata: { name, namespace: NAMESPACE } }, SHARDS.length);

/** All have the same daily time. Kubernetes runs `extract`, and `load` keeps no successful Job. */
function schedulesAt(slot: number) {
  const time = new Date(slot * 1000);
  const common = { cron: `${time.getUTCMinutes()} ${time.getUTCHours()} * * *`, group: '' };
  const followers = Object.entries(PREDECESSORS).map(([name, after]) => ({
    ...common,
    name,
    annotations: { after },
    spec: { jobTemplate, successfulJobsHistoryLimit: name === 'load' ? 0 : 3 },
  }));
  const predecessors = [
    { ...common, name: 'extract', native: true, spec: { jobTemplate } },
    { ...common, name: 'dump', plan: true },
  ];
  return memberObjects([...predecessors, ...followers], NAMESPACE);
}

async function unfinishedJobs() {
  const isEnd = ({ type }) => type === 'Complete' || type === 'Failed';
  return (await listAll(server, JOB, NAMESPACE)).filter(({ status }) => !status.conditions?.some(isEnd));
}

/** The schedules that have an unfinished Job. */
async function running(): Promise<string[]> {
  return (await unfinishedJobs()).map(({ metadata }) => metadata.name.split('-')[0]).sort();
}

/** The server has no kubelet, so pods end only here. */
function endJobs(phase: 'Succeeded' | 'Failed') {
  return until(
    'the Job controller has ended every Job',
    async () => {
      for (const { metadata, status } of await listAll(server, POD, NAMESPACE))
        if (status.phase === 'Pending') await patchStatus(server, { type: POD, ...metadata }, { phase });
      return (await unfinishedJobs()).length === 0 || undefined;
    },
    120_000,
  );
}

/** Two rounds, because a follower sees the end of a BackupJob only after the tick that has recorded it. */
async function shardedTicks(): Promise<void> {
  for (const _round of [1, 2])
    await Promise.all(SHARDS.map((shard) => chart.command(now(), 'reconcile', ...shard)));
}

async function runByHand(...argv: string[]): Promise<void> {
  const { code, stderr } = await runInProcess([
    'run',
    ...argv,
    '-n',
    NAMESPACE,
    '--kubeconfig',
    server.kubeconfig,
  ]);
  expect(code, stderr).toBe(0);
}

async function health() {
  const { schedules } = JSON.parse(await chart.command(now(), 'status', '-n', NAMESPACE, '-o', 'json'));
  return Object.fromEntries(schedules.map((one) => [one.name, one]));
}

async function failThePredecessors(slot: number): Promise<void> {
  await until('Kubernetes starts extract', async () => (await running()).length > 0 || undefined, 120_000);
  expect(now()).toBeGreaterThanOrEqual(slot);
  await chart.killedTick(now(), shardOf('dump'), createsRun, faults.hangAfter);
  await shardedTicks();
  expect(await running()).toEqual(['dump', 'extract']);

  await endJobs('Failed');
  await shardedTicks();
  expect(await running()).toEqual([]);
  expect(await health()).toMatchObject({
    extract: { health: 'failing', message: expect.stringContaining('CronJobs load and report wait for it') },
    dump: { health: 'failing', message: expect.stringContaining('CronJob migrate waits for it') },
  });
  const { schedules } = JSON.parse(await chart.command(now(), 'plan', '-n', NAMESPACE, '-o', 'json'));
  const held = schedules.filter(({ verdict }) => verdict.reason === 'AwaitsSuccess');
  expect(held.map(({ name }) => name)).toEqual(['load', 'migrate', 'report']);
}

async function repairTheChain(): Promise<void> {
  await runByHand('cronjob/extract', '--env', 'DRY_RUN=1');
  await endJobs('Succeeded');
  await shardedTicks();
  expect(await running()).toEqual([]);

  await runByHand('cronjob/extract');
  await endJobs('Succeeded');
  await chart.killedTick(now(), shardOf('load'), createsRun, faults.hangAfter);
  await shardedTicks();
  expect(await running()).toEqual(['load']);

  await endJobs('Succeeded');
  await chart.killedTick(now(), shardOf('report'), createsRun, faults.hang);
  // This tick deletes the Job of `load`, unless Kubernetes has, so that only the status has its success.
  await chart.command(now(), 'reconcile', ...SHARDS[shardOf('load')]);
  await chart.simultaneousTicks(now(), [...SHARDS, SHARDS[shardOf('report')]]);
  expect(await running()).toEqual(['report']);
  await endJobs('Succeeded');
}

async function repairTheBackup(): Promise<void> {
  await runByHand('plan/dump');
  await shardedTicks();
  expect(await running()).toEqual(['dump']);
  await endJobs('Succeeded');
  await shardedTicks();
  expect(await running()).toEqual(['migrate']);
  await endJobs('Succeeded');
}

function define() {
  beforeAll(async () => {
    server = await sharedServer();
    chart = await installShardedChart(server);
  }, 300_000);
  afterAll(() => chart?.proxy.close());

  test(
    'a chain of three and a follower of a Plan wait through a failure, and start once after its repair, despite killed and sharded ticks',
    async () => {
      expect([shardOf('extract'), shardOf('report')]).not.toContain(shardOf('load'));
      // The margin lets the schedules be created before their slot.
      const slot = Math.ceil((now() + 15) / 60) * 60;
      await chart.createSchedules(schedulesAt(slot));
      const audit = server.auditTail();
      await audit.next();

      await failThePredecessors(slot);
      await repairTheChain();
      await repairTheBackup();
      await shardedTicks();

      const creates = (await audit.next()).filter(
        ({ verb, objectRef, responseStatus }) =>
          verb === 'create' && objectRef?.resource === 'jobs' && responseStatus?.code === 201,
      );
      const ofFollowers = creates
        .map(({ objectRef }) => objectRef.name)
        .filter((name) => name.split('-')[0] in PREDECESSORS);
      expect(ofFollowers).toEqual(Object.keys(PREDECESSORS).map((name) => `${name}-${slot / 60}`));
      const rows = await health();
      expect(rows.extract.reason).toBe('Succeeded');
      for (const name of Object.keys(PREDECESSORS))
        expect(rows[name].history.slots, name).toMatchObject([{ outcome: 'succeeded' }]);
    },
    600_000 * TIMEOUT_FACTOR,
  );
}

describe.skipIf(!HELM)('with helm', () => {
  describeOnServer('minutehand.dev/after', define, { also: ['kube-controller-manager'] });
});
