import { expect, test } from 'vitest';
import { futureAnchorOf, isFutureRun } from '#core/decide/future-anchor.ts';
import { runOf } from '#test/core/run/run-of.ts';
import { compiled } from '#test/core/slot/support/compiled.ts';

test.each([
  [{ slot: 300 }, false],
  [{ slot: 301 }, true],
  [{ slot: 0, finishedAt: 301 }, true],
])('at the time 0, a run with %j is from a wrong clock: %s', (times, expected) => {
  expect(isFutureRun(runOf('a', times), 0)).toBe(expected);
});

test.each([
  ['status', 300, undefined, undefined],
  ['status', 301, undefined, 301],
  ['now', 301, undefined, 301],
  ['creation', 9000, undefined, undefined],
  ['pin', 3900, undefined, undefined],
  ['pin', 3901, undefined, 3901],
  ['status', 0, 300, undefined],
  ['status', 0, 301, 301],
])(
  'at the time 0, an hourly schedule with the %s anchor %i and a run of %s wrongly skips up to %s',
  (anchorFrom, anchor, proved, expected) => {
    const entry = { schedule: { anchor, anchorFrom }, proved, decision: { timing: compiled('0 * * * *') } };
    expect(futureAnchorOf(entry, 0)).toBe(expected);
  },
);
