import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { databaseWorkload } from '#test/cluster/backups/guide.ts';
import { MISSING, PATH, startServices } from '#test/cluster/backups/services.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { NIGHTLY, startCluster } from './cluster.ts';

const STATEFUL_SET = { apiGroup: 'apps', kind: 'StatefulSet' };
const CLUSTER = { apiGroup: 'postgresql.cnpg.io', kind: 'Cluster' };
const PRIMARY = 'pg-rw';
const RESTORE_LOST = 'restore --lost -A --wait 1h';
const ROWS = "SELECT count(*), md5(string_agg(id || note, ',' ORDER BY id)) FROM orders";
const TABLE = 'CREATE TABLE orders (id serial PRIMARY KEY, note text)';

/** Stands in for CloudNativePG's CRD. No operator runs, so the tests create its Secrets and its database. */
const CLUSTER_DEFINITION = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `clusters.${CLUSTER.apiGroup}` },
  spec: {
    group: CLUSTER.apiGroup,
    names: { kind: CLUSTER.kind, plural: 'clusters' },
    scope: 'Namespaced',
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
};

function postgresCluster(name: string, enableSuperuserAccess: boolean) {
  const spec = { imageName: 'ghcr.io/cloudnative-pg/postgresql:17', enableSuperuserAccess };
  return { apiVersion: `${CLUSTER.apiGroup}/v1`, kind: CLUSTER.kind, metadata: { name }, spec };
}

function plan(name: string, type: object, application: string, annotations = {}) {
  return {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Plan',
    metadata: { name, annotations },
    spec: {
      applicationRef: { ...type, name: application },
      backupClassName: 'postgres-17',
      schedule: { cron: NIGHTLY },
    },
  };
}

