import { expect, test } from 'vitest';
import { needsCompletedRunScan, outpacesSweep } from '#core/read-plan/recent-runs.ts';
import { at, tick } from '#test/support/given-tick.ts';
import { memberObjects } from '#test/support/group-members.ts';

function entryAt(time, fields) {
  const objects = memberObjects([{ name: 'a', cron: '0 * * * *', last: '02:00', ...fields }]);
  const [entry] = tick(`2027-03-02T${time}Z`, objects).entries.values();
  return entry;
}

test.each([
  ['02:59:59', {}, false],
  ['03:00:59', {}, false],
  ['03:01:00', {}, true],
  ['03:00:00', { last: '01:00' }, true],
  ['03:00:00', { run: { at: '03:00' } }, true],
  ['03:01:00', { run: { at: '02:00' } }, false],
])('at %s, an hourly schedule with %j needs its completed runs: %s', (time, fields, expected) => {
  expect(needsCompletedRunScan(entryAt(time, fields), at(`2027-03-02T${time}Z`))).toBe(expected);
});

test.each([
  ['0 * * * *', 1, false],
  ['0,59 * * * *', 1, true],
  ['0 * * * *', 0, true],
])(
  'the history of "%s" with a delete budget of %i outgrows hourly sweeps: %s',
  (cron, maxDeletes, expected) => {
    expect(outpacesSweep([entryAt('03:00:00', { cron })], { maxDeletes })).toBe(expected);
  },
);
