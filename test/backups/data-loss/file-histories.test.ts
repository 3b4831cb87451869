/** The rule for lost files on synthetic, model-labelled histories. system/strategies/files-histories runs the real dump on them. */
import { afterEach, expect, test, vi } from 'vitest';
import { tallyText } from '#backups/data-loss/tallies.ts';
import { judgeHistory } from '#test/backups/support/file-verdicts.ts';
import { HISTORIES, play } from '#test/backups/support/file-world.ts';
import { withRepetitions } from '#test/support/test-length.ts';

const { Census } = await import(
  new URL('../../../charts/minutehand/scripts/files/census.ts', import.meta.url).href
);

afterEach(() => vi.useRealTimers());

const rounded = (rows: number) => (rows < 10 ? rows : rows - (rows % (rows < 100 ? 10 : 100)));

function contentsOf({ at, volume, files }, { nfs }) {
  vi.setSystemTime(at * 1000);
  const census = new Census();
  for (const { written, changed, rows } of files)
    census.add({ mtimeMs: written * 1000, ctimeMs: changed * 1000 }, rows && { schema: `${rows.length}` });
  const tally = files.flatMap(({ rows = [] }) => rows.map((one) => rounded(Math.min(one, 1000))));
  return {
    files: census.toJSON(),
    liveBytes: files.reduce((sum, { size }) => sum + size, 0),
    ...(!nfs && { identity: `${volume}` }),
    ...(tally.length > 0 && {
      tallies: [
        tallyText(
          'SQLite',
          tally.filter(Boolean).sort((a, b) => b - a),
        ),
      ],
    }),
  };
}

/** What 0.12.0 has recorded. */
const released = ({ files: { count, sqlite, oldest }, ...others }) => ({
  files: { count, sqlite, oldest },
  ...others,
});

function recorded(history, seed: number, isReleased = (_index: number, _mark: number) => false) {
  const { backups, mark } = play(history, seed);
  const withContents = backups.map((backup, index) => {
    const contents = contentsOf(backup, history);
    return { ...backup, contents: isReleased(index, mark) ? released(contents) : contents };
  });
  return [withContents, mark] as const;
}

const SEEDS = withRepetitions([1], [2, 3, 4, 5, 6, 7, 8, 9, 10]);
const HARMLESS = HISTORIES.filter(({ alert }) => alert[0] !== 'loss');

test.each(HISTORIES)('$name overwrites no survivor, and has no silent or false loss', (history) => {
  for (const seed of SEEDS)
    expect(judgeHistory(history, ...recorded(history, seed)).faults, `${seed}`).toEqual([]);
});

test.each(HISTORIES.filter(({ lost }) => lost[0] === 'restore'))(
  '$name is a loss that --lost restores',
  (history) => {
    expect(judgeHistory(history, ...recorded(history, 2))).toMatchObject({ alert: 'loss', lost: 'restore' });
  },
);

test.each(HARMLESS)('$name is no loss in the first Backup after an upgrade from 0.12.0', (history) => {
  expect(judgeHistory(history, ...recorded(history, 1, (index, mark) => index < mark)).faults).toEqual([]);
});

const NIGHTS = withRepetitions([70], [200]).at(-1);

test.each([
  ['metrics', false, 'move rsync'],
  ['metrics', true, 'chown'],
  ['syncthing', true, 'chown'],
  ['home-assistant', true, 'move rsync'],
  ['database-only', false, 'move rsync'],
])(
  '%s (without birth times: %s) stays quiet after %s, when only monthly Backups are left',
  (app, nfs, step) => {
    const history = {
      name: app,
      app,
      nfs,
      alert: ['quiet'],
      lost: [],
      steps: ['nights 45', 'mark', step, `nights ${NIGHTS}`],
    };
    const { alerts, series } = judgeHistory(history, ...recorded(history, 1), {
      retention: 'daily=1,monthly=12',
    });
    expect(new Set(alerts.slice(20))).toEqual(new Set(['quiet']));
    expect(series.judge().verdicts.filter(({ keptFor }) => !keptFor.includes('monthly'))).toEqual([]);
  },
);

test('weekly Backups of a directory that keeps six days of dumps are quiet without birth times', () => {
  const steps = ['days 7', 'nights 1', 'mark', ...Array(12).fill(['days 6', 'nights 1']).flat()];
  const dumps = [{ kind: 'cache', at: 'dumps', perDay: 1.5, keepDays: 6, size: 1e6 }];
  const history = { name: 'dumps', app: 'empty', with: dumps, nfs: true, alert: ['quiet'], lost: [], steps };
  expect(new Set(judgeHistory(history, ...recorded(history, 1)).alerts)).toEqual(new Set(['quiet']));
});
