/** Takes Backups of MariaDB whose contents records together have every field. */
import assert from 'node:assert/strict';
import type { Contents } from '#backups/storage/contents.ts';
import { until } from '#test/cluster/support/until.ts';
import { PASSWORD, type Server } from '#test/system/strategies/contract/mysql-server.ts';
import type { Setup } from '#test/system/strategies/contract/site.ts';
import { LOGGING } from './binary-log.ts';
import { openCheckout } from './checkout.ts';
import { type StoredBackups, storedBackupsOf } from './stored-backups.ts';

export interface ContentsRecording {
  readonly situation: string;
  readonly backups: StoredBackups;
  /** The record and the Plan's health, as the release read them. */
  readonly contents: Contents;
  readonly health: { readonly state: string; readonly reason: string };
}

async function fallBehind(replica: Server, primary: Server): Promise<void> {
  await replica.sql(`CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = ${primary.port}, MASTER_USER = 'root',
    MASTER_PASSWORD = '${PASSWORD}'; START REPLICA`);
  const position = await primary.sql('SELECT @@gtid_binlog_pos');
  assert.equal(await replica.sql(`SELECT master_gtid_wait('${position}', 60)`), '0');
  await replica.sql('STOP REPLICA; CHANGE MASTER TO MASTER_DELAY = 3600; START REPLICA');
  await primary.sql('SET timestamp = unix_timestamp() - 600; DELETE FROM shop.orders');
  await until('the replica is behind', async () => {
    const status = await replica.sql('SHOW REPLICA STATUS', '-E', '--column-names');
    return /Seconds_Behind_Master: \d{3}/.test(status) || undefined;
  });
}

export async function recordContents(root: string): Promise<ContentsRecording[]> {
  await using stack = new AsyncDisposableStack();
  const { resources, ChartSite, imagePath, prepareShop, startServer } = await openCheckout(stack, root);
  const path = await imagePath('mariadb', await resources.directory());
  const server = await startServer('mariadb', path, resources, LOGGING);
  const recordings: ContentsRecording[] = [];
  const record = async (situation: string, setup: Setup): Promise<void> => {
    const site = await ChartSite.open(setup, await resources.directory());
    const taken = await site.take();
    assert(taken.ok, `${taken.message}`);
    const { state, reason } = await site.health();
    const backups = { ...storedBackupsOf(site), files: {} };
    recordings.push({ situation, backups, contents: site.newest().contents, health: { state, reason } });
  };

  const app = await prepareShop(server, "the application's user");
  await record('a user who cannot read the state of replication', app.setup);
  await record('a user who cannot list the databases', { ...app.setup, parameters: {} });
  await app.sql('CREATE PROCEDURE hidden() DO 0', 'root');
  await record('a user who cannot read a routine', app.setup);

  const { setup } = await prepareShop(server, 'the administrator');
  const replica = await startServer('mariadb', path, resources, ['--server-id=2']);
  await fallBehind(replica, server);
  const secrets = { db: { ...setup.secrets.db, port: replica.port } };
  await record('a replica that is behind', { ...setup, secrets });

  const others = Array.from({ length: 60 }, (_, index) => `archive_${index}_`.padEnd(60, 'x'));
  await server.sql(others.map((name) => `CREATE DATABASE ${name};`).join(''));
  await record('one of 61 databases', { ...setup, parameters: { databases: 'shop' } });
  return recordings;
}
