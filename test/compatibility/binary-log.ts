/**
 * Records and replays the changes to a MariaDB or MySQL server. A dump cannot hold a half-restored database, because
 * the views that were set aside refer to tables and functions that no longer exist.
 */
import type { Server } from '#test/system/strategies/contract/mysql-server.ts';

/** The options of a server whose changes are recorded. With them, the log's SQL is valid UTF-8. */
export const LOGGING = [
  '--log-bin=binlog',
  '--server-id=1',
  '--binlog-format=ROW',
  '--loose-binlog-annotate-row-events=OFF',
  '--log-bin-trust-function-creators',
];

/** Returns SQL that repeats what the server changed during the action. */
export async function loggedChanges(server: Server, action: () => Promise<unknown>): Promise<string> {
  await server.sql('FLUSH BINARY LOGS');
  const logs = await server.sql('SHOW BINARY LOGS');
  const [name] = logs.split('\n').at(-1).split('\t');
  await action();
  await server.sql('FLUSH BINARY LOGS');
  const directory = await server.sql('SELECT @@datadir');
  const program = server.format === 'mysql' ? 'mysqlbinlog' : 'mariadb-binlog';
  const text = await server.run([program, '--no-defaults', directory + name]);
  // The client would send these comments, which MySQL rejects inside a logged CREATE TABLE ... SELECT.
  return text.replace(/^#.*\n/gm, '');
}

/** Drops the database shop, and repeats these changes. */
export async function replay(server: Server, logs: readonly string[]): Promise<void> {
  await server.sql('DROP DATABASE IF EXISTS shop');
  for (const log of logs) await server.sql(log);
}
