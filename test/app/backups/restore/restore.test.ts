import { existsSync } from 'node:fs';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { BACKUP, BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type ResourceType, resourceType } from '#core/object/resource.ts';
import { createMinutehand, directoryStore, files } from '#index.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { type CliResult, runMinutehand, withoutSource } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = ['--now', '2026-11-29T16:30:20Z'];
const BACKUP_NAME = 'sessions-before-upgrade';
const NAME = `${BACKUP_NAME}-restore-1795969820`;

async function leaveOrdersOut(file: string): Promise<void> {
  const documents = (await readFile(file, 'utf8')).split('\n---\n');
  await writeFile(file, documents.filter((text) => !text.includes('kind: RestoreJob')).join('\n---\n'));
}

describe('restore backup/NAME on files', () => {
  let directory: string;
  beforeEach(async () => {
    directory = await temporaryFolder();
    await cp('examples/restore', join(directory, 'manifests'), { recursive: true });
    // The example's RestoreJobs are unfinished and would block the restore.
    await leaveOrdersOut(join(directory, 'manifests', 'restore.yaml'));
  });

  function minutehand(...argv: readonly string[]): Promise<CliResult> {
    return runMinutehand([...argv, '-f', 'manifests', '--state', 'state', ...NOW], { cwd: directory });
  }
  function restore(...argv: readonly string[]): Promise<CliResult> {
    return minutehand('restore', `backup/${BACKUP_NAME}`, '--yes', ...argv);
  }

  test('creates a RestoreJob that the next tick starts, and rejects a duplicate', async () => {
    const made = await restore('--target', 'Redis/sessions-staging');
    expect(made).toMatchObject({ code: 0, stderr: '' });
    expect(made.stdout).toContain('Overwrites:  the data of Redis sessions-staging of apps.cozystack.io');
    expect(made.stdout).toContain(`RestoreJob tenant-shop/${NAME} was created.`);
    const again = await restore('--target', 'Redis/sessions-staging');
    expect(again.code).toBe(1);
    expect(again.stderr).toContain(
      `RestoreJob ${NAME} restores into Redis sessions-staging of apps.cozystack.io and is not finished; wait for it to finish, or use --despite-running and another --name`,
    );
    const asked = await restore('--target', 'Redis/sessions-staging', '--despite-running');
    expect(asked.code).toBe(1);
    expect(asked.stderr).toMatch(/already exists \(.+\); choose another name with --name\n$/);
    const explained = await minutehand('explain', `restorejob/${NAME}`);
    expect(explained.stdout).toContain(
      `RestoreJob tenant-shop/${NAME}, if a tick ran now: started (RestoreStarted)\n`,
    );
    expect(explained.stdout).toContain('Redis sessions-staging of apps.cozystack.io');
    expect((await minutehand('reconcile')).code).toBe(0);
    const running = (await minutehand('explain', `restorejob/${NAME}`)).stdout;
    expect(running).toContain(': running (JobCreated)\n');
    expect(running).toMatch(/target +Redis sessions-staging of apps\.cozystack\.io\n/);
  });

  test('prints an explain command that finds the new RestoreJob', async () => {
    const argv = ['restore', `backup/${BACKUP_NAME}`, '--yes', '-f', 'manifests', '-R', '-n', 'tenant-shop'];
    const { stdout } = await runMinutehand([...argv, ...NOW], { cwd: directory });
    const [, command = ''] = stdout.trimEnd().split('To follow it: minutehand ');
    expect(command).toBe(`explain restorejob/${NAME} -f manifests -R -n tenant-shop --state .minutehand`);
    const followed = await runMinutehand([...command.split(' '), ...NOW], { cwd: directory });
    expect(followed.code).toBe(0);
    expect(followed.stdout).toContain(`RestoreJob tenant-shop/${NAME}`);
  });

  test("the library's dry run returns the RestoreJob without creating it", async () => {
    const store = directoryStore(files('manifests'), 'state');
    const options = { name: 'undo', target: 'Redis/sessions-staging', dryRun: 'client' };
    const { data } = await createMinutehand({ cwd: directory }).restore(store, BACKUP_NAME, options);
    expect(data).toEqual({
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'RestoreJob',
      metadata: {
        name: 'undo',
        namespace: 'tenant-shop',
        annotations: {
          'minutehand.dev/manual': 'true',
          'minutehand.dev/confirm-restore': '7e9a1bc5-6b8d-4fae-9a4c-3d5e6f7a8b91',
        },
      },
      spec: {
        backupRef: { name: BACKUP_NAME },
        targetApplicationRef: { kind: 'Redis', name: 'sessions-staging' },
      },
    });
    expect((await minutehand('explain', 'restorejob/undo')).code).toBe(1);
  });

  test.each([
    `restorejob --backup ${BACKUP_NAME}`,
    `restorejob --target Redis/sessions-staging --backup ${BACKUP_NAME}`,
    `restorejob/${BACKUP_NAME}`,
    'restorejob',
  ])('run %s creates nothing, and names the command that restores', async (line) => {
    const { code, stderr } = await minutehand('run', ...line.split(' '));
    expect([code, stderr]).toEqual([64, expect.stringContaining('minutehand restore backup/NAME --yes')]);
    expect(existsSync(join(directory, 'state'))).toBe(false);
  });

  test('notes in a dry run that the --state directory does not exist', async () => {
    const { stderr } = await restore('--target', 'Redis/sessions-staging', '--dry-run=client');
    expect(stderr).toBe('note: state directory state does not exist; using only the manifests\n');
  });

  test('reads the default state directory in a dry run', async () => {
    const argv = ['restore', `backup/${BACKUP_NAME}`, '--yes', '-f', 'manifests', '--name', 'undo', ...NOW];
    await runMinutehand(['reconcile', '-f', 'manifests', ...NOW], { cwd: directory });
    expect((await runMinutehand(argv, { cwd: directory })).code).toBe(0);
    const dry = await runMinutehand([...argv, '--dry-run=client'], { cwd: directory });
    expect(dry.stderr).not.toContain('state directory');
  });

  test("matches the --target kind case-insensitively, and uses the Backup's spelling", async () => {
    const { code, stdout, stderr } = await restore('--target', 'rEDIS/sessions-staging', '-o', 'json');
    expect([code, stderr]).toEqual([0, '']);
    expect(JSON.parse(stdout)).toMatchObject({ restores: [{ target: { kind: 'Redis' } }] });
  });

  test.each([
    ["the Backup's application", [], 'Redis sessions of apps.cozystack.io in namespace tenant-shop'],
    [
      'a misspelled --target',
      ['--target', 'Redis/sessions-stagin'],
      'Redis sessions-stagin of apps.cozystack.io in namespace tenant-shop',
    ],
  ])('warns but creates the RestoreJob if the manifests lack %s', async (_name, target, what) => {
    const { code, stderr } = await restore(...target);
    const meant = target.length === 0 ? '' : '; did you mean sessions-staging?';
    expect(code).toBe(0);
    expect(stderr).toContain(`warning: ${what} was not found in the manifests${meant}`);
  });

  test.each<[readonly string[], number, string]>([
    [['backup/sessions-before-upgrad'], 1, 'did you mean sessions-before-upgrade?'],
    [[`backup/${BACKUP_NAME}`, '-n', 'shop'], 1, 'there is one in namespace tenant-shop'],
    [[`backup/${BACKUP_NAME}`, '-n', 'shop'], 1, 'import backups -n shop --from-namespace tenant-shop'],
    [['backup/x', '--target', 'sessions'], 64, 'use KIND/NAME, such as Redis/sessions'],
    [['backup/x', '--target', 'Redis/Sessions'], 64, '"Sessions" is not a valid application name'],
    [
      [`backup/${BACKUP_NAME}`, '--target', 'Postgres/sessions'],
      1,
      '--target is a Postgres, but Backup sessions-before-upgrade contains a Redis of apps.cozystack.io',
    ],
    [
      [`backup/${BACKUP_NAME}`, '--target', 'Redis.redis.example.net/sessions'],
      1,
      '--target is a Redis of redis.example.net, but',
    ],
    [['backup/x', '--name', 'r'.repeat(56)], 64, 'at most 55 are allowed'],
    [['backup/x', '--name', 'Undo'], 64, '--name'],
    [['backup/x', '--backup-first', '--without-undo'], 64, 'use either'],
    [['backup/x', '--dry-run=server'], 64, 'requires a cluster'],
  ])('rejects the arguments %j', async (argv, code, message) => {
    const result = await minutehand('restore', ...argv, '--yes');
    expect(result.code).toBe(code);
    expect(result.stderr).toContain(message);
  });
});

