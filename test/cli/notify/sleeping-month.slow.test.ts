import { expect, test } from 'vitest';
import {
  DAY,
  every,
  HOUR,
  MINUTE,
  nativeCronJob,
  START,
  simulatedCluster,
  time,
} from '#test/app/reconcile/history/cluster.ts';
import { leaseInMemory } from '#test/support/lease-in-memory.ts';
import { IS_LONG } from '#test/support/test-length.ts';

const MORNING = 7 * HOUR;
const RUN_SECONDS = 150;
/** The minutes after the nodes have returned in which a tick runs. */
const TICKS = IS_LONG ? every(1, 0, 60) : [0, 1, 3, 15, 27, 39];

/** The tick's own pod gets a node first, so the first tick still finds this one unscheduled. */
function podOf({ metadata: { name, namespace, creationTimestamp } }, startedAt: number | undefined) {
  const labels = { 'batch.kubernetes.io/job-name': name };
  const unscheduled = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable' };
  const status = startedAt
    ? { phase: 'Running', startTime: time(startedAt) }
    : { phase: 'Pending', conditions: [unscheduled] };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace, creationTimestamp, labels }, status };
}

/**
 * Runs a nightly CronJob for a month, and returns the chat's headlines. From the second night on, a sleeping cluster has
 * no nodes until the morning, so neither the Job's pod nor a tick can run before then.
 */
async function month({ sleeps, failures = [], hang = undefined }) {
  const wakeOf = (night: number) => (sleeps && night > 1 ? MORNING : 0);
  const cluster = simulatedCluster([nativeCronJob('report', '0 0 * * *')], {
    config: { notifications: { sinks: [{ name: 'chat', type: 'slack', urlEnv: 'HOOK' }] } },
    openLease: leaseInMemory(),
    fate: (nth) => ({
      outcome: failures.includes(nth + 1) ? 'failed' : 'succeeded',
      seconds: nth + 1 === hang ? 9 * DAY : wakeOf(nth + 1) + RUN_SECONDS,
    }),
  });
  const headlines = [];
  for (let night = 1; night <= 30; night++) {
    const wake = START + night * DAY + wakeOf(night);
    // The ticks of the day are left out, so this one ends that gap before the slot.
    if (!sleeps) await cluster.tickAt(wake - MINUTE);
    cluster.advanceTo(wake);
    const isQuiet = !IS_LONG && night !== hang && !failures.includes(night);
    for (const minute of isQuiet ? TICKS.slice(0, 3) : TICKS) {
      cluster.store.put(podOf(cluster.runs.at(-1).object, minute === 0 ? undefined : wake));
      await cluster.tickAt(wake + minute * MINUTE + 5);
      // A cluster that does not sleep has gaps too, because the ticks of the day are left out.
      for (const { body } of cluster.pushed.splice(0).filter(({ body }) => body.includes('report`')))
        headlines.push(`${night}: ${/report` (is \w+|has been \w+|\w+)/.exec(body)?.[1]}`);
    }
  }
  return headlines;
}

const SCATTERED = [
  '2: is failing',
  '3: recovered',
  '7: is failing',
  '8: recovered',
  '12: is failing',
  '21: recovered',
];
const IN_A_ROW = ['5: is failing', '6: has been failing', '7: has been failing', '8: recovered'];

test.each([
  [{ sleeps: true }, []],
  [{ sleeps: false, failures: [2, 7, 12] }, SCATTERED],
  [{ sleeps: true, failures: [2, 7, 12] }, SCATTERED],
  [{ sleeps: false, failures: [5, 6, 7] }, IN_A_ROW],
  [{ sleeps: true, hang: 30 }, ['30: is stuck']],
])(
  'in a month with %j, the first hour of each day sends %j',
  { timeout: 1_200_000 },
  async (input, expected) => {
    expect(await month(input)).toEqual(expected);
  },
);
