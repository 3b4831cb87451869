import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { locate, PATH } from '#test/cluster/backups/services.ts';
import {
  loginOf,
  PASSWORD,
  type Server,
  startServer,
} from '#test/system/strategies/contract/mysql-server.ts';
import { mebibytes } from './pod-usage.ts';
import { buildsWith, type Measurement, type NamedBuild, type Section } from './section.ts';
import { podsOf, subjectsOf, writableDirectory } from './strategy-pods.ts';
import { compareInTurns, elapsed } from './turns.ts';

const TABLES = 4;
/** Each table has about 50 MB with its indexes. */
const ROWS = 150_000;

async function fill(server: Server, rows: number): Promise<void> {
  await server.sql('CREATE DATABASE shop');
  for (let table = 0; table < TABLES; table++)
    await server.sql(
      `CREATE TABLE t${table} (id int PRIMARY KEY, at datetime, customer int, amount decimal(12, 2), code char(32), note text,
         KEY (customer, at), KEY (at), UNIQUE KEY (code));
       INSERT INTO t${table} SELECT seq, now() - INTERVAL seq SECOND, seq % 1000, seq * 1.37, md5(seq), repeat(md5(seq % 5000), 4)
         FROM seq_1_to_${rows}`,
      'shop',
    );
}

async function measure(
  server: Server,
  root: string,
  builds: readonly NamedBuild[],
  rounds: number,
  say: (line: string) => void,
): Promise<readonly Measurement[]> {
  const secret = { host: '127.0.0.1', port: server.port, MYSQL_ROOT_PASSWORD: PASSWORD };
  const application = {
    strategy: 'command-volume',
    extension: 'dump',
    format: 'mariadb',
    root,
    path: PATH,
    secrets: () => ({ db: secret }),
  };
  const strategies = await Promise.all(builds.map((build) => podsOf(application, build)));
  const plain = (command: string): Promise<number> =>
    elapsed(() =>
      server.run(['bash', '-o', 'pipefail', '-c', command, `${root}/dump`, ...loginOf(server, 'root')]),
    );
  const backups = await compareInTurns('backup', rounds, {
    'mariadb-dump and gzip': () =>
      plain('mariadb-dump "$@" --single-transaction --databases shop | gzip >"$0"'),
    ...subjectsOf(strategies, 'template'),
  });
  for (const { subject, artifactBytes } of strategies)
    say(`${subject}: artifact of ${mebibytes(artifactBytes())}`);
  const restores = await compareInTurns('restore', rounds, {
    'gunzip and mariadb': () => plain('gunzip <"$0" | mariadb "$@"'),
    ...subjectsOf(strategies, 'restoreTemplate'),
  });
  return [...backups, ...restores];
}

async function withMariadb<Result>(use: (server: Server, root: string) => Promise<Result>): Promise<Result> {
  const root = await writableDirectory(join(tmpdir(), 'minutehand-mariadb-'));
  let stop = async (): Promise<void> => {};
  async function start(program: string, args: string[]): Promise<{ readonly stop: () => Promise<void> }> {
    const child = execa(program, args, { reject: false, stdio: 'ignore' });
    stop = async (): Promise<void> => {
      child.kill('SIGKILL');
      await child;
    };
    return { stop };
  }
  try {
    const server = await startServer('mariadb', PATH, { directory: async () => root, start });
    return await use(server, root);
  } finally {
    await stop();
    await rm(root, { recursive: true, force: true });
  }
}

/** Leaves out the storage. Targets: 0.75 times the plain tools for a backup, and 1.1 times for a restore. */
export const mariadbSection = (size: number, rounds: number, baseline: string | undefined): Section => ({
  name: 'mariadb',
  async run(say) {
    if (!['mariadbd', 'rclone', 'busybox'].every((name) => locate(name))) {
      say('skipped, because it needs MariaDB, rclone and busybox');
      return [];
    }
    return withMariadb(async (server, root) => {
      await fill(server, Math.ceil(ROWS * size));
      return measure(server, root, buildsWith(baseline), rounds, say);
    });
  },
});
