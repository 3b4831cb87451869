import { expect, test } from 'vitest';
import { WAS_BUSY } from '#health/history/stored-causes.ts';
import { withStuckRuns } from '#health/history/stuck-runs.ts';
import { plainCause } from '#kubernetes/pods/cause.ts';

const HOUR = 3600;
const SECRET = 'secret "bank" not found';
const slot = (hour: number, outcome: string, more = {}) => ({
  outcome,
  slot: hour * HOUR,
  last: hour * HOUR,
  count: 1,
  ...more,
});
const run = (hour: number, outcome: string, more = {}) =>
  slot(hour, outcome, { startedAt: hour * HOUR, ...more });
const busy = (hour: number) => slot(hour, 'skipped', { cause: WAS_BUSY });

/** Returns the outcomes and causes of an hourly job. */
function outcomes(before, records, hour: number, stuck = undefined) {
  const view = { now: hour * HOUR, next: (after) => after + HOUR, stuckRun: () => stuck };
  return withStuckRuns(before, records, view).map(({ outcome, cause }) =>
    [outcome, cause].filter(Boolean).join(': '),
  );
}

test.each([
  ['is not stuck', undefined, `skipped: ${WAS_BUSY}`],
  ['hangs', {}, 'missed: an earlier run was stuck'],
  ['cannot start', { cause: plainCause(SECRET) }, `missed: an earlier run was stuck: ${SECRET}`],
])(
  'the slots behind a run that %s get one outcome, and those behind an earlier overrun stay skipped',
  (_title, stuck, expected) => {
    const records = [run(1, 'succeeded'), busy(2), run(3, 'running'), busy(4), busy(5)];
    expect(outcomes(records, records, 5, stuck)).toEqual([
      'succeeded',
      `skipped: ${WAS_BUSY}`,
      'running',
      expected,
      expected,
    ]);
  },
);

test('the last slot behind a stuck run is missed, although that run has ended', () => {
  const records = [run(1, 'failed'), slot(2, 'missed', { cause: 'an earlier run was stuck' }), busy(3)];
  expect(outcomes(records, records, 4).at(-1)).toBe('missed: an earlier run was stuck');
});

test.each([
  ['for three hours', 3, 30, `succeeded: its run was stuck: ${SECRET}`],
  ['for 90 minutes', 1.5, 30, 'succeeded'],
  ['for three hours, while runs take two', 3, 2 * HOUR, 'succeeded'],
])(
  'a run that has a problem %s and then succeeds is recorded as expected',
  (_title, hours, usual, expected) => {
    const earlier = run(1, 'succeeded', { seconds: usual });
    const view = { now: (5 + hours) * HOUR, next: (after) => after + HOUR };
    const waiting = withStuckRuns([earlier], [earlier, run(5, 'running', { cause: SECRET })], view);
    const ready = withStuckRuns(waiting, [earlier, run(5, 'running')], view);
    expect(outcomes(ready, [earlier, run(5, 'succeeded', { seconds: hours * HOUR })], 9).at(-1)).toBe(
      expected,
    );
  },
);

test.each([
  [
    'after it has waited with a problem',
    [run(1, 'running', { cause: SECRET })],
    `missed: its run was stuck: ${SECRET}`,
  ],
  ['at once', [], 'skipped: superseded'],
])('a backup that is superseded %s is recorded as expected', (_title, before, expected) => {
  expect(outcomes(before, [slot(1, 'skipped', { cause: 'superseded' })], 2)).toEqual([expected]);
});
