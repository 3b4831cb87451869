/** Backups and restores that lack a fact, and the advice for losses of several databases. */
import { expect, test } from 'vitest';
import { restoreStateOf } from '#backups/data-loss/restored-losses.ts';
import { hasGrown } from '#backups/data-loss/sizes.ts';
import { isFullyTallied } from '#backups/data-loss/tallies.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { withRows } from '#test/backups/support/row-counts.ts';
import { LOST, Series } from '#test/backups/support/series.ts';

const FULL = [90, 90, 90, 90];
const EMPTY = [1];
const rows = (databases: Record<string, number[]>, more = {}) => withRows(databases, 400_000, more);
const partlyCounted = (shop: number[]) => rows({ shop }, { databases: ['shop', 'large'] });
const files = (fields: object, more = {}) => ({ contents: { files: { sqlite: 0, ...fields }, ...more } });
const emptied = () => new Series().nights(1, rows({ shop: FULL })).nights(1, rows({ shop: EMPTY }));
const renamed = (before: object, after: object) =>
  new Series().nights(1, before).retarget({ name: 'new' }).nights(1, after);
const fewFiles = () => new Series().nights(1, files({ count: 200 })).nights(1, files({ count: 3 }));

test.each([
  ['a rename and emptied tables', ['rows'], renamed(rows({ shop: FULL }), rows({ app: EMPTY }))],
  ['a rename after a partial count', [], renamed(partlyCounted(FULL), rows({ app: EMPTY }))],
  ['a rename before a partial count', [], renamed(rows({ shop: FULL }), partlyCounted(EMPTY))],
  [
    'an emptied database that is then dropped',
    ['database', 'rows'],
    emptied().nights(1, rows({ wiki: FULL })),
  ],
  [
    'an emptied database that is then excluded',
    [],
    emptied().nights(1, rows({ wiki: FULL }, { excluded: ['database shop'] })),
  ],
  ['few files whose bytes are not recorded', ['files'], fewFiles()],
  ['few files that are accepted', [], fewFiles().accept()],
  [
    'a new volume without files',
    ['files', 'files'],
    new Series()
      .nights(1, files({ count: 2, oldest: 1 }, { identity: '1' }))
      .nights(1, files({ count: 0 }, { identity: '2' })),
  ],
  [
    'an import of 0.5.0, before any own Backup',
    ['rebuild'],
    new Series().nights(1, { imported: '2027-03-05T00:00:00Z' }).wait(5),
  ],
])('after %s, the open losses are %j', (_title, kinds, series) => {
  expect(series.judge().losses.flatMap(({ kind, isOpen }) => (isOpen ? kind : []))).toEqual(kinds);
});

const names = (...databases: string[]) => ({ contents: { databases } });
const sameDirectory = (shop: number[]) => rows({ shop }, { identity: '1' });

test.each([
  [
    'two emptied databases',
    /database a lost most of their rows \(also in b\)/,
    new Series().nights(1, rows({ a: FULL, b: FULL })).nights(1, rows({ a: EMPTY, b: EMPTY })),
  ],
  [
    'two of three databases that have vanished',
    /--parameter database=NAME,/,
    new Series().nights(1, names('a', 'b', 'c')).nights(1, names('c')),
  ],
  [
    'a rebuild with a database behind a Service',
    /has probably survived; if it has, accept/,
    new Series().retarget({ apiGroup: '', kind: 'Service' }).nights(1).rebuild(),
  ],
  [
    'a rebuild whose data directory has shrunk',
    /; run minutehand restore backup\/db-\d+ -n shop, or accept/,
    new Series().nights(1, sameDirectory(FULL)).rebuild().undo(sameDirectory(EMPTY)),
  ],
])('the finding for %s matches %s', (_title, expected, series) => {
  expect(series.findings().map(({ what, fix }) => `${what}; ${fix}`)).toEqual([
    expect.stringMatching(expected),
  ]);
});

test('a successful restore without a start time does not show that a lost artifact is back', () => {
  const series = new Series().nights(1, LOST).wait(1).restore(0);
  series.patch(series.restores[0], 'status', { startedAt: undefined });
  expect(series.judge().verdicts[0].verdict).toBe('lost');
});

test('a loss that affects no Backup is answered by a restore at any time', () => {
  const { verdicts, restores } = new Series().nights(1).restore(0).judge();
  const last = verdicts[0].backup;
  expect(restoreStateOf({ last, affected: [] }, [{ backups: [last], restores }]).wasRestored).toBe(true);
});

test('a Backup without a size or contents has neither grown nor been counted', () => {
  const [known, unknown] = new Series()
    .nights(1)
    .nights(1, { size: 0, contents: null })
    .backups.map(restorePointOf);
  expect([hasGrown(unknown, known), hasGrown(known, unknown), isFullyTallied(unknown)]).toEqual([
    false,
    false,
    false,
  ]);
});
