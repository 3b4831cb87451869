/** A primary and a replica of each engine, which take on the logins of one layout after the other. */

import { afterAll } from 'vitest';
import type { Image } from '#test/cluster/backups/container.ts';
import { until } from '#test/cluster/support/until.ts';
import type { Truth } from '#test/support/layouts.ts';
import {
  type Format,
  imagePath,
  type Resources,
  startServer,
} from '#test/system/strategies/contract/mysql-server.ts';
import { PASSWORD, startPostgres } from '#test/system/strategies/postgres-server.ts';
import type { Site } from '#test/system/strategies/redis-site.ts';

export interface Servers {
  readonly image: Image;
  readonly ports: readonly [primary: string, replica: string];
  /** Leaves only the first login of the layout, and data that it can reach. */
  prepare(truth: Truth, secrets: Record<string, Record<string, string>>): Promise<void>;
  damage(): Promise<unknown>;
  read(): Promise<string>;
}

export const DATA = '1\n2';
const FILL = 'CREATE TABLE orders (id int PRIMARY KEY); INSERT INTO orders VALUES (1), (2)';

const stops: (() => Promise<void>)[] = [];
export const stopServersAfterAll = () => afterAll(() => Promise.all(stops.splice(0).map((stop) => stop())));

export async function postgresServers(): Promise<Servers> {
  const primary = await startPostgres(17);
  await primary.sql(`CREATE ROLE keeper SUPERUSER LOGIN PASSWORD '${PASSWORD}'`);
  const replica = await startPostgres(17, { primary: primary.env.PGPORT });
  stops.push(primary.stop, replica.stop);
  const sql = (text: string, database = 'postgres') => primary.sql(text, database, 'keeper');
  let [database, table] = ['', ''];
  return {
    image: { path: primary.env.PATH },
    ports: [primary.env.PGPORT, replica.env.PGPORT],
    async prepare({ logins: [{ user, password }], privileges }, secrets) {
      database = Object.values(secrets).find(({ dbname }) => dbname)?.['dbname'] ?? 'orders';
      await sql(`SELECT format('DROP DATABASE %I (FORCE)', datname) FROM pg_database WHERE oid >= 16384 \\gexec
        SELECT format('DROP ROLE %I', rolname) FROM pg_roles WHERE oid >= 16384 AND rolname <> 'keeper' \\gexec
        ALTER ROLE postgres PASSWORD NULL;
        ${user === 'postgres' ? 'ALTER' : 'CREATE'} ROLE ${user} LOGIN ${privileges ? '' : 'SUPERUSER'} PASSWORD '${password}';
        CREATE DATABASE ${database} OWNER ${privileges === 'granted' ? 'postgres' : user};
        GRANT ALL ON DATABASE ${database} TO ${user}`);
      // Since PostgreSQL 15, a user who does not own the database needs a schema of its own.
      const schema = privileges === 'granted' ? `CREATE SCHEMA ${user};` : '';
      table = `${schema ? user : 'public'}.orders`;
      await sql(`SET ROLE ${user}; ${schema} ${FILL}`, database);
      const replayed = () => replica.sql(`TABLE ${table}`, database, 'keeper').catch(() => undefined);
      await until('the standby has the data', replayed);
    },
    damage: () => sql(`DELETE FROM ${table}`, database),
    read: () => sql(`TABLE ${table}`, database),
  };
}

export async function mysqlServers(format: Format, resources: Resources): Promise<Servers> {
  const path = await imagePath(format, await resources.directory());
  const primary = await startServer(format, path, resources);
  // Only MariaDB has a layout whose pods are asked.
  const replica =
    format === 'mariadb' ? await startServer(format, path, resources, ['--read-only']) : primary;
  return {
    image: { path },
    ports: [primary.port, replica.port],
    async prepare({ logins: [{ user, password }] }) {
      const login = `DROP USER IF EXISTS root@'%', ${user}@'%';
        CREATE USER ${user}@'%' IDENTIFIED BY '${password}'; GRANT ALL ON *.* TO ${user}@'%' WITH GRANT OPTION;`;
      await replica.sql(login);
      await primary.sql(
        `${login} DROP DATABASE IF EXISTS orders; CREATE DATABASE orders; USE orders; ${FILL}`,
      );
    },
    damage: () => primary.sql('DELETE FROM orders.orders'),
    read: () => primary.sql('SELECT id FROM orders.orders'),
  };
}

export async function redisServers({ startRedis, image }: Site): Promise<Servers> {
  const primary = await startRedis(['ping']);
  const following = `--replicaof 127.0.0.1 ${primary.secret['REDIS_PORT']} --masteruser test --masterauth test`;
  const replica = await startRedis(['ping'], following.split(' '));
  await replica.shows('master_link_status:up');
  return {
    image,
    ports: [primary.secret['REDIS_PORT'], replica.secret['REDIS_PORT']],
    async prepare({ logins: [{ password }] }) {
      for (const server of [primary, replica]) await server.send(`config set requirepass "${password}"`);
      await primary.send('flushall', 'set first 1', 'set second 2');
    },
    damage: () => primary.send('del first'),
    read: async () => (await primary.send('get first', 'get second')).replaceAll('"', ''),
  };
}
