import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { locate } from '#test/cluster/backups/services.ts';
import { until } from '#test/cluster/support/until.ts';
import type { Engine, Role } from './contract.ts';
import { loginOf, PASSWORD, type Resources, type Server } from './mysql-server.ts';
import { type Setup, statefulSet } from './site.ts';

const SCHEMA = `
  CREATE TABLE customers (id int AUTO_INCREMENT PRIMARY KEY, name text, photo blob, flags bit(9), place point, extra json);
  INSERT INTO customers VALUES (1, '😀\\n\\\\! true', 0x00ff5c0d0a27bf27e25c, 300, point(1, 2), '{"a": "é"}'), (2, '', '', NULL, NULL, NULL);
  CREATE TABLE orders (id int PRIMARY KEY, buyer int, payer int, n int, total int AS (n * 3) STORED, KEY (n),
    CONSTRAINT bought FOREIGN KEY (buyer) REFERENCES customers (id) ON DELETE CASCADE,
    FOREIGN KEY (payer) REFERENCES customers (id), CONSTRAINT positive CHECK (n > 0));
  INSERT INTO orders (id, buyer, payer, n) VALUES (1, 1, 1, 2), (2, 2, 1, 5);
  CREATE TABLE \`without key\` AS SELECT 'home' AS title;
  CREATE VIEW large AS SELECT * FROM orders WHERE n > 2;
  CREATE EVENT nightly ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO DELETE FROM orders;
  /*M! CREATE SEQUENCE numbers NOCACHE */;
  /*M! CREATE TABLE prices (id int PRIMARY KEY DEFAULT nextval(numbers), price int, who int REFERENCES customers (id)) WITH SYSTEM VERSIONING */;
  /*M! INSERT INTO prices (price) VALUES (1) */; /*M! UPDATE prices SET price = 2 */; /*M! UPDATE prices SET price = 3 */;
DELIMITER //
  CREATE PROCEDURE report() BEGIN
    -- It's a comment; keep it.
    SELECT /* and this */ 'é\\\\n\t';
  END//`;

/** With the binary log, which is MySQL's default, only an administrator can create these. */
export const PROGRAMS = `
  CREATE FUNCTION twice(n int) RETURNS int DETERMINISTIC RETURN 2 * n;
  CREATE VIEW doubled AS SELECT twice(n) AS n FROM large;
  CREATE VIEW all_doubled AS SELECT sum(n) AS n FROM doubled;
  CREATE TRIGGER grow BEFORE INSERT ON orders FOR EACH ROW SET NEW.n = NEW.n + 1;
  CREATE TRIGGER scale BEFORE INSERT ON orders FOR EACH ROW PRECEDES grow SET NEW.n = twice(NEW.n);`;

export const ATTACHMENT = `CREATE TABLE attachments (id int PRIMARY KEY, body longblob);
  INSERT INTO attachments VALUES (1, repeat('%PDF-1.7 x', 900000))`;

/** The server's strict mode rejects this table, because its rows could exceed a page. */
export const WIDE_TABLE = `SET innodb_strict_mode = 0;
  CREATE TABLE answers (id int PRIMARY KEY, who int, ${Array.from({ length: 12 }, (_, at) => `q${at} text`)},
    FOREIGN KEY (who) REFERENCES customers (id)) ROW_FORMAT = COMPACT;
  INSERT INTO answers (id, who, q0) VALUES (1, 1, 'yes')`;

export type Shop = Awaited<ReturnType<typeof prepareShop>>;

/** Leaves the database shop, and its user app, as the only ones of the server. */
export async function prepareShop(server: Server, role: Role) {
  const { format, path, port } = server;
  const user = role === 'the administrator' ? 'root' : 'app';
  const drops = (await server.databases()).map((name) => `DROP DATABASE \`${name}\`;`);
  await server.sql(`SET foreign_key_checks = 0; ${drops.join('')} CREATE DATABASE shop COLLATE utf8mb4_unicode_ci;
    DROP USER IF EXISTS app, other; CREATE USER app IDENTIFIED BY '${PASSWORD}'; GRANT ALL ON shop.* TO app`);
  const sql = (text: string, name = user) => server.sql(text, ...loginOf(server, name), 'shop');
  await sql(SCHEMA);
  if (user === 'root' || format === 'mariadb') await sql(PROGRAMS);
  const keys = user === 'root' ? { MYSQL_ROOT_PASSWORD: PASSWORD } : { username: user, password: PASSWORD };
  const setup: Setup = {
    className: format,
    image: { path },
    application: statefulSet('8Gi'),
    secrets: { db: { host: '127.0.0.1', port, ...keys } },
    parameters: user === 'root' ? {} : { databases: 'shop' },
  };
  return {
    setup,
    server,
    user,
    sql,
    login: loginOf(server, user),
    databases: ['shop'],
    state: server.state,
    change: () =>
      sql(`DELETE FROM orders WHERE id = 2; CREATE TABLE later (id int PRIMARY KEY); DROP EVENT nightly;
        ALTER DATABASE COLLATE utf8mb4_bin; CREATE PROCEDURE later() DO 0`),
    environment: () => ({ DB_HOST: '127.0.0.1', DB_PORT: port, DB_USER: user, MYSQL_PWD: PASSWORD }),
    /** Sets a global variable until the test ends. */
    async set(name: string, value: number | string) {
      await server.sql(`SET GLOBAL ${name} = ${value}`);
      onTestFinished(async () => void (await server.sql(`SET GLOBAL ${name} = DEFAULT`)));
    },
  };
}

