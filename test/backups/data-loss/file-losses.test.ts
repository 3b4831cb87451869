import { expect, test } from 'vitest';
import { unnamedExclusion } from '#backups/files/exclude.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { survivalOf } from '#backups/restore/survival.ts';
import { alertOf } from '#test/backups/support/file-verdicts.ts';
import { Series } from '#test/backups/support/series.ts';
import { seededRandom } from '#test/cluster/soak/dice.ts';

const MB = 1e6;
const FUTURE = 2e9;
const FULL = ['SQLite=40x8'];
const EMPTIED = ['SQLite=1x2'];

/** The first Backup of a series is taken on day 20878. */
const FILES = {
  count: 200,
  sqlite: 1,
  inUse: 1,
  oldest: 1e9,
  untouchedSince: 1e9,
  days: [20_870, 20_800, 20_700],
};
const NEW_FILES = { oldest: FUTURE, untouchedSince: FUTURE, days: [20_881] };
const NEW_VOLUME = { ...NEW_FILES, identity: '2' };
const FEW = { count: 150, bytes: 80 * MB };
const RELEASED = { inUse: undefined, untouchedSince: undefined, days: undefined };

function files({ bytes = 100 * MB, identity = '1', tallies = FULL, excluded = undefined, ...record } = {}) {
  const contents = { files: { ...FILES, ...record }, liveBytes: bytes, identity, tallies, excluded };
  return { size: bytes, strategy: 'command-s3', parameters: { format: 'files' }, contents };
}

const openLosses = (series: Series) => series.judge().losses.filter(({ isOpen }) => isOpen);

function verdictsOf(before: object, after: object) {
  const series = new Series().nights(3, files(before)).nights(1, files({ ...before, ...after }));
  const [earlier, current] = series.backups.slice(-2).map(restorePointOf);
  return [alertOf(series), survivalOf(earlier, current).verdict];
}

test.each([
  ['the same files', {}, 'quiet', 'survived'],
  ['a fifth less', FEW, 'quiet', 'unknown'],
  ['most uploads deleted', { count: 60, bytes: 30 * MB }, 'dip', 'shrunk'],
  ['nine tenths of the files deleted', { count: 9 }, 'loss', 'shrunk'],
  ['a large log rotated', { bytes: MB }, 'dip', 'shrunk'],
  ['a new pattern in exclude', { count: 9, bytes: MB, excluded: ['files cache'] }, 'quiet', 'unknown'],
  ['a new pattern and no file', { count: 0, bytes: 0, excluded: ['files *'] }, 'loss', 'shrunk'],
  ['emptied tables', { tallies: EMPTIED }, 'loss', 'shrunk'],
  ['the database in use deleted', { sqlite: 0, inUse: 0, tallies: [] }, 'loss', 'shrunk'],
  ['a database that is no longer written', { inUse: 0 }, 'quiet', 'survived'],
  ['only new files on the same volume', NEW_FILES, 'quiet', 'survived'],
  ['a move that keeps the times', { identity: '2' }, 'quiet', 'survived'],
  ['a move that leaves a cache behind', { identity: '2', ...FEW }, 'dip', 'unknown'],
  ['a move with cp -r', NEW_VOLUME, 'dip', 'unknown'],
  ['a fresh start', { ...NEW_VOLUME, tallies: EMPTIED }, 'loss', 'lost'],
  [
    'a fresh start with the files of an image',
    { ...NEW_VOLUME, days: [20_700], tallies: EMPTIED },
    'loss',
    'lost',
  ],
  ['a new volume with fewer files, but all rows', { ...NEW_VOLUME, ...FEW }, 'loss', 'unknown'],
  [
    'a fresh start with a new pattern',
    { ...NEW_VOLUME, tallies: EMPTIED, excluded: ['files a'] },
    'loss',
    'unknown',
  ],
])('%s: %o gives the alert %s, and %s for restore --lost', (_, after, alert, survival) => {
  expect(verdictsOf({}, after)).toEqual([alert, survival]);
});

