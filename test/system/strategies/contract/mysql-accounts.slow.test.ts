import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { succeeds } from './contract.ts';
import { mysqlEngine, prepareShop } from './mysql-engine.ts';
import {
  type Format,
  imagePath,
  loginOf,
  MISSING_MYSQL,
  PASSWORD,
  type Server,
  startServer,
} from './mysql-server.ts';
import { ChartSite } from './site.ts';

const ODD = String.raw`'o''d\\ é'@'10.%'`;
const ACCOUNTS = `
  CREATE USER wiki IDENTIFIED BY '${PASSWORD}' WITH MAX_USER_CONNECTIONS 5; GRANT ALL ON shop.* TO wiki WITH GRANT OPTION;
  CREATE USER ${ODD} IDENTIFIED BY 'x' REQUIRE SSL ACCOUNT LOCK; GRANT SELECT (id) ON shop.orders TO ${ODD};
  CREATE ROLE readers; CREATE ROLE staff; GRANT SELECT ON \`sh%\`.* TO readers; GRANT readers TO staff;
  CREATE USER clerk; GRANT staff TO clerk; SET DEFAULT ROLE staff /*M! FOR */ /*!80000 TO */ clerk;
  GRANT EXECUTE ON PROCEDURE shop.report TO clerk;
  CREATE USER stranger; GRANT ALL ON crm.* TO stranger`;
const DROPS = `DROP USER IF EXISTS app, wiki, wiki@'127.0.0.1', clerk, stranger, boss, ${ODD}; DROP ROLE IF EXISTS readers, staff`;
const STATE = ['wiki', 'clerk', ODD]
  .map((name) => `SHOW CREATE USER ${name}; SHOW GRANTS FOR ${name};`)
  .join('');
const HASH = /\*[0-9A-F]{40}|0x24412430|\$A\$005/;

