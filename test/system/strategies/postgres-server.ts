import { existsSync } from 'node:fs';
import { chmod, copyFile, cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';
import { preparedDirectory } from '#test/support/prepared-directory.ts';
import { DEFAULT_IMAGE, type Image, inImage, isolated } from './postgres-images.ts';

export const TOOLS = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'minutehand/tools');
const SCRIPTS = join(import.meta.dirname, '../../../charts/minutehand/scripts');
const SCRIPT_OF_STEP = { dump: 'dump-database.sh', restore: 'restore.sh', verify: 'test-database.sh' };
/** PostgreSQL does not run as root. */
const USER = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {};
export const PASSWORD = 'open $esame';
export type Env = Record<string, string>;
export type Postgres = Awaited<ReturnType<typeof startPostgres>>;

export const findPostgres = (version: number) =>
  [`/usr/lib/postgresql/${version}`, join(TOOLS, `postgresql-${version}`)].find((prefix) =>
    existsSync(join(prefix, 'bin/initdb')),
  );

async function copyInstallation(prefix: string, parent: string): Promise<string> {
  const copy = await mkdtemp(`${parent}/`);
  await execa('cp', ['-alT', prefix, copy]).catch(() => execa('cp', ['-aT', prefix, copy]));
  // conda writes the prefix into the programs, so its replacement needs the same length.
  for (const program of ['initdb', 'postgres'].map((name) => join(copy, 'bin', name))) {
    const bytes = (await readFile(program, 'latin1')).replaceAll(prefix, copy.padEnd(prefix.length, '/'));
    await rm(program);
    await writeFile(program, bytes, { encoding: 'latin1', mode: 0o755 });
  }
  return copy;
}

const installations = new Map<string, Promise<string>>();

/** Returns a PATH with that version. The server's user may be unable to enter the home directory. */
async function install(version: number, root: string, options: ServerOptions): Promise<string> {
  const { prefix = findPostgres(version), hasOwnPrograms } = options;
  if (prefix === undefined) throw new Error(`PostgreSQL ${version} is not installed`);
  if (!(prefix.startsWith(TOOLS) && 'uid' in USER)) return `${prefix}/bin:/usr/bin:/bin`;
  // The servers of a test run share a copy, if its path fits into the programs.
  const shared = process.env['MINUTEHAND_TEST_RUN'] ?? root;
  const parent = !hasOwnPrograms && `${shared}/XXXXXX`.length <= prefix.length ? shared : root;
  const copy = await installations.getOrInsertComputed(`${parent} ${prefix}`, () =>
    copyInstallation(prefix, parent),
  );
  return `${copy}/bin:/usr/bin:/bin`;
}

export interface ServerOptions {
  /** Another installation of the version, such as one with an extension. */
  readonly prefix?: string;
  /** Whether the test changes the installation, so that other servers cannot share it. */
  readonly hasOwnPrograms?: boolean;
  /** Whether the server has another system identifier than the usual ones, as on a new volume. */
  readonly isNew?: boolean;
  /** Lines of postgresql.conf. */
  readonly settings?: readonly string[];
  /** The size of a file system for the data, and of another for the log. */
  readonly volume?: string;
  readonly logVolume?: string;
  /** Makes the server a streaming replica of the one with this port. */
  readonly primary?: string;
}

