import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { recordedRestores, withRestore } from '#backups/restore/past-restores.ts';
import { Series } from '#test/backups/support/series.ts';
import { propertyOptions } from '#test/system/properties/support/effort.ts';

const EMPTY = { size: 10_000 };
const MIGRATED = { size: 260_000 };
const BOTH = { contents: { databases: ['loans', 'orders'] } };
const GZIP = { size: 900_000, 'data-bytes': '12000000' };
const ZSTD = { ...GZIP, size: 90_000, contents: { databases: ['orders'], compression: 'zstd' } };
const EMPTY_GZIP = { size: 60_000, 'data-bytes': '7400000' };
const EMPTY_ZSTD = { ...ZSTD, ...EMPTY_GZIP };
const INTO = { options: { parameters: { into: 'copy' } } };
const only = (database) => ({ options: { parameters: { database } } });
const FILE = { options: { parameters: { path: 'copy.db' } } };

test.each([
  ['a manual backup at noon', '2 3 4 4m', [], (s) => s.nights(4).manual()],
  ['two manual backups in a day', '2 3 4 4m 4m', [], (s) => s.nights(4).manual().manual()],
  ['four manual backups in a day', '1 1m 1m 1m', [], (s) => s.nights(1).manual().manual().manual().manual()],
  ['a BackupJob that is named after a date', '2 3 4 4m', [], (s) => s.nights(4).manual({}, 'db-20270304')],
  ['a week since a manual backup', '7 8 9', [], (s) => s.nights(1).manual().nights(8)],
  ['five empty nights', '2 3 4 5 7 8 9', ['BackupShrank'], (s) => s.nights(4).nights(5, EMPTY)],
  ['a tenth of the size with zstd', '7 8 9', [], (s) => s.nights(4, GZIP).nights(5, ZSTD)],
  ['zstd after Backups without a size of their data', '7 8 9', [], (s) => s.nights(4).nights(5, ZSTD)],
  [
    'a collapse in the first night with zstd',
    '2 3 4 5 7 8 9',
    ['BackupShrank'],
    (s) => s.nights(4, GZIP).nights(5, EMPTY_ZSTD),
  ],
  [
    'a collapse between Backups with zstd',
    '2 3 4 5 7 8 9',
    ['BackupShrank'],
    (s) => s.nights(4, ZSTD).nights(5, { ...ZSTD, ...EMPTY }),
  ],
  [
    'a collapse in the first night without zstd',
    '2 3 4 5 7 8 9',
    ['BackupShrank'],
    (s) => s.nights(4, ZSTD).nights(5, { ...GZIP, ...EMPTY }),
  ],
  [
    'a collapse of a smaller database, and then zstd',
    '2 3 4 5 7 8 9',
    ['BackupShrank'],
    (s) =>
      s
        .nights(4, GZIP)
        .nights(1, { ...GZIP, size: 100_000 })
        .nights(4, ZSTD),
  ],
  [
    'a collapse, a repair, and then zstd',
    '11 12 13',
    [],
    (s) => s.nights(4, GZIP).nights(1, EMPTY_GZIP).restore(3).nights(8, ZSTD),
  ],
  ['an accepted collapse', '7 8 9', [], (s) => s.nights(4).nights(5, EMPTY).accept()],
  ['a night after the repair', '3 4 8 9 10', [], (s) => s.nights(4).nights(5, EMPTY).restore(3).nights(1)],
  ['eight nights after the repair', '15 16 17', [], (s) => s.nights(4).nights(5, EMPTY).restore(3).nights(8)],
  [
    'a restore of an empty Backup',
    '4 5 9 15 16 17',
    [],
    (s) => s.nights(4).nights(5, EMPTY).restore(8).nights(8),
  ],
  ['a dropped database', '2 3 4 5 7 8 9', ['BackupLostDatabase'], (s) => s.nights(4, BOTH).nights(5)],
  ['an added database', '7 8 9', [], (s) => s.nights(4).nights(5, BOTH)],
  [
    'an excluded database',
    '7 8 9',
    [],
    (s) => s.nights(4, BOTH).nights(5, { contents: { databases: ['orders'], excluded: ['database loans'] } }),
  ],
  [
    'a shortened list of databases',
    '4 7 8 9',
    [],
    (s) => s.nights(4, BOTH).nights(5, { contents: { databases: ['orders'], truncated: ['databases'] } }),
  ],
  [
    'a Redis database without keys',
    '7 8 9',
    [],
    (s) =>
      s
        .nights(4, { strategy: 'redis-s3', contents: { databases: ['0', '1'] } })
        .nights(5, { strategy: 'redis-s3', contents: { databases: ['0'] } }),
  ],
  [
    'a rebuild of a small application',
    '2 3 4 7 8 9',
    ['BackupNotRestored'],
    (s) => s.nights(4).rebuild().own().nights(5, MIGRATED),
  ],
  [
    'a rebuild with accept-size in the future',
    '2 3 4 7 8 9',
    ['BackupNotRestored'],
    (s) => s.accept('2100-01-01T00:00:00Z').nights(4).rebuild().own().nights(5, EMPTY),
  ],
  [
    'a rebuild and a restore under another name',
    '2 3 4 7 8 9',
    ['BackupNotRestored'],
    (s) => s.nights(4).rebuild().own().nights(5, MIGRATED).restore(3, 'Succeeded', INTO),
  ],
  [
    'a rebuild and a restore into another file',
    '2 3 4 7 8 9',
    ['BackupNotRestored'],
    (s) => s.nights(4).rebuild().own().nights(5, MIGRATED).restore(3, 'Succeeded', FILE),
  ],
  [
    'a rebuild and a restore of one of two databases',
    '2 3 4 7 8 9',
    ['BackupNotRestored'],
    (s) => s.nights(4, BOTH).rebuild().own().nights(5, BOTH).restore(3, 'Succeeded', only('loans')),
  ],
  [
    'a rebuild and a restore of each database',
    '2 3 4 7 8 9',
    [],
    (s) =>
      s
        .nights(4, BOTH)
        .rebuild()
        .own()
        .nights(5, BOTH)
        .restore(3, 'Succeeded', only('loans'))
        .restore(3, 'Succeeded', only('orders')),
  ],
  ['an accepted rebuild', '7 8 9', [], (s) => s.nights(4).rebuild().own().nights(5).accept()],
  [
    'a night after a recovery',
    '3 4 8 9 10',
    [],
    (s) => s.nights(4).rebuild().own().nights(5, MIGRATED).restore(3).nights(1),
  ],
  [
    'eight nights after a recovery',
    '15 16 17',
    [],
    (s) => s.nights(4).rebuild().own().nights(5, MIGRATED).restore(3).nights(8),
  ],
  ['an import of 0.5.0', '1 4 5 6', [], (s) => s.nights(1, { imported: s.time }).nights(5)],
  [
    'larger imported Backups of a second cluster',
    '1 1x 2 2x 3',
    [],
    (s) => s.nights(2, EMPTY, { imported: s.time }).nights(1, EMPTY),
  ],
  [
    'six nights, of which two have imported Backups of a second cluster',
    '1 1x 2x 4 5 6',
    [],
    (s) => s.nights(2, {}, { imported: s.time }).nights(4),
  ],
])('after %s, daily=3 keeps the days %s and warns with %j', (_title, days, codes, story) => {
  const series = story(new Series({ retention: 'daily=3' })).expire();
  expect(series.days).toBe(days);
  const warnings = series.findings().filter(({ severity }) => severity === 'warning');
  expect(warnings.map(({ code }) => code)).toEqual(codes);
});

