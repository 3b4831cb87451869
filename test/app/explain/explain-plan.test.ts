import { expect, test } from 'vitest';
import { list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { shippedStrategy } from '#tools/gen/strategies.ts';

const apiVersion = 'backups.cozystack.io/v1alpha1';
const applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name: 'pg' };
const strategyRef = { apiGroup: 'jobdriver.backups.cozystack.io', kind: 'JobBackupStrategy', name: 'dump' };
const RETENTION = { 'minutehand.dev/retention': 'daily=7,monthly=12' };

const plan = (annotations: object) => ({
  apiVersion,
  kind: 'Plan',
  metadata: { name: 'pg', namespace: 'blog', annotations },
  spec: { applicationRef, backupClassName: 'postgres-17', schedule: { cron: '0 3 * * *' } },
});
const backupClass = {
  apiVersion,
  kind: 'BackupClass',
  metadata: { name: 'postgres-17' },
  spec: {
    strategies: [
      {
        application: { apiGroup: 'apps', kind: 'StatefulSet' },
        strategyRef,
        parameters: { bucket: 'vault' },
      },
    ],
  },
};
const strategy = {
  apiVersion: `${strategyRef.apiGroup}/v1alpha1`,
  kind: strategyRef.kind,
  metadata: { name: 'dump' },
  spec: {
    artifact: { uri: 's3://{{ Parameters.bucket }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}' },
    template: { spec: { restartPolicy: 'Never', containers: [{ name: 'dump', image: 'postgres' }] } },
  },
};
const backup = (day: number) => ({
  apiVersion,
  kind: 'Backup',
  metadata: { name: `pg-${day}`, namespace: 'blog' },
  spec: { applicationRef, strategyRef, planRef: { name: 'pg' }, takenAt: `2027-01-0${day}T03:00:00Z` },
  status: { phase: 'Ready', artifact: { uri: `s3://vault/blog/pg-${day}`, sizeBytes: 2048 } },
});

async function explain(objects: readonly object[], config = '{}', ...flags: string[]): Promise<string> {
  const cwd = await temporaryFolder({ 'a.json': list(...objects), 'config.yaml': config });
  const argv = [
    'explain',
    'plan/pg',
    '-f',
    'a.json',
    '--config',
    'config.yaml',
    '--now',
    '2027-01-07T12:00:00Z',
  ];
  return (await runMinutehand([...argv, ...flags], { cwd })).stdout.replace(/\s+/g, ' ');
}

test('a new Plan starts with its settings, and has no default rules or slots from before its creation', async () => {
  const text = await explain([plan({ ...RETENTION, 'minutehand.dev/verify': 'each' })]);
  expect(text).toContain('waiting Backup application StatefulSet pg class postgres-17');
  expect(text).toContain('keeps daily=7,monthly=12 restore tests after each backup');
  expect(text).not.toMatch(/Rules|Previous slots|anchor/);
});

test.each(['manage', '"off"'])(
  'with jobDriver: %s, seven Backups give the destination and the newest five',
  async (mode) => {
    const objects = [plan({}), backupClass, strategy, ...[1, 2, 3, 4, 5, 6, 7].map(backup)];
    expect(await explain(objects, `jobDriver: ${mode}`)).toMatch(
      /9 h ago pg-7, Ready, 2.0 KiB .* and 2 older ones/,
    );
    expect(JSON.parse(await explain(objects, `jobDriver: ${mode}`, '-o', 'json')).backup).toMatchObject({
      destination: 's3://vault/blog/',
      count: 7,
      latest: [7, 6, 5, 4, 3].map((day) => ({ name: `pg-${day}` })),
    });
  },
);

test.each([
  [{}, '{}', 'all Backups'],
  [{}, 'plan: {retention: latest=3}', 'latest=3 restore tests'],
  [RETENTION, 'jobDriver: observe', 'nothing is deleted, because the configuration'],
  [{ 'minutehand.dev/retention': 'dayly=7' }, '{}', 'dayly=7, but nothing is deleted'],
])('the annotations %j and the configuration %s say "%s"', async (annotations, config, want) => {
  expect(await explain([plan(annotations)], config)).toContain(want);
});

test('a class with encryptionSecret is shown as encrypted, and one without it is not', async () => {
  const encrypting = structuredClone(backupClass);
  encrypting.spec.strategies[0].parameters.encryptionSecret = 'key';
  expect(await explain([plan({}), encrypting, strategy])).toContain('encrypted with the Secret key');
  expect(await explain([plan({}), backupClass, strategy])).not.toContain('encrypted');
});

test.each([
  ['vault/prod', 's3://vault/prod/blog/'],
  ['azureblob:vault', 'azureblob://vault/blog/'],
  ['sftp:/srv/vault', 'sftp:///srv/vault/blog/'],
])('the shipped strategy with the bucket %s has the destination %s', async (bucket, destination) => {
  const withBucket = structuredClone(backupClass);
  withBucket.spec.strategies[0].parameters.bucket = bucket;
  const shipped = { ...strategy, spec: shippedStrategy('postgres-s3') };
  const { backup } = JSON.parse(await explain([plan({}), withBucket, shipped], '{}', '-o', 'json'));
  expect(backup.destination).toBe(destination);
});