async function define(format: Format) {
  const resources = await suiteResources();
  const path = await imagePath(format, await resources.directory());
  const source = await startServer(format, path, resources);
  const fresh = await startServer(format, path, resources);
  // Both data directories are copies of one.
  await fresh.sql('/*M! ALTER TABLE mysql.global_priv FORCE */');
  const logIn = (server: Server) =>
    server.sql('SELECT count(*) FROM shop.orders', ...loginOf(server, 'wiki'));
  const users = () => fresh.sql("SELECT user FROM mysql.user WHERE user NOT RLIKE '^(root|m)' ORDER BY user");

  /** Takes a Backup of the source, and then leads the application to an empty server. */
  async function given(more = '', isEncrypted = true) {
    await Promise.all([source.sql(DROPS), fresh.sql(`${DROPS}; DROP DATABASE IF EXISTS shop`)]);
    const shop = await prepareShop(source, 'the administrator');
    await shop.sql(`${ACCOUNTS}; ${more}`);
    const encryption = isEncrypted ? { 'backup-encryption': { PASSPHRASE: 'x' } } : {};
    const on = ({ port }: Server) => {
      const db = { ...shop.setup.secrets.db, port };
      return { ...shop.setup, secrets: { db, ...encryption } };
    };
    const site = await ChartSite.open(on(source), await resources.directory());
    const backup = await site.take();
    succeeds(backup);
    await site.use(on(fresh));
    return { site, backup, on, shop: { ...shop, server: fresh, setup: on(fresh) } };
  }

  test('an encrypted Backup brings its accounts back exactly on a new server, and shows no hash', async () => {
    const { site, backup } = await given();
    const result = await site.restoreNewest();
    succeeds(result);
    expect(result.message).not.toContain('warning');
    expect(await logIn(fresh)).toBe('2');
    expect(await fresh.sql(STATE)).toBe(await source.sql(STATE));
    expect(await fresh.sql('SELECT count(*) FROM shop.orders', ...loginOf(fresh, 'clerk').slice(0, -1))).toBe(
      '2',
    );
    expect(await fresh.sql('SHOW GRANTS FOR stranger')).toBe(await source.sql('SHOW GRANTS FOR stranger'));
    expect(JSON.stringify([backup, result, site.backups()])).not.toMatch(HASH);
    expect((await site.restoreNewest()).message).not.toContain('warning');
  });

  test.each(['an unencrypted Backup', 'another application', 'the same server'])(
    'with %s, the new account is locked, and the result has the statement that opens it',
    async (kind) => {
      const { site, on } = await given('', kind !== 'an unencrypted Backup');
      const server = kind === 'the same server' ? source : fresh;
      await server.sql('DROP USER IF EXISTS wiki');
      const isStaging = kind === 'another application';
      const setup = on(isStaging ? source : server);
      await site.use({ ...setup, secrets: { ...setup.secrets, staging: on(fresh).secrets.db } });
      const result = await site.restoreNewest({}, undefined, isStaging ? 'staging' : undefined);
      succeeds(result);
      await expect(logIn(server)).rejects.toThrow();
      const [statement] = /ALTER USER `wiki`.*?;/.exec(result.message) ?? expect.fail(result.message);
      await server.sql(statement.replace('...', () => PASSWORD));
      expect(await logIn(server)).toBe('2');
      if (kind === 'an unencrypted Backup')
        expect(gunzipSync(readFileSync(site.artifactPath())).toString()).not.toMatch(HASH);
    },
  );

  test('present accounts stay as they are, and none is shut out by a locked one with a closer host', async () => {
    const { site } = await given(
      "CREATE USER wiki@'127.0.0.1'; GRANT SELECT ON shop.* TO wiki@'127.0.0.1'",
      false,
    );
    await fresh.sql(`CREATE USER wiki IDENTIFIED BY '${PASSWORD}'; GRANT SELECT ON shop.* TO wiki`);
    const before = await fresh.sql('SHOW GRANTS FOR wiki');
    expect((await site.restoreNewest()).message).toContain('CREATE USER `wiki`@`127.0.0.1`');
    expect(await fresh.sql('SHOW GRANTS FOR wiki')).toBe(before);
    expect(await logIn(fresh)).toBe('2');
  });

  test('an existing account gets no grant, and the result has the statements that make it complete', async () => {
    const { site } = await given('GRANT SELECT ON crm.* TO wiki');
    await fresh.sql(
      `CREATE USER wiki IDENTIFIED BY '${PASSWORD}'; GRANT ALL ON crm.* TO wiki; CREATE USER clerk`,
    );
    const { message } = await site.restoreNewest({ database: 'shop' });
    await expect(logIn(fresh)).rejects.toThrow('denied');
    expect(await users()).not.toContain('stranger');
    const [, statements] = /Existing accounts lack.*?: (.*;)/.exec(message) ?? expect.fail(message);
    expect(statements).not.toContain('crm');
    await fresh.sql(statements, ...loginOf(fresh, 'root'));
    expect(await logIn(fresh)).toBe('2');
    expect(await fresh.sql('SHOW GRANTS FOR clerk')).toBe(await source.sql('SHOW GRANTS FOR clerk'));
    expect((await site.restoreNewest()).message).not.toContain('warning');
  });

  test('global privileges are printed and not granted, also for a definer and through a present role', async () => {
    const { site } = await given(`CREATE USER boss; GRANT SELECT, EXECUTE ON *.* TO boss;
      CREATE DEFINER = boss VIEW first AS SELECT twice(1) AS n; CREATE DEFINER = boss VIEW second AS SELECT * FROM first`);
    await fresh.sql('CREATE ROLE staff; GRANT PROCESS ON *.* TO staff');
    const result = await site.restoreNewest();
    succeeds(result);
    expect(result.message).toMatch(/GRANT SELECT, EXECUTE ON \*\.\* TO `boss`.*GRANT `staff`.* TO `clerk`/);
    expect(await fresh.sql('SHOW GRANTS FOR boss')).toMatch(/^GRANT USAGE ON \*\.\* TO `boss`@`%`.*$/);
    expect(await fresh.sql('SHOW GRANTS FOR clerk')).not.toContain('staff');
  });

  if (format === 'mariadb')
    test('a grant to PUBLIC is printed, and its readers come back', async () => {
      const { site } = await given('GRANT SELECT ON shop.* TO PUBLIC');
      await source.sql('REVOKE SELECT ON shop.* FROM PUBLIC');
      expect((await site.restoreNewest({ database: 'shop' })).message).toContain(
        'need: GRANT SELECT ON `shop`.* TO PUBLIC;',
      );
      expect(await users()).toMatch(/^(?!.*PUBLIC).*stranger/s);
    });

  // DENY needs MariaDB 13.1, so a client stands in for that server: it shows these lines, and can accept a DENY.
  if (format === 'mariadb')
    test.each([
      ['its own DENY that the server accepts', '`wiki`@`%`', true, []],
      ['its own DENY that the server rejects', '`wiki`@`%`', false, ['wiki']],
      ["a rejected DENY of its role's role", '`readers`', false, ['clerk']],
    ])('with %s, a new account is open only if it has the DENY', async (_, grantee, isAccepted, locked) => {
      const { site, on } = await given();
      const [bin, denial] = [await resources.directory(), `DENY SELECT ON \`shop\`.\`orders\` TO ${grantee}`];
      const use = async (server: Server, command: string) => {
        await writeFile(join(bin, 'mariadb'), `#!/bin/bash\nset -o pipefail; PATH=${path}\n${command}`, {
          mode: 0o755,
        });
        await site.use({ ...on(server), image: { path: `${bin}:${path}` } });
      };
      await use(
        source,
        `mariadb "$@" | sed -u '/^GRANT USAGE ON ... TO ${grantee}/a ${denial}\\nTHROTTLE 5 IDENTIFIED BY x'`,
      );
      succeeds(await site.take());
      await use(
        fresh,
        isAccepted
          ? `exec mariadb "$@" < <(while IFS= read -r line; do
      if [[ $line = DENY* ]]; then echo "$line" >>${bin}/run; else printf '%s\\n' "$line"; fi; done; printf %s "$line")`
          : 'exec mariadb "$@"',
      );
      const { ok, message } = await site.restoreNewest();
      expect(ok, message).toBe(true);
      expect(message).toContain('THROTTLE 5 ...;');
      const found = await fresh.sql(`SELECT user FROM mysql.global_priv
      WHERE user IN ('wiki', 'clerk') AND json_extract(priv, '$.account_locked') = true`);
      expect(found).toBe(locked.join());
      if (isAccepted) expect(readFileSync(join(bin, 'run'), 'utf8')).toBe(`${denial};\n`);
      else expect(message).toContain(`Run: ${denial}; ALTER USER \`${found}\`@\`%\` ACCOUNT UNLOCK;`);
    });

  test('a login that may not create accounts gets their statements', async () => {
    const { site } = await given(
      'DROP DATABASE shop; CREATE DATABASE shop; CREATE TABLE shop.orders (id int)',
    );
    await fresh.sql(`CREATE USER app IDENTIFIED BY '${PASSWORD}'; GRANT ALL ON shop.* TO app`);
    const result = await site.restoreNewest({ user: 'app', passwordKey: 'MYSQL_ROOT_PASSWORD' });
    expect(result).toMatchObject({ ok: true, message: expect.stringContaining('CREATE USER `clerk`@`%`') });
    expect(result.output).toContain('GRANT ALL PRIVILEGES ON `shop`.* TO `wiki`@`%` WITH GRANT OPTION;');
    expect(result.output).not.toMatch(HASH);
    expect(await users()).toBe('app');
  });

  test('a failed restore leaves no account, and the restore after a killed one completes them', async () => {
    const { site, shop } = await given();
    const setting = format === 'mysql' ? 'sql_require_primary_key' : 'innodb_force_primary_key';
    await fresh.sql(`SET GLOBAL ${setting} = 1`);
    expect(await site.restoreNewest()).toMatchObject({ outcome: 'unchanged' });
    await fresh.sql(`SET GLOBAL ${setting} = 0`);
    expect(await users()).toBe('');
    const target = { ...shop, sql: (text: string) => fresh.sql(text, 'shop') };
    await mysqlEngine(() => fresh, resources).interrupt(target, (kill) =>
      site.use(target.setup).then(() => site.restoreNewest({}, kill)),
    );
    await expect(logIn(fresh)).rejects.toThrow();
    await site.use(shop.setup);
    succeeds(await site.restoreNewest());
    expect(await fresh.sql(STATE)).toBe(await source.sql(STATE));
  });
}

describeWith(['helm', 'rclone', 'mariadbd'], "MariaDB's accounts", () => define('mariadb'));
describeWith(['helm', 'rclone', ...MISSING_MYSQL], "MySQL's accounts", () => define('mysql'));
