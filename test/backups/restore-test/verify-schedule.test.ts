import { expect, test } from 'vitest';
import { ACTIVE_LABEL } from '#backups/api/annotations.ts';
import { backupsForTests } from '#backups/driver/stored/active-backups.ts';
import { groupBackups } from '#backups/driver/stored/backup-groups.ts';
import { restoreTestsOf } from '#backups/driver/stored/restore-test.ts';
import { inputOf } from '#test/backups/driver/support/given.ts';
import { AT, PASSED, Series } from '#test/backups/support/series.ts';

test.each([
  ['two untested Backups', ['2'], (s) => s.nights(2)],
  ['a tested newest Backup', [], (s) => s.nights(1).nights(1, PASSED)],
  ['a suspension', [], (s) => s.nights(2).annotate({ suspend: 'true' })],
  ['an unfinished test', ['1'], (s) => s.nights(1, { 'verify-request': AT }).nights(1)],
  [
    'a request for a Backup that is being deleted',
    ['2'],
    (s) => s.nights(1, { 'verify-request': AT, deleting: AT }).nights(1),
  ],
  ['a later undo Backup', ['1'], (s) => s.nights(1).undo()],
  [
    'a slot of its tests now',
    ['1'],
    (s) => s.nights(1, PASSED).annotate({ verify: '0 12 * * *' }).setTime('2027-03-01T12:00:00Z'),
  ],
  [
    'a slot of its tests in a second',
    [],
    (s) => s.nights(1, PASSED).annotate({ verify: '0 12 * * *' }).setTime('2027-03-01T11:59:59Z'),
  ],
])('a Plan with %s tests the Backups of the days %j', (_title, expected, story) => {
  const series = story(new Series({ verify: 'each' }));
  const input = inputOf({ objects: series.objects, now: series.time });
  const [group] = groupBackups(input);
  expect(restoreTestsOf(group, input).map(({ backup }) => series.label(backup.metadata.name))).toEqual(
    expected,
  );
});

test.each([
  ['is active', 1, (s) => s],
  ['has no label', 0, (s) => s.patchNewest('metadata', { labels: {} })],
  ['is of an earlier application', 0, (s) => s.retarget({ name: 'new' })],
])(
  'in a cluster with too many Backups to list, one that %s gives %i candidates for a test',
  (_title, count, change) => {
    const { plan, backups, now } = change(
      new Series().nights(1).patchNewest('metadata', { labels: { [ACTIVE_LABEL]: 'true' } }),
    );
    const referents = { inNamespace: () => ({ state: 'unreadable' }), known: () => backups };
    expect(backupsForTests(plan, { referents, now })).toHaveLength(count);
  },
);
