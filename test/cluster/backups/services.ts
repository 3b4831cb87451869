import { createHmac, hash, pbkdf2Sync } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, globSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Start } from '#test/cluster/support/started-process.ts';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';
import { preparedDirectory } from '#test/support/prepared-directory.ts';

const DIRECTORIES = [
  ...globSync('/usr/lib/postgresql/*/bin'),
  ...(process.env['PATH'] ?? '').split(':'),
  join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'minutehand/tools/rclone/bin'),
];
export const PATH = DIRECTORIES.join(':');
export const locate = (name: string) => DIRECTORIES.map((one) => join(one, name)).find(existsSync);
export const MISSING = ['initdb', 'redis-server', 'rclone', 'busybox', 'jq'].filter((name) => !locate(name));

const HOST = '127.0.0.1';
const PASSWORD = 'open $esame';
/** PostgreSQL does not run as root, and needs a user with a passwd entry. */
export const UNPRIVILEGED =
  process.getuid?.() === 0 ? ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'] : [];

/** Forwards to a port, and drops each connection after 20 kB from the client. */
async function cuttingProxy(port: number, target: number) {
  const proxy = createServer((client) => {
    const upstream = connect(target, HOST);
    for (const socket of [client, upstream]) socket.on('error', () => client.destroy());
    client.on('close', () => upstream.destroy());
    client.on('data', (data) => (client.bytesRead > 20_000 ? client.destroy() : upstream.write(data)));
    upstream.pipe(client);
  });
  await once(proxy.listen(port, HOST), 'listening');
  return proxy;
}

/** Serves the directories in `root` as buckets on loopback, and creates the bucket "backups". */
export async function startS3(start: Start, root: string) {
  const [bucket, port] = [join(root, 'backups'), await freePort()];
  await mkdir(bucket, { recursive: true });
  await chmod(bucket, 0o777);
  const server = await start('env', [
    ...['-i', `PATH=${PATH}`, `HOME=${root}`, 'GOGC=400', 'GOMAXPROCS=1'],
    ...['rclone', 'serve', 's3', root, `--addr=${HOST}:${port}`, '--auth-key=key,secret'],
    // Tests change the files directly. With 0s, the server keeps a core busy.
    '--dir-cache-time=20ms',
  ]);
  const endpoint = `http://${HOST}:${port}`;
  await until('S3 answers', () => fetch(endpoint).catch(() => undefined));
  const secret = {
    RCLONE_S3_PROVIDER: 'Rclone',
    RCLONE_S3_ENDPOINT: endpoint,
    RCLONE_S3_ACCESS_KEY_ID: 'key',
    RCLONE_S3_SECRET_ACCESS_KEY: 'secret',
    // These retries wait. Those of a whole copy do not, and they stay on because the server can answer 500.
    RCLONE_LOW_LEVEL_RETRIES: '1',
  };
  return { server, bucket, port, endpoint, secret };
}

/** PostgreSQL's stored form of the password. With the usual 4096 rounds, hashing it takes half of a short session. */
function scramVerifier(): string {
  const salt = Buffer.from('minutehand-tests');
  const salted = pbkdf2Sync(PASSWORD, salt, 1, 32, 'sha256');
  const key = (name: string) => createHmac('sha256', salted).update(name).digest();
  const stored = hash('sha256', key('Client Key'), 'base64');
  return `SCRAM-SHA-256$1:${salt.toString('base64')}$${stored}:${key('Server Key').toString('base64')}`;
}

/** Starts PostgreSQL, Redis and an S3 server on loopback, all with passwords. */
export async function startServices(start: Start) {
  const root = await mkdtemp(join(tmpdir(), 'minutehand-services-'));
  await chmod(root, 0o777);
  const s3 = await startS3(start, join(root, 's3'));
  const claims = { backups: join(root, 'volume') };
  await mkdir(claims.backups);
  await chmod(claims.backups, 0o777);
  await writeFile(join(root, 'password'), scramVerifier());
  const [pgPort, redisPort, cutPort] = await Promise.all([freePort(), freePort(), freePort()]);
  const secrets = {
    'orders-backup': {
      PGHOST: HOST,
      PGPORT: `${pgPort}`,
      PGUSER: 'postgres',
      PGPASSWORD: PASSWORD,
      PGDATABASE: 'postgres',
    },
    'sessions-backup': { REDIS_HOST: HOST, REDIS_PORT: `${redisPort}`, REDISCLI_AUTH: PASSWORD },
    'backup-s3': s3.secret,
  };
  const env = Object.assign({ PATH, HOME: root }, ...Object.values(secrets));
  const run = async (...words: string[]) =>
    (await execa('env', words, { cwd: root, env, extendEnv: false })).stdout;
  const serve = (...words: string[]) => start('env', ['-i', `PATH=${PATH}`, `HOME=${root}`, ...words]);
  const initdb = 'initdb --no-sync -U postgres -A scram-sha-256 --pwfile=password'.split(' ');
  let generation = 0;
  /** Each call gives another system identifier. */
  async function createDataDirectory() {
    const empty = await preparedDirectory(`services ${generation++}`, root, (directory) =>
      run(...UNPRIVILEGED, ...initdb, join(directory, 'pg')),
    );
    await run('cp', '-a', join(empty, 'pg'), root);
  }
  await createDataDirectory();
  const servePostgres = () =>
    serve(...UNPRIVILEGED, 'postgres', '-F', '-D', join(root, 'pg'), '-h', HOST, '-p', `${pgPort}`, '-k', '');
  const processes = [
    await servePostgres(),
    await serve(
      'redis-server',
      '--bind',
      HOST,
      '--port',
      `${redisPort}`,
      '--requirepass',
      PASSWORD,
      '--save',
      '',
      '--repl-diskless-sync-delay',
      '0',
    ),
    s3.server,
  ];
  const proxy = await cuttingProxy(cutPort, s3.port);
  const sql = (text: string, database = 'postgres') => run('psql', '-d', database, '-Atc', text);
  const redis = (...words: string[]) => run('redis-cli', '-e', '-h', HOST, '-p', `${redisPort}`, ...words);
  for (const probe of [() => sql('select 1'), () => redis('ping')])
    await until(`${probe} succeeds`, () => probe().catch(() => undefined));
  /** Replaces PostgreSQL's data directory with a new one, as after the loss of its volume. */
  const losePostgres = async () => {
    await processes[0].stop('SIGINT');
    await rm(join(root, 'pg'), { recursive: true });
    await createDataDirectory();
    processes[0] = await servePostgres();
    await until('PostgreSQL is back', () => sql('select 1').catch(() => undefined));
  };
  const stop = async () => {
    proxy.close();
    await Promise.all(processes.map((one) => one.stop('SIGINT')));
    await rm(root, { recursive: true, force: true });
  };
  return {
    secrets,
    bucket: s3.bucket,
    claims,
    cutEndpoint: `http://${HOST}:${cutPort}`,
    sql,
    redis,
    losePostgres,
    stop,
  };
}
