/** A MariaDB server with data. */

import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { PATH } from '#test/cluster/backups/services.ts';
import { PASSWORD, type Server, startServer } from '#test/system/strategies/contract/mysql-server.ts';
import { type BenchApplication, writableDirectory } from './strategy-pods.ts';

const TABLES = 4;
/** Each table has about 50 MB with its indexes. */
export const ROWS = 150_000;

export async function fillMariadb(server: Server, rows: number, tables = TABLES): Promise<void> {
  await server.sql('CREATE DATABASE shop');
  for (let table = 0; table < tables; table++)
    await server.sql(
      `CREATE TABLE t${table} (id int PRIMARY KEY, at datetime, customer int, amount decimal(12, 2), code char(32), note text);
       INSERT INTO t${table} SELECT seq, now() - INTERVAL seq SECOND, seq % 1000, seq * 1.37, md5(seq), repeat(md5(seq % 5000), 4)
         FROM seq_1_to_${rows};
       ALTER TABLE t${table} ADD KEY (customer, at), ADD KEY (at), ADD UNIQUE KEY (code)`,
      'shop',
    );
}

export async function withMariadb<Result>(
  use: (server: Server, root: string, pid: number) => Promise<Result>,
  options: string[] = [],
): Promise<Result> {
  const root = await writableDirectory(join(tmpdir(), 'minutehand-mariadb-'));
  let stop = async (): Promise<void> => {};
  let pid = 0;
  async function start(program: string, args: string[]): Promise<{ readonly stop: () => Promise<void> }> {
    const child = execa(program, args, { reject: false, stdio: 'ignore' });
    pid = child.pid ?? 0;
    stop = async (): Promise<void> => {
      child.kill('SIGKILL');
      await child;
    };
    return { stop };
  }
  try {
    const server = await startServer('mariadb', PATH, { directory: async () => root, start }, options);
    return await use(server, root, pid);
  } finally {
    await stop();
    await rm(root, { recursive: true, force: true });
  }
}

export function mariadbApplication(server: Server, root: string): BenchApplication {
  const secret = { host: '127.0.0.1', port: server.port, MYSQL_ROOT_PASSWORD: PASSWORD };
  return {
    strategy: 'command-volume',
    extension: 'dump',
    format: 'mariadb',
    root,
    path: PATH,
    secrets: () => ({ db: secret }),
  };
}
