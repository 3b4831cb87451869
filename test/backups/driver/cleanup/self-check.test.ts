import { expect, test } from 'vitest';
import { checkExpiry } from '#backups/driver/cleanup/self-check.ts';
import { GROUP, inputOf } from '#test/backups/driver/support/given.ts';
import { FAILED, LOST, PASSED, Series, TERMINATING } from '#test/backups/support/series.ts';

const KEPT = 'a Backup that its retention keeps';
const UNKNOWN = 'a Backup that is not a Ready one of an existing Plan';
const NEWEST = 'the newest Backup';

function problemOfOldest({ backups, input }, count = 1) {
  return checkExpiry(backups.slice(0, count), input).get(backups[0]) ?? 'nothing';
}

test.each([
  ['latest=1', '2026-03-01T03:00', '2026-03-01T03:01', 'nothing'],
  ['latest=2', '2026-03-01T03:00', '2026-03-01T03:01', KEPT],
  ['hourly=2', '2026-03-01T03:00', '2026-03-01T03:59', 'nothing'],
  ['hourly=2', '2026-03-01T03:59', '2026-03-01T04:00', KEPT],
  ['daily=2', '2026-03-01T00:00', '2026-03-01T23:59', 'nothing'],
  ['daily=2', '2026-03-01T23:59', '2026-03-02T00:00', KEPT],
  ['daily=1', '2026-03-01T23:59', '2026-03-02T00:00', 'nothing'],
  ['weekly=2', '2026-03-02T00:00', '2026-03-08T23:59', 'nothing'],
  ['weekly=2', '2026-03-08T23:59', '2026-03-09T00:00', KEPT],
  ['monthly=2', '2026-03-01T00:00', '2026-03-31T23:59', 'nothing'],
  ['monthly=2', '2026-03-31T23:59', '2026-04-01T00:00', KEPT],
  ['yearly=2', '2026-01-01T00:00', '2026-12-31T23:59', 'nothing'],
  ['yearly=2', '2026-12-31T23:59', '2027-01-01T00:00', KEPT],
])('with %s and Backups of %s and %s, deleting the first reports %s', (retention, first, second, problem) => {
  const series = new Series({ retention });
  for (const time of [first, second]) series.nights(1).patchNewest('spec', { takenAt: `${time}:00Z` });
  expect(problemOfOldest(series)).toBe(problem);
});

test.each([
  [
    'a suspended Plan',
    'a Backup without an active retention',
    (s) => s.nights(2).annotate({ suspend: 'true' }),
  ],
  ['a later one that is deleted too', NEWEST, (s) => s.nights(2), 2],
  ['a later one of another application', NEWEST, (s) => s.nights(1).retarget({ name: 'new' }).nights(1)],
  ['a later one of another kind', NEWEST, (s) => s.nights(1).retarget({ kind: 'Deployment' }).nights(1)],
  [
    'a later one of another group',
    NEWEST,
    (s) => s.nights(1).retarget({ apiGroup: 'example.org' }).nights(1),
  ],
  [
    'a later one in another namespace',
    NEWEST,
    (s) => s.nights(2).patchNewest('metadata', { namespace: 'books' }),
  ],
  [
    'a later one of another Plan',
    NEWEST,
    (s) => s.nights(2).patchNewest('spec', { planRef: { name: 'weekly' } }),
  ],
  ['a later one that is terminating', NEWEST, (s) => s.nights(2).patchNewest('metadata', TERMINATING)],
  [
    'a passed and then a failed test',
    'the newest verified Backup',
    (s) => s.nights(1, PASSED).nights(1, FAILED),
  ],
  ['a later one that is lost', NEWEST, (s) => s.nights(1).nights(1, LOST)],
  ['no Plan', UNKNOWN, (s) => s.nights(2).patch(s.backups[0], 'spec', { planRef: undefined })],
  ['two lost ones', 'nothing', (s) => s.nights(2, LOST)],
  ['a failed test and a later lost one', 'nothing', (s) => s.nights(1, FAILED).nights(1, LOST)],
  ['one passed test', 'the newest verified Backup', (s) => s.nights(1, PASSED).nights(1)],
  ['two passed tests', 'nothing', (s) => s.nights(2, PASSED).nights(1)],
])('with %s, deleting the oldest Backup reports %s', (_title, problem, story, count = 1) => {
  expect(problemOfOldest(story(new Series({ retention: 'latest=1' })), count)).toBe(problem);
});

test('no Backup may be deleted if the others are unreadable', () => {
  const { backups, objects, time } = new Series({ retention: 'latest=1' }).nights(2);
  const input = inputOf({ objects, now: time, unreadable: [`${GROUP}/Backup`] });
  expect(problemOfOldest({ backups, input })).toBe(UNKNOWN);
});