async function define() {
  const resources = await suiteResources();
  const hosts = join(await resources.directory(), 'hosts');
  await writeFile(hosts, `127.0.0.1 localhost ${PRIMARY}\n`);
  const images = { 'docker.io/library/postgres:17': { path: PATH, hosts } };

  /** Starts PostgreSQL with the database `shop`, whose table belongs to `clerk`, and a cluster with its StatefulSet. */
  async function startShop() {
    const services = await startServices(resources.start);
    onTestFinished(() => services.stop());
    const { PGHOST: host, PGPORT: port, PGPASSWORD: password } = services.secrets['orders-backup'];
    const secrets = {
      'backup-s3': services.secrets['backup-s3'],
      login: { host, port, admin: password },
      'pg-app': { host: PRIMARY, port, username: 'app', password, dbname: 'app' },
      'pg-superuser': { host: PRIMARY, port, username: 'postgres', password, dbname: '*' },
    };
    await services.sql('CREATE ROLE clerk');
    await services.sql('CREATE DATABASE shop OWNER clerk');
    await services.sql(
      `SET ROLE clerk; ${TABLE}; INSERT INTO orders (note) SELECT md5(n::text) FROM generate_series(1, 20000) n`,
      'shop',
    );

    async function newCluster(objects: readonly object[]) {
      const cluster = await startCluster('backups/production', secrets, [], {}, images);
      await cluster.apply([CLUSTER_DEFINITION]);
      await until('Clusters are served', () => cluster.apply(objects).catch(() => undefined));
      return cluster;
    }

    /** Replaces the server with what CloudNativePG would create. */
    async function bootstrapOperator() {
      await services.losePostgres();
      await services.sql(`CREATE ROLE app LOGIN PASSWORD '${password}'`);
      await services.sql('CREATE DATABASE app OWNER app');
    }

    return { ...services, rows: await services.sql(ROWS, 'shop'), newCluster, bootstrapOperator };
  }

  const OLD = [databaseWorkload('db', 'POSTGRES_PASSWORD'), plan('db', STATEFUL_SET, 'db')];

  /** Runs the restore that the Plan's alert prints. */
  async function followAlert(cluster) {
    expect(await cluster.status()).toMatchObject([{ health: 'failing', reason: 'DataLoss' }]);
    const [, command] = /run minutehand (restore [^;"]*)/.exec(JSON.stringify(cluster.alerts()));
    await cluster.complete(`${command} --wait 1h --yes`);
  }

  test("after a move to an operator with an empty table, the alert's command gives every row to its role", async () => {
    const shop = await startShop();
    const cluster = await shop.newCluster(OLD);
    await cluster.night(1);

    await shop.bootstrapOperator();
    await shop.sql(`SET ROLE app; ${TABLE}`, 'app');
    await cluster.apply([postgresCluster('pg', false), plan('db', CLUSTER, 'pg')]);
    await cluster.night(2);

    await followAlert(cluster);
    expect(await shop.sql(`SET ROLE app; ${ROWS}`, 'app')).toContain(shop.rows);
  }, 900_000);

  // restore-renamed.test.ts, earlier-applications.test.ts and twin-plans.test.ts have the rules of these.
  if (!IS_LONG) return;

  test("after a rename to an empty volume, the alert's command restores every row, and the alert ends", async () => {
    const shop = await startShop();
    const cluster = await shop.newCluster(OLD);
    await cluster.night(1);

    await shop.losePostgres();
    await shop.sql('CREATE DATABASE shop');
    await shop.sql(TABLE, 'shop');
    await cluster.apply([databaseWorkload('db-pg', 'POSTGRES_PASSWORD'), plan('db', STATEFUL_SET, 'db-pg')]);
    await cluster.remove('statefulset db');
    await cluster.night(2);

    await followAlert(cluster);
    expect(await shop.sql(ROWS, 'shop')).toBe(shop.rows);
    expect(await cluster.status()).toMatchObject([{ reason: 'BackupWarning' }]);
    await cluster.night(3);
    expect(await cluster.status()).toMatchObject([{ health: 'healthy' }]);
  }, 900_000);

  test.each([
    ["the owner's Secret", false, 'app'],
    ["the superuser's Secret", true, 'shop'],
  ])(
    'after a rebuild with an operator and %s, the command that restore --lost prints restores every row',
    async (_title, hasSuperuser, database) => {
      const shop = await startShop();
      const old = await shop.newCluster(OLD);
      await old.night(1);
      await old.lose();

      await shop.bootstrapOperator();
      const suspended = { 'minutehand.dev/suspend': 'true' };
      const rebuilt = await shop.newCluster([
        postgresCluster('pg', hasSuperuser),
        plan('db', CLUSTER, 'pg', suspended),
      ]);
      rebuilt.wait(2);
      await rebuilt.complete('import backups');
      const { stdout } = await rebuilt.complete(`${RESTORE_LOST} --yes`, 1);
      const [command] = /restore backup\/.*(?= --kubeconfig)/.exec(stdout);
      await rebuilt.complete(`${command} --yes`);
      expect(await shop.sql(ROWS, database)).toBe(shop.rows);
    },
    900_000,
  );

  test("after a rebuild, one restore serves a twin Plan, and another database's Plan is still restored", async () => {
    const shop = await startShop();
    await shop.sql('CREATE DATABASE wiki TEMPLATE shop');
    const selecting = (name: string, database: string, more = {}) =>
      plan(name, STATEFUL_SET, 'db', { 'minutehand.dev/parameter.databases': database, ...more });
    const objects = (more = {}) => [
      OLD[0],
      selecting('local', 'shop', more),
      selecting('offsite', 'shop', more),
      selecting('wiki', 'wiki', more),
    ];
    const old = await shop.newCluster(objects());
    await old.night(1);
    await old.lose();

    await shop.losePostgres();
    const rebuilt = await shop.newCluster(objects({ 'minutehand.dev/suspend': 'true' }));
    rebuilt.wait(2);
    await rebuilt.complete('import backups');
    const { backups } = await rebuilt.json('get backups -n shop');
    const local = backups.find((one) => one.plan === 'local');
    const { stdout } = await rebuilt.complete(`restore --lost backup/${local.name} -n shop --wait 1h --yes`);
    expect(stdout).toMatch(/RestoreJob shop\/wiki-\S+ succeeded/);
    expect([await shop.sql(ROWS, 'shop'), await shop.sql(ROWS, 'wiki')]).toEqual([shop.rows, shop.rows]);

    await rebuilt.remove('restorejobs --all --wait=false');
    await rebuilt.work();
    expect(await rebuilt.items('restorejobs')).toEqual([]);
    expect((await rebuilt.complete('restore --lost -A --yes')).stdout).toContain('nothing to restore');
    expect(JSON.stringify(await rebuilt.status())).not.toContain('is not restored');
  }, 900_000);
}

describeOnServer('renames and moves', () => describeWith(['helm', ...MISSING], 'on PostgreSQL', define));
