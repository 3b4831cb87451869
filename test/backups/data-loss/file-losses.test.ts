import { expect, test } from 'vitest';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { survivalOf } from '#backups/restore/survival.ts';
import { Series } from '#test/backups/support/series.ts';
import { seededRandom } from '#test/cluster/soak/dice.ts';

const MB = 1e6;
const FUTURE = 2e9;
const FULL = ['SQLite=40x8'];

function files({
  count = 200,
  bytes = 100 * MB,
  identity = '1',
  oldest = 1e9,
  sqlite = 1,
  tallies = FULL,
  excluded = undefined,
} = {}) {
  const contents = { files: { count, sqlite, oldest }, liveBytes: bytes, identity, tallies, excluded };
  return { size: bytes, strategy: 'command-s3', parameters: { format: 'files' }, contents };
}

const openLosses = (series: Series) => series.judge().losses.filter(({ isOpen }) => isOpen);

function verdictOf(series: Series): string {
  const losses = openLosses(series);
  return losses.length === 0 ? 'quiet' : losses.some(({ isSevere }) => isSevere) ? 'loss' : 'dip';
}

test.each([
  ['the same files', {}, 'quiet', 'survived'],
  ['most uploads deleted', { count: 60, bytes: 30 * MB }, 'loss', 'shrunk'],
  ['most files deleted beside a large database', { count: 60 }, 'dip', 'survived'],
  ['nearly all files deleted beside it', { count: 9 }, 'loss', 'survived'],
  ['a large file deleted', { bytes: 40 * MB }, 'dip', 'shrunk'],
  ['a new pattern in exclude', { count: 9, bytes: MB, excluded: ['files cache'] }, 'quiet', 'shrunk'],
  ['a new pattern and no file', { count: 0, bytes: 0, excluded: ['files *'] }, 'loss', 'shrunk'],
  ['emptied tables', { tallies: ['SQLite=1x2'] }, 'loss', 'shrunk'],
  ['a SQLite file that has vanished', { sqlite: 0, tallies: ['SQLite=1x2'] }, 'quiet', 'survived'],
  ['a move to a new volume', { identity: '2' }, 'quiet', 'unknown'],
  ['a new volume with as many new files', { identity: '2', oldest: FUTURE }, 'loss', 'unknown'],
  ['a new volume with few files', { identity: '2', oldest: FUTURE, count: 3, bytes: MB }, 'loss', 'lost'],
  ['only new files on the same volume', { oldest: FUTURE }, 'quiet', 'survived'],
  ['few files on a volume without identity', { identity: '', count: 3, bytes: MB }, 'loss', 'lost'],
])('%s: %o gives the verdict %s, and %s for restore --lost', (_, later, verdict, survival) => {
  const series = new Series().nights(3, files()).nights(1, files(later));
  const [earlier, current] = series.backups.slice(-2).map(restorePointOf);
  expect([verdictOf(series), survivalOf(earlier, current).verdict]).toEqual([verdict, survival]);
});

test('a loss names the whole Backup, and ends when a restore has brought the old files back', () => {
  const empty = files({ identity: '2', oldest: FUTURE, tallies: ['SQLite=1x2'] });
  const series = new Series().nights(2, files()).nights(2, empty);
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
  'with %s, a year of caches and rotating logs is quiet after its first week, and deleting most uploads is a loss',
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
    expect(verdictOf(series)).toBe('loss');
  },
);
