import { readFileSync } from 'node:fs';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { locate, PATH, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';
import { SCRIPTS } from '#tools/gen/strategies.ts';
import { podOf } from './pod-of.ts';
import { describeWith, suiteResources } from './pods.ts';
import { fails, passes, podsOf } from './stored-dumps.ts';

const [MARIADB, SQLITE] = parseAllDocuments(readFileSync(join(SCRIPTS, '../commands.yaml'), 'utf8')).map(
  (one) => one.toJS().spec.strategies[0].parameters,
);
const strategy = 'command-s3';
const asPodUser = async (words: string[], input = '') =>
  (await execa('env', [...UNPRIVILEGED, ...words], { input, cwd: '/', env: { PATH } })).stdout;

describeWith(['busybox'], 'the command strategy', async () => {
  const { directory } = await suiteResources();
  const busybox = await directory();
  await execa(locate('busybox') ?? '', ['--install', '-s', busybox]);
  const site = async (parameters, image = {}) => {
    const stored = await directory();
    return {
      stored,
      ...podsOf({
        strategy,
        parameters: { image: 'any', ...parameters },
        secrets: {},
        directory: stored,
        image,
      }),
    };
  };

  test.for([
    ['echo half; echo broken >&2; exit 3', 'The dump command exited with 3: broken.'],
    ['false; echo data', 'exited with 1'],
    ['true', 'printed nothing'],
    ['', 'The BackupClass has no parameter dump'],
  ])('the dump command "%s" stores nothing, and fails with "%s"', async ([dump, message]) => {
    const pods = await site({ dump }, { path: busybox });
    expect(await pods.backUp()).toMatchObject(fails(message));
    expect(await readdir(pods.stored)).toEqual([]);
  });

  test.for([
    ['bash', PATH],
    ['BusyBox', busybox],
  ])('in %s, a failure inside a pipeline fails the dump', async ([, path]) => {
    expect(await (await site({ dump: '{ echo half; exit 2; } | gzip' }, { path })).backUp()).toMatchObject(
      fails('exited with 2'),
    );
  });

  test('the parameter database is rejected unless the restore command reads it', async () => {
    const pods = await site({ dump: 'echo data', restore: 'echo DATABASE $DATABASES' }, { path: busybox });
    await pods.backUp();
    expect(await pods.restore({ database: 'shop' })).toMatchObject(fails('cannot select a database'));
    expect(await pods.restore({ database: 'shop', restore: '[ "$DATABASE" = shop ]' })).toMatchObject(
      passes(),
    );
  });

  test('a restore is called not atomic before it starts and after it fails, unless the class says that it is', async () => {
    const pods = await site({
      dump: 'echo "$$ data"; echo "warning: odd" >&2',
      restore: 'grep data; exit 1',
    });
    expect((await pods.backUp()).message).toMatch(/^note: A restore is not atomic.*\nwarning: odd\n$/);
    expect(await pods.restore()).toMatchObject(fails('may be partly restored'));
    expect(await pods.restore({ atomic: 'true' })).toMatchObject(fails('The target was not changed.'));
    expect(await pods.verify(), 'no test command').toMatchObject(fails('has no parameter test'));
  });
});

describeWith(['mariadbd', 'mariadb-dump'], 'the MariaDB class', async () => {
  const { directory, start } = await suiteResources();
  const [root, port] = [await directory(), `${await freePort()}`];
  const sql = (text: string) =>
    asPodUser(
      [
        'mariadb',
        '--no-defaults',
        `--socket=${root}/socket`,
        '-uroot',
        '-N',
        '--default-character-set=utf8mb4',
      ],
      text,
    );
  const secrets = { db: { host: '127.0.0.1', port, 'mariadb-root-password': 'open $esame' } };
  const site = async () => podsOf({ strategy, parameters: MARIADB, secrets, directory: await directory() });
  const state = () =>
    sql(
      'SELECT id, name, hex(data) FROM shop.items; SELECT * FROM `my wiki`.pages; SELECT shop.twice(2); SHOW TABLES FROM shop',
    );

  beforeAll(async () => {
    const data = `--datadir=${root}/data`;
    await asPodUser([
      'mariadb-install-db',
      '--no-defaults',
      data,
      '--auth-root-authentication-method=normal',
      '--skip-test-db',
    ]);
    const options = [
      data,
      `--socket=${root}/socket`,
      '--bind-address=127.0.0.1',
      `--port=${port}`,
      '--skip-name-resolve',
    ];
    await start('env', [...UNPRIVILEGED, locate('mariadbd') ?? '', '--no-defaults', ...options]);
    await until('MariaDB starts', () =>
      sql("SET PASSWORD FOR root@'127.0.0.1' = PASSWORD('open $esame')").catch(() => undefined),
    );
  });
  beforeEach(async () => {
    await sql(`CREATE OR REPLACE DATABASE shop CHARACTER SET utf8mb4; CREATE OR REPLACE DATABASE \`my wiki\`;
      CREATE TABLE shop.items (id int PRIMARY KEY, name text, data blob); INSERT INTO shop.items VALUES (1, '😀\\n\\\\! true', 0x00ff5c0d0a);
      CREATE FUNCTION shop.twice(n int) RETURNS int DETERMINISTIC RETURN 2 * n; CREATE TABLE \`my wiki\`.pages AS SELECT 'home' AS title`);
  });

  test('all databases are backed up, tested and restored exactly', async () => {
    const [pods, original] = [await site(), await state()];
    const { ok, message } = await pods.backUp();
    expect([ok, message]).toEqual([
      true,
      expect.stringMatching(
        /^note: A restore is not atomic.*\nnote: .*Users and grants are not included.\n$/,
      ),
    ]);
    expect(await pods.verify('SELECT count(*) = 1 FROM shop.items')).toMatchObject(passes('restoreSeconds'));
    expect(await pods.verify('SELECT count(*) = 2 FROM shop.items')).toMatchObject(
      fails('The check did not return 1'),
    );
    await sql('DROP DATABASE `my wiki`; DELETE FROM shop.items; CREATE TABLE shop.later (id int)');
    expect(await pods.restore()).toMatchObject(passes());
    expect(await state()).toBe(original);
  });

  test('a Backup of one database leaves the other alone', async () => {
    const pods = await site();
    await pods.backUp({ databases: 'my wiki' });
    await sql('DROP DATABASE `my wiki`; DELETE FROM shop.items');
    await pods.restore();
    expect(await state()).toBe('home\n4\nitems');
  });

  test.each([
    ['shop', 'shop', '1\t0\t4'],
    ['my wiki', '`my wiki`', '0\t1\t4'],
  ])(
    'the parameter database=%s restores only that database, with its views',
    async (database, name, counts) => {
      await sql(`CREATE VIEW shop.seen AS SELECT * FROM shop.items; CREATE VIEW \`my wiki\`.seen AS SELECT * FROM \`my wiki\`.pages;
      DELIMITER //
      CREATE FUNCTION \`my wiki\`.text() RETURNS text DETERMINISTIC RETURN '\n-- Current Database: \`shop\`\n'//`);
      const pods = await site();
      await pods.backUp();
      await sql(`DELETE FROM shop.items; DELETE FROM \`my wiki\`.pages; DROP VIEW ${name}.seen`);
      expect(await pods.restore({ database })).toMatchObject(passes());
      expect(
        await sql(
          'SELECT (SELECT count(*) FROM shop.seen), (SELECT count(*) FROM `my wiki`.seen), shop.twice(2)',
        ),
      ).toBe(counts);
    },
  );

  test('a restore of a database that the Backup lacks changes nothing', async () => {
    const pods = await site();
    await pods.backUp();
    await sql('DELETE FROM shop.items');
    expect(await pods.restore({ database: 'sho' })).toMatchObject({
      ok: false,
      message: 'The Backup has no database sho. The target was not changed.\n',
    });
    expect(await sql('SELECT count(*) FROM shop.items')).toBe('0');
  });

  test('a MyISAM table gives a warning', async () => {
    await sql('CREATE TABLE shop.old (id int) ENGINE MyISAM');
    expect(await (await site()).backUp()).toMatchObject(passes('warning: shop.old uses MyISAM'));
  });

  test.each([
    [{ databases: 'shop,gone' }, "Unknown database 'gone'"],
    [{ databases: '--version' }, "Unknown database '--version'"],
    [{ passwordKey: 'port' }, 'Access denied'],
  ])('the parameters %j fail the backup with "%s"', async (parameters, message) => {
    expect(await (await site()).backUp(parameters)).toMatchObject(fails(message));
  });
});

describeWith(['sqlite3'], 'the SQLite class', async () => {
  const { directory } = await suiteResources();
  const parameters = { ...SQLITE, dataClaim: 'data', path: 'my app.db' };
  async function site() {
    const [data, stored] = [await directory(), await directory()];
    const file = join(data, parameters.path);
    const sql = (text: string) => asPodUser(['sqlite3', file, text]);
    await sql("PRAGMA journal_mode = wal; CREATE TABLE notes AS SELECT 'first' AS text");
    return {
      file,
      sql,
      stored,
      ...podsOf({ strategy, parameters, secrets: {}, directory: stored, claims: { data } }),
    };
  }

  test('rows that are only in the log of an open database are backed up, tested and restored', async () => {
    const pods = await site();
    const application = execa('env', [...UNPRIVILEGED, 'sqlite3', pods.file], { cwd: '/' });
    const ask = (text: string) => {
      application.stdin.write(`${text};\n`);
      return new Promise((resolve) => application.stdout.once('data', (data) => resolve(`${data}`)));
    };
    await ask("INSERT INTO notes VALUES ('second'); SELECT 1");
    expect(await pods.backUp()).toMatchObject({ ok: true, message: '' });
    expect(await pods.verify('SELECT count(*) = 2 FROM notes')).toMatchObject(passes('restoreSeconds'));
    expect(await pods.verify('.shell echo 1')).toMatchObject(fails('safe mode'));
    await pods.sql('DELETE FROM notes; CREATE TABLE later (id)');
    expect(await pods.restore()).toMatchObject(passes());
    expect(await ask('SELECT group_concat(text), (SELECT count(*) FROM sqlite_master) FROM notes')).toBe(
      'first,second|1\n',
    );
    application.stdin.end();
    await application;
  });

  test('a dump that is no database fails the test, and its restore changes nothing', async () => {
    const pods = await site();
    await writeFile(join(pods.stored, 'dump'), 'x'.repeat(4096));
    expect(await pods.verify()).toMatchObject(fails('not a database'));
    expect(await pods.restore()).toMatchObject(fails('The target was not changed.'));
    expect(await pods.sql('SELECT * FROM notes')).toBe('first');
  });

  test.each([
    ['other.db', 'name no file'],
    ['../other/x', "must not contain '..'"],
  ])('the path %s fails the backup with "%s"', async (path, message) => {
    expect(await (await site()).backUp({ path })).toMatchObject(fails(message));
  });

  test("the pod runs on the application's node as its user, and does not change the group of its files", () => {
    const selector = { matchLabels: { app: 'wiki' } };
    const spec = { selector, template: { spec: { containers: [{ securityContext: { runAsUser: 1000 } }] } } };
    const names = { Name: 'db', Namespace: 'shop', UID: '', Record: '' };
    const variables = { Parameters: parameters, Release: names, BackupJob: names };
    const podFor = (replicas) =>
      podOf(strategy, 'template', { ...variables, Application: { spec, status: { replicas } } }, {});
    expect(podFor(1).securityContext).toMatchObject({ runAsUser: 1000, runAsNonRoot: true });
    expect(podFor(1).securityContext).not.toHaveProperty('fsGroup');
    expect(podFor(1).affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution).toMatchObject([
      { labelSelector: selector },
    ]);
    expect(podFor(0)).not.toHaveProperty('affinity');
  });
});
