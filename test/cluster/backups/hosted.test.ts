import { readFileSync } from 'node:fs';
import { chmod, chown, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { withDistantSlot } from '#test/cluster/support/distant-slot.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { selfSigned, signedBy } from '#test/support/certificate.ts';
import {
  imagePath,
  MISSING_MYSQL,
  PASSWORD,
  startServer,
} from '#test/system/strategies/contract/mysql-server.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { findPostgres, startPostgres } from '#test/system/strategies/postgres-server.ts';
import { stateOf } from '#test/system/strategies/postgres-state.ts';
import { HAS_MOUNTS } from './container.ts';
import { guideCommands } from './guide.ts';
import { type Images, runJobs, type Secrets } from './kubelet.ts';
import { MISSING, startServices } from './services.ts';
import { SERVER_OPTIONS } from './site.ts';

const [POSTGRES, MYSQL, VALUES] = [
  ...readFileSync('docs/backups/hosted-databases.md', 'utf8').matchAll(/^( *)```yaml\n(.*?)```/gms),
].map(([, indent, text]) => text.replace(new RegExp(`^${indent}`, 'gm'), ''));

/** The guide describes this Plan by its differences from the first. */
const MYSQL_PLAN = POSTGRES.slice(POSTGRES.indexOf('---'))
  .replaceAll('orders', 'catalog')
  .replace('backupClassName: postgres', 'backupClassName: mysql')
  .replace('"17"', '"8.4"');

const CA = selfSigned('ca');
/** Like a provider's certificate, it does not name the Service. */
const CERTIFICATE = signedBy('orders.db.example', 'ca', CA.key);
const LOGIN = { username: 'admin', password: PASSWORD, 'ca.crt': CA.cert };

/** The privileges of the master user of RDS for MySQL 8.4, without those that are specific to that service. */
const MYSQL_PRIVILEGES = `SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, RELOAD, PROCESS, REFERENCES, INDEX, ALTER,
  SHOW DATABASES, CREATE TEMPORARY TABLES, LOCK TABLES, EXECUTE, REPLICATION SLAVE, REPLICATION CLIENT, CREATE VIEW,
  SHOW VIEW, CREATE ROUTINE, ALTER ROUTINE, CREATE USER, EVENT, TRIGGER`;

async function define() {
  const resources = await suiteResources();
  const root = await resources.directory();
  const [cert, key, hosts] = ['cert', 'key', 'hosts'].map((name) => join(root, name));
  let server: ApiServer;
  let services: Awaited<ReturnType<typeof startServices>>;
  const secrets: Secrets = {};
  const images: Images = {};
  const { kubectl, items, install, installedTick, minutehand, work } = guideCommands(() => server);

  beforeAll(async () => {
    await writeFile(cert, CERTIFICATE.cert);
    await writeFile(key, CERTIFICATE.key);
    await chmod(key, 0o600);
    await chown(key, 65534, 65534);
    await writeFile(hosts, '127.0.0.1 localhost orders.shop.svc orders-copy.shop.svc catalog.shop.svc\n');
    server = await sharedServer();
    services = await startServices(server.start);
    secrets['backup-s3'] = services.secrets['backup-s3'];
    await kubectl('create namespace shop');
    await kubectl('label namespace shop pod-security.kubernetes.io/enforce=restricted');
    await kubectl('create serviceaccount backup');
    await kubectl('create secret generic backup-s3');
    await install(`${VALUES.replace('backups/production', 'backups')}admissionPolicies: { objects: true }`);
  });
  afterAll(async () => {
    await services?.stop();
  });

  /** Applies the guide's manifests with the port of the test's server, and creates the Secret. */
  async function applyGuide(text: string, name: string, port: string) {
    secrets[name] = LOGIN;
    await kubectl(`create secret generic ${name}`);
    for (const document of parseAllDocuments(text.replace(/5432|3306/g, port)))
      await until('its kind is served', () => kubectl('apply -f -', document.toJS()).catch(() => undefined));
  }

  const now = () => `${new Date().toISOString().slice(0, 19)}Z`;

  /** Runs the open RestoreJobs, with fewer ticks than `work`. */
  async function finishRestores() {
    const tick = await installedTick();
    await tick();
    expect(await runJobs(server, 'shop', secrets, now(), {}, images)).toEqual([]);
    await tick();
    expect(new Set((await items('restorejobs')).map(({ status }) => status.phase))).toEqual(
      new Set(['Succeeded']),
    );
  }

  /** Takes a Backup that passes its test and leaves the Plan healthy, and returns its name. */
  async function backUp(plan: string): Promise<string> {
    // No controller runs the chart's CronJob here.
    const ticked = JSON.stringify({ status: { lastSuccessfulTime: now() } });
    await kubectl(
      `patch cronjob ${(await items('cronjobs -n minutehand'))[0].metadata.name} -n minutehand --subresource=status -p ${ticked}`,
    );
    expect(await minutehand(`status plan/${plan} -n shop`)).not.toMatch(/Service|Secret|Class|version/);
    await minutehand(`run plan/${plan} -n shop`);
    await work(secrets, {}, images);
    const { backups } = JSON.parse(await minutehand('get backups -n shop -o json'));
    const backup = backups.find((one) => one.plan === plan);
    expect([backup.verification.result, backup.warnings]).toEqual(['Passed', undefined]);
    const { schedules } = JSON.parse(await minutehand(`status plan/${plan} -n shop -o json`));
    expect(schedules[0].health, JSON.stringify(schedules[0])).toBe('healthy');
    return backup.name;
  }

  async function hostedPostgres(isNew = false) {
    const settings = ['ssl=on', `ssl_cert_file='${cert}'`, `ssl_key_file='${key}'`];
    const postgres = await startPostgres(17, { settings, isNew });
    onTestFinished(postgres.stop);
    await postgres.sql(`CREATE ROLE admin LOGIN CREATEDB CREATEROLE PASSWORD '${PASSWORD}' IN ROLE pg_signal_backend;
      ALTER DATABASE postgres OWNER TO admin; CREATE DATABASE rdsadmin; REVOKE ALL ON DATABASE rdsadmin FROM PUBLIC`);
    return postgres;
  }

  test("the guide's PostgreSQL backs up, passes its test, and restores exactly into itself and another Service", async () => {
    const postgres = await hostedPostgres();
    await postgres.sql('CREATE DATABASE shop', 'postgres', 'admin');
    const sql = (text: string) => postgres.sql(text, 'shop', 'admin');
    await sql(`CREATE EXTENSION citext; CREATE TABLE item (id serial PRIMARY KEY, name citext UNIQUE);
      INSERT INTO item (name) SELECT md5(n::text) FROM generate_series(1, 200) n; CREATE VIEW names AS SELECT name FROM item`);
    const original = await stateOf(postgres, 'shop', 'admin');
    images['docker.io/library/postgres:17'] = { path: postgres.env.PATH, hosts };
    await applyGuide(withDistantSlot(POSTGRES), 'orders', postgres.env.PGPORT);
    const backup = await backUp('orders');

    await sql('DELETE FROM item WHERE id > 7; CREATE TABLE later (id int)');
    const copy = await hostedPostgres(true);
    await applyGuide(
      POSTGRES.split('---')[0].replace('name: orders', 'name: orders-copy'),
      'orders-copy',
      copy.env.PGPORT,
    );
    const restore = `restore backup/${backup} --yes --without-undo -n shop`;
    await minutehand(restore);
    await minutehand(`${restore} --name copy --target service/orders-copy --parameter capacity=20Gi`);
    await finishRestores();
    for (const one of [postgres, copy]) expect(await stateOf(one, 'shop', 'admin')).toEqual(original);
  });

  test("the guide's MySQL backs up, passes its test, and restores exactly", async () => {
    const path = await imagePath('mysql', await resources.directory());
    const mysql = await startServer('mysql', path, resources, [
      `--ssl-cert=${cert}`,
      `--ssl-key=${key}`,
      '--require-secure-transport=ON',
      '--log-bin-trust-function-creators=1',
    ]);
    await mysql.sql(`CREATE USER admin IDENTIFIED BY '${PASSWORD}'; GRANT ${MYSQL_PRIVILEGES} ON *.* TO admin;
      CREATE DATABASE catalog; USE catalog; CREATE TABLE item (id int PRIMARY KEY, name text); INSERT INTO item VALUES (1, 'a'), (2, 'b');
      CREATE DEFINER = admin VIEW names AS SELECT name FROM item;
      CREATE DEFINER = admin TRIGGER lowered BEFORE INSERT ON item FOR EACH ROW SET NEW.name = lower(NEW.name)`);
    const original = await mysql.state();
    images['docker.io/library/mysql:8.4'] = { path, hosts };
    await applyGuide(withDistantSlot(MYSQL + MYSQL_PLAN), 'catalog', mysql.port);
    const backup = await backUp('catalog');

    await mysql.sql('DELETE FROM item; CREATE TABLE later (id int)', 'catalog');
    await minutehand(`restore backup/${backup} --yes --without-undo -n shop`);
    await finishRestores();
    expect(await mysql.state()).toEqual(original);
  });

  test("every pod has the ServiceAccount and the labels of the guide's values", async () => {
    const { serviceAccountName, labels } = parse(VALUES).backups.pods;
    const pods = await items('pods');
    expect(pods.length).toBeGreaterThan(0);
    for (const pod of pods) expect(pod).toMatchObject({ metadata: { labels }, spec: { serviceAccountName } });
  });
}

const PROGRAMS = [
  'helm',
  ...MISSING,
  ...MISSING_MYSQL,
  ...(findPostgres(17) ? [] : ['PostgreSQL 17']),
  ...(HAS_MOUNTS ? [] : ['a mount namespace']),
];
describeOnServer(
  'hosted databases',
  () => describeWith(PROGRAMS, 'behind a Service', define),
  SERVER_OPTIONS,
);
