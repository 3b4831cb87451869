import { expect, test } from 'vitest';
import { recoveredStatus } from '#backups/api/backup-status.ts';
import { backupsOfPlan } from '#backups/api/plan-backups.ts';
import { isScheduledBackup } from '#backups/api/scheduled-slot.ts';
import { OTHER_DRIVER, Series } from '#test/backups/support/series.ts';

const withoutStatus = (s, artifact) => s.nights(1, { artifact }).patchNewest('status', { phase: '' });

test.each([
  ['is Ready', 1, (s) => s.nights(1)],
  ['is of another driver', 0, (s) => s.nights(1).patchNewest('spec', OTHER_DRIVER)],
  ['is of an earlier application', 0, (s) => s.nights(1).retarget({ name: 'new' })],
  ['is of an application of another kind', 0, (s) => s.nights(1).retarget({ kind: 'Deployment' })],
  ['is of an application of another group', 0, (s) => s.nights(1).retarget({ apiGroup: 'example.org' })],
  ['is in another namespace', 0, (s) => s.nights(1).patchNewest('metadata', { namespace: 'books' })],
  ['is pending', 0, (s) => s.nights(1).patchNewest('status', { phase: 'Pending' })],
  ['has an unknown phase', 0, (s) => s.nights(1).patchNewest('status', { phase: 'Archived' })],
  ['has lost its phase and records an artifact', 1, (s) => withoutStatus(s, '{"uri":"s3://vault/a.dump"}')],
  ['has lost its phase and records that it has no artifact', 1, (s) => withoutStatus(s, '{}')],
  ['has lost its phase and has an invalid record', 0, (s) => withoutStatus(s, 'yes')],
])('a Plan whose Backup %s has %i to restore from', (_title, count, story) => {
  const { plan, input, now } = story(new Series());
  expect(backupsOfPlan(plan, input.referents, now)).toHaveLength(count);
});

test.each([
  [5 * 365 - 1, true],
  [5 * 365, false],
])(
  'a Backup that was taken %i days after the minute in its name is a scheduled one: %s',
  (days, expected) => {
    expect(
      isScheduledBackup({ key: { name: 'db-20270301' }, takenAt: 20_270_301 * 60 + days * 86_400 }),
    ).toBe(expected);
  },
);

test("another driver's Backup gets no status from an annotation", () => {
  expect(
    recoveredStatus(withoutStatus(new Series(), '{}').patchNewest('spec', OTHER_DRIVER).backups[0]),
  ).toBeUndefined();
});

test.each([
  ['a', 'b'],
  ['b', 'a'],
])('of the Backups %s and %s from one second, b counts as the newer', (first, second) => {
  const { plan, input, now } = new Series().add(first, {}).add(second, {});
  expect(backupsOfPlan(plan, input.referents, now).map(({ key }) => key.name)).toEqual(['b', 'a']);
});
