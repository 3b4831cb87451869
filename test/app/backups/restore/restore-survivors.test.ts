import { expect, test } from 'vitest';
import { decideLost } from '#app/backups/restore/lost.ts';
import { chooseBackup } from '#backups/restore/restore-choice.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { Series } from '#test/backups/support/series.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const KIB = 1024;
const MIB = 1024 * KIB;

function data(size: number | null, identity: string, loaded?: number, compression?: string) {
  const contents = { databases: ['orders'], identity, compression };
  return { size, contents, ...(loaded && { 'data-bytes': `${loaded}` }) };
}

const rebuilt = () => new Series().nights(1, data(900 * KIB, 'old', 20 * MIB)).rebuild();

function doubtOf({ plan, backups, input }) {
  return decideLost(plan, { backup: restorePointOf(backups[0]) }, input, {}).earlierDoubt?.message;
}

const verdictIn = (message) => message?.match(/survived|shrunk|cannot tell/g).join() ?? 'lost';

test.each([
  ['the same size', data(900 * KIB, 'old'), 'cannot tell', '900.0 KiB against 900.0 KiB'],
  ['half of the size', data(450 * KIB, 'old'), 'cannot tell', '450.0 KiB against 900.0 KiB'],
  ['under half of the size', data(449 * KIB, 'old'), 'shrunk', '449.0 KiB against 900.0 KiB'],
  ['no size', data(null, 'old'), 'cannot tell', undefined],
  ['no size and a new directory', data(null, 'new'), 'cannot tell', undefined],
  ['zstd', data(80 * KIB, 'new', 20 * MIB, 'zstd'), 'cannot tell', '20.0 MiB against 20.0 MiB when loaded'],
  ['zstd and no rows', data(KIB, 'old', 7 * MIB, 'zstd'), 'shrunk', '1.0 KiB against 900.0 KiB'],
  [
    'a new directory and half of the size',
    data(450 * KIB, 'new'),
    'cannot tell',
    '450.0 KiB against 900.0 KiB',
  ],
  [
    'a new directory and one more row',
    data(900 * KIB + 9, 'new'),
    'cannot tell',
    '921609 B against 921600 B',
  ],
])('without tallies, an undo Backup with %s stops restore --lost', (_title, undo, verdict, sizes) => {
  const message = doubtOf(rebuilt().undo(undo));
  expect([verdictIn(message), /\((.*)\)/.exec(message)?.[1]]).toEqual([verdict, sizes]);
  expect(message).toContain('accept-size');
});

function tallied(tally: string | undefined, identity: string | undefined) {
  const tallies = tally === undefined ? undefined : [`orders=${tally}`];
  return { contents: { databases: ['orders'], identity, tallies } };
}

test.each([
  ['40x6', '40x6', 'old', 'survived'],
  ['40x6', '50x6', 'new', 'survived'],
  ['40x6', '20x6', undefined, 'survived'],
  ['40x6', '40x2', 'new', 'lost'],
  ['40x6', '40x2', undefined, 'lost'],
  ['40x6', '40x2', 'old', 'shrunk'],
  ['40x16', '40x12', 'new', 'lost'],
  ['40x6', '40x3', 'new', 'cannot tell'],
  ['40x2', '', 'new', 'cannot tell'],
  ['40x2', '', 'old', 'cannot tell'],
  ['3x1 40x1', '3x1', 'new', 'cannot tell'],
  ['', '', 'new', 'cannot tell'],
  [undefined, '', 'new', 'cannot tell'],
  ['40x6', undefined, 'old', 'cannot tell'],
])(
  'at the same size, the tally %j and then %j in the directory %s means: %s',
  (before, after, identity, verdict) => {
    const series = new Series().nights(1, tallied(before, 'old')).rebuild().undo(tallied(after, identity));
    expect(verdictIn(doubtOf(series))).toBe(verdict);
  },
);

test('a survivor whose queues have drained to their floor is not taken for lost', () => {
  const floors = JSON.stringify(['2027-02-27T03:00:00Z orders=40x4']);
  const series = new Series().nights(1, { ...tallied('40x10', 'old'), floors }).rebuild();
  expect(verdictIn(doubtOf(series.undo(tallied('40x4', 'new'))))).toBe('cannot tell');
});

test("the rebuilt cluster's own empty Backups do not lower the floor", () => {
  const floors = JSON.stringify(['2027-03-01T03:30:00Z orders=40x1']);
  const series = new Series().nights(1, tallied('40x10', 'old')).rebuild();
  expect(verdictIn(doubtOf(series.undo({ ...tallied('40x1', 'new'), floors })))).toBe('lost');
});

test.each([
  [{}, 'lost'],
  [{ databases: ['0'] }, 'cannot tell'],
])('a small Redis whose undo Backup has the contents %j means: %s', (contents, verdict) => {
  const redis = { strategy: 'redis-s3', size: 120 };
  const series = new Series().nights(1, { ...redis, contents: { databases: ['0'] } }).rebuild();
  expect(verdictIn(doubtOf(series.undo({ ...redis, size: 90, contents })))).toBe(verdict);
});

test('an empty undo Backup from a new data directory does not stop restore --lost', () => {
  const { plan, backups, input } = rebuilt().undo(data(900, 'new'));
  expect(decideLost(plan, { backup: restorePointOf(backups[0]) }, input, {})).toEqual({});
});

test('a candidate with a smaller file and more data has the sizes of the loaded data', () => {
  const { plan, input } = rebuilt().nights(1, data(800 * KIB, 'new', 21 * MIB, 'zstd'));
  expect(chooseBackup(plan, input, {}).candidates[1].reason).toContain(
    '21.0 MiB against 20.0 MiB when loaded',
  );
});

test('for an emptied database, restore --lost fails, prints the command that restores it, and claims no survival', async () => {
  const state = await temporaryFolder();
  const line = `restore --lost -A -f test/fixtures/restore/emptied-database.yaml --state ${state} --now 2027-03-10T15:00:00Z --dry-run=client`;
  const { code, stdout, stderr } = await runMinutehand(line.split(' '));
  expect([code, stderr]).toEqual([1, expect.stringContaining('10.0 KiB against 900.0 KiB')]);
  expect(stdout).toContain('To overwrite the current data: minutehand restore backup/');
  expect(stdout + stderr).not.toMatch(/surviv/);
});