/** Starts a server on loopback. `env` has the PATH of its programs and the credentials of its superuser. */
export async function startPostgres(
  version: number,
  { prefix, hasOwnPrograms, isNew, settings = [], volume, logVolume, primary }: ServerOptions = {},
) {
  const root = await mkdtemp('/tmp/minutehand-pg-');
  await chmod(root, 0o777);
  const scripts = await preparedDirectory('scripts', root, (copy) => cp(SCRIPTS, copy, { recursive: true }));
  await writeFile(join(root, 'password'), PASSWORD);
  const env = {
    PATH: await install(version, root, { prefix, hasOwnPrograms }),
    PGHOST: '127.0.0.1',
    PGPORT: `${await freePort()}`,
    PGUSER: 'postgres',
    PGPASSWORD: PASSWORD,
    PGDATABASE: 'postgres',
  };
  const options = (more: Env = {}) => ({ ...USER, cwd: root, env: { ...env, ...more }, extendEnv: false });
  const run = async (program: string, args: string[], more: Env = {}, input = '') =>
    (await execa(program, args, { ...options({ PGCLIENTENCODING: 'UTF8', ...more }), input })).stdout;
  const lines = [
    'fsync=off',
    `listen_addresses='${env.PGHOST}'`,
    "unix_socket_directories=''",
    'wal_level=logical',
    'autovacuum=off',
    `external_pid_file='${root}/pid'`,
    ...settings,
  ];
  await writeFile(join(root, 'settings'), `${lines.join('\n')}\n`);
  const initdb = '-N -U postgres -A md5 --pwfile=password -E UTF8 --locale=C'.split(' ');
  const empty = await preparedDirectory(
    `postgres ${prefix ?? version}${isNew ? ' new' : ''}`,
    root,
    (directory) => run('initdb', [...initdb, '-X', `${directory}/log`, `${directory}/data`]),
  );
  const create = primary
    ? `PGAPPNAME=replica1 pg_basebackup -R -N -c fast -p ${primary} -D volume/data`
    : `cp -a ${empty}/data volume/; cp -a ${empty}/log wal/; ln -sfn ${root}/wal/log volume/data/pg_wal`;
  const launch = `mkdir -p volume wal; ${create}; cat settings >>volume/data/postgresql.conf; pg_ctl -D volume/data -l log start`;
  if (volume) {
    const mounts = [
      `mkdir volume; mount -t tmpfs -o size=${volume} data volume`,
      logVolume ? `mkdir wal; mount -t tmpfs -o size=${logVolume} log wal` : 'ln -s volume wal',
    ];
    await execa('env', isolated(mounts, 65534, ['sh', '-ec', launch]), { cwd: root, env, extendEnv: false });
  } else await run('sh', ['-ec', launch]);
  const pid = Number.parseInt(await readFile(join(root, 'pid'), 'utf8'), 10);
  const psql = ['-XAtq', '-v', 'ON_ERROR_STOP=1'];

  /** Starts a script in a new directory, with the files that an earlier one has left in `from`. */
  async function start(
    name: 'dump' | 'restore' | 'verify',
    more: Env,
    from?: string,
    image: Image | undefined = DEFAULT_IMAGE,
  ) {
    const cwd = await mkdtemp(join(root, 'pod-'));
    await chmod(cwd, 0o777);
    for (const file of ['dump', 'roles', 'passwords'])
      if (from && existsSync(join(from, file))) await copyFile(join(from, file), join(cwd, file));
    const script = join(scripts, 'postgres', SCRIPT_OF_STEP[name]);
    const HOSTNAME = `${basename(cwd)}-abcde`;
    const pod = options({ TERMINATION_LOG: 'message', HOSTNAME, CONNECT_WAIT_SECONDS: '0', ...more });
    const child = execa('env', image ? await inImage(image, root, pod.env.PATH, script) : [script], {
      ...(image ? { env: pod.env, extendEnv: false } : pod),
      cwd,
      reject: false,
      detached: true,
      stdin: 'ignore',
    });
    const done = child.then(async ({ failed, stdout, stderr }) => ({
      ok: !failed,
      message: await readFile(join(cwd, 'message'), 'utf8'),
      stdout,
      stderr,
      directory: cwd,
    }));
    return { done, kill: (signal = 'SIGKILL') => child.pid && process.kill(-child.pid, signal) };
  }

  return {
    version,
    env,
    root,
    /** The data directory, also if only the server can see its volume. */
    data: `/proc/${pid}/cwd`,
    run,
    start,
    script: async (...args: Parameters<typeof start>) => (await start(...args)).done,
    sql: (text: string, PGDATABASE = 'postgres', PGUSER = 'postgres') =>
      run('psql', psql, { PGDATABASE, PGUSER }, text),
    /** Runs the text, and stays connected until the returned function is called. */
    async session(text: string, PGDATABASE: string, PGUSER = 'postgres') {
      const child = execa('env', ['psql', ...psql], { ...options({ PGDATABASE, PGUSER }), reject: false });
      child.stdin.write(`${text}; SELECT 1;\n`);
      await new Promise((resolve) => child.stdout.once('data', resolve));
      return async () => {
        child.stdin.end();
        await child;
      };
    },
    async stop() {
      // A server that has stopped by itself has removed this file.
      const isRunning = () => existsSync(join(root, 'pid'));
      if (isRunning()) process.kill(pid, 'SIGQUIT');
      await until('the end of the server', async () => (isRunning() ? undefined : true));
      await rm(root, { recursive: true, force: true });
    },
  };
}

export const shutDown = (server: Postgres) => server.run('pg_ctl', ['-D', 'volume/data', 'stop']);

/** Moves the data into an empty server of a later version. Only `shutDown` can then stop that server. */
export async function pgUpgrade(old: Postgres, next: Postgres): Promise<void> {
  for (const server of [old, next]) await shutDown(server);
  const from = ['-b', old.env.PATH.replace(/:.*/, ''), '-d', `${old.root}/volume/data`];
  await next.run('pg_upgrade', ['--no-sync', ...from, '-D', 'volume/data']);
  await next.run('pg_ctl', ['-D', 'volume/data', '-l', 'log', 'start']);
}
