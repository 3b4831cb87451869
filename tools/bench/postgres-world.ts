/** A PostgreSQL server with data. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { locate } from '#test/cluster/backups/services.ts';
import {
  findPostgres,
  PASSWORD,
  type Postgres,
  startPostgres,
} from '#test/system/strategies/postgres-server.ts';
import type { Measurement } from './section.ts';
import type { BenchApplication } from './strategy-pods.ts';

const VERSION = 17;
export const TABLES = 4;
/** Each table has about 250 MB with its indexes. */
const ROWS = 750_000;

export interface World {
  readonly server: Postgres;
  readonly rows: number;
  /** The size of the database, as text. */
  readonly size: string;
}

async function fill(server: Postgres, rows: number): Promise<World> {
  await server.sql(`CREATE ROLE app LOGIN PASSWORD '${PASSWORD}'; CREATE DATABASE shop OWNER app`);
  for (let table = 0; table < TABLES; table++)
    await server.sql(
      `CREATE TABLE t${table} AS SELECT n AS id, now() - n * interval '1 s' AS at, n % 1000 AS customer, (n * 1.37)::numeric(12, 2) AS amount,
         md5(n::text) AS code, repeat(md5((n % 5000)::text), 4) AS note FROM generate_series(1, ${rows}) n;
       ALTER TABLE t${table} ADD PRIMARY KEY (id); CREATE INDEX ON t${table} (customer, at); CREATE INDEX ON t${table} (at);
       CREATE UNIQUE INDEX ON t${table} (code); VACUUM ANALYZE t${table}`,
      'shop',
      'app',
    );
  return { server, rows, size: await server.sql("SELECT pg_size_pretty(pg_database_size('shop'))") };
}

/** @param size the data, in about GB */
export async function withPostgres(
  size: number,
  say: (line: string) => void,
  measure: (world: World) => Promise<readonly Measurement[]>,
): Promise<readonly Measurement[]> {
  if (!findPostgres(VERSION) || !locate('rclone') || !locate('busybox')) {
    say(`skipped, because it needs PostgreSQL ${VERSION}, rclone and busybox`);
    return [];
  }
  const server = await startPostgres(VERSION, { settings: ['wal_level=replica'] });
  try {
    return await measure(await fill(server, Math.ceil(ROWS * size)));
  } finally {
    await server.stop();
  }
}

export interface Sample {
  readonly client: number;
  readonly server: number;
  readonly wall: number;
}

/** Adds a user time in /proc/PID/stat, counted from the field after the name, and the system time that follows it. */
function cpuField(pid: string | number, field: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[field]) + Number(fields[field + 1])) * 10;
}

/** The CPU milliseconds of a process's children that have ended. */
export const childrenCpu = (pid: string): number => cpuField(pid, 13);

/** The CPU milliseconds of the clients that have ended, and of a server with one process. */
export const cpuWithServer = (pid: number): number => childrenCpu('self') + cpuField(pid, 11);

export async function dropCopies(server: Postgres): Promise<void> {
  await server.sql(
    "SELECT format('DROP DATABASE %I', datname) FROM pg_database WHERE datname ~ '^(undo_|plain)' \\gexec\nCHECKPOINT",
  );
}

export async function sample(server: Postgres, work: () => Promise<unknown>): Promise<Sample> {
  const postmaster = readFileSync(join(server.root, 'pid'), 'utf8').trim();
  await dropCopies(server);
  const before = { client: childrenCpu('self'), server: childrenCpu(postmaster), wall: performance.now() };
  await work();
  const wall = performance.now() - before.wall;
  // The last session needs a moment to end.
  await server.sql('SELECT pg_sleep(0.3)');
  return {
    client: childrenCpu('self') - before.client,
    server: childrenCpu(postmaster) - before.server,
    wall,
  };
}

/** The Secret names no database, as in the README. */
export function applicationOf({ env, root }: Postgres, isEncrypted = false): BenchApplication {
  const { PATH: path, PGDATABASE: _, ...connection } = env;
  return {
    strategy: 'postgres-volume',
    extension: 'pgdump',
    root,
    path,
    secrets: (user = 'postgres') => ({
      'db-backup': { ...connection, PGUSER: user },
      ...(isEncrypted && { 'backup-encryption': { PASSPHRASE: 'benchmark' } }),
    }),
  };
}
