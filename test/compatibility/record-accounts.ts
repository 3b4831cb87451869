/** Records encrypted Backups that have the account "wiki" with its hash. Those of MariaDB and MySQL also have exact FLOAT values. */
import assert from 'node:assert/strict';
import { type Format, PASSWORD } from '#test/system/strategies/contract/mysql-server.ts';
import { Database } from '#test/system/strategies/contract/postgres.ts';
import type { Setup } from '#test/system/strategies/contract/site.ts';
import { LOGIN, startWithRoles } from '#test/system/strategies/postgres-backup.ts';
import { openCheckout } from './checkout.ts';
import { type StoredBackups, storedBackupsOf } from './stored-backups.ts';

export type AccountsRecording = Record<Format | 'postgres', StoredBackups>;

export const ENCRYPTION = { 'backup-encryption': { PASSPHRASE: 'correct horse' } };

/** With six digits, these would be equal. */
export const LATITUDES = [52.520008, 52.520035];

const MYSQL_DATA = `DROP DATABASE shop; CREATE DATABASE shop;
  CREATE TABLE shop.places (lat float); INSERT INTO shop.places VALUES ${LATITUDES.map((one) => `(${one})`)};
  DROP USER app; CREATE USER wiki IDENTIFIED BY '${PASSWORD}'; GRANT SELECT ON shop.* TO wiki`;
const POSTGRES_DATA = "CREATE TABLE pages AS SELECT 'home' AS title; GRANT SELECT ON pages TO wiki";

export async function recordAccounts(root: string): Promise<AccountsRecording> {
  await using stack = new AsyncDisposableStack();
  const { resources, ChartSite, imagePath, prepareShop, startServer } = await openCheckout(stack, root);

  async function take(setup: Setup): Promise<StoredBackups> {
    const secrets = { ...setup.secrets, ...ENCRYPTION };
    const site = await ChartSite.open({ ...setup, secrets }, await resources.directory());
    const taken = await site.take();
    assert(taken.ok, `${taken.message}`);
    return storedBackupsOf(site);
  }

  async function ofMysql(format: Format): Promise<StoredBackups> {
    const server = await startServer(format, await imagePath(format, await resources.directory()), resources);
    const { setup } = await prepareShop(server, 'the administrator');
    await server.sql(MYSQL_DATA);
    return take(setup);
  }

  async function ofPostgres(): Promise<StoredBackups> {
    const server = await startWithRoles(17);
    stack.defer(server.stop);
    await server.sql(`CREATE ROLE wiki ${LOGIN}`);
    return take((await Database.on(server, 'the administrator', POSTGRES_DATA)).setup);
  }

  return { mariadb: await ofMysql('mariadb'), mysql: await ofMysql('mysql'), postgres: await ofPostgres() };
}
