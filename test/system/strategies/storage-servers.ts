/** Real servers for rclone's back ends. Each listens on loopback, with keys that exist only for the suite. */
import { createHmac, randomBytes } from 'node:crypto';
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { locate, PATH, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';

const HOST = '127.0.0.1';
export const BACK_END_PROGRAMS = ['rclone', 'busybox', 'azurite-blob', 'sshd', 'ssh-keyscan'];

/** Runs rclone with these settings and no others. */
export async function rclone(settings: Record<string, string>, ...words: string[]): Promise<string> {
  const env = { PATH, RCLONE_CONFIG: '/dev/null', ...settings };
  return (await execa(locate('rclone'), words, { env, extendEnv: false })).stdout;
}

/** Starts MinIO with the bucket "backups", and returns the keys of its Secret. */
export async function startMinio({ start, directory }) {
  const port = await freePort();
  const [user, password] = [randomBytes(8).toString('hex'), randomBytes(16).toString('hex')];
  const server = await start('env', [
    ...['-i', `PATH=${PATH}`, `HOME=${await directory()}`, 'MINIO_BROWSER=off', 'MINIO_UPDATE=off'],
    ...[`MINIO_ROOT_USER=${user}`, `MINIO_ROOT_PASSWORD=${password}`],
    ...['minio', 'server', await directory(), `--address=${HOST}:${port}`],
  ]);
  const secret = {
    RCLONE_S3_PROVIDER: 'Minio',
    RCLONE_S3_ENDPOINT: `http://${HOST}:${port}`,
    RCLONE_S3_ACCESS_KEY_ID: user,
    RCLONE_S3_SECRET_ACCESS_KEY: password,
    RCLONE_LOW_LEVEL_RETRIES: '1',
  };
  await until('MinIO answers', () => rclone(secret, 'mkdir', ':s3:backups').catch(() => undefined));
  /** The names of the files under a prefix of the bucket. */
  async function files(prefix: string): Promise<string[]> {
    const listing = await rclone(secret, 'lsf', '--files-only', `:s3:backups/${prefix}`);
    return listing.split('\n').filter(Boolean);
  }
  return { secret, files, stop: () => server.stop('SIGKILL') };
}

/** Starts Azurite with the container "backups", and returns the keys of its Secret. */
export async function startAzurite({ start }) {
  const port = await freePort();
  const key = randomBytes(64).toString('base64');
  await start('env', [
    `AZURITE_ACCOUNTS=shop:${key}`,
    process.execPath,
    locate('azurite-blob'),
    '--disableTelemetry',
    ...['--blobHost', HOST, '--blobPort', `${port}`],
    '--inMemoryPersistence',
    // rclone may know a newer version of the API than Azurite.
    '--skipApiVersionCheck',
    '--silent',
  ]);
  const endpoint = `http://${HOST}:${port}/shop`;
  const secret = {
    RCLONE_AZUREBLOB_ACCOUNT: 'shop',
    RCLONE_AZUREBLOB_KEY: key,
    RCLONE_AZUREBLOB_ENDPOINT: endpoint,
  };
  await until('Azurite answers', () => fetch(endpoint).catch(() => undefined));
  await rclone(secret, 'mkdir', ':azureblob:backups');
  return secret;
}

/** Signs a URL that allows reading, writing, deleting and listing in the container "backups", for a day. */
export function containerSasUrl({ RCLONE_AZUREBLOB_KEY: key, RCLONE_AZUREBLOB_ENDPOINT: endpoint }): string {
  const se = `${new Date(Date.now() + 86_400_000).toISOString().slice(0, 19)}Z`;
  const [sp, sv, sr] = ['rwdl', '2018-11-09', 'c'];
  const signed = [sp, '', se, '/blob/shop/backups', '', '', '', sv, sr, ...Array(6).fill('')].join('\n');
  const sig = createHmac('sha256', Buffer.from(key, 'base64')).update(signed).digest('base64');
  return `${endpoint}/backups?${new URLSearchParams({ sp, se, sv, sr, sig })}`;
}

const unprivileged = (...words: string[]) => execa('env', [...UNPRIVILEGED, ...words], { env: { PATH } });

/** Makes a key pair in a directory that any user can write to. */
export async function makeKey(directory: string, name: string, passphrase = '') {
  const path = join(directory, name);
  await unprivileged('ssh-keygen', '-q', '-t', 'ed25519', '-N', passphrase, '-f', path);
  return { path, secret: await readFile(path, 'utf8'), public: await readFile(`${path}.pub`, 'utf8') };
}

/** Starts OpenSSH without privileges and without a shell. A session starts in `home`, which has the directory "backups". */
export async function startSshd({ start, directory }) {
  const [port, keys, home] = [await freePort(), await directory(), await directory()];
  const host = await makeKey(keys, 'host');
  const client = await makeKey(keys, 'client');
  const locked = await makeKey(keys, 'locked', 'open sesame');
  await writeFile(join(keys, 'authorized'), client.public + locked.public);
  await mkdir(join(home, 'backups'));
  await chmod(join(home, 'backups'), 0o777);
  const config = [
    `ListenAddress ${HOST}:${port}`,
    `HostKey ${host.path}`,
    `AuthorizedKeysFile ${keys}/authorized`,
    'AuthenticationMethods publickey',
    'DisableForwarding yes',
    'PidFile none',
    // The temporary directories are writable for everyone.
    'StrictModes no',
    'Subsystem sftp internal-sftp',
    'ForceCommand internal-sftp',
  ];
  await writeFile(join(keys, 'config'), `${config.join('\n')}\n`);
  // The server gets its own list of accounts, so the test needs none on the host.
  const uid = (await unprivileged('id', '-u')).stdout;
  const gid = (await unprivileged('id', '-g')).stdout;
  await writeFile(join(keys, 'passwd'), `minutehand:*:${uid}:${gid}::${home}:/bin/false\n`);
  await writeFile(join(keys, 'group'), `minutehand:*:${gid}:\n`);
  const accounts = [
    'LD_PRELOAD=libnss_wrapper.so',
    `NSS_WRAPPER_PASSWD=${keys}/passwd`,
    `NSS_WRAPPER_GROUP=${keys}/group`,
  ];
  await start('env', [
    ...UNPRIVILEGED,
    'env',
    ...accounts,
    locate('sshd'),
    '-D',
    '-e',
    '-f',
    `${keys}/config`,
  ]);
  const scan = () => execa('ssh-keyscan', ['-p', `${port}`, HOST]).catch(() => undefined);
  const secret = {
    RCLONE_SFTP_HOST: HOST,
    RCLONE_SFTP_PORT: `${port}`,
    RCLONE_SFTP_USER: 'minutehand',
    RCLONE_SFTP_KEY_FILE_CONTENT: client.secret,
    RCLONE_SFTP_KNOWN_HOSTS_FILE_CONTENT: (await until('sshd answers', scan)).stdout,
  };
  return { secret, home, keys, lockedKey: locked.secret };
}