const NFS = { identity: '', sqlite: 0, inUse: 0, tallies: [] };
const MANY_DAYS = Array.from({ length: 32 }, (_, index) => 20_876 - index);

test.each([
  ['a fresh start without birth times', NFS, { ...NEW_FILES, ...FEW }, 'loss', 'lost'],
  [
    'the same, but one file is untouched',
    NFS,
    { ...NEW_FILES, ...FEW, untouchedSince: 1e9 },
    'quiet',
    'unknown',
  ],
  [
    'the same, but only one day has vanished',
    { ...NFS, days: [20_800] },
    { ...NEW_FILES, ...FEW },
    'quiet',
    'unknown',
  ],
  [
    'the same, with a new pattern',
    NFS,
    { ...NEW_FILES, ...FEW, excluded: ['files old'] },
    'quiet',
    'unknown',
  ],
  [
    'a chown and a cleared cache without birth times',
    NFS,
    { untouchedSince: FUTURE, bytes: 40 * MB },
    'dip',
    'unknown',
  ],
  [
    'a move of files that are all new',
    { days: [20_880] },
    { identity: '2', days: [20_881] },
    'quiet',
    'unknown',
  ],
  [
    'a move after which the old days no longer fit',
    {},
    { identity: '2', days: MANY_DAYS.map((day) => day + 31) },
    'quiet',
    'unknown',
  ],
  [
    'a deleted copy of the database',
    { sqlite: 2 },
    { sqlite: 1, tallies: ['SQLite=40x5'] },
    'quiet',
    'survived',
  ],
  [
    'the only database deleted, which was not in use',
    { inUse: 0 },
    { sqlite: 0, tallies: [] },
    'dip',
    'shrunk',
  ],
  ['the last two files deleted', { ...NFS, count: 2, bytes: 9 }, { count: 0, bytes: 0 }, 'loss', 'shrunk'],
  [
    'a fresh start under 0.12.0',
    RELEASED,
    { identity: '2', oldest: FUTURE, tallies: EMPTIED },
    'loss',
    'lost',
  ],
  ['an image that fills a new volume under 0.12.0', RELEASED, { identity: '2', ...FEW }, 'dip', 'unknown'],
  [
    'a move of new files under 0.12.0',
    { ...RELEASED, oldest: FUTURE },
    { identity: '2' },
    'quiet',
    'unknown',
  ],
  ['a deleted database under 0.12.0', RELEASED, { sqlite: 0, tallies: [] }, 'dip', 'shrunk'],
  ['no file under 0.12.0', { ...RELEASED, ...NFS, count: 0, oldest: undefined }, {}, 'quiet', 'unknown'],
])('%s gives the expected alert and choice', (_, before, after, alert, survival) => {
  expect(verdictsOf(before, after)).toEqual([alert, survival]);
});

test.each([
  ['days', 'quiet', '2027-02-25T00:00:00Z'],
  ['years', 'loss', '2025-01-01T00:00:00Z'],
])(
  'without birth times, files of the last %s that are gone a week later give the alert %s',
  (_, alert, oldest) => {
    const series = new Series().nights(1, files({ ...NFS, oldest: Date.parse(oldest) / 1000 })).wait(6);
    expect(alertOf(series.nights(1, files({ ...NFS, ...NEW_FILES, ...FEW })))).toBe(alert);
  },
);

test('a Backup without a time has only its own amounts as floors', () => {
  const series = new Series().nights(1, files()).patchNewest('spec', { takenAt: undefined });
  const [earlier, current] = series.nights(1, files({ count: 3 })).backups.map(restorePointOf);
  expect(survivalOf(earlier, current).verdict).toBe('shrunk');
});

test('a database that was uploaded and deleted within a week is only a dip', () => {
  const series = new Series().nights(3, files()).nights(2, files({ sqlite: 2, inUse: 2 }));
  expect(alertOf(series.nights(1, files()))).toBe('dip');
});

