/** Alerts that a release has sent to a chat, and that are still open. Any build can continue from its Leases. */
import assert from 'node:assert/strict';
import type { KubeObject } from '#core/object/object.ts';
import {
  every,
  HOUR,
  MINUTE,
  nativeCronJob,
  START,
  simulatedCluster,
  time,
} from '#test/app/reconcile/history/cluster.ts';

/** The hours from the start at which each job fails before the upgrade. All but `nightly` are hourly. */
const FAILURES: Readonly<Record<string, readonly number[]>> = {
  'failed-once': [25],
  'failed-thrice': [23, 24, 25],
  intermittent: [22, 24],
  'failed-again': [21, 23, 25],
  nightly: [24],
};
export const JOBS: readonly string[] = Object.keys(FAILURES).sort();
const UPGRADE = START + 25 * HOUR + 50 * MINUTE;
const TICK = 5 * MINUTE;
const CONFIG = {
  notifications: { sinks: [{ name: 'ops', type: 'slack', urlEnv: 'HOOK' }], remindAfter: 'never' },
};

/** A job that a message names. */
export interface Mention {
  readonly at: string;
  readonly job: string;
  /** The message reports a recovery. */
  readonly isRecovery: boolean;
}

type Fails = (job: string, hour: number) => boolean;

/** Relies only on the names in a message, and on the word "recovered". */
async function runTicks(
  simulate: typeof simulatedCluster,
  objects: readonly KubeObject[],
  ticks: readonly number[],
  fails: Fails,
) {
  let now = START;
  const cluster = simulate(objects, {
    config: CONFIG,
    fate: (_nth, { metadata }) => {
      const hasFailed = fails(metadata.name, Math.floor((now - START) / HOUR));
      return { outcome: hasFailed ? 'failed' : 'succeeded', seconds: 30 };
    },
  });
  const sent: Mention[] = [];
  for (now of ticks) {
    await cluster.tickAt(now + 40);
    for (const { body } of cluster.pushed.splice(0)) {
      const news = body.replace(/Still open: .*/, '');
      const jobs = JOBS.filter((name) => news.includes(`shop/${name}`));
      sent.push(...jobs.map((job) => ({ at: time(now), job, isRecovery: /recovered/i.test(body) })));
    }
  }
  return { cluster, sent };
}

/** Runs until the nightly job has run again. Some jobs fail once more, and all other runs succeed. */
export async function mentionsAfterUpgrade(
  objects: readonly KubeObject[],
  failingAgain: readonly string[],
): Promise<readonly Mention[]> {
  const fails: Fails = (job, hour) => hour === 26 && failingAgain.includes(job);
  const ticks = [...every(TICK, UPGRADE + TICK, 37), ...every(HOUR / 2, START + 29 * HOUR, 41)];
  const { sent } = await runTicks(simulatedCluster, objects, ticks, fails);
  return sent;
}

/** Returns the objects that the release has left. */
export async function recordChatAlerts(simulate: typeof simulatedCluster): Promise<readonly KubeObject[]> {
  const jobs = JOBS.map((name) => nativeCronJob(name, name === 'nightly' ? '0 0 * * *' : '0 * * * *'));
  // By default, one failure of an hourly job waits for the next run.
  jobs.find(({ metadata }) => metadata.name === 'failed-once').metadata.annotations[
    'minutehand.dev/alert-after'
  ] = '35m';
  const fails: Fails = (job, hour) => FAILURES[job].includes(hour);
  const { cluster } = await runTicks(simulate, jobs, every(TICK, START, (UPGRADE - START) / TICK + 1), fails);
  const objects = cluster.store.objects().filter(({ kind }) => kind !== 'Event');

  const { metadata } = objects.find(({ metadata }) => metadata.name === 'minutehand-notifications');
  const [{ alerts }] = JSON.parse(metadata.annotations['minutehand.dev/notifications']).sinks;
  const stored = alerts.map(([id, _health, reason, _since, progress]) => `${id} ${reason} ${progress}`);
  const reasonOf = (job: string) => (job === 'intermittent' ? 'FailingIntermittently' : 'RunFailed');
  assert.deepEqual(
    stored.sort(),
    JOBS.map((job) => `batch/CronJob/shop/${job} ${reasonOf(job)} sent`),
  );
  return objects;
}
