import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { undoName } from '#backups/restore/undo-backup.ts';
import { until } from '#test/cluster/support/until.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { suiteResources } from '#test/system/strategies/pods.ts';
import { describeContract, documentedCommands, ROLES, type Role } from './contract.ts';
import { asCancellation } from './gate.ts';
import { mysqlEngine, prepareShop, putBack, requireKeys, WIDE_TABLE } from './mysql-engine.ts';
import { type Format, imagePath, PASSWORD, type Server, startServer } from './mysql-server.ts';
import { VISITS, VISITS_STATE } from './mysql-values.ts';
import { ChartSite, type Setup } from './site.ts';

export const APP: Role = "the application's user";
export const succeeds = ({ ok, message }) => expect(ok, message).toBe(true);
export const failure = (text: string) => ({ ok: false, message: expect.stringContaining(text) });

/** Defines the contract and the cases that apply to both engines. Returns a function that prepares a further test. */
export async function describeMysql(format: Format) {
  const resources = await suiteResources();
  let server: Server;
  beforeAll(async () => {
    server = await startServer(format, await imagePath(format, await resources.directory()), resources);
  });
  const engine = mysqlEngine(() => server, resources);
  // Both servers have the same scripts, so each starts with another role.
  describeContract(format, engine, resources.directory, format === 'mariadb' ? ROLES : ROLES.toReversed());

  /** @param more SQL that root runs in the prepared database */
  async function given(more = '', role: Role = 'the administrator') {
    const shop = await prepareShop(server, role);
    await shop.sql(more, 'root');
    const site = await ChartSite.open(shop.setup, await resources.directory());
    let original: unknown;
    return {
      ...shop,
      site,
      use: (setup: Partial<Setup>) => site.use({ ...shop.setup, ...setup }),
      async backUp() {
        succeeds(await site.take());
        original = await shop.state();
      },
      async restoresExactly() {
        const result = await site.restoreNewest();
        succeeds(result);
        expect(await shop.state()).toEqual(original);
        return result.message;
      },
      async refuses(text: string, parameters = {}) {
        const old = await shop.state();
        const { message } = await site.restoreNewest(parameters);
        expect(message).toContain(text);
        expect(message).toContain('was not changed');
        expect(await shop.state()).toEqual(old);
        return message;
      },
    };
  }

  test('outside UTC, FLOAT values, generated dates, their index and an impossible date restore exactly', async () => {
    const shop = await given('', APP);
    await shop.set('time_zone', "'+01:00'");
    await shop.sql(VISITS);
    const original = await shop.sql(VISITS_STATE);
    await shop.backUp();
    expect(shop.site.newest().contents.uncertain).toBeUndefined();
    expect(await shop.restoresExactly()).toContain('warning: Any grants on single routines of shop are gone');
    expect(await shop.sql(VISITS_STATE)).toBe(original);
  });

  test('a dropped account comes back with its grants and needs a password, and a revoked grant is printed', async () => {
    const shop = await given('CREATE USER other; GRANT SELECT, INSERT ON shop.* TO other');
    const grants = await server.sql('SHOW GRANTS FOR app');
    await shop.backUp();
    await server.sql('DROP USER app; REVOKE INSERT ON shop.* FROM other');
    const { message } = await shop.site.restoreNewest();
    expect(message).toContain('Run what they need: GRANT SELECT, INSERT ON `shop`.* TO `other`@`%`;');
    expect(await server.sql('SHOW GRANTS FOR other')).not.toContain('INSERT');
    await expect(shop.sql('DO 0', 'app')).rejects.toThrow();
    const [statement] = /ALTER USER .*?;/.exec(message) ?? expect.fail(message);
    await server.sql(statement.replace('...', () => PASSWORD));
    expect(await shop.sql('SHOW GRANTS', 'app')).toBe(grants);
  });

  if (!IS_LONG) return given;

  test('a named database that is gone is recorded as missing, and the Backup has the others', async () => {
    const shop = await given();
    await shop.use({ parameters: { databases: 'shop, gone\n' } });
    await shop.backUp();
    expect(shop.site.newest().contents).toMatchObject({
      databases: ['shop'],
      missing: [expect.stringContaining('no database gone')],
    });
    expect((await shop.site.health()).state).toBe('failing');
  });

  test('after a kill, an undo Backup has the writes since, and says that the database was half restored', async () => {
    const shop = await given('', APP);
    await shop.backUp();
    await engine.interrupt(shop, (kill) =>
      shop.use(shop.setup).then(() => shop.site.restoreNewest({}, kill)),
    );
    await shop.use({});
    await shop.sql("INSERT INTO customers (id, name) VALUES (9, 'since')");
    const { apiVersion, kind, metadata, spec } = shop.site.first('BackupJob');
    const name = undoName('db', shop.site.now);
    const annotations = { 'minutehand.dev/manual': 'true' };
    shop.site.put({ apiVersion, kind, metadata: { name, namespace: metadata.namespace, annotations }, spec });
    await shop.site.work();
    const undo = restorePointOf(shop.site.backups().find((one) => one.metadata.name === name));
    expect(undo.contents.missing).toEqual([expect.stringContaining('half restored')]);
    const artifact = join(shop.site.storage, undo.uri.replace('pvc://backups/', ''));
    expect(gunzipSync(readFileSync(artifact)).includes("(9,'since'")).toBe(true);
  });

  test('a table that strict mode rejects passes its test, survives a failed restore and restores exactly', async () => {
    const shop = await given(WIDE_TABLE, format === 'mariadb' ? APP : undefined);
    await shop.backUp();
    succeeds(await shop.site.verify());
    await shop.change();
    await shop.restoresExactly();
    await requireKeys(shop);
    await shop.refuses('primary key');
  });

  test('after a kill, a backup fails, another user cannot resume, and a failing restore puts the old data back', async () => {
    const shop = await given('', APP);
    await shop.backUp();
    await shop.change();
    const old = await shop.state();
    await engine.interrupt(shop, (kill) =>
      shop.use(shop.setup).then(() => shop.site.restoreNewest({}, kill)),
    );
    await shop.use({});
    expect(await shop.site.take()).toMatchObject(failure('was interrupted'));
    expect(await shop.site.restoreNewest({ user: 'root', passwordKey: 'password' })).toMatchObject(
      failure("Another user's restore"),
    );
    await requireKeys(shop);
    expect(await shop.site.restoreNewest()).toMatchObject({
      ...failure('discarded all writes since'),
      outcome: 'partly-changed',
    });
    expect(await shop.state()).toEqual(old);
  });

  test("during the load, the manual's put-back command refuses, and SIGTERM puts the old data back", async () => {
    const shop = await given('', APP);
    await shop.backUp();
    await shop.change();
    const old = await shop.state();
    const command = await documentedCommands(engine.page, 'After an interrupted restore');
    let refusal: unknown;
    const tryCommand = async () => {
      refusal = await putBack(shop, `with: ${command.replaceAll('mariadb', format)}`).catch(
        ({ stderr }) => stderr,
      );
    };
    const result = await engine.interrupt(shop, (kill) =>
      shop.use(shop.setup).then(() => shop.site.restoreNewest({}, asCancellation(kill, tryCommand))),
    );
    expect(refusal).toContain('A restore is running');
    expect(result).toMatchObject({ outcome: 'unchanged', isRetried: true });
    expect(await shop.state()).toEqual(old);
  });

  test("SIGTERM ends a RENAME that waits for a lock, and spares the application's session", async () => {
    const shop = await given('DROP DATABASE shop; CREATE DATABASE shop; CREATE TABLE shop.t (i int)', APP);
    await shop.use({ secrets: { ...shop.setup.secrets, 'db-restore': { LOCK_TIMEOUT_SECONDS: '900' } } });
    await shop.backUp();
    const old = await shop.state();
    const sessionOf = (start: string) =>
      until(
        start,
        async () =>
          (await server.sql(`SELECT id FROM information_schema.processlist WHERE info LIKE '${start}%'`)) ||
          undefined,
        60_000,
      );
    const application = shop.sql('BEGIN; SELECT * FROM t; DO sleep(900)').catch(() => '');
    const id = await sessionOf('DO sleep');
    const cancel = new AbortController();
    const result = shop.site.restoreNewest({}, cancel.signal);
    await sessionOf('RENAME TABLE');
    cancel.abort('SIGTERM');
    expect(await result).toMatchObject({ outcome: 'unchanged' });
    await server.sql(`KILL ${id}`);
    await application;
    expect(await shop.state()).toEqual(old);
  });

  test('a missing definer without rights is created from a Backup of all databases, and otherwise named before any change', async () => {
    const shop = await given(
      'CREATE USER other; CREATE DEFINER = other TRIGGER audit AFTER DELETE ON orders FOR EACH ROW DO 0',
    );
    await shop.backUp();
    await shop.sql('DROP DATABASE shop; DROP USER other');
    await shop.restoresExactly();
    await shop.use({ parameters: { databases: 'shop' } });
    await shop.backUp();
    await shop.sql('DROP DATABASE shop; DROP USER other');
    await shop.refuses('CREATE USER for `other`@`%`');
    await server.sql('CREATE USER other');
    await shop.restoresExactly();
  });

  test('a present trigger that the user could not put back stops the restore', async () => {
    const shop = await given('', APP);
    await shop.backUp();
    await shop.sql('CREATE TRIGGER audit AFTER DELETE ON orders FOR EACH ROW DO 0', 'root');
    await shop.refuses('could not be put back');
  });

  test("root's routine, which the user's Backup lacks, survives a restore by either, as the test predicts", async () => {
    const shop = await given(
      `DROP DATABASE shop; CREATE DATABASE shop; USE shop; CREATE TABLE t AS SELECT 1; CREATE PROCEDURE hidden() DO 0;
      /*M!110301 REVOKE SHOW CREATE ROUTINE ON shop.* FROM app */`,
      APP,
    );
    await shop.backUp();
    const original = await shop.state();
    succeeds(await shop.site.verify('SELECT count(*) = 1 FROM t'));
    for (const login of [{}, { user: 'root', passwordKey: 'password' }]) {
      await shop.sql('DELETE FROM t');
      expect(await shop.site.restoreNewest(login)).toMatchObject({
        ok: true,
        message: expect.stringContaining('were kept'),
      });
      expect(await shop.state()).toEqual(original);
    }
  });

  test("a read-only user's Backup drops the present triggers only with discardExcluded", async () => {
    const shop = await given(`DROP DATABASE shop; CREATE DATABASE shop; USE shop; CREATE TABLE t AS SELECT 1;
      CREATE TRIGGER audit AFTER DELETE ON t FOR EACH ROW DO 0; CREATE EVENT tidy ON SCHEDULE EVERY 1 DAY DISABLE DO DO 0;
      CREATE USER other IDENTIFIED BY '${PASSWORD}'; GRANT SELECT ON shop.* TO other`);
    await shop.use({
      parameters: { user: 'other' },
      secrets: { db: { ...shop.setup.secrets.db, password: PASSWORD } },
    });
    await shop.backUp();
    await shop.use({});
    await shop.refuses('may lack triggers');
    succeeds(await shop.site.restoreNewest({ discardExcluded: 'true' }));
    expect(await shop.sql('SHOW TRIGGERS; SELECT event_name FROM information_schema.events')).toBe('tidy');
  });

  test('broken views, a dangling foreign key and a definer that was missing already do not stop a restore', async () => {
    const shop = await given('CREATE DEFINER = gone PROCEDURE unused() DO 0');
    await shop.backUp();
    await shop.sql('SET foreign_key_checks = 0; DROP TABLE customers; DROP VIEW large');
    await shop.restoresExactly();
  });

  test('a failing restore puts back the foreign keys of two tables whose names differ only in case', async () => {
    const shop = await given();
    await shop.backUp();
    await shop.sql(
      'CREATE TABLE ORDERS (id int PRIMARY KEY, CONSTRAINT shouted FOREIGN KEY (id) REFERENCES customers (id))',
    );
    await requireKeys(shop);
    await shop.refuses('does not load');
  });

  test('a foreign key from a database that the user cannot see refers to the restored table', async () => {
    const shop = await given(
      'CREATE DATABASE crm; CREATE TABLE crm.calls (who int, FOREIGN KEY (who) REFERENCES shop.customers (id))',
      APP,
    );
    await shop.backUp();
    await shop.restoresExactly();
    await server.sql('INSERT INTO crm.calls VALUES (1)');
  });

  test('with two databases, database=NAME restores one, a failure puts both back, and grants on routines stay', async () => {
    const shop = await given(`CREATE USER other; GRANT EXECUTE ON PROCEDURE report TO other;
      CREATE DATABASE \`my wiki\`; USE \`my wiki\`; CREATE TABLE pages (id int PRIMARY KEY, FOREIGN KEY (id) REFERENCES shop.customers (id));
      INSERT INTO pages VALUES (1); CREATE VIEW seen AS SELECT * FROM pages;
      CREATE FUNCTION heading() RETURNS text DETERMINISTIC RETURN '\n-- Current Database: \`shop\`\n'`);
    await shop.backUp();
    const empty = () => shop.sql('DELETE FROM orders; DELETE FROM `my wiki`.pages');
    await empty();
    await shop.refuses('The Backup has no database sho', { database: 'sho' });
    succeeds(await shop.site.restoreNewest({ database: 'my wiki' }));
    expect(await shop.sql('SELECT count(*) FROM orders; SELECT count(*) FROM `my wiki`.seen')).toBe('0\n1');
    await shop.restoresExactly();
    await empty();
    await requireKeys(shop);
    await shop.refuses('does not load');
    expect(await shop.sql('SHOW GRANTS FOR other')).toContain('report');
  });

  test('with a table whose file is lost, the restore is exact after the statement that it names', async () => {
    const shop = await given();
    await shop.backUp();
    await server.lose('shop/orders.ibd');
    const { message } = await shop.site.restoreNewest();
    await server.sql(/SET foreign_key_checks.*`orders`;/.exec(message)?.[0] ?? expect.fail(message));
    await shop.restoresExactly();
  });

  test('an open transaction stops the restore before any change', async () => {
    const shop = await given();
    await shop.use({ secrets: { ...shop.setup.secrets, 'db-restore': { LOCK_TIMEOUT_SECONDS: '1' } } });
    await shop.backUp();
    const session = shop.sql('BEGIN; SELECT * FROM orders; DO sleep(100)').catch(() => '');
    const find = "SELECT id FROM information_schema.processlist WHERE info = 'DO sleep(100)'";
    const id = await until('the transaction starts', async () => (await server.sql(find)) || undefined);
    await shop.refuses('holds a lock').finally(() => server.sql(`KILL ${id}`));
    await session;
  });

  test('a filtered replica follows a restore of two databases, is not restored into, and gives a stale Backup when it is behind, cut off or stopped', async () => {
    const shop = await given('CREATE DATABASE crm; CREATE TABLE crm.calls (i int)');
    const isMysql = format === 'mysql';
    const gtids = isMysql ? ['--gtid-mode=ON', '--enforce-gtid-consistency'] : [];
    const [primary, replica] = await Promise.all(
      [1, 2].map((id) =>
        startServer(format, server.path, resources, [
          '--log-bin=binlog',
          '--binlog-do-db=shop',
          `--server-id=${id}`,
          ...gtids,
        ]),
      ),
    );
    const follow = (settings: string) =>
      replica.sql(
        `STOP REPLICA; CHANGE ${isMysql ? `REPLICATION SOURCE TO SOURCE_SSL = 1, ${settings.replaceAll('MASTER', 'SOURCE')}` : `MASTER TO ${settings}`}; START REPLICA`,
      );
    await follow(
      `MASTER_HOST = '127.0.0.1', MASTER_PORT = ${primary.port}, MASTER_USER = 'root', MASTER_PASSWORD = '${PASSWORD}'`,
    );
    const aim = ({ port }: Server) => shop.use({ secrets: { db: { ...shop.setup.secrets.db, port } } });
    const status = (pattern: RegExp) =>
      until(
        `${pattern}`,
        async () =>
          pattern.test(await replica.sql('SHOW REPLICA STATUS', '-E', '--column-names')) || undefined,
      );
    const recorded = async () => {
      succeeds(await shop.site.take());
      return shop.site.newest().contents;
    };
    await shop.backUp();
    await aim(primary);
    succeeds(await shop.site.restoreNewest());
    await recorded();
    await primary.sql('DELETE FROM orders', 'shop');
    succeeds(await shop.site.restoreNewest());
    expect(await primary.state()).toEqual(await shop.state());
    // The replica would stop at a wide table.
    await shop.sql(WIDE_TABLE);
    await aim(server);
    await recorded();
    await aim(primary);
    expect(await shop.site.restoreNewest()).toMatchObject(failure('on the server and its replicas'));
    await primary.sql('USE shop; CREATE TABLE shop.last (id int PRIMARY KEY)');
    await until('the replica catches up', () =>
      replica.sql('INSERT INTO shop.last VALUES (1)').catch(() => undefined),
    );
    expect(await replica.sql('SET GLOBAL read_only = 1; SELECT count(*) FROM shop.orders')).toBe('2');

    await aim(replica);
    expect((await recorded()).stale).toBeUndefined();
    expect(await shop.site.restoreNewest()).toMatchObject(failure('read-only'));
    if (!isMysql) {
      await follow('MASTER_DELAY = 3600');
      await primary.sql('USE shop; SET timestamp = unix_timestamp() - 600; INSERT INTO shop.last VALUES (2)');
      await status(/Seconds_Behind_\w+: \d{3}/);
      expect(await recorded()).toMatchObject({
        stale: [expect.stringContaining('seconds behind')],
        lagSeconds: expect.any(Number),
      });
      await follow('MASTER_DELAY = 0');
    }
    await follow(`MASTER_PASSWORD = 'wrong'`);
    await status(/IO_Running: Connecting/);
    expect((await recorded()).stale).toEqual([expect.stringContaining('stopped')]);
    await follow(`MASTER_PASSWORD = '${PASSWORD}'`);
    await primary.sql('USE shop; INSERT INTO shop.last VALUES (1)');
    await status(/SQL_Running: No/);
    expect((await recorded()).stale).toEqual([expect.stringContaining('stopped')]);
    expect((await shop.site.health()).state).toBe('failing');
  });

  return given;
}
