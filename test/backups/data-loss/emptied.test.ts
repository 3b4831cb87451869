import { describe, expect, test } from 'vitest';
import { lossEvidence } from '#backups/plan/loss-evidence.ts';
import { chooseBackup } from '#backups/restore/restore-choice.ts';
import { survivalOf } from '#backups/restore/survival.ts';
import { ROW_COUNTS, withRows } from '#test/backups/support/row-counts.ts';
import { Series } from '#test/backups/support/series.ts';

const ROWS = [300, 40, 30, 8, 5, 3];
const FULL = withRows({ hc: ROWS });
const EMPTY = withRows({ hc: [300, 1] }, 380_000);
const UNCOUNTED = { size: 390_000, contents: { databases: ['hc'] } };
const many = (tables: number) => withRows({ hc: Array(tables).fill(50) });

const daily2 = () => new Series({ retention: 'daily=2' });
const verdicts = (series: Series) =>
  series
    .judge()
    .verdicts.map(({ verdict }) => verdict)
    .reverse()
    .join(' ');
const alertOf = (series: Series) => lossEvidence(series.judge()).problems[0]?.message;

function nights(series: Series, count: number, fields: object): Series {
  for (let night = 0; night < count; night++) series.nights(1, fields).expire();
  return series;
}

describe('the measured rows of real applications', () => {
  function changeOf(states, before: string, after: string): string {
    const series = new Series();
    for (const state of [before, after]) series.nights(1, withRows({ app: Object.values(states[state]) }));
    const [loss] = series.judge().losses;
    return loss ? (loss.isSevere ? 'loss' : 'dip') : 'none';
  }

  const countOf = (changes: string[]) =>
    Object.fromEntries(Array.from(Map.groupBy(changes, String), ([change, { length }]) => [change, length]));

  test('all 44 lost volumes are caught', () => {
    const { 'huey-queue': _, ...applications } = ROW_COUNTS;
    const changes = Object.values(applications).flatMap((states) =>
      ['fresh', 'fresh-admin']
        .filter((fresh) => fresh in states)
        .flatMap((fresh) => ['light', 'moderate'].map((used) => changeOf(states, used, fresh))),
    );
    expect(countOf(changes)).toEqual({ loss: 38, dip: 6 });
  });

  test('none of the 29 harmless changes is reported', () => {
    const changes = Object.values(ROW_COUNTS).flatMap((states) =>
      Object.keys(states)
        .filter((state) => state.includes('+'))
        .map((state) => changeOf(states, state.replace(/\+[^+]*$/, ''), state)),
    );
    expect(countOf(changes)).toEqual({ none: 29 });
  });
});

describe('an emptied database', () => {
  const emptied = () => nights(nights(daily2(), 3, FULL), 10, EMPTY);

  test('fails its Plan, keeps the last full Backup, and is not restored without a question', () => {
    const series = emptied();
    expect(series.days).toBe('2 3 4 12 13');
    expect(verdicts(series)).toBe('good good after-loss after-loss after-loss');
    expect(alertOf(series)).toBe(
      '5 of the 6 tables with data in the database hc lost most of their rows after Backup db-30067380; run minutehand restore backup/db-30067380 -n shop, or accept that with this Plan annotation in Git: minutehand.dev/accept-size: "2027-03-03T03:00:00Z"',
    );
    const { backup, candidates } = chooseBackup(series.plan, series.input, {});
    expect([backup, ...candidates.map((one) => series.label(one.backup.key.name))]).toEqual([
      undefined,
      '3',
      '13',
    ]);
  });

  test('is forgotten once it is accepted', () => {
    const series = emptied().accept('2027-03-03T03:00:00Z').expire();
    expect([series.days, series.findings()]).toEqual(['12 13', []]);
  });

  test('is healthy after a restore, and its Backups expire', () => {
    const series = nights(emptied().restore(1), 1, FULL);
    expect(series.findings()).toEqual([]);
    expect(nights(series, 12, FULL).days).toBe('25 26');
  });

  test('is caught again two nights after its restore', () => {
    const series = nights(nights(emptied().restore(1), 1, FULL), 1, EMPTY);
    expect(alertOf(series)).toContain(`after Backup ${series.backups.at(-2).metadata.name}`);
  });

  test('is caught again after a rebuild, which knows nothing of its restore', () => {
    const series = nights(emptied().restore(1), 1, FULL).rebuild();
    const last = series.backups.at(-1).metadata;
    for (const { metadata } of series.backups) delete metadata.annotations['minutehand.dev/restored-at'];
    series.nights(1, EMPTY);
    const [empty, full] = series.judge().verdicts.map(({ backup }) => backup);
    expect(survivalOf(full, empty).verdict).toBe('lost');
    expect(alertOf(series.rebuild())).toContain(`restore backup/${last.name}`);
    expect(JSON.stringify(lossEvidence(series.judge()))).not.toContain('is not restored');
  });

  test('keeps its last full Backup if it fills again by itself', () => {
    const series = nights(emptied(), 60, FULL);
    expect([alertOf(series), series.days]).toEqual([undefined, '3 4 13 11 12']);
  });

  test.each([
    ['smaller', UNCOUNTED, 1],
    ['larger', { ...UNCOUNTED, size: 70e6 }, 0],
  ])('followed by a %s Backup without a tally has this many alerts: %3$i', (_, fields, alerts) => {
    expect(lossEvidence(emptied().nights(1, fields).judge()).problems).toHaveLength(alerts);
  });

  test('is accepted by excluding it', () => {
    expect(emptied().annotate({ 'parameter.excludeDatabases': 'h*' }).findings()).toEqual([]);
  });
});

