/** Followers whose predecessors' Jobs are deleted by the real CronJob and TTL controllers, under the chart's account and policies. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { AFTER_RESULT_ANNOTATION, NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { shardIndex } from '#core/reconcile/shard.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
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
  type RequestTest,
  SHARDS,
  type ShardedChart,
} from './world/sharded-chart.ts';

const CONTROLLERS = ['cronjob', 'job', 'ttl-after-finished', 'garbagecollector'];
const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'app:1' }] } };
const writesRecord: RequestTest = ({ method, path }) =>
  method === 'PATCH' && path.endsWith('/migrate/status');

let server: ApiServer;
let chart: ShardedChart;

const now = (): Instant => instant(Math.floor(Date.now() / 1000));
const shardOf = (name: string): number =>
  shardIndex({ metadata: { name, namespace: NAMESPACE } }, SHARDS.length);
const minuteOf = (slot: number): number => new Date(slot * 1000).getUTCMinutes();
const dailyAt = (slot: number): string => `${minuteOf(slot)} ${new Date(slot * 1000).getUTCHours()} * * *`;

/**
 * Kubernetes runs `backup` and `sync` in two consecutive minutes. `migrate` needs the second run of `backup`, and
 * also has a calendar, whose record must stay. `report` needs the first run of `sync`.
 */
function schedulesAt(early: number, late: number) {
  const jobTemplate = (extra = {}) => ({ spec: { backoffLimit: 0, template, ...extra } });
  const predecessor = { cron: `${minuteOf(early)},${minuteOf(late)} * * * *`, native: true };
  const concurrencyPolicy = 'Forbid';
  const members = [
    {
      ...predecessor,
      name: 'backup',
      spec: { concurrencyPolicy, jobTemplate: jobTemplate({ ttlSecondsAfterFinished: 10 }) },
    },
    {
      ...predecessor,
      name: 'sync',
      spec: { concurrencyPolicy, jobTemplate: jobTemplate(), successfulJobsHistoryLimit: 0 },
    },
    {
      name: 'migrate',
      cron: dailyAt(late),
      annotations: { after: 'backup', cron: dailyAt(late) },
      spec: { jobTemplate: jobTemplate() },
    },
    {
      name: 'report',
      cron: dailyAt(early),
      annotations: { after: 'sync' },
      spec: { jobTemplate: jobTemplate() },
    },
  ];
  const ungrouped = members.map((one) => ({ ...one, group: '' }));
  return memberObjects(ungrouped, NAMESPACE);
}

async function jobsOf(name: string): Promise<string[]> {
  const names = (await listAll(server, JOB, NAMESPACE)).map(({ metadata }) => metadata.name);
  return names.filter((one) => one.startsWith(`${name}-`));
}

function untilJobsAre(name: string, slots: readonly number[]) {
  const expected = slots.map((slot) => `${name}-${slot / 60}`).join();
  const isSo = async () => (await jobsOf(name)).join() === expected || undefined;
  return until(`the Jobs of ${name} are [${expected}]`, isSo, 120_000);
}

/** The server has no kubelet, so pods end only here. */
async function endPod(prefix: string, phase: 'Succeeded' | 'Failed'): Promise<void> {
  const { metadata } = await until(
    `${prefix} has a pod`,
    async () =>
      (await listAll(server, POD, NAMESPACE)).find(
        (pod) => pod.metadata.name.startsWith(prefix) && pod.status.phase === 'Pending',
      ),
    60_000,
  );
  await patchStatus(server, { type: POD, ...metadata }, { phase });
}

async function cronJob(name: string) {
  return (await listAll(server, CRON_JOB, NAMESPACE)).find(({ metadata }) => metadata.name === name);
}

async function ticks(): Promise<void> {
  await Promise.all(SHARDS.map((shard) => chart.command(now(), 'reconcile', ...shard)));
}

/** The first run succeeds after the second slot, and the second run fails. The TTL controller deletes both. */
async function failNeededBackup(early: number, late: number): Promise<void> {
  await chart.killedTick(now(), shardOf('migrate'), writesRecord, faults.hang);
  await ticks();
  await endPod(`backup-${early / 60}`, 'Succeeded');
  await endPod(`backup-${late / 60}`, 'Failed');
  await untilJobsAre('backup', []);
  const { status } = await cronJob('backup');
  expect(Date.parse(status.lastSuccessfulTime) / 1000).toBeGreaterThanOrEqual(late);
  expect(Date.parse(status.lastScheduleTime) / 1000).toBe(late);

  await chart.killedTick(now(), shardOf('migrate'), writesRecord, faults.hangAfter);
  await ticks();
  expect(await jobsOf('migrate')).toEqual([]);
  expect((await cronJob('migrate')).metadata.annotations).toMatchObject({
    [AFTER_RESULT_ANNOTATION]: expect.stringMatching(/ ignored 20/),
    [NEXT_SLOT_ANNOTATION]: expect.any(String),
  });
}

/** No tick ever sees a successful Job of `sync`, and one is always unfinished. */
async function keepSyncBusy(early: number, late: number): Promise<void> {
  expect(await jobsOf('report')).toEqual([]);
  await endPod(`sync-${early / 60}`, 'Succeeded');
  await untilJobsAre('sync', [late]);
  await chart.killedTick(now(), shardOf('report'), createsRun, faults.hangAfter);
  await ticks();
  expect(await jobsOf('report')).toEqual([`report-${early / 60}`]);
}

async function repairBackup(late: number): Promise<void> {
  const [, , , ignoredUpTo] = (await cronJob('migrate')).metadata.annotations[AFTER_RESULT_ANNOTATION].split(
    ' ',
  );
  await until(
    'the ignored time has passed',
    () => Date.now() > Date.parse(ignoredUpTo) + 1000 || undefined,
    60_000,
  );
  const access = ['-n', NAMESPACE, '--kubeconfig', server.kubeconfig];
  const { code, stderr } = await runInProcess(['run', 'cronjob/backup', ...access]);
  expect(code, stderr).toBe(0);
  await endPod('backup-', 'Succeeded');
  await untilJobsAre('backup', []);
  await ticks();
  expect(await jobsOf('migrate')).toEqual([`migrate-${late / 60}`]);
}

function define() {
  beforeAll(async () => {
    server = await sharedServer();
    chart = await installShardedChart(server, CONTROLLERS);
  }, 300_000);
  afterAll(() => chart?.proxy.close());

  test(
    'a slow earlier success releases no follower once its Job is deleted, and a busy predecessor releases its follower, despite killed ticks',
    async () => {
      // The margin lets the schedules be created before their slot.
      const early = Math.ceil((now() + 15) / 60) * 60;
      const late = early + 60;
      await chart.createSchedules(schedulesAt(early, late));
      await untilJobsAre('backup', [early]);
      await untilJobsAre('sync', [early]);
      await ticks();
      await until('the second slot has come', () => now() >= late || undefined, 120_000);

      await failNeededBackup(early, late);
      await keepSyncBusy(early, late);
      await repairBackup(late);
    },
    600_000 * TIMEOUT_FACTOR,
  );
}

describe.skipIf(!HELM)('with helm', () => {
  describeOnServer('minutehand.dev/after-result', define, { also: ['kube-controller-manager'] });
});
