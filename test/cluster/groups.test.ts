/** A concurrency group under the chart's roles, policies, Lease and history, with the real CronJob and Job controllers. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { shardIndex } from '#core/reconcile/shard.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { faults, type ProxiedRequest } from '#test/support/fault-proxy.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { HELM } from '#test/support/helm.ts';
import { IS_LONG, TIMEOUT_FACTOR } from '#test/support/test-length.ts';
import type { ApiServer } from './support/api-server.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { listAll, patchStatus } from './world/api.ts';
import {
  createsRun,
  installShardedChart,
  NAMESPACE,
  SHARDS,
  type ShardedChart,
} from './world/sharded-chart.ts';

/** Every member is due in every round, and one of them runs. */
const ROUND_SECONDS = 900;
const CRON = '*/15 * * * *';
const MEMBERS = [
  { name: 'import', cron: CRON, spec: { successfulJobsHistoryLimit: 0 } },
  { name: 'mail', cron: CRON, hidden: true, spec: { concurrencyPolicy: 'Replace' } },
  { name: 'report', cron: CRON, annotations: { cron: '0,30 * * * *; 15,45 * * * *' } },
  { name: 'dump', cron: CRON, plan: true, annotations: { except: '2020-01-01' } },
];

const GROUP_SHARD = shardIndex(memberObjects(MEMBERS, NAMESPACE)[0], SHARDS.length);

let server: ApiServer;
let chart: ShardedChart;

const list = (type, namespace = NAMESPACE) => listAll(server, type, namespace);

const writesHistory = ({ method, path }: ProxiedRequest) => method !== 'GET' && path.includes('-history-');

const DISRUPTIONS: readonly ((now: Instant) => Promise<void>)[] = [
  (now) => chart.killedTick(now, GROUP_SHARD, createsRun, faults.hangAfter),
  // Without the Lease, the two selectors would start different members.
  (now) =>
    chart.simultaneousTicks(
      now,
      ['shown=yes', 'shown=no'].map((selector) => [...SHARDS[GROUP_SHARD], '-l', selector]),
    ),
  (now) => chart.killedTick(now, GROUP_SHARD, createsRun, faults.hang),
  (now) => chart.simultaneousTicks(now, [...SHARDS, SHARDS[GROUP_SHARD]]),
  (now) => chart.killedTick(now, GROUP_SHARD, writesHistory, faults.hang),
];
/** In a long run, every member meets every disruption. */
const ROUNDS = DISRUPTIONS.length * (IS_LONG ? MEMBERS.length : 2);

/** A BackupJob and its Job count as one run. */
async function unfinishedRuns(): Promise<string[]> {
  const jobs = (await list(JOB)).filter(({ status }) => !status.completionTime);
  const backups = (await list(BACKUP_JOB)).filter(({ status }) => status?.phase !== 'Succeeded');
  return [...new Set([...jobs, ...backups].map(({ metadata }) => metadata.name.replace(/-backup$/, '')))];
}

/** The server has no kubelet, so runs end only here. */
function finishJobs() {
  return until(
    'the Job controller has completed every Job',
    async () => {
      for (const { metadata, status } of await list(POD))
        if (status.phase === 'Pending')
          await patchStatus(server, { type: POD, ...metadata }, { phase: 'Succeeded' });
      return (await list(JOB)).every(({ status }) => status.completionTime) || undefined;
    },
    60_000,
  );
}

/** Returns the name of the run that has had the turn. */
async function playRound(slot: number, disrupt: (now: Instant) => Promise<void>): Promise<string> {
  await disrupt(instant(slot + 5));
  await Promise.all(SHARDS.map((shard) => chart.command(slot + 30, 'reconcile', ...shard)));
  await chart.command(slot + 360, 'reconcile', ...SHARDS[GROUP_SHARD]);
  const runs = await unfinishedRuns();
  expect(runs).toHaveLength(1);
  await finishJobs();
  // This tick still finds the BackupJob unfinished, and ends it.
  if (runs[0].startsWith('dump')) await chart.command(slot + 420, 'reconcile', ...SHARDS[GROUP_SHARD]);
  return runs[0];
}

async function expectRecords(slots: readonly number[], runs: readonly string[]): Promise<void> {
  const status = await chart.command(
    slots.at(-1) + 480,
    'status',
    '--history',
    '-n',
    NAMESPACE,
    '-o',
    'json',
  );
  const { schedules } = JSON.parse(status);
  expect(schedules).toHaveLength(MEMBERS.length);
  for (const { name, history } of schedules)
    for (const slot of slots) {
      const time = formatInstant(instant(slot));
      const record = history.slots.find((one) => one.slot <= time && time <= (one.lastSlot ?? one.slot));
      const expected = runs.includes(`${name}-${slot / 60}`)
        ? { startedAt: expect.any(String) }
        : { outcome: 'skipped', cause: expect.stringContaining('had the concurrency group db') };
      expect(record, `${name} at ${time}`).toMatchObject(expected);
    }
}

function define() {
  beforeAll(async () => {
    server = await sharedServer();
    chart = await installShardedChart(server);
    await chart.createSchedules(memberObjects(MEMBERS, NAMESPACE));
  }, 300_000);
  afterAll(() => chart?.proxy.close());

  test(
    'three CronJobs and a Plan take turns through killed, overlapping and sharded ticks, and every slot has a record',
    async () => {
      const first = (Math.floor(Date.now() / 1000 / ROUND_SECONDS) + 1) * ROUND_SECONDS;
      const slots = Array.from({ length: ROUNDS }, (_, round) => first + round * ROUND_SECONDS);
      const audit = server.auditTail();
      await audit.next();
      const runs: string[] = [];
      for (const [round, slot] of slots.entries())
        runs.push(await playRound(slot, DISRUPTIONS[round % DISRUPTIONS.length]));

      const creates = (await audit.next()).filter(
        ({ verb, responseStatus }) => verb === 'create' && responseStatus?.code === 201,
      );
      const names = creates.flatMap(({ objectRef }) =>
        /^(backup)?jobs$/.test(objectRef.resource) ? objectRef.name : [],
      );
      expect(names.filter((name) => !name.endsWith('-backup'))).toEqual(runs);
      expect(new Set(names).size).toBe(names.length);
      expect(new Set(runs.map((run) => run.split('-')[0])).size).toBe(MEMBERS.length);
      await expectRecords(slots, runs);
    },
    900_000 * TIMEOUT_FACTOR,
  );
}

describe.skipIf(!HELM)('with helm', () => {
  describeOnServer('a concurrency group', define, { also: ['kube-controller-manager'] });
});