test('a quarter of the tables is a dip, whose Backups stay for 30 days after the rows are back', () => {
  const series = nights(nights(daily2(), 2, many(16)), 1, many(12));
  expect(lossEvidence(series.judge())).toMatchObject({ hasOnlyDips: true, problems: [] });
  expect(nights(series, 30, many(16)).days).toMatch(/^2 3 /);
  expect(nights(series, 4, many(16)).backups).toHaveLength(2);
});

test.each([
  ['the earlier Backup has no tally', [UNCOUNTED, EMPTY]],
  ['the later Backup has no tally', [FULL, UNCOUNTED]],
  ['the database was as empty eight days before the previous Backup', [EMPTY, ...Array(8).fill(FULL), EMPTY]],
  ['tables go two at a time', [16, 14, 12, 10, 8, 6].map(many)],
])('under retention, nothing is reported if %s', (_, backups) => {
  const series = new Series({ retention: 'daily=1,monthly=3' }).setTime('2027-02-27T12:00:00Z');
  for (const fields of backups) expect(nights(series, 1, fields).findings()).toEqual([]);
  expect(series.backups.length).toBeLessThanOrEqual(2);
});

test('a database that was last empty nine days before the previous Backup is caught', () => {
  const series = nights(nights(nights(daily2(), 1, EMPTY), 9, FULL), 1, EMPTY);
  expect(alertOf(series)).toContain('5 of the 6 tables');
});

test.each([
  ['an older, emptier Backup is no loss', 0, false],
  ['the newest Backup does not hide a loss', -1, true],
])('a restore of %s', (_, index, isLoss) => {
  const series = new Series().nights(1, EMPTY).nights(10, FULL).restore(index).nights(1, EMPTY);
  expect(alertOf(series) !== undefined).toBe(isLoss);
});

test('an undo Backup does not lower the floor', () => {
  expect(alertOf(new Series().nights(2, FULL).undo(EMPTY).nights(1, FULL).nights(1, EMPTY))).toBeDefined();
});

test('damaged floors leave the comparison with the previous Backup', () => {
  const series = new Series().nights(2, FULL).nights(1, EMPTY);
  series.backups.at(-1).metadata.annotations['minutehand.dev/floors'] = '["x",';
  expect(alertOf(series)).toBeDefined();
});

test.each([
  ['another keeps its rows', { wiki: [9, 9] }, 400_000, '1', ' --parameter database=hc,'],
  ['another with two tables is emptied too', { wiki: [] }, 400_000, '1', ','],
  ['the size has halved', { wiki: [9, 9] }, 100_000, '1', ','],
  ['the data directory is new', { wiki: [9, 9] }, 400_000, '2', ','],
])(
  'if one database is emptied and %s, the command restores what was lost',
  (_, other, size, identity, end) => {
    const series = new Series()
      .nights(1, withRows({ hc: ROWS, wiki: [9, 9] }, 400_000, { identity: '1' }))
      .nights(1, withRows({ hc: [300], ...other }, size, { identity }));
    expect(alertOf(series)).toContain(`run minutehand restore backup/db-30064500 -n shop${end}`);
  },
);

test('a fall below a tenth of the size is named in place of a dip of rows', () => {
  const series = new Series().nights(1, many(16)).nights(1, { ...many(12), size: 9000 });
  expect(alertOf(series)).toMatch(/^the data shrank from/);
});

describe('across a rename to a database of another name', () => {
  const renamed = (counts: number[]) =>
    nights(nights(daily2(), 2, FULL).retarget({ name: 'db-pg' }), 5, withRows({ app: counts }));

  test('the same rows are no loss', () => {
    expect(renamed(ROWS).findings()).toEqual([]);
  });

  test('an empty volume is a loss until the rows are back', () => {
    const series = renamed([300, 1]);
    expect(alertOf(series)).toMatch(
      /^5 of the 6 tables with data lost most of their rows after .* --target StatefulSet.apps\/db-pg/,
    );
    expect(alertOf(nights(series, 1, withRows({ app: ROWS })))).toBeUndefined();
  });
});
