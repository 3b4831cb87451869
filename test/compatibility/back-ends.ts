/** Backups of the classes that follow the server's version, on back ends other than S3, and in a named store. */
import assert from 'node:assert/strict';
import { startServices } from '#test/cluster/backups/services.ts';
import { type Setup, statefulSet } from '#test/system/strategies/contract/site.ts';
import type { openResources } from '#test/system/strategies/pods.ts';
import { rclone, startAzurite, startSshd } from '#test/system/strategies/storage-servers.ts';
import { openCheckout } from './checkout.ts';
import { type StoredBackups, storedBackupsOf } from './stored-backups.ts';

export interface BackEndRecording {
  readonly className: string;
  readonly bucket: string;
  /** The files are those of the bucket. */
  readonly backups: StoredBackups;
}

/** No server has its class's default version. The host's Redis also stands in for Valkey. */
const SITES = [
  { className: 'postgres', image: 'postgres:15.8', bucket: 'azureblob:backups/production' },
  { className: 'redis', image: 'redis:7.0.15', bucket: 'sftp:backups' },
  { className: 'valkey', image: 'valkey/valkey:8.1', bucket: 'azureblob:backups/cache' },
  { className: 'postgres', image: 'postgres:15.8', bucket: 'azureblob-offsite:backups/second' },
];

/** rclone's name for a bucket. It has the type of a named store, without the name. */
export const remoteOf = (bucket: string): string => `:${bucket.replace(/-\w+:/, ':')}`;

/** Starts PostgreSQL, Redis, Azurite and OpenSSH. */
export async function startBackEnds(resources: Awaited<ReturnType<typeof openResources>>) {
  const [services, azure, sshd] = await Promise.all([
    startServices(resources.start),
    startAzurite(resources),
    startSshd(resources),
  ]);
  const {
    RCLONE_SFTP_KEY_FILE_CONTENT: _key,
    RCLONE_SFTP_KNOWN_HOSTS_FILE_CONTENT: _host,
    ...login
  } = sshd.secret;
  const settings = {
    ...azure,
    ...login,
    RCLONE_SFTP_KEY_FILE: `${sshd.keys}/client`,
    RCLONE_SFTP_SHELL_TYPE: 'none',
  };
  return {
    stop: services.stop,
    rclone: (...words: string[]) => rclone(settings, ...words),
    secretsOf: (className: string) => ({
      'db-backup': services.secrets[className === 'postgres' ? 'orders-backup' : 'sessions-backup'],
      'backup-azureblob': azure,
      'backup-sftp': sshd.secret,
      'backup-azureblob-offsite': azure,
      'backup-encryption': { PASSPHRASE: 'correct horse' },
    }),
    /** Stores the word in both databases. The released Backups have "thé". */
    async write(word: string) {
      await services.sql(`drop table if exists notes; create table notes as select '${word}' as text`);
      await services.redis('set', 'word', word);
    },
    read: (className: string) =>
      className === 'postgres' ? services.sql('table notes') : services.redis('get', 'word'),
  };
}

export async function recordBackEnds(root: string): Promise<BackEndRecording[]> {
  await using stack = new AsyncDisposableStack();
  const { resources, ChartSite } = await openCheckout(stack, root);
  const servers = await startBackEnds(resources);
  stack.defer(servers.stop);
  await servers.write('thé');
  const recordings: BackEndRecording[] = [];
  for (const { className, image, bucket } of SITES) {
    const application = statefulSet(undefined, { image });
    const setup: Setup = { className, application, values: { claim: '', bucket } };
    const secrets = servers.secretsOf(className);
    const site = await ChartSite.open({ ...setup, secrets }, await resources.directory());
    const taken = await site.take();
    assert(taken.ok, `${taken.message}`);
    await servers.rclone('copy', remoteOf(bucket), site.storage);
    recordings.push({ className, bucket, backups: { ...storedBackupsOf(site), setup } });
  }
  return recordings;
}
