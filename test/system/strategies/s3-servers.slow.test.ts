/** Runs the storage containers and the import against MinIO, with credentials that are limited to one prefix. */

import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { execa } from 'execa';
import { afterAll, describe, expect, test } from 'vitest';
import { readBackupStorage } from '#source/backup-storage.ts';
import { runContainers } from '#test/cluster/backups/container.ts';
import { PATH } from '#test/cluster/backups/services.ts';
import { blocksOf, sectionOf } from '#test/cluster/readme/blocks.ts';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';
import { podOf } from './pod-of.ts';
import { describeWith, suiteResources } from './pods.ts';

const HOST = '127.0.0.1';
const PREFIX = 'production/shop/';
/** The manual's policy, for any bucket. */
const POLICY = /```json\n(.*?)```/s
  .exec(readFileSync('docs/guides/tenants.md', 'utf8'))[1]
  .replaceAll(':::backups', ':::*');
const [LOCK, RECOVER] = blocksOf(sectionOf(readFileSync('docs/backups/storage.md', 'utf8'), 'Object Lock'));
/** rclone changes its method at 200 and 256 MiB. These settings lower the limits. */
const UPLOADS = [
  { upload: 'one request', lines: 10, parts: /^\w+$/, settings: {} },
  { upload: 'parts', lines: 1_000_000, parts: /-2$/, settings: { RCLONE_S3_UPLOAD_CUTOFF: '5M' } },
  {
    upload: 'parallel parts',
    lines: 1_000_000,
    parts: /-2$/,
    settings: { RCLONE_MULTI_THREAD_CUTOFF: '5M' },
  },
];

/**
 * Answers 403 for a missing key, as Ceph RGW does for such credentials before https://github.com/ceph/ceph/pull/68577.
 */
async function startOldCeph(target: number): Promise<number> {
  const proxy = createServer((incoming, response) => {
    const { url: path, method, headers } = incoming;
    const forwarded = request({ host: HOST, port: target, path, method, headers }, (answer) => {
      if (answer.statusCode !== 404)
        return answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers));
      answer.resume();
      return response.writeHead(403).end('<Error><Code>AccessDenied</Code></Error>');
    });
    incoming.pipe(forwarded).on('error', () => response.destroy());
  });
  const port = await freePort();
  await once(proxy.listen(port, HOST), 'listening');
  afterAll(() => void proxy.close());
  return port;
}

