/** Runs the storage containers against two servers of one type, whose buckets and directories have the same names. */

import { randomUUID } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runContainers } from '#test/cluster/backups/container.ts';
import { podOf } from './pod-of.ts';
import { describeWith, suiteResources } from './pods.ts';
import { startMinio, startSshd } from './storage-servers.ts';

const failure = (message: RegExp) => ({ exitCode: 1, message: expect.stringMatching(message) });

describeWith(['minio', 'rclone', 'busybox', 'sshd', 'ssh-keyscan'], 'named stores', async () => {
  const resources = await suiteResources();
  const [near, far] = [await startMinio(resources), await startMinio(resources)];
  const [nearSshd, farSshd] = [await startSshd(resources), await startSshd(resources)];
  const volume = await resources.directory();
  const SECRETS = {
    'backup-s3': near.secret,
    'backup-s3-offsite': far.secret,
    'backup-sftp': nearSshd.secret,
    'backup-sftp-site-2': farSshd.secret,
  };
  const inDirectory = (root: string) => (namespace: string) => readdir(join(root, namespace)).catch(() => []);
  const LISTINGS = {
    s3: near.files,
    's3-offsite': far.files,
    sftp: inDirectory(join(nearSshd.home, 'backups')),
    'sftp-site-2': inDirectory(join(farSshd.home, 'backups')),
    pvc: inDirectory(volume),
  };

  /** A Backup that is not stored yet, in a namespace of its own. `parameters` replace those of the store. */
  function backupIn(store: string, parameters = {}) {
    const job = { Name: 'orders', Namespace: randomUUID(), UID: randomUUID(), Record: '{}' };
    const URI = `${store}://backups/${job.Namespace}/orders.${job.UID.slice(0, 8)}.pgdump`;
    const Parameters = store === 'pvc' ? { claim: 'backups' } : { bucket: `${store}:backups`, ...parameters };
    const secrets = structuredClone(SECRETS);
    const line = `- - listing ${URI}`;
    async function run(template: string, variables: object) {
      const pod = podOf(
        store === 'pvc' ? 'postgres-volume' : 'postgres-s3',
        template,
        { Parameters, Release: { Name: 'orders' }, ...variables },
        { dump: `echo ${store} >dump`, restore: 'cat dump' },
      );
      return (await runContainers(pod, secrets, { backups: volume })).at(-1);
    }
    const Backup = { ...job, Artifact: { URI } };
    return {
      Parameters,
      secrets,
      line,
      /** The stores that have files of this Backup. */
      async holders() {
        const found = [];
        for (const [name, list] of Object.entries(LISTINGS))
          if ((await list(job.Namespace)).length > 0) found.push(name);
        return found;
      },
      upload: () => run('template', { BackupJob: job }),
      download: () => run('restoreTemplate', { Backup }),
      check: () => run('checkTemplate', { Backup, Check: { Artifacts: line } }),
      remove: (replacement) =>
        run('deleteTemplate', {
          Backup,
          Replacement: { Artifacts: replacement.line, Parameters: replacement.Parameters },
        }),
    };
  }

  async function stored(store: string, parameters = {}) {
    const backup = backupIn(store, parameters);
    expect(await backup.upload()).toMatchObject({ exitCode: 0 });
    return backup;
  }

  test.each([
    ['s3', 's3-offsite'],
    ['s3-offsite', 's3'],
    ['s3-offsite', 's3-offsite'],
    ['sftp', 'sftp-site-2'],
    ['sftp-site-2', 's3-offsite'],
    ['pvc', 's3-offsite'],
  ])('a Backup in %s is deleted there once its replacement exists in %s', async (from, to) => {
    const [old, newer] = [await stored(from), backupIn(to)];
    expect(await old.remove(newer)).toMatchObject(failure(/cannot replace this Backup. Nothing was deleted/));
    expect(await old.holders()).toEqual([from]);

    expect(await newer.upload()).toMatchObject({ exitCode: 0 });
    expect(await old.remove(newer)).toMatchObject({ exitCode: 0 });
    expect([await old.holders(), await newer.holders()]).toEqual([[], [to]]);
    expect(await newer.download()).toMatchObject({ exitCode: 0, output: to });
  });

  test("a key that only one store's Secret has does not reach the other store", async () => {
    const [old, newer] = [await stored('s3'), await stored('s3-offsite')];
    // With this filter, a listing would miss the replacement. With a dry run, the deletion would fail.
    old.secrets['backup-s3'].RCLONE_EXCLUDE = newer.line.split('/').at(-1);
    old.secrets['backup-s3-offsite'].RCLONE_DRY_RUN = 'true';
    const result = await old.remove(newer);
    expect(result, result.output).toMatchObject({ exitCode: 0 });
    expect(await old.holders()).toEqual([]);
  });

  test("a deletion without its replacement's Secret names that Secret, and keeps the files", async () => {
    const [old, newer] = [await stored('s3'), await stored('s3-offsite')];
    delete old.secrets['backup-s3-offsite'];
    expect(await old.remove(newer)).toMatchObject(
      failure(/no variable RCLONE_S3_.* Secret backup-s3-offsite\. Nothing was deleted/),
    );
    expect(await old.holders()).toEqual(['s3']);
  });

  test.each([
    ['s3-offsite', 'backups'],
    ['s3', 's3-offsite:backups'],
  ])(
    'a Backup with a URI in %s and the bucket %s is read from the store of its URI',
    async (store, bucket) => {
      const backup = await stored(store);
      backup.Parameters.bucket = bucket;
      expect(await backup.download()).toMatchObject({ exitCode: 0, output: store });
      expect(await backup.check()).toMatchObject({ message: '{"artifacts":"P"}' });
    },
  );

  test.each([
    ['s3-offsite', { RCLONE_S3_SECRET_ACCESS_KEY: 'wrong' }, /credentials in Secret backup-s3-offsite/],
    ['sftp-site-2', { RCLONE_SFTP_KNOWN_HOSTS_FILE_CONTENT: '' }, /of Secret backup-sftp-site-2/],
    ['local-x', { RCLONE_LOCAL_LINKS: 'false' }, /cannot use the URI/],
    ['crypt-x', { RCLONE_CRYPT_REMOTE: '.' }, /cannot use the URI/],
    ['pvc-x', { RCLONE_PVC_KEY: 'unused' }, /cannot use the URI/],
  ])('an upload to %s with %j fails with %s', async (store, keys, message) => {
    const backup = backupIn(store);
    backup.secrets[`backup-${store}`] = { ...backup.secrets[`backup-${store}`], ...keys };
    expect(await backup.upload()).toMatchObject(failure(message));
  });
});
