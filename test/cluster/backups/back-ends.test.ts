import { readdir } from 'node:fs/promises';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RESTORE_JOB } from '#backups/api/resources.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { withRepetitions } from '#test/support/test-length.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import {
  BACK_END_PROGRAMS,
  rclone,
  startAzurite,
  startSshd,
} from '#test/system/strategies/storage-servers.ts';
import { MISSING, PATH, startServices } from './services.ts';
import { installSite, SERVER_OPTIONS, type Site } from './site.ts';

/** One Plan moves from S3 to Azure Blob, and then to SFTP. Each test continues from the one before. */
async function define() {
  const resources = await suiteResources();
  let services: Awaited<ReturnType<typeof startServices>>;
  let site: Site;
  const secrets = { 'backup-encryption': { PASSPHRASE: 'open sesame' } };
  /** For each back end, its Secret and the path at which the test itself finds the files. */
  const servers = {};

  beforeAll(async () => {
    const server = await sharedServer();
    services = await startServices(server.start);
    const [azure, sshd] = await Promise.all([startAzurite(resources), startSshd(resources)]);
    servers.s3 = { secret: {}, path: `${services.bucket}/shop` };
    servers.azureblob = { secret: azure, path: ':azureblob:backups/production/shop' };
    servers.sftp = { secret: sshd.secret, path: `${sshd.home}/backups/shop` };
    Object.assign(secrets, services.secrets);
    site = await installSite(server, { secrets });
    await site.kubectl('delete plan sessions');
    await site.annotate('verify-');
    await services.sql("CREATE TABLE orders AS SELECT 's3' AS storage");
    expect(await site.nextSlot()).toEqual([]);
  });
  afterAll(() => services?.stop());

  const files = (backend) => rclone(servers[backend].secret, 'lsf', servers[backend].path).catch(() => '');
  const newest = async () => (await site.points()).at(-1);
  async function restored({ key }): Promise<string> {
    await services.sql('DELETE FROM orders');
    await site.minutehand(`restore backup/${key.name} --yes --without-undo`);
    expect(await site.work()).toEqual([]);
    expect(new Set(await site.phases(RESTORE_JOB))).toEqual(new Set(['Succeeded']));
    return services.sql('SELECT storage FROM orders');
  }

  test.each(
    withRepetitions(
      [['s3', 'azureblob:backups/production', 'azureblob']],
      [['azureblob', 'sftp:backups', 'sftp']],
    ),
  )(
    'after a move from %s to %s, all tasks work, and the old Backup restores and expires',
    async (from, bucket, to) => {
      const old = await newest();
      await site.annotate('retention=latest=9');
      await site.setParameter('bucket', bucket);
      expect((await site.health()).message).toContain(`no Secret backup-${to}`);
      const stringData = servers[to].secret;
      secrets[`backup-${to}`] = stringData;
      await site.kubectl('create -f -', {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: `backup-${to}` },
        stringData,
      });

      await services.sql(`UPDATE orders SET storage = '${to}'`);
      expect(await site.nextSlot()).toEqual([]);
      const { uri, key } = await newest();
      expect(uri).toMatch(new RegExp(`^${bucket.replace(':', '://')}/shop/orders-`));
      const path = `${servers[to].path}/${uri.split('/').at(-1)}`;
      expect(await rclone(stringData, 'cat', '--count=6', path)).toBe('RCLONE');
      await site.minutehand(`verify ${key.name}`);
      expect(await site.work()).toEqual([]);
      expect((await newest()).verification.result).toBe('Passed');
      expect(await restored(old)).toBe(from);

      expect(await files(from)).not.toBe('');
      await site.forgetRestores();
      await site.annotate('retention=latest=1');
      expect(await site.sweep()).toEqual([]);
      expect((await site.points()).map((one) => one.uri)).toEqual([uri]);
      expect(await files(from)).toBe('');

      await site.kubectl('delete backups --all');
      await site.minutehand('import backups --own');
      await site.work();
      expect(await restored(await newest())).toBe(to);

      await site.annotate('suspend=true');
      site.now += 21 * 3600;
      expect(await site.sweep()).toEqual([]);
      expect((await newest()).storageCheck).toMatchObject({ completedAt: expect.any(Number) });
      expect((await newest()).storageCheck.message).toBeUndefined();
      expect((await newest()).observation?.state ?? 'Present').toBe('Present');
      await site.annotate('suspend-');
    },
  );

  test('without its Plan, an encrypted Backup downloads with an old passphrase, loads and is deleted', async () => {
    const [backend] = (await newest()).uri.split(':');
    const to = await temporaryFolder({});
    const setKeys = (stringData) =>
      site.kubectl('apply -f -', {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'backup-encryption' },
        stringData,
      });
    await site.kubectl('delete plan orders');
    await setKeys({ PASSPHRASE: 'new' });
    expect((await site.run(`download plan/orders --to ${to}`)).stderr).toContain('no passphrase decrypts it');
    expect(await readdir(to)).toEqual([]);

    await setKeys({ PASSPHRASE_OLD: 'open sesame\r\n' });
    const printed = await site.minutehand(`download plan/orders --to ${to}/it's$HOME`);
    await services.sql('CREATE DATABASE copy');
    const env = { ...secrets['orders-backup'], PGDATABASE: 'copy', PATH };
    await execa('sh', ['-c', printed.split(':\n').at(-1)], { env });
    expect(await services.sql('SELECT storage FROM orders', 'copy')).toBe(backend);

    expect(await files(backend)).not.toBe('');
    await site.minutehand('delete backups --plan orders --yes');
    expect([await files(backend), await site.points()]).toEqual(['', []]);
  });
}

describeOnServer(
  'a Plan that changes its back end',
  () => describeWith([...BACK_END_PROGRAMS, ...MISSING], 'with the example strategies', define),
  SERVER_OPTIONS,
);
