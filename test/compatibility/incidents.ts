/** Incidents that a release has opened at PagerDuty. Any build can continue from its Leases. */
import assert from 'node:assert/strict';
import type { KubeObject } from '#core/object/object.ts';
import {
  DAY,
  every,
  HOUR,
  nativeCronJob,
  START,
  simulatedCluster,
} from '#test/app/reconcile/history/cluster.ts';

export interface IncidentRecording {
  readonly objects: readonly KubeObject[];
  /** The `dedup_key` of each open incident. */
  readonly keys: readonly string[];
}

const UPGRADE = START + DAY + 3 * HOUR;
const SINK = { name: 'pager', type: 'pagerduty', urlEnv: 'HOOK' };

/** Every run fails until the upgrade, and succeeds after it. Returns the events as `ACTION KEY`. */
async function runTicks(simulate: typeof simulatedCluster, objects: readonly KubeObject[], ticks: number[]) {
  const cluster = simulate(objects, {
    config: { notifications: { cluster: 'prod', sinks: [SINK] } },
    sinkUrl: '0123456789abcdef0123456789abcdef',
    fate: (_nth, _job, now) => ({ outcome: now < UPGRADE ? 'failed' : 'succeeded', seconds: 30 }),
  });
  await cluster.ticksAt(ticks);
  const events = cluster.pushed.map(({ body }) => JSON.parse(body));
  return { cluster, events: events.map((one) => `${one.event_action} ${one.dedup_key}`).sort() };
}

export async function eventsAfterUpgrade({ objects }: IncidentRecording): Promise<readonly string[]> {
  return (await runTicks(simulatedCluster, objects, every(HOUR, UPGRADE + 40, 4 * 24))).events;
}

export async function recordIncidents(simulate: typeof simulatedCluster): Promise<IncidentRecording> {
  const jobs = [nativeCronJob('hourly', '0 * * * *'), nativeCronJob('nightly', '0 0 * * *')];
  const { cluster, events } = await runTicks(simulate, jobs, every(HOUR, START + 40, 27));
  const keys = [...new Set(events)].map((one) => one.replace('trigger ', ''));
  assert.deepEqual(
    keys,
    jobs.map(({ metadata }) => `minutehand/prod/batch/CronJob/shop/${metadata.name}`),
  );
  return { objects: cluster.store.objects().filter(({ kind }) => kind !== 'Event'), keys };
}