/** Makes the load fail at the last table. */
export const requireKeys = ({ server, set }: Shop) =>
  set(server.format === 'mysql' ? 'sql_require_primary_key' : 'innodb_force_primary_key', 1);

/** Runs the command that a message about an interrupted restore names. */
export async function putBack(
  { server: { format, run }, login }: Pick<Shop, 'server' | 'login'>,
  message: string,
) {
  const [, command] = /with: ([^;]* shop)/.exec(message) ?? expect.fail(message);
  const client = `login=("$@"); ${format}() { command ${format} "\${login[@]}" "$@"; }`;
  await run(['bash', '-eo', 'pipefail', '-c', `${client}; ${command}`, 'bash', ...login]);
}

const OTHER_NAME = /names the database drill, but the Backup has shop.*was not changed/;

export function mysqlEngine(server: () => Server, { directory }: Resources): Engine<Shop> {
  return {
    page: 'docs/backups/mysql.md',
    prepare: (role) => prepareShop(server(), role),
    checks: [
      "USE shop; # It's the only one\nSELECT count(*) = 2\nFROM orders\nSELECT '\\';' <> ''",
      'SELECT 1 FROM shop.orders WHERE id = 3;\nSELECT 1',
    ],
    obstacles: { 'a server that now rejects the last table': requireKeys },
    async interrupt(shop, restore) {
      const [bin, kill, { setup }] = [await directory(), new AbortController(), shop];
      // Holds the load before its last table.
      const awk = `#!/bin/bash
        [[ $* == *mysql/rewrite.awk* ]] || exec ${locate('awk')} "$@"
        ${locate('awk')} "$@" | sed '/without key/,$d'; printf '%9000s\\n'; : >${bin}/held; sleep 300`;
      await writeFile(join(bin, 'awk'), awk, { mode: 0o755 });
      shop.setup = { ...setup, image: { path: `${bin}:${shop.server.path}` } };
      const result = restore(kill.signal);
      await until('the load starts', () => existsSync(join(bin, 'held')) || undefined, 60_000);
      await until('a table is loaded', () => shop.sql('SELECT 1 FROM orders').catch(() => undefined));
      kill.abort();
      shop.setup = setup;
      return result;
    },
    recover: putBack,
    clients: ['mariadb', 'mysql'],
    aims: {
      'the restore Secret': async ({ setup }) => {
        setup.secrets['db-restore'] = { DB_NAME: 'drill' };
        return { parameters: { database: 'shop' }, rejection: OTHER_NAME };
      },
      "another application's Secret": async ({ setup }) => {
        setup.secrets['stage'] = { ...setup.secrets.db, dbname: 'drill' };
        return { target: 'stage', rejection: /would overwrite the original.*was not changed/ };
      },
      "MARIADB_DATABASE in another application's Secret": async ({ setup }) => {
        setup.secrets['stage'] = { ...setup.secrets.db, MARIADB_DATABASE: 'drill' };
        return { target: 'stage', parameters: { service: 'stage' }, rejection: OTHER_NAME };
      },
      "today's Plan": async ({ setup }) => {
        setup.parameters['databases'] = 'drill';
        return { rejection: /Plan now names the database drill.*overwrite the database shop/ };
      },
    },
    async shrink(shop) {
      shop.setup = { ...shop.setup, application: statefulSet('128Mi') };
    },
    gaps: (role) =>
      role === 'the administrator'
        ? {}
        : {
            'no selection of databases': async (shop) => {
              shop.setup = { ...shop.setup, parameters: {} };
              return 'other databases';
            },
            'a read-only user and a procedure': async (shop) => {
              await shop.server.sql(`DROP VIEW IF EXISTS shop.doubled, shop.all_doubled;
                REVOKE ALL ON shop.* FROM app; GRANT SELECT, SHOW VIEW ON shop.* TO app`);
              return 'routines of shop';
            },
            "a procedure of root's": async (shop) => {
              await shop.sql('CREATE PROCEDURE hidden() DO 0', 'root');
              return 'shop.hidden';
            },
          },
    oddities: {
      'a value that exceeds max_allowed_packet when it is escaped': async ({ set, sql, user }) => {
        await set('max_allowed_packet', 2 ** 21);
        await sql('CREATE TABLE zeros (body longblob); INSERT INTO zeros VALUES (repeat(0x00, 1500000))');
        return user === 'root';
      },
      "nested views over a function, with another account's privileges": async ({ sql, user }) => {
        await sql(
          `CREATE USER other; GRANT ALL ON shop.* TO other;
          CREATE DEFINER = other FUNCTION unit() RETURNS int DETERMINISTIC RETURN 1;
          CREATE DEFINER = other VIEW first AS SELECT unit() AS n; CREATE DEFINER = other VIEW second AS SELECT * FROM first`,
          'root',
        );
        return user === 'root';
      },
    },
    disasters: { 'a server without the database': ({ sql }) => sql('DROP DATABASE shop') },
  };
}
