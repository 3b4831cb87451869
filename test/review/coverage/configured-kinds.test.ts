import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { claim, manifest, secret, statefulSet } from './objects.ts';

const now = '2026-11-29T12:00:00Z';
const [, example = ''] =
  /```yaml\n(forecastKinds:\n +- group: k8s\.mariadb\.com.*?)```/s.exec(
    readFileSync('docs/kinds/forecast-kinds.md', 'utf8'),
  ) ?? [];
const config = parse(example);

const MARIADB = manifest('k8s.mariadb.com/v1alpha1', 'MariaDB', 'db', {});
const STORAGE = claim({ name: 'storage-db-0' });
const backup = (name = 'db', suspend = false) =>
  manifest('k8s.mariadb.com/v1alpha1', 'Backup', 'nightly', {
    mariaDbRef: { name },
    schedule: { cron: '0 3 * * *', suspend },
    storage: { s3: { accessKeyIdSecretKeyRef: { name: 'keys', key: 'id' } } },
  });

test.each<[string, object[], string, string[]]>([
  ['a database with its claim', [MARIADB, STORAGE, backup()], 'protected', ['storage-db-0']],
  ['a database without a declared claim', [MARIADB, backup()], 'protected', ['storage-db-0']],
  [
    "the operator's StatefulSet",
    [MARIADB, STORAGE, statefulSet(1, { name: 'storage' }), backup()],
    'protected',
    ['storage-db-0'],
  ],
  ['a claim whose database is outside Git', [STORAGE, backup()], 'unknown', ['storage-db-0']],
  ['a suspended backup', [MARIADB, backup('db', true)], 'unprotected', ['storage-db-0']],
  ['a backup of another database', [MARIADB, backup('other')], 'unprotected', ['storage-db-0']],
])('coverage with the documented MariaDB kind rates %s', async (_, objects, coverage, claims) => {
  expect((await runOnObjects(['coverage'], objects, { now, config })).json.data).toMatchObject([
    { coverage, claims },
  ]);
});

test.each<[string, object[], object[], number]>([
  ['its Secret is removed', [MARIADB, backup(), secret('keys')], [MARIADB, backup()], 3],
  ['a new backup misspells the database', [MARIADB], [MARIADB, backup('bd')], 3],
  ['a valid backup is added', [MARIADB], [MARIADB, backup()], 0],
])(
  'diff with the documented MariaDB kind sets the expected exit code when %s',
  async (_, base, head, code) => {
    expect((await runOnObjects(['diff', '--fail-on', 'unprotected'], head, { now, base, config })).code).toBe(
      code,
    );
  },
);

const dumps = (...references: object[]) => ({
  forecastKinds: [
    {
      group: 'example.com',
      version: 'v1',
      kind: 'Dump',
      plural: 'dumps',
      expressions: [{ cron: 'spec.cron' }],
      backups: { references },
    },
  ],
});
const SOURCE = { role: 'source', path: 'spec.claim' };
const DUMP = manifest('example.com/v1', 'Dump', 'dump', { cron: '0 3 * * *', claim: 'data', vault: 'main' });

test.each([
  [{ namespaces: ['shop'] }, 'protected'],
  [{ namespaces: ['other'] }, 'unprotected'],
  [{ sealed: true }, 'unprotected'],
])('a configured kind whose repository has %j leaves its claim %s', async (spec, coverage) => {
  const repository = { role: 'repository', kind: 'Vault', path: 'spec.vault' };
  const settings = dumps(SOURCE, {
    ...repository,
    unusable: [{ path: 'spec.sealed' }],
    allowedNamespaces: 'spec.namespaces',
  });
  const objects = [claim(), DUMP, manifest('example.com/v1', 'Vault', 'main', spec)];
  expect((await runOnObjects(['coverage'], objects, { now, config: settings })).json.data).toMatchObject([
    { coverage },
  ]);
});

test.each([
  ['has no source', [{ role: 'secret', path: 'spec.secret' }]],
  ['has no target', [SOURCE, { role: 'secret' }]],
  ['has a role without a default kind', [SOURCE, { role: 'repository', path: 'spec.vault' }]],
])('a declaration that %s is rejected', async (problem, references) => {
  const { code, stderr } = await runOnObjects(['coverage'], [DUMP], { now, config: dumps(...references) });
  expect([code, stderr]).toEqual([64, expect.stringContaining(problem)]);
});
