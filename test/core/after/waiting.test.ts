import { expect, test } from 'vitest';
import { waitingLookup } from '#core/after/waiting.ts';
import { openGroups } from '#core/group/group.ts';
import { keyOf } from '#core/object/key.ts';
import { sketchedObjects } from '#test/support/followers.ts';
import { EXTRACT, FAILED, inputOf, LOAD, SUCCEEDED } from './given.ts';

const BROKEN = { ...EXTRACT, runs: [FAILED] };
const REPORT = { name: 'report', cron: '0 5 * * *', after: 'load', last: '09 05:00' };
const member = (sketch) => ({ ...sketch, annotations: { 'concurrency-group': 'db' } });

test.each([
  ['a chain', [BROKEN, REPORT, LOAD], ['load', 'report']],
  ['a follower that is due', [BROKEN, { ...LOAD, cron: '20 3 * * *' }], ['load']],
  ['an invalid predecessor', [{ ...BROKEN, cron: 'soon' }, LOAD], ['load']],
  ['a released follower', [{ ...EXTRACT, runs: [SUCCEEDED] }, LOAD], []],
  ['a follower that needs a later run', [BROKEN, { ...LOAD, cron: '0 4 * * 0' }], []],
  ['a paused follower', [BROKEN, { ...LOAD, annotations: { suspend: 'true' } }], []],
  ['an invalid follower', [BROKEN, { ...LOAD, cron: 'soon' }], []],
  ['a follower that Kubernetes runs', [BROKEN, { ...LOAD, native: true }], []],
  ['a cycle', [{ ...BROKEN, after: 'load' }, LOAD], []],
  [
    'a group with a due, a later and a paused member',
    [
      member({ ...EXTRACT, runs: [{ slot: '10 03:00' }] }),
      member({ ...LOAD, cron: '20 3 * * *' }),
      member({ name: 'later', cron: '0 6 * * *', last: '09 06:00' }),
      { name: 'paused', cron: '10 3 * * *', annotations: { 'concurrency-group': 'db', suspend: 'true' } },
      REPORT,
    ],
    ['load', 'report'],
  ],
])('with %s, the expected schedules wait for the first one at 03:30', (_title, sketches, expected) => {
  const objects = sketchedObjects(sketches);
  const input = inputOf(objects, '10 03:30');
  const waiting = waitingLookup(input)(keyOf(objects[0]), openGroups(input)(objects[0]));
  expect(waiting.map(({ metadata }) => metadata.name)).toEqual(expected);
});