const FRESH = { ...NEW_VOLUME, tallies: EMPTIED };
const GONE = { sqlite: 0, inUse: 0, tallies: [] };

test.each([
  ['a fresh start', 'the application has grown again', FRESH, NEW_VOLUME, 'loss'],
  ['a fresh start', 'the old files are copied back', FRESH, { identity: '2', ...FEW }, 'quiet'],
  [
    'a smaller new volume',
    'it is still smaller',
    { identity: '2', ...FEW },
    { identity: '2', ...FEW },
    'dip',
  ],
  ['a smaller new volume', 'it has grown again', { identity: '2', ...FEW }, { identity: '2' }, 'quiet'],
  ['a deleted database', 'the application has made an empty one', GONE, { tallies: EMPTIED }, 'loss'],
  ['a deleted database', 'it is back with its rows', GONE, {}, 'quiet'],
])('after %s, if %s, %o and then %o give the alert %s', (_loss, _then, first, second, alert) => {
  expect(alertOf(new Series().nights(3, files()).nights(1, files(first)).nights(1, files(second)))).toBe(
    alert,
  );
});

test('a restored claim is quiet although its few old files are rewritten at once, and a second loss is not', () => {
  const series = new Series().nights(3, files()).nights(1, files(FRESH)).restore(2);
  expect(alertOf(series.nights(1, files(NEW_VOLUME)))).toBe('quiet');
  const rebuilt = () => new Series().nights(3, files()).restore(2);
  expect(alertOf(rebuilt().nights(1, files(NEW_VOLUME)))).toBe('quiet');
  expect(alertOf(rebuilt().nights(1, files(FRESH)))).toBe('loss');
});

test('after a rebuild, the finding about a surviving claim speaks of its files', () => {
  const [{ what }] = new Series().nights(1, files()).rebuild().undo(files()).findings();
  expect(what).toMatch(/probably survived: its claim still has the files of the imported Backup/);
});

test('a loss names the whole Backup, and ends when a restore has brought the old files back', () => {
  const series = new Series().nights(2, files()).nights(2, files(FRESH));
  expect(series.findings()).toMatchObject([
    {
      what: expect.stringMatching(/^the claim got a new volume without the earlier files after Backup/),
      fix: expect.stringMatching(/^run minutehand restore backup\/\S+ -n shop, or accept/),
    },
  ]);
  expect(
    series
      .restore(1)
      .nights(1, files({ identity: '2' }))
      .findings(),
  ).toEqual([]);
});

test.each(['daily=2', 'daily=7,weekly=4,monthly=12'])(
  'with %s, a year of caches and rotating logs is quiet after its first week, and deleting most uploads is a dip',
  (retention) => {
    const random = seededRandom(1);
    const series = new Series({ retention });
    const take = (day: number, uploads: number) => {
      // The cache is cleared at least weekly. The log is rotated weekly, and four compressed ones are kept.
      const cache = day % 7 === 3 || random.below(4) === 0 ? 0 : random.below(20_000);
      const logs = (day % 7) * 400 * MB + Math.min(4, Math.floor(day / 7)) * 10 * MB;
      series
        .nights(1, files({ count: uploads + cache + 5, bytes: uploads * MB + cache * 50_000 + logs }))
        .expire();
    };
    for (let day = 0; day < 364; day++) {
      take(day, 2000 + 3 * day);
      if (day >= 7) expect(openLosses(series), series.time).toEqual([]);
    }
    series.nights(1, files({ count: 605, bytes: 640 * MB }));
    expect(alertOf(series)).toBe('dip');
  },
);

test("an imported Backup's checksum of a pattern explains no loss after it", () => {
  const after = { count: 9, excluded: ['files cache'] };
  expect(verdictsOf({ excluded: [unnamedExclusion('files cache')] }, after)).toEqual(['loss', 'shrunk']);
});
