import { describe, expect, test } from 'vitest';
import { lossEvidence } from '#backups/plan/loss-evidence.ts';
import { Series } from '#test/backups/support/series.ts';

const NEW_NAME = { apiGroup: 'apps', kind: 'StatefulSet', name: 'db-pg' };
const CLUSTER = { apiGroup: 'postgresql.cnpg.io', kind: 'Cluster' };
const INTO_NEW = { targetApplicationRef: NEW_NAME };
const EMPTY = { size: 10_000 };
const HALVED = { size: 150_000 };
const ZSTD = { databases: ['orders'], compression: 'zstd' };

/** Two nights of 400 kB, and then a rename. */
const renamed = (fields = {}, to = NEW_NAME) => new Series().nights(2, fields).retarget(to);

/** The Plan's alert, and the day of the Backup that it names. */
function alertOf(series: Series): string {
  const { problems, warnings } = lossEvidence(series.judge());
  if (warnings.length === 0) return 'none';
  const [, name] = /after Backup ([\w-]+)/.exec(warnings[0]);
  return `${problems[0]?.reason ?? 'warning'} ${series.label(name)}`;
}

test.each([
  ['an empty database', 'DataLoss 2', renamed().nights(1, EMPTY)],
  ['an empty database for a month', 'DataLoss 2', renamed().nights(30, EMPTY)],
  ['an empty database of another kind', 'DataLoss 2', renamed({}, CLUSTER).nights(1, EMPTY)],
  ['under half of the data', 'warning 2', renamed().nights(1, HALVED)],
  ['half of the data', 'none', renamed().nights(1, { size: 200_000 })],
  ['a complete move', 'none', renamed().nights(1)],
  [
    'a move into a database of another name',
    'none',
    renamed().nights(1, { contents: { databases: ['app'] } }),
  ],
  ['no Backup yet', 'none', renamed()],
  ['an empty undo Backup', 'none', renamed().undo(EMPTY)],
  ['a Backup without a size', 'none', renamed().nights(1, { size: null })],
  [
    'a Backup without a size, and an empty one',
    'DataLoss 2',
    renamed().nights(1, { size: null }).nights(1, EMPTY),
  ],
  ['an empty night before the data is moved', 'none', renamed().nights(1, EMPTY).nights(1)],
  ['an accepted loss', 'none', renamed().accept().nights(1, EMPTY)],
  [
    'a restore into the new application',
    'warning 2',
    renamed().nights(1, EMPTY).restore(1, 'Succeeded', INTO_NEW),
  ],
  ['a restore into the old application', 'DataLoss 2', renamed().nights(1, EMPTY).restore(1)],
  ['a failed restore', 'DataLoss 2', renamed().nights(1, EMPTY).restore(1, 'Failed', INTO_NEW)],
  [
    'a restore and a full Backup',
    'none',
    renamed().nights(1, EMPTY).restore(1, 'Succeeded', INTO_NEW).nights(1),
  ],
  [
    'a restore and another empty Backup',
    'DataLoss 2',
    renamed().nights(1, EMPTY).restore(1, 'Succeeded', INTO_NEW).nights(1, EMPTY),
  ],
  [
    'a loss and a second rename',
    'DataLoss 2',
    renamed().nights(1, EMPTY).retarget({ name: 'third' }).nights(1, EMPTY),
  ],
  [
    'a loss from before it',
    'DataLoss 1',
    new Series().nights(1).nights(1, EMPTY).retarget(NEW_NAME).nights(1, EMPTY),
  ],
  [
    'a loss and a return to the old data',
    'none',
    renamed().nights(1, EMPTY).retarget({ name: 'db' }).nights(1),
  ],
  [
    'growth and a return to the old data',
    'warning 3',
    renamed().nights(1, { size: 1e6 }).retarget({ name: 'db' }).nights(1),
  ],
  ['another engine', 'none', renamed().nights(1, { ...EMPTY, strategy: 'redis-s3' })],
  [
    'MySQL after MariaDB',
    'DataLoss 2',
    renamed({ strategy: 'mariadb' }).nights(1, { ...EMPTY, strategy: 'mysql' }),
  ],
  [
    'the same data with zstd',
    'none',
    renamed({ 'data-bytes': '9000000' }).nights(1, { ...EMPTY, 'data-bytes': '9000000', contents: ZSTD }),
  ],
  [
    'an empty database with zstd',
    'DataLoss 2',
    renamed({ 'data-bytes': '90000000' }).nights(1, { ...EMPTY, 'data-bytes': '7500000', contents: ZSTD }),
  ],
  ['a rebuild and an empty database', 'DataLoss 2', renamed().rebuild().nights(1, EMPTY)],
])('a rename with %s gives the alert: %s', (_title, expected, series) => {
  expect(alertOf(series)).toBe(expected);
});

test.each([
  ['postgres-s3', NEW_NAME, 'StatefulSet.apps/db-pg'],
  ['postgres-s3', { kind: 'Deployment' }, 'Deployment.apps/db'],
  ['postgres-s3', CLUSTER, 'Cluster.postgresql.cnpg.io/db --parameter restoreMode=merge'],
  ['postgres-s3', { apiGroup: '', kind: 'Service' }, 'Service/db --parameter restoreMode=merge'],
  ['redis-s3', { apiGroup: '', kind: 'Service' }, 'Service/db'],
  ['my-postgres', CLUSTER, 'Cluster.postgresql.cnpg.io/db'],
  ['postgres-s3', { name: '$(id)' }, "'StatefulSet.apps/$(id)'"],
])('with the strategy %s and a rename to %j, the alert restores with --target %s', (strategy, to, flags) => {
  const [{ fix }] = renamed({ strategy }, to)
    .nights(1, { ...EMPTY, strategy })
    .findings();
  expect(fix).toContain(`run minutehand restore backup/db-30065940 -n shop --target ${flags}`);
});

test('a rename of a Cluster keeps the exact mode in the printed restore', () => {
  const series = new Series().retarget(CLUSTER).nights(1).retarget({ name: 'new' }).nights(1, EMPTY);
  expect(series.findings()[0].fix).toContain('--target Cluster.postgresql.cnpg.io/new');
});

describe('retention after a rename', () => {
  function afterNights(megabytes: readonly number[]): Series {
    const series = new Series({ retention: 'latest=1' }).nights(1, { size: 100e6 }).retarget(NEW_NAME);
    for (const size of megabytes) series.nights(1, { size: size * 1e6 }).expire();
    return series;
  }

  test.each([
    [[100, 100, 100], '1 4', 'none'],
    [[1, 1, 1], '1 2 4', 'DataLoss 1'],
    [[5, 9, 15, 25], '1 2 5', 'DataLoss 1'],
    [[1, 1, 100, 100], '1 5', 'none'],
    [[70, 45, 40], '1 2 4', 'none'],
    [[5, 60, 40, 40], '1 3 5', 'none'],
  ])('after 100 MB, the sizes %j leave the days %s and the alert: %s', (megabytes, days, alert) => {
    const series = afterNights(megabytes);
    expect([series.days, alertOf(series)]).toEqual([days, alert]);
  });

  test('the Backup that shows the loss has the verdict after-loss and the reason loss', () => {
    const { verdicts } = afterNights([1, 1, 1]).judge();
    expect(verdicts.at(-1)).toMatchObject({ verdict: 'after-loss', keptFor: ['loss'] });
  });
});