test('a collapse through a dropped database names it, and advises restoring only that one', () => {
  const [{ what, fix }] = new Series().nights(1, BOTH).nights(1, EMPTY).findings();
  expect(what).toContain('the database loans vanished and the data shrank from 390.6 KiB to 9.8 KiB');
  expect(fix).toContain(
    'minutehand restore backup/db-30064500 -n shop --parameter database=loans, or accept',
  );
});

/** An application, and the Backups that the user would miss. It does not use the code of retention. */
class World {
  data = { size: 800_000, databases: ['a', 'b', 'c'] };
  dataOf = new Map();
  /** The time until which each must stay. */
  needed = new Map();
  previous;

  constructor(retention) {
    this.series = new Series({ retention });
  }

  backUp(take) {
    const { size, databases } = this.data;
    take({ size, contents: { databases } });
    const before = this.dataOf.get(this.previous);
    const lacksDatabase = before?.databases.some((name) => !databases.includes(name));
    if (lacksDatabase || before?.size > 10 * size) this.needed.set(this.previous, Infinity);
    else if (before?.size > 2 * size) this.needed.set(this.previous, this.series.now + 29 * 86_400);
    this.previous = this.series.backups.at(-1);
    this.dataOf.set(this.previous, this.data);
  }
}

const night = (world) => world.backUp((fields) => world.series.nights(1, fields));
const change = (world, fields) => Object.assign(world, { data: { ...world.data, ...fields } });

