import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { effectiveParameters, recordedParameters } from '#backups/api/parameters.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { shippedStrategies } from '#tools/gen/strategies.ts';

const objectsIn = (file: string) => parseAllDocuments(readFileSync(file, 'utf8')).map((one) => one.toJS());
const backupOf = (release: string, application: string) =>
  objectsIn(`test/compatibility/released/${release}/backups.yaml`).find(
    ({ spec }) => spec.applicationRef.name === application,
  );
const strategy = shippedStrategies().find(({ metadata }) => metadata.name === 'command-s3');
const CLASSES = objectsIn('examples/strategies/commands.yaml');
const imageOf = (backup, classes = CLASSES) =>
  effectiveParameters({ backup, strategy, classes, plan: undefined })['image'];

test.each(['0.3.0', '0.4.0'])(
  "a SQLite Backup of %s is restored with its class's image, if there is a class",
  (release) => {
    const backup = backupOf(release, 'wiki');
    expect(imageOf(backup)).toMatch(/^docker.io\/keinos\/sqlite3:3.53.4@sha256:/);
    expect(imageOf(backup, [])).toBe(recordedParameters(backup)['image']);
  },
);

const MIRRORED = [
  ['postgres-s3', { image: 'mirror.example/postgres:18', imagePattern: 'mirror.example/postgres:{version}' }],
  ['redis-s3', { image: 'mirror.example/redis:8', imagePattern: 'mirror.example/redis:{version}' }],
  ['command-s3', { format: 'mariadb', image: 'mirror.example/mariadb:11.4' }],
].map(([name, parameters]) => {
  const strategyRef = { apiGroup: 'jobdriver.backups.cozystack.io', kind: 'JobBackupStrategy', name };
  const application = { apiGroup: 'apps', kind: 'StatefulSet' };
  return { metadata: { name }, spec: { strategies: [{ application, strategyRef, parameters }] } };
});

test.each(['0.3.0', '0.4.0', '0.5.0'])(
  "the Backups of %s keep their version in today's mirror",
  (release) => {
    const recorded = (backup) => recordedParameters(backup)['image'];
    const backups = objectsIn(`test/compatibility/released/${release}/backups.yaml`).filter((one) =>
      /postgres|redis|mariadb/.test(recorded(one)),
    );
    expect(backups.length).toBeGreaterThan(2);
    expect(backups.map((one) => imageOf(one, MIRRORED))).toEqual(
      backups.map((one) => recorded(one).replace('docker.io/library', 'mirror.example')),
    );
  },
);

test('a SQLite Backup without a Plan keeps an image whose name no class has', () => {
  const backup = backupOf('0.4.0', 'wiki');
  backup.spec.driverMetadata['jobdriver.backups.cozystack.io/parameter/image'] = 'example.com/sqlite:3.45';
  expect(imageOf(backup)).toBe('example.com/sqlite:3.45');
});

test.each([
  ['forum', false],
  ['files', true],
])('restore with the Backup of %s from 0.3.0 says "not atomic": %s', async (application, isSaid) => {
  const [backup, cwd] = [backupOf('0.3.0', application), await temporaryFolder()];
  await writeFile(join(cwd, 'backup.json'), JSON.stringify(backup));
  const argv = [
    'restore',
    `backup/${backup.metadata.name}`,
    '--yes',
    '-f',
    'backup.json',
    '--dry-run=client',
  ];
  const { code, stderr } = await runMinutehand(argv, { cwd });
  expect([code, stderr.includes('not atomic')], stderr).toEqual([0, isSaid]);
});
