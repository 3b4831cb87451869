import { expect, test } from 'vitest';
import { awaitsPredecessor } from '#core/after/hold.ts';
import { openPredecessors } from '#core/after/open-predecessors.ts';
import { sketchedObjects, timeOf } from '#test/support/followers.ts';
import { EXTRACT, FAILED, inputOf, LOAD, predecessorOf, SUCCEEDED, time } from './given.ts';

const YESTERDAY = { last: '09 03:00', success: '09 03:10' };
const BACKFILL = { slot: '03 03:00', start: '10 03:20', end: '10 03:30' };
const recorded = (slot: string) => ({ annotations: { 'next-slot': timeOf(slot) } });

test.each([
  ['a successful run', { runs: [SUCCEEDED] }, 'succeeded'],
  ['a running one', { runs: [{ slot: '10 03:00' }] }, 'running'],
  ['a failed one', { runs: [FAILED] }, 'failed'],
  [
    'a failed one and a later manual success',
    { runs: [FAILED, { manual: '10 03:20', end: '10 03:30' }] },
    'succeeded',
  ],
  [
    'a failed one and an earlier manual success',
    { runs: [FAILED, { manual: '10 02:50', end: '10 03:30' }] },
    'failed',
  ],
  ['a failed one and a backfill', { runs: [FAILED, BACKFILL], success: '10 03:30' }, 'failed'],
  ['a failed one and a later success in the status', { runs: [FAILED], success: '10 03:30' }, 'succeeded'],
  ['only a success in the status', { success: '10 03:10' }, 'succeeded'],
  ['only the success of a backfill', { runs: [BACKFILL], success: '10 03:30' }, 'unconfirmed'],
  ['a deleted run without a success', { success: '09 03:10' }, 'failed'],
  ['a pause', { ...YESTERDAY, annotations: { suspend: 'true' } }, 'suspended'],
  ['a holiday', { ...YESTERDAY, annotations: { except: '2027-03-10' } }, 'excluded'],
  ['a slot that has not started', YESTERDAY, 'due'],
  ['an older run that has just succeeded', { ...YESTERDAY, success: '10 03:30' }, 'due'],
  ['a creation after the slot', { created: '10 03:30', last: undefined }, 'skipped'],
  ['a lifted holiday', { ...YESTERDAY, ...recorded('11 03:00') }, 'skipped'],
  ['a Plan that has passed over the slot', { plan: true }, 'skipped'],
])('with %s, the needed slot is in the state %s', (_title, fields, state) => {
  const hold = predecessorOf(fields, '10 04:00').holdOf(time('10 04:00'));
  expect(hold?.needed).toEqual(state === 'succeeded' ? undefined : { slot: time('10 03:00'), state });
});

test.each([
  ['10 03:00, succeeded, 10 03:10', undefined, '10 04:00', '10 03:10'],
  ['09 03:00, succeeded, 09 03:10', undefined, '10 04:00', undefined],
  ['10 03:00, ignored', '10 03:20', '10 04:00', undefined],
  ['10 03:00, ignored, 10 03:20', '10 03:20', '10 04:00', undefined],
  ['10 03:00, ignored, 10 03:19', '10 03:20', '10 04:00', '10 03:20'],
  ['10 03:00, ignored', '10 03:20', '09 04:00', '10 03:20'],
  ['10 03:00, succeeded', undefined, '10 04:00', undefined],
])(
  'with the record "%s" and the success %s, the slot of %s is released at %s',
  (record, success, slot, released) => {
    expect(predecessorOf({ success }, '10 04:00', record).releasedAt(time(slot))).toBe(
      released && time(released),
    );
  },
);

test('a success that only the record rules out is unconfirmed', () => {
  const predecessor = predecessorOf({ runs: [FAILED], success: '10 03:20' }, '10 04:00', '10 03:00, ignored');
  expect(predecessor.holdOf(time('10 04:00')).needed.state).toBe('unconfirmed');
});

test('the earliest of several successes releases the follower', () => {
  const runs = [{ manual: '10 03:20', end: '10 03:30' }, SUCCEEDED];
  expect(predecessorOf({ runs }, '10 04:00').releasedAt(time('10 04:00'))).toBe(time('10 03:10'));
});

test.each([
  ['a success without a time', [SUCCEEDED], undefined, '10 03:00'],
  ['a failure without a time', [FAILED], '10 03:30', '10 03:30'],
  ['a manual success without times', [{ manual: '10 03:20', end: '10 03:30' }], undefined, undefined],
])('with %s, the follower is released at the expected time', (_title, runs, success, released) => {
  const [extract, run, load] = sketchedObjects([{ ...EXTRACT, runs, success }, LOAD]);
  const { creationTimestamp: _created, ...metadata } = run.metadata;
  const status = { conditions: run.status.conditions.map(({ type }) => ({ type, status: 'True' })) };
  const predecessor = openPredecessors(inputOf([extract, { ...run, metadata, status }, load], '10 04:00'))(
    load,
  );
  expect(predecessor.releasedAt(time('10 04:00'))).toBe(released && time(released));
});

test.each([
  ['is on time in the minute before its predecessor', '10 02:59', '11 02:59', '10 03:00', undefined],
  ['is late, and whose next slot needs a run that is due', '10 02:59', '11 02:59', '10 03:01', '10 03:00'],
  ['is late, and whose next slot needs a later run', '10 01:00', '11 01:00', '10 02:00', undefined],
  ['is late, and whose next slot needs the same run', '10 01:00', '10 02:30', '10 02:00', undefined],
])('a slot that %s (%s, then %s, at %s) is taken over at %s', (_title, slot, next, now, takeover) => {
  const hold = predecessorOf(YESTERDAY, now).holdOf(time(slot), time(next));
  expect(hold && { at: hold.takenOverAt }).toEqual(takeover && { at: time(takeover) });
});

test.each([
  ['is daily', {}, '10 03:00'],
  ['has an interval', { cron: '@every 2h' }, '10 03:00'],
  ['has no slots', { cron: '0 0 30 2 *' }, '10 04:00'],
  ['was moved after its run', { cron: '30 3 * * *', ...recorded('11 03:00') }, '10 03:00'],
  [
    'was moved after its run, and the second run excluded',
    { cron: '30 3 * * *', annotations: { except: '2027-03-10T00:00..2027-03-10' } },
    '10 03:00',
  ],
  ['was moved before its run', { cron: '30 3 * * *', last: '09 09:00', ...recorded('10 09:00') }, '10 03:30'],
  [
    'was moved long after its run',
    { cron: '30 3 * * *', last: '09 09:00', ...recorded('11 03:30') },
    '10 03:30',
  ],
  ['has got a further slot', { cron: '0,30 3 * * *', ...recorded('11 03:00') }, '10 03:30'],
])('if the predecessor %s, the slot of 04:00 needs the expected one', (_title, fields, needed) => {
  expect(predecessorOf(fields, '10 04:00').needed(time('10 04:00'))).toBe(time(needed));
});

test.each([
  [{ state: 'blocked', plan: { blocked: [{ reason: 'AwaitsSuccess' }] } }, true],
  [{ state: 'blocked', plan: { blocked: [{ reason: 'Excluded' }] } }, false],
  [{ state: 'waiting' }, false],
])('the decision %j awaits a predecessor: %s', (decision, expected) => {
  expect(awaitsPredecessor(decision)).toBe(expected);
});
