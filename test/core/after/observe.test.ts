import { expect, test } from 'vitest';
import { isWatched, observeResult } from '#core/after/observe.ts';
import { formatResult, isAfterResultChange, readResult } from '#core/after/result-record.ts';
import { FAILED, predecessorOf, SUCCEEDED, time } from './given.ts';

const SLOT = time('10 03:00');
const DELETES = { spec: { successfulJobsHistoryLimit: 0 } };
const EARLIER = { slot: '09 03:00' };

test.each([
  ['a success whose Job stays', { runs: [SUCCEEDED] }, undefined, undefined],
  [
    'a success whose Job will go',
    { ...DELETES, runs: [SUCCEEDED] },
    undefined,
    ['succeeded', time('10 03:10')],
  ],
  ['a recorded success', { ...DELETES, runs: [SUCCEEDED] }, '10 03:00, succeeded, 10 03:10', undefined],
  [
    'a success after an ignored one',
    { runs: [SUCCEEDED] },
    '10 03:00, ignored',
    ['succeeded', time('10 03:10')],
  ],
  ['a failure', { runs: [FAILED] }, undefined, undefined],
  ['a failure after a success', { runs: [FAILED], success: '09 03:10' }, undefined, undefined],
  ['an unfinished earlier run', { runs: [EARLIER] }, undefined, ['ignored', undefined]],
  [
    'an earlier run that succeeded late',
    { runs: [{ ...EARLIER, end: '10 03:05' }] },
    undefined,
    ['ignored', time('10 03:05')],
  ],
  ['an earlier run that is gone', {}, '10 03:00, ignored', ['ignored', time('10 03:30') + 30]],
  ['an ignored success', {}, '10 03:00, ignored, 10 03:06', ['ignored', time('10 03:06')]],
  [
    'a success before the failure',
    { runs: [FAILED], success: '10 03:05' },
    undefined,
    ['ignored', time('10 03:05')],
  ],
  [
    'a success since the tick began',
    { runs: [{ slot: '10 03:00' }], success: '10 03:30' },
    undefined,
    undefined,
  ],
])('a tick that sees %s writes the expected record', (_title, fields, record, expected) => {
  const seen = observeResult(predecessorOf(fields, '10 03:30', record).read(), SLOT, time('10 03:30'));
  expect(seen).toEqual(expected && { slot: SLOT, state: expected[0], at: expected[1] });
});

test('a predecessor is watched if its Jobs have a time to live', () => {
  const read = predecessorOf({}, '10 03:30').read();
  const withTtl = { ...read, schedule: { ...read.schedule, ttlSeconds: 600 } };
  expect([read, withTtl].map((one) => isWatched(one, SLOT))).toEqual([false, true]);
});

const PREDECESSOR = { metadata: { uid: 'a' } };
const readText = (text: string) =>
  readResult({ metadata: { annotations: { 'minutehand.dev/after-result': text } } }, PREDECESSOR);

test.each([
  'a 2027-03-10T03:00:00Z ignored',
  'a 2027-03-10T03:00:00Z ignored 2027-03-10T03:05:00Z',
  'a 2027-03-10T03:00:00Z succeeded 2027-03-10T03:05:00Z',
])('the record "%s" is read and written as it is', (text) => {
  expect(formatResult(readText(text), PREDECESSOR)).toBe(text);
});

test.each(['a', 'b 2027-03-10T03:00:00Z ignored', 'a 2027-03-10T03:00:00Z failed 2027-03-10T03:05:00Z'])(
  'the record "%s" counts as missing',
  (text) => expect(readText(text)).toBeUndefined(),
);

test.each([
  [{ verb: 'annotate', annotations: { 'minutehand.dev/after-result': 'a' } }, true],
  [{ verb: 'annotate', annotations: { 'minutehand.dev/after-result': 'a', other: 'b' } }, false],
  [{ verb: 'delete' }, false],
])('the change %j writes only the record: %s', (change, expected) => {
  expect(isAfterResultChange(change)).toBe(expected);
});
