import { expect, test } from 'vitest';
import { PARAMETER_PREFIX } from '#backups/api/resources.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { undoScope } from '#backups/restore/undo-scope.ts';
import { Series } from '#test/backups/support/series.ts';

function backup(engine: string, names: string) {
  const contents = { databases: names.split(' ') };
  return restorePointOf(new Series().nights(1, { contents, strategy: `${engine}-s3` }).backups[0]);
}

test.each([
  ['postgres', 'a b', {}, 'a b', [{}], []],
  ['postgres', 'a b', { database: 'a' }, 'a b', [{ database: 'a' }], []],
  ['postgres', 'a b', {}, 'a b new', [{ database: 'a' }, { database: 'b' }], []],
  ['postgres', 'a b', { database: '*' }, 'a', [{}], ['b']],
  ['postgres', 'a b', { database: 'b' }, 'a', [], ['b']],
  ['postgres', 'a', { database: 'a', into: 'copy' }, 'a', [], ['copy']],
  ['postgres', 'a', { database: 'a', into: 'copy' }, 'a copy', [{ database: 'copy' }], []],
  ['postgres', 'a', {}, 'a_staging', [{}], []],
  [
    'postgres',
    'a',
    { secret: 'admin', encryptionSecret: 'old', restoreMode: 'merge' },
    'a',
    [{ secret: 'admin' }],
    [],
  ],
  ['postgres', 'a', { database: '*' }, 'a_staging', [], ['a']],
  ['postgres', 'a', {}, 'a b', [{ database: 'a' }], []],
  ['postgres', 'a b', {}, 'a', [{}], ['b']],
  ['redis', '0', { eraseFirst: 'true' }, '0 1', [{ eraseFirst: 'true' }], []],
])(
  'a %s restore of "%s" with %j onto "%s" is undone with %j, which leaves %j',
  (engine, stored, parameters, held, restores, lacking) => {
    const scope = undoScope(backup(engine, stored), backup(engine, held), parameters);
    expect(scope).toEqual({ restores, lacking, excluded: [] });
  },
);

test.each([
  [{ excluded: ['database pr_2'] }, ['pr_2']],
  [{ excluded: ['database pr_1'] }, []],
  [{ excluded: ['database pr_1'], truncated: ['excluded'] }, ['pr_2']],
])(
  'an undo Backup with the pattern pr_* and %j leaves out %j of the overwritten databases',
  (lists, excluded) => {
    const [undo] = new Series().undo({ contents: { databases: ['a'], ...lists } }).backups;
    undo.spec.driverMetadata = { 'jobdriver.backups.cozystack.io/parameter/excludeDatabases': 'pr_*' };
    expect(undoScope(backup('postgres', 'a pr_2'), restorePointOf(undo), {}).excluded).toEqual(excluded);
  },
);

test.each(['databases', 'excludeDatabases'])(
  'an undo Backup that the parameter %s limits to b lacks the overwritten database a',
  (name) => {
    const undo = backup('postgres', 'b');
    undo.object.spec.driverMetadata = { [PARAMETER_PREFIX + name]: name === 'databases' ? 'b' : 'a' };
    expect(undoScope(backup('postgres', 'a'), undo, {}).lacking).toEqual(['a']);
  },
);

test('an undo Backup with a shortened list of databases restores only the overwritten one', () => {
  const undo = { ...backup('postgres', 'a'), contents: { databases: ['a'], truncated: ['databases'] } };
  expect(undoScope(backup('postgres', 'a'), undo, {}).restores).toEqual([{ database: 'a' }]);
});

test('a MariaDB restore of a onto a server that has only b is not undone by restoring b', () => {
  const source = backup('command', 'a');
  source.object.spec.driverMetadata = { [`${PARAMETER_PREFIX}format`]: 'mariadb' };
  expect(undoScope(source, backup('command', 'b'), {})).toMatchObject({ restores: [], lacking: ['a'] });
});