const REDIS: ResourceType = {
  group: 'apps.cozystack.io',
  version: 'v1alpha1',
  kind: 'Redis',
  plural: 'redises',
  singular: 'redis',
  shortNames: [],
  namespaced: true,
};

const CONFIG_MAP = resourceType('', 'v1', 'ConfigMap', 'configmaps');

function backupOf(kind: string, name: string): KubeObject {
  return {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Backup',
    metadata: { name: `${name}-1`, namespace: 'shop' },
    spec: {
      applicationRef: { kind, name },
      strategyRef: { apiGroup: 'jobdriver.backups.cozystack.io', kind: 'JobBackupStrategy', name: 'dump' },
      takenAt: '2026-11-29T12:00:00Z',
    },
    status: { phase: 'Ready' },
  };
}

function redis(name: string): KubeObject {
  return {
    apiVersion: 'apps.cozystack.io/v1alpha1',
    kind: 'Redis',
    metadata: { name, namespace: 'shop' },
    spec: {},
  };
}

describe('restore backup/NAME on a cluster', () => {
  let server: FakeApiServer;
  beforeAll(async () => {
    server = await fakeApiServer({ kinds: [BACKUP, BACKUP_JOB, RESTORE_JOB, REDIS, CONFIG_MAP] });
  });
  beforeEach(() => {
    server.configure({ isForbidden: () => false });
    server.reset([
      backupOf('Redis', 'sessions'),
      backupOf('Redis', 'gone'),
      backupOf('Kafka', 'queue'),
      redis('sessions'),
      redis('staging'),
    ]);
  });
  afterAll(() => server.close());

  async function restore(...argv: readonly string[]): Promise<CliResult> {
    const cwd = await temporaryFolder({ 'my kubeconfig': plainKubeconfig(server.url) });
    const where = ['--kubeconfig', `${cwd}/my kubeconfig`, '--context', 'test', '-n', 'shop'];
    const result = await runMinutehand(['restore', ...argv, '--yes', '--without-undo', ...where, ...NOW], {
      cwd,
    });
    return {
      ...result,
      stderr: withoutSource(result.stderr),
      stdout: result.stdout.replaceAll(cwd, '/home/me'),
    };
  }

  async function restoreCommand(line: string, io = {}): Promise<CliResult> {
    const cwd = await temporaryFolder({ kubeconfig: plainKubeconfig(server.url) });
    const where = ['--kubeconfig', `${cwd}/kubeconfig`, '--context', 'test', '-n', 'shop'];
    return runMinutehand(['restore', ...line.split(' '), ...where, ...NOW], { cwd, ...io });
  }

  test('restore refuses a Backup that is deleted while it asks', async () => {
    const confirm = async () => {
      server.reset([redis('sessions')]);
      return true;
    };
    const { code, stderr } = await restoreCommand('backup/sessions-1', { confirm });
    expect([code, stderr]).toEqual([1, expect.stringContaining('sessions-1 has just been deleted')]);
  });

  test('restore --wait exits with 3 if no tick runs the RestoreJob in time', async () => {
    const { code, stdout } = await restoreCommand('backup/sessions-1 --yes --wait 1s');
    expect([code, stdout]).toEqual([
      3,
      expect.stringMatching(
        /is not finished, and continues.*\nTo cancel it: kubectl delete restorejob \S+ -n shop/s,
      ),
    ]);
  });

  test('prints an explain command with the same kubeconfig and context', async () => {
    expect(await restore('backup/sessions-1', '--target', 'redis/staging', '--name', 'undo')).toEqual({
      code: 0,
      stderr: '',
      stdout: expect.stringContaining(
        "RestoreJob shop/undo was created. To follow it: minutehand explain restorejob/undo -n shop --kubeconfig '/home/me/my kubeconfig' --context test\n",
      ),
    });
  });

  test.each([
    ['{}', true],
    ['jobDriver: observe', true],
    ['jobDriver: "off"', true],
    ['jobDriver: manage', false],
  ])('with the installed configuration %s, the warning that no tick runs it is %s', async (text, warns) => {
    const metadata = { name: 'minutehand', namespace: 'minutehand' };
    server.put({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { 'config.yaml': text } });
    const warning =
      'warning: the ticks will not run this request until you set jobDriver: manage in their configuration\n';
    expect(await restore('backup/sessions-1')).toMatchObject({ code: 0, stderr: warns ? warning : '' });
  });

  test('a dry run on the server stores nothing', async () => {
    const { code, stdout } = await restore('backup/sessions-1', '--name', 'undo', '--dry-run=server');
    expect([code, stdout]).toEqual([0, expect.stringContaining('nothing was restored')]);
    expect((await restore('backup/sessions-1', '--name', 'undo')).code).toBe(0);
  });

  test('rejects a target that does not exist', async () => {
    expect(await restore('backup/sessions-1', '--target', 'Redis/stagin')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(
        '--target: Redis stagin of apps.cozystack.io in namespace shop does not exist',
      ),
    });
  });

  test("only warns if the Backup's own application no longer exists", async () => {
    const { code, stderr } = await restore('backup/gone-1');
    expect([code, stderr]).toEqual([
      0,
      'warning: Redis gone of apps.cozystack.io in namespace shop does not exist\n',
    ]);
  });

  test('rejects a target whose kind the cluster does not serve', async () => {
    const { code, stderr } = await restore('backup/queue-1', '--target', 'Kafka/other');
    expect(code).toBe(1);
    expect(stderr).toContain('the cluster does not serve this kind');
  });

  test.each([['backupjobs'], ['restorejobs']])(
    'requires --despite-running if %s cannot be listed',
    async (plural) => {
      server.configure({ isForbidden: ({ resource }) => resource === plural });
      const { code, stderr } = await restore('backup/sessions-1', '--dry-run=client');
      expect(code).toBe(1);
      expect(stderr).toMatch(
        new RegExp(`^error: .*: ${plural} could not be read: .+; use --despite-running\n$`),
      );
      const anyway = await restore('backup/sessions-1', '--dry-run=client', '--despite-running');
      expect(anyway.code).toBe(0);
    },
  );

  test('only warns if reading the target is forbidden', async () => {
    server.configure({ isForbidden: ({ resource }) => resource === 'redises' });
    const { code, stderr } = await restore('backup/sessions-1', '--target', 'Redis/stagin');
    expect(code).toBe(0);
    expect(stderr).toMatch(/^warning: cannot check whether Redis stagin .* lacks permission to get redises/);
  });
});
