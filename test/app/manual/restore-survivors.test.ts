import { expect, test } from 'vitest';
import { decideLost } from '#app/manual/restore/lost.ts';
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

test.each([
  ['the same size', data(900 * KIB, 'old'), 'survived', '900.0 KiB against 900.0 KiB'],
  ['half of the size', data(450 * KIB, 'old'), 'survived', '450.0 KiB against 900.0 KiB'],
  ['under half of the size', data(449 * KIB, 'old'), 'shrunk', '449.0 KiB against 900.0 KiB'],
  ['no rows', data(900, 'old'), 'shrunk', '900 B against 900.0 KiB'],
  ['no size', data(null, 'old'), 'survived', undefined],
  ['zstd', data(80 * KIB, 'old', 20 * MIB, 'zstd'), 'survived', '20.0 MiB against 20.0 MiB when loaded'],
  ['zstd and no rows', data(KIB, 'old', 7 * MIB, 'zstd'), 'shrunk', '1.0 KiB against 900.0 KiB'],
  ['a new directory and more data', data(MIB, 'new'), 'survived', '1.0 MiB against 900.0 KiB'],
  ['a new directory and one more row', data(900 * KIB + 9, 'new'), 'survived', '921609 B against 921600 B'],
  [
    'a new directory, zstd and more data',
    data(800 * KIB, 'new', 21 * MIB, 'zstd'),
    'survived',
    '21.0 MiB against 20.0 MiB when loaded',
  ],
])('an undo Backup with %s stops restore --lost', (_title, undo, verdict, sizes) => {
  const { plan, backups, input } = rebuilt().undo(undo);
  const { message } = decideLost(plan, { backup: restorePointOf(backups[0]) }, input, {}).doubt;
  expect({
    verdict: message.match(/survived|shrunk/g).join(),
    sizes: /\((.*)\)/.exec(message)?.[1],
    offersToAccept: message.includes('accept-size'),
  }).toEqual({ verdict, sizes, offersToAccept: verdict === 'survived' });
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

test('for an emptied database, restore --lost fails and prints only the command that restores it', async () => {
  const state = await temporaryFolder();
  const line = `restore --lost -A -f test/fixtures/restore/emptied-database.yaml --state ${state} --now 2027-03-10T15:00:00Z --dry-run=client`;
  const { code, stdout, stderr } = await runMinutehand(line.split(' '));
  expect([code, stderr]).toEqual([1, expect.stringContaining('10.0 KiB against 900.0 KiB')]);
  expect(stdout).toContain('To overwrite the current data: minutehand restore backup/');
  expect(stdout + stderr).not.toMatch(/surviv|accept-size/);
});
