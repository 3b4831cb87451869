import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { chmod, mkdir, readdir, writeFile } from 'node:fs/promises';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readBackupStorage } from '#source/backup-storage.ts';
import { runContainers, type Secrets } from '#test/cluster/backups/container.ts';
import { PATH } from '#test/cluster/backups/services.ts';
import { freePort } from '#test/support/free-port.ts';
import { podOf } from './pod-of.ts';
import { describeWith, suiteResources } from './pods.ts';
import { lossIn } from './reported-loss.ts';
import {
  BACK_END_PROGRAMS,
  containerSasUrl,
  makeKey,
  rclone,
  startAzurite,
  startSshd,
} from './storage-servers.ts';

const failure = (message: RegExp) => ({ exitCode: 1, message: expect.stringMatching(message) });
const NO_RETRIES = { RCLONE_RETRIES: '1', RCLONE_LOW_LEVEL_RETRIES: '1' };

/** Answers requests on loopback until the test ends, and returns the URL. */
async function serve(answer: RequestListener): Promise<string> {
  const server = createServer(answer);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

describeWith(BACK_END_PROGRAMS, 'back ends other than S3', async () => {
  const resources = await suiteResources();
  const [azure, sshd] = await Promise.all([startAzurite(resources), startSshd(resources)]);
  const volume = await resources.directory();
  const stranger = await makeKey(sshd.keys, 'stranger');
  const closedPort = await freePort();
  const SECRETS = { azureblob: azure, sftp: sshd.secret };

  /** A Backup that is not stored yet, in a namespace of its own. Without a bucket, it is on a volume. */
  function backupIn(bucket: string | undefined, settings = {}) {
    const Parameters = bucket ? { bucket } : { claim: 'backups' };
    const job = { Name: 'orders', Namespace: randomUUID(), UID: randomUUID(), Record: '{}' };
    const root = bucket?.replace(':', '://') ?? 'pvc://backups';
    const Artifact = { URI: `${root}/${job.Namespace}/orders.${job.UID.slice(0, 8)}.pgdump` };
    const secrets: Secrets = Object.fromEntries(
      Object.entries(SECRETS).map(([type, own]) => [
        `backup-${type}`,
        { ...own, ...NO_RETRIES, ...settings },
      ]),
    );
    const run = async (template: string, more = {}) => {
      const pod = podOf(
        bucket ? 'postgres-s3' : 'postgres-volume',
        template,
        { Parameters, Release: { Name: 'orders' }, BackupJob: job, Backup: { ...job, Artifact }, ...more },
        { dump: 'echo customers >dump', restore: 'ls -A; cat dump' },
      );
      return (await runContainers(pod, secrets, { backups: volume })).at(-1);
    };
    const Artifacts = () => `- - listing ${Artifact.URI}`;
    const replacement = () => ({ Artifacts: Artifacts(), Parameters });
    return {
      Artifact,
      secrets,
      replacement,
      directory: join(sshd.home, 'backups', job.Namespace),
      upload: () => run('template'),
      download: () => run('restoreTemplate'),
      check: () => run('checkTemplate', { Check: { Artifacts: Artifacts() } }),
      remove: (Replacement = replacement()) => run('deleteTemplate', { Replacement }),
    };
  }

  async function stored(backup: ReturnType<typeof backupIn>) {
    expect(await backup.upload()).toMatchObject({ exitCode: 0, output: '' });
    return backup;
  }

  test('with an absolute SFTP path and a locked key, the restore container gets the dump and no key', async () => {
    const backup = backupIn(`sftp:${sshd.home}/backups/`, {
      RCLONE_SFTP_KEY_FILE_CONTENT: sshd.lockedKey,
      RCLONE_SFTP_KEY_FILE_PASS: await rclone({}, 'obscure', 'open sesame'),
    });
    expect(await (await stored(backup)).download()).toMatchObject({ exitCode: 0, output: 'dump\ncustomers' });
  });

  test('a SAS URL for one Azure container is enough to store, fetch and delete an artifact', async () => {
    const [old, newer] = [backupIn('azureblob:backups'), backupIn('azureblob:backups')];
    for (const backup of [old, newer]) {
      backup.secrets['backup-azureblob'] = {
        RCLONE_AZUREBLOB_SAS_URL: containerSasUrl(azure),
        ...NO_RETRIES,
      };
      await stored(backup);
    }
    expect(await old.download()).toMatchObject({ exitCode: 0 });
    expect(await old.remove(newer.replacement())).toMatchObject({ exitCode: 0 });
  });

  test('a replacement in Azure Blob lets a deletion on a volume succeed', async () => {
    const old = await stored(backupIn(undefined));
    const newer = await stored(backupIn('azureblob:backups'));
    expect(await old.remove(newer.replacement())).toMatchObject({ exitCode: 0 });
    expect(await old.download()).toMatchObject(failure(/does not exist/));
  });

  test('a deletion keeps the artifact if the Secret of its replacement is missing', async () => {
    const old = await stored(backupIn(undefined));
    delete old.secrets['backup-sftp'];
    const result = await old.remove(backupIn('sftp:backups').replacement());
    expect(result).toMatchObject(failure(/Secret backup-sftp.*Nothing was deleted/));
  });

  test.each(['azureblob:backups', 'sftp:backups'])(
    'in %s, a namespace without a directory has lost its artifacts',
    async (bucket) => {
      expect(await backupIn(bucket).check()).toMatchObject({ exitCode: 0, message: '{"artifacts":"M"}' });
    },
  );

  test('an upload to SFTP removes the partial file of a killed pod', async () => {
    const backup = backupIn('sftp:backups');
    const name = backup.Artifact.URI.split('/').at(-1);
    await mkdir(backup.directory);
    await chmod(backup.directory, 0o777);
    await writeFile(join(backup.directory, `${name}.0badc0de.partial`), 'cust');
    await stored(backup);
    expect(await readdir(backup.directory)).toEqual([name, `${name}.json`, `${name}.sha256`]);
  });

  test('an upload to a write-protected SFTP directory is denied', async () => {
    const backup = backupIn('sftp:backups');
    await mkdir(backup.directory, { mode: 0o555 });
    expect(await backup.upload()).toMatchObject(failure(/Access to write .* denied \(permission denied\)/));
  });

  test('an upload to an archive tier of S3 names the tier, and deletes its files', async () => {
    const sizes = new Map<string, string>();
    const endpoint = await serve(({ method, url, headers }, response) => {
      const { pathname, searchParams } = new URL(url, 'http://s3');
      const key = pathname.replace('/backups/', '');
      if (method === 'PUT') sizes.set(key, headers['content-length']);
      if (method === 'DELETE') sizes.delete(key);
      const listed = [...sizes].map(
        ([name, size]) => `<Contents><Key>${name}</Key><Size>${size}</Size></Contents>`,
      );
      if (searchParams.has('prefix')) response.end(`<ListBucketResult>${listed.join('')}</ListBucketResult>`);
      else if (method === 'HEAD')
        response.writeHead(sizes.has(key) ? 200 : 404, { 'content-length': sizes.get(key) ?? 0 }).end();
      else if (method === 'GET')
        response.writeHead(403).end('<Error><Code>InvalidObjectState</Code></Error>');
      else response.end();
    });
    const backup = backupIn('backups');
    backup.secrets['backup-s3'] = {
      RCLONE_S3_PROVIDER: 'Other',
      RCLONE_S3_ENDPOINT: endpoint,
      RCLONE_S3_ACCESS_KEY_ID: 'key',
      RCLONE_S3_SECRET_ACCESS_KEY: 'secret',
      RCLONE_S3_STORAGE_CLASS: 'GLACIER',
      ...NO_RETRIES,
    };
    expect(await backup.upload()).toMatchObject(failure(/written to an archive tier. Remove .* backup-s3/));
    expect([...sizes]).toEqual([]);
  });

  test('a download from the archive tier says to restore the files, and is no loss', async () => {
    const backup = await stored(backupIn('azureblob:backups'));
    await rclone(azure, 'settier', 'Archive', backup.Artifact.URI.replace(/(.*):\/\//, ':$1:'));
    const result = await backup.download();
    expect(result).toMatchObject(failure(/is in an archive tier. Restore its files/));
    expect(lossIn(result.message, backup.Artifact.URI)).toBeUndefined();
  });

  test.each([
    [{}, null],
    [{ RCLONE_GCS_BUCKET_POLICY_ONLY: 'false' }, 'private'],
    [{ RCLONE_GCS_OBJECT_ACL: 'bucketOwnerRead' }, 'bucketOwnerRead'],
  ])('with the settings %j, an upload to gcs has the ACL %s', async (settings, acl) => {
    // Lists an empty bucket, and rejects each write.
    const writes: URL[] = [];
    const endpoint = await serve(({ method, url }, response) => {
      if (method !== 'GET') writes.push(new URL(url, 'http://gcs'));
      const status = url.includes('/o?') ? 200 : 404;
      response.writeHead(method === 'GET' ? status : 400).end('{}');
    });
    const backup = backupIn('gcs:backups');
    backup.secrets['backup-gcs'] = {
      RCLONE_GCS_ANONYMOUS: 'true',
      RCLONE_GCS_ENDPOINT: `${endpoint}/storage/v1/`,
      ...NO_RETRIES,
      ...settings,
    };
    const { output } = await backup.upload();
    expect(
      writes.map((url) => [url.pathname, url.searchParams.get('predefinedAcl')]),
      output,
    ).toEqual(['the dump', 'its checksum'].map(() => ['/upload/storage/v1/b/backups/o', acl]));
  });

  const otherHost = `[127.0.0.1]:${sshd.secret.RCLONE_SFTP_PORT} ${stranger.public}`;
  const MISTAKES: [string, string, object, RegExp][] = [
    ['a missing container', 'azureblob:absent', {}, /container or directory does not exist/],
    ['a wrong key', 'azureblob:backups', { RCLONE_AZUREBLOB_KEY: 'AAAA' }, /denied.*Secret backup-azureblob/],
    [
      'an unreachable host',
      'azureblob:backups',
      { RCLONE_AZUREBLOB_ENDPOINT: `http://127.0.0.1:${closedPort}/shop` },
      /connection refused.*Secret backup-azureblob/,
    ],
    ['a missing directory', 'sftp:absent', {}, /container or directory does not exist/],
    ['a wrong key', 'sftp:backups', { RCLONE_SFTP_KEY_FILE_CONTENT: stranger.secret }, /denied.*backup-sftp/],
    ['an unreachable host', 'sftp:backups', { RCLONE_SFTP_PORT: `${closedPort}` }, /connection refused/],
    ['another host key', 'sftp:backups', { RCLONE_SFTP_KNOWN_HOSTS_FILE_CONTENT: otherHost }, /not trusted/],
    ['a plain password', 'sftp:backups', { RCLONE_SFTP_PASS: 'hunter2' }, /not obscured/],
  ];

  test.each(MISTAKES)(
    '%s in %s fails a backup and a check, and is no loss',
    async (_, bucket, keys, text) => {
      const backup = backupIn(bucket, keys);
      for (const result of await Promise.all([backup.upload(), backup.check()])) {
        expect(result).toMatchObject(failure(text));
        expect(lossIn(result.message, backup.Artifact.URI)).toBeUndefined();
      }
    },
  );

  test('without a known host key, neither a pod nor an import connects', async () => {
    const backup = backupIn('sftp:backups');
    delete backup.secrets['backup-sftp'].RCLONE_SFTP_KNOWN_HOSTS_FILE_CONTENT;
    expect(await backup.upload()).toMatchObject(failure(/host key .* cannot be verified/));
    backup.secrets['backup-sftp'].RCLONE_SFTP_KNOWN_HOSTS_FILE_CONTENT = '';
    expect(await backup.upload()).toMatchObject(failure(/cannot be verified. Put the output of ssh-keyscan/));
    await expect(read(':sftp:backups/', backup.secrets['backup-sftp'])).rejects.toThrow(/host key/);
  });

  test.each(
    [
      [`local://${volume}/a.pgdump`, /cannot use the URI/],
      [`crypt://${volume}/a.pgdump`, /cannot use the URI/],
      [`sftp,port=${closedPort}://backups/shop/a.pgdump`, /cannot use the URI/],
      ['pvc://backups/shop/a.pgdump', /cannot use the URI/],
      [`${volume}/a.pgdump`, /cannot use the URI/],
      ['sftp://backups/../a.pgdump', /contains '\.\.'/],
      ['azureblob://backups/shop/a.pgdump', /no variable RCLONE_AZUREBLOB_/],
    ].map(([uri, message]) => [
      String(uri).replace(volume, '/DIRECTORY').replace(`${closedPort}`, 'N'),
      uri,
      message,
    ]),
  )('a Backup of an SFTP class with the URI %s is rejected', async (_, URI, message) => {
    const backup = backupIn('sftp:backups', { RCLONE_LOCAL_LINKS: 'false' });
    Object.assign(backup.Artifact, { URI });
    expect(await backup.download()).toMatchObject(failure(message));
  });

  const read = (path: string, secret) => readBackupStorage(path, secret, { cwd: volume, env: { PATH } });

  test('an import reads a namespace without a directory as empty, but fails if the one above is missing', async () => {
    expect(await read(':sftp:backups/new/', sshd.secret)).toEqual(new Map());
    await expect(read(':sftp:absent/new/', sshd.secret)).rejects.toThrow(/directory not found/);
    await expect(read(':azureblob:absent/new/', azure)).rejects.toThrow(/directory not found/);
  });

  test('an import reads the other records if one is in the archive tier', async () => {
    const path = ':azureblob:backups/archived/';
    const source = await resources.directory();
    const names = Array.from({ length: 40 }, (_, index) => `${index}.dump.json`);
    for (const name of names) await writeFile(join(source, name), '{}');
    await rclone(azure, 'copy', source, path);
    await rclone(azure, 'settier', 'Archive', path + names[0]);
    const files = await read(path, azure);
    expect(files.get(names[0]).error).toMatch(/archive tier/);
    expect(names.filter((name) => files.get(name).text !== '{}')).toEqual([names[0]]);
  });

  test('an import names the cause of a wrong Azure key', async () => {
    const secret = { ...azure, RCLONE_AZUREBLOB_KEY: 'AAAA' };
    await expect(read(':azureblob:backups/shop/', secret)).rejects.toThrow('AuthorizationFailure');
  });

  test('an import takes no program and no local file from the Secret, and names these keys after an error', async () => {
    const secret = {
      ...sshd.secret,
      RCLONE_SFTP_SSH: 'false',
      RCLONE_SFTP_PUBKEY_FILE: join(volume, 'absent'),
    };
    expect(await read(':sftp:backups/new/', secret)).toEqual(new Map());
    await expect(read(':sftp:absent/new/', secret)).rejects.toThrow(
      /RCLONE_SFTP_SSH, RCLONE_SFTP_PUBKEY_FILE/,
    );
  });
});