describeWith(['minio', 'mc', 'rclone', 'busybox'], 'S3 servers', async () => {
  const { directory, start } = await suiteResources();
  const [home, port] = [await directory(), await freePort()];
  await start('env', [
    ...['-i', `PATH=${PATH}`, `HOME=${home}`, 'MINIO_BROWSER=off', 'MINIO_UPDATE=off'],
    ...['MINIO_ROOT_USER=admin', 'MINIO_ROOT_PASSWORD=admin-secret'],
    `MINIO_KMS_SECRET_KEY=test-key:${Buffer.alloc(32, 1).toString('base64')}`,
    ...['minio', 'server', await directory(), `--address=${HOST}:${port}`],
  ]);
  const env = { PATH, HOME: home, MC_HOST_local: `http://admin:admin-secret@${HOST}:${port}` };
  const mc = async (line: string) =>
    (await execa('env', ['mc', '--json', ...line.split(' ')], { env, extendEnv: false, cwd: home })).stdout;
  const etagOf = async (path: string) => JSON.parse(await mc(`stat --no-list ${path}`)).etag;
  await until('MinIO answers', () => mc('mb --ignore-existing local/plain local/kms').catch(() => undefined));
  await writeFile(join(home, 'policy.json'), POLICY);
  await mc('encrypt set sse-kms test-key local/kms');
  await mc('admin policy create local shop policy.json');
  await mc('admin user add local shop shop-secret');
  await mc('admin policy attach local shop --user shop');
  const asInManual = ({ text }, more = {}) =>
    execa('sh', ['-ec', text], { env: { ...env, ...more }, extendEnv: false, cwd: home });
  await asInManual(LOCK);

  describe.each([
    { server: 'a bucket that KMS encrypts', bucket: 'kms', provider: 'Minio', port },
    {
      server: 'a server that denies missing keys',
      bucket: 'plain',
      provider: 'Ceph',
      port: await startOldCeph(port),
    },
    { server: 'a bucket with Object Lock', bucket: 'backups', provider: 'Minio', port },
  ])('on $server', ({ bucket, provider, port }) => {
    const secret = {
      RCLONE_S3_PROVIDER: provider,
      RCLONE_S3_ENDPOINT: `http://${HOST}:${port}`,
      RCLONE_S3_ACCESS_KEY_ID: 'shop',
      RCLONE_S3_SECRET_ACCESS_KEY: 'shop-secret',
      RCLONE_RETRIES: '1',
      RCLONE_LOW_LEVEL_RETRIES: '1',
    };

    /** A Backup that is not stored yet. Its dump has the numbers up to `lines`. */
    function newBackup({ lines = 10, settings = {}, Namespace = 'shop', secrets = {} } = {}) {
      const UID = randomUUID();
      const Name = `orders-${Number.parseInt(UID.slice(0, 6), 16)}`;
      const name = `${Name}.${UID.slice(0, 8)}.pgdump`;
      const Artifact = { URI: `s3://${bucket}/production/${Namespace}/${name}`, Checksum: '', SizeBytes: 0 };
      const variables = {
        Parameters: { bucket: `${bucket}/production` },
        Release: { Name: 'orders' },
        BackupJob: { Name, Namespace, UID, Record: '{}' },
        Backup: { Name, Namespace, Artifact },
      };
      const standIns = {
        dump: `seq ${lines} >dump; echo owners >roles`,
        restore: `seq ${lines} | cmp - dump; cat roles`,
      };
      const run = async (template: string, more = {}) => {
        const pod = podOf('postgres-s3', template, { ...variables, ...more }, standIns);
        return (await runContainers(pod, { 'backup-s3': { ...secret, ...settings }, ...secrets })).at(-1);
      };
      const backup = {
        name,
        run,
        path: `local/${bucket}/${PREFIX}${name}`,
        line: (depth: string) => `${Artifact.SizeBytes} ${Artifact.Checksum} ${depth} ${Artifact.URI}`,
        remove: (Artifacts: string) => run('deleteTemplate', { Replacement: { Artifacts, Parameters: {} } }),
        check: async (...lines: string[]) =>
          (await run('checkTemplate', { Check: { Artifacts: lines.join('\n') } })).message,
        files: async () =>
          (await mc(`ls local/${bucket}/${PREFIX}`)).split('\n').filter((line) => line.includes(name)),
        async store() {
          const result = await run('template');
          expect(result).toMatchObject({ exitCode: 0, output: '' });
          const { checksum, sizeBytes } = JSON.parse(result.message);
          Object.assign(Artifact, { Checksum: checksum, SizeBytes: sizeBytes });
          return backup;
        },
      };
      return backup;
    }

    // The method matters with KMS, where an ETag is no checksum.

    test.each(UPLOADS)(
      'an upload in $upload is restored, checked and deleted',
      async ({ lines, parts, settings }) => {
        const backup = await newBackup({ lines, settings }).store();
        expect(await etagOf(backup.path)).toMatch(parts);
        expect(await backup.run('restoreTemplate')).toMatchObject({ exitCode: 0, output: 'owners' });
        expect(await backup.check(backup.line('listing'), backup.line('content'))).toBe('{"artifacts":"PP"}');
        const newer = await newBackup().store();
        expect(await backup.remove(newer.line('listing'))).toMatchObject({ exitCode: 0 });
        expect(await backup.files()).toEqual([]);
        expect(await backup.remove(newer.line('listing'))).toMatchObject({ exitCode: 0 });
        expect(await newer.files()).toHaveLength(4);
      },
    );

    test('a lost artifact is reported as missing, and stops the deletion of an encrypted one', async () => {
      const secrets = { 'backup-encryption': { PASSPHRASE: 'open sesame' } };
      const [old, lost] = [await newBackup({ secrets }).store(), await newBackup({ secrets }).store()];
      await mc(`rm ${lost.path}`);
      const missing = { exitCode: 1, message: expect.stringMatching(/The artifact \S+ does not exist/) };
      expect(await old.check(lost.line('content'), old.line('content'))).toBe('{"artifacts":"MP"}');
      expect(await lost.run('restoreTemplate')).toMatchObject(missing);
      expect(await old.remove(lost.line('listing'))).toMatchObject(missing);
      expect(await old.run('restoreTemplate')).toMatchObject({ exitCode: 0, output: 'owners' });
    });

    if (bucket === 'backups')
      test("the manual's commands bring back a deleted and an overwritten Backup", async () => {
        const secrets = { 'backup-encryption': { PASSPHRASE: 'open sesame' } };
        const [deleted, overwritten] = [
          await newBackup({ secrets }).store(),
          await newBackup({ secrets }).store(),
        ];
        await setTimeout(1000);
        const TIME = `${new Date().toISOString().slice(0, 19)}Z`;
        await setTimeout(1000);
        await expect(mc(`rm --versions --force ${deleted.path}`)).rejects.toThrow(/WORM/);
        expect(await deleted.remove(overwritten.line('listing'))).toMatchObject({ exitCode: 0 });
        await mc(`cp policy.json ${overwritten.path}`);
        expect((await deleted.run('restoreTemplate')).message).toContain(
          'A versioned bucket may still have it',
        );
        expect(await overwritten.run('restoreTemplate')).toMatchObject({ exitCode: 1 });

        await asInManual(RECOVER, { TIME });
        for (const backup of [deleted, overwritten])
          expect(await backup.run('restoreTemplate')).toMatchObject({ exitCode: 0, output: 'owners' });
      });

    test('an upload outside the prefix is denied', async () => {
      expect(await newBackup({ Namespace: 'other' }).run('template')).toMatchObject({
        exitCode: 1,
        message: expect.stringMatching(/denied.*credentials/),
      });
    });

    test('the import reads the records and sizes', async () => {
      const record = '{"formatVersion":1}\n';
      await writeFile(join(home, 'a.rdb.json'), record);
      await writeFile(join(home, 'a.rdb'), 'dump');
      await mc(`cp a.rdb a.rdb.json local/${bucket}/${PREFIX}`);
      const etag = await etagOf(`local/${bucket}/${PREFIX}a.rdb.json`);
      expect(etag === createHash('md5').update(record).digest('hex')).toBe(bucket !== 'kms');
      const files = await readBackupStorage(`:s3:${bucket}/${PREFIX}`, secret, {
        cwd: home,
        env: { PATH, HOME: home },
      });
      expect([files.get('a.rdb'), files.get('a.rdb.json')]).toEqual([
        { sizeBytes: 4, text: undefined },
        { sizeBytes: record.length, text: record },
      ]);
    });
  });
});