const EVENTS = {
  night,
  week: (world) => {
    for (let day = 0; day < 8; day++) {
      night(world);
      world.series.expire();
    }
  },
  manual: (world) => world.backUp((fields) => world.series.manual(fields)),
  collapse: (world) => change(world, { size: Math.max(2000, Math.round(world.data.size / 3)) }),
  wipe: (world) => change(world, { size: 2000 }),
  regrow: (world) => change(world, { size: world.data.size * 2 }),
  drop: (world, pick) => change(world, { databases: world.data.databases.toSpliced(pick % 3, 1) }),
  create: (world) => change(world, { databases: ['a', 'b', 'c'] }),
  restore: (world, pick) => {
    const index = pick % world.series.backups.length;
    const backup = world.series.restore(index).backups[index];
    // The next Backup has its data again.
    world.data = world.dataOf.get(backup);
    night(world);
    world.needed.delete(backup);
  },
  failedRestore: ({ series }, pick) => series.restore(pick % series.backups.length, 'Failed'),
  deleteRestoreJobs: ({ series }) => series.restores.splice(0),
  rebuild: (world) => {
    world.series.rebuild();
    change(world, { size: 2000, databases: ['a'] });
  },
  own: ({ series }) => series.own(),
  accept: (world) => {
    world.series.accept(
      new Date(Date.parse(world.previous.spec.takenAt) - 1000).toISOString().replace('.000', ''),
    );
    world.needed.clear();
  },
};

test('with any losses, manual backups, restores and imports, the last Backup before an unaccepted loss stays', async () => {
  const rules = fc.constantFrom('latest=1', 'latest=3', 'daily=2', 'daily=3,weekly=2', 'monthly=2');
  const names = fc.constantFrom('night', 'night', 'night', ...Object.keys(EVENTS));
  const events = fc.array(fc.tuple(names, fc.nat(30)), { maxLength: 40, size: 'max' });
  let checked = 0;
  const property = fc.property(rules, events, (retention, story) => {
    const world = new World(retention);
    night(world);
    for (const [name, pick] of story) {
      EVENTS[name](world, pick);
      const { backups, now } = world.series.expire();
      const needed = [...world.needed.keys()].filter((one) => world.needed.get(one) > now);
      expect(needed.filter((one) => !backups.includes(one))).toEqual([]);
      checked += needed.length;
    }
    // Nothing stays for ever once the user has accepted all losses.
    EVENTS.deleteRestoreJobs(world);
    world.series.own().nights(70).accept().expire();
    expect(world.series.backups.length).toBeLessThanOrEqual(4);
  });
  await fc.assert(property, propertyOptions('losses'));
  expect(checked).toBeGreaterThan(1000);
});

test('restored-at keeps the time and the database of each restore, whatever characters its name has', () => {
  const restores = [{ startedAt: 60 }, { startedAt: 120, database: 'a,b/%2C' }];
  const backup = { metadata: { name: 'one', annotations: {} } };
  for (const one of restores)
    backup.metadata.annotations['minutehand.dev/restored-at'] = withRestore(backup, one);
  expect(recordedRestores(backup)).toEqual(restores);
});
