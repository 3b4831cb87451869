import { expect, test } from 'vitest';
import { backupCorrections } from '#backups/retention/future-backups.ts';
import { formatInstant } from '#core/time/instant.ts';
import { AT, OTHER_DRIVER, PASSED, Series, TERMINATING } from '#test/backups/support/series.ts';
import { at } from '#test/support/given-tick.ts';

const NOW = at('2027-03-02T12:00:00Z');
const FUTURE = '2027-04-01T00:00:00Z';

test.each([
  ['has no creation time', ['03-02T03:00:01'], (s) => s],
  ['is followed by another', ['03-02T03:00:01', '03-02T03:00:02'], (s) => s.manual()],
  [
    'has a correct creation time',
    ['03-01T04:00:00'],
    (s) => s.patchNewest('metadata', { creationTimestamp: AT }),
  ],
  [
    'has a future creation time',
    ['03-02T03:00:01'],
    (s) => s.patchNewest('metadata', { creationTimestamp: FUTURE }),
  ],
  ['has a past date', ['03-01T04:00:00'], (s) => s.patchNewest('spec', { takenAt: AT })],
  ["is another Plan's", [], (s) => s.patchNewest('spec', { planRef: { name: 'wiki' } })],
  ["is another driver's", [], (s) => s.patchNewest('spec', OTHER_DRIVER)],
  ['is terminating', [], (s) => s.patchNewest('metadata', TERMINATING)],
  [
    'is marked for deletion',
    [],
    (s) => s.patchNewest('metadata', { annotations: { 'minutehand.dev/deleting': AT } }),
  ],
])("if the Backup of tomorrow's slot %s, the replacements have the times %j", (_title, times, change) => {
  const { plan, backups } = change(new Series().nights(3));
  const replacements = backupCorrections(plan, backups.toReversed(), NOW).flatMap(
    (one) => one.replacement ?? [],
  );
  expect(replacements.map(({ takenAt }) => formatInstant(takenAt))).toEqual(
    times.map((time) => `2027-${time}Z`),
  );
});

const TEST = ['verify-request', 'verification'];
const check = (fields) => ({
  'storage-check': JSON.stringify({ requestedAt: AT, from: AT, to: AT, ...fields }),
});

test.each([
  ['a past test and check', [], { ...PASSED, ...check() }],
  ['a future test request', TEST, { 'verify-request': FUTURE }],
  [
    'a future test result',
    TEST,
    { verification: JSON.stringify({ result: 'Passed', requestedAt: AT, completedAt: FUTURE }) },
  ],
  ['a future check request', ['storage-check'], check({ requestedAt: FUTURE })],
  ['a future check result', ['storage-check'], check({ completedAt: FUTURE })],
])('a Backup with %s loses the annotations %j', (_title, names, fields) => {
  const { plan, backups } = new Series().nights(1, fields);
  const [{ annotations }] = backupCorrections(plan, backups, NOW);
  expect(annotations).toEqual(names.map((name) => `minutehand.dev/${name}`));
});

const undated = (s) => s.nights(1).patchNewest('spec', { takenAt: undefined });

test.each([
  [
    'a Plan with a creation time',
    '03-01T04:00:01',
    (s) => s.patch(s.plan, 'metadata', { creationTimestamp: AT }),
  ],
  ['a Plan without one', '03-02T12:00:01', (s) => s],
  ['two Backups without a date', '03-02T12:00:01', (s) => undated(undated(s))],
])('after %s, a first Backup from the future gets the time %s', (_title, time, before) => {
  const { plan, backups } = before(new Series()).setTime(FUTURE).nights(1);
  const replacements = backupCorrections(plan, backups, NOW).flatMap((one) => one.replacement ?? []);
  expect(replacements.map(({ takenAt }) => formatInstant(takenAt))).toEqual([`2027-${time}Z`]);
});
