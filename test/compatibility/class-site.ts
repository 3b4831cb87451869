/** A cluster and real servers with the applications of released/0.3.0/site.yaml. Later releases back up the same ones. */
import { chmod, mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { parseAllDocuments } from 'yaml';
import { BACKUP } from '#backups/api/resources.ts';
import { locate, PATH, startServices, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import type { Site } from '#test/cluster/backups/site.ts';
import { type ApiServer, startApiServer } from '#test/cluster/support/api-server.ts';
import { until } from '#test/cluster/support/until.ts';
import { create, patchStatus } from '#test/cluster/world/api.ts';
import { freePort } from '#test/support/free-port.ts';
import { renderedObjects } from '#test/support/helm.ts';
import { RELEASED, readAll, released } from './interfaces.ts';

const PASSWORD = 'open $esame';
const { values, plans } = released('0.3.0/site');
/** The Plans whose data `write` and `read` cover. */
export const PLANS = Object.keys(plans).filter((name) => name !== 'desk');
/** The data of the Plan "desk". */
export const DESK = readAll(RELEASED, '0.3.0/desk.sql');

export const objectsOf = (text: string) => parseAllDocuments(text).flatMap((one) => one.toJS() ?? []);
const asPodUser = async (words: string[], input = '') =>
  (await execa('env', [...UNPRIVILEGED, ...words], { input, cwd: '/', env: { PATH } })).stdout;

function application(name: string) {
  const { kind = 'StatefulSet' } = plans[name];
  const labels = { app: name };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } };
  const spec = {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'server', image: 'server' }] } },
    ...(kind === 'StatefulSet' && {
      serviceName: name,
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
    }),
  };
  return { apiVersion: 'apps/v1', kind, metadata: { name }, spec };
}

export function plan(name: string, backupClassName: string = plans[name].class) {
  const { parameters = {}, check } = plans[name];
  const annotations = {
    'minutehand.dev/verify': 'each',
    'minutehand.dev/verify-check': check,
    ...Object.fromEntries(
      Object.entries(parameters).map(([key, value]) => [`minutehand.dev/parameter.${key}`, value]),
    ),
  };
  const applicationRef = { apiGroup: 'apps', kind: application(name).kind, name };
  return {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Plan',
    metadata: { name, annotations },
    spec: { applicationRef, backupClassName, schedule: { cron: '0 */4 * * *' } },
  };
}

/** The classes and strategies that the chart of a checkout renders. */
export async function chartClasses(root: string) {
  const helm = execa({ cwd: root, input: JSON.stringify({ workloadNamespaces: ['default'], ...values }) });
  const { stdout } = await helm`helm template minutehand charts/minutehand --kube-version 1.34.0 -f -`;
  return renderedObjects(stdout, 'BackupClass|JobBackupStrategy');
}

async function startMariadb(server: ApiServer, root: string) {
  const [port, data, socket] = [`${await freePort()}`, `--datadir=${root}/data`, `--socket=${root}/socket`];
  await asPodUser([
    'mariadb-install-db',
    '--no-defaults',
    data,
    '--auth-root-authentication-method=normal',
    '--skip-test-db',
  ]);
  const options = [data, socket, '--bind-address=127.0.0.1', `--port=${port}`, '--skip-name-resolve'];
  const started = await server.start('env', [
    ...UNPRIVILEGED,
    locate('mariadbd') ?? '',
    '--no-defaults',
    ...options,
  ]);
  const sql = (text: string) =>
    asPodUser(['mariadb', '--no-defaults', socket, '-uroot', '-N', '--default-character-set=utf8mb4'], text);
  await until('MariaDB starts', () =>
    sql(`SET PASSWORD FOR root@'127.0.0.1' = PASSWORD('${PASSWORD}')`).catch(() => undefined),
  );
  return { port, sql, stop: () => started.stop('SIGKILL') };
}

/** Starts the site with the program and CRDs of a checkout. `stack` stops it. */
export async function startClassSite(stack: AsyncDisposableStack, checkout: string) {
  const { installSite, SERVER_OPTIONS } = await import(join(checkout, 'test/cluster/backups/site.ts'));
  const server = await startApiServer(SERVER_OPTIONS);
  stack.defer(() => server.stop());
  const services = await startServices(server.start);
  stack.defer(services.stop);
  const { sql, redis, bucket } = services;
  const directory = async (name: string) => {
    const path = join(dirname(services.claims.backups), name);
    await mkdir(path);
    await chmod(path, 0o777);
    return path;
  };
  const mariadb = await startMariadb(server, await directory('mariadb'));
  stack.defer(mariadb.stop);
  const [wiki, files] = [await directory('wiki'), await directory('files')];
  const sqlite = (text: string) => asPodUser(['sqlite3', join(wiki, 'wiki.db'), text]);
  const { PGHOST: host, PGPORT: port } = services.secrets['orders-backup'];
  const root = { host, port: mariadb.port, 'mariadb-root-password': PASSWORD };
  const secrets = {
    'backup-s3': services.secrets['backup-s3'],
    'shop-passphrase': { PASSPHRASE: 'correct horse $battery\n' },
    'postgres-login': { host, port, adminpass: PASSWORD },
    ledger: { host, port, 'postgres-password': PASSWORD },
    sessions: { host, port: services.secrets['sessions-backup'].REDIS_PORT, 'redis-password': PASSWORD },
    forum: root,
    desk: root,
    files: { host, password: PASSWORD },
  };
  const claims = { ...services.claims, 'wiki-data': wiki, 'files-data': files };
  const site: Site = await installSite(server, { secrets, claims });
  const add = (items: object[]) => site.kubectl('create -f -', { apiVersion: 'v1', kind: 'List', items });
  await site.kubectl('delete statefulsets --all');
  await add(Object.keys(plans).map(application));
  for (const name of ['orders', 'my billing', 'ledger']) await sql(`create database "${name}"`);

  return {
    site,
    services,
    mariadb,
    add,

    /** Removes all Plans and Backups, and replaces the classes and strategies. */
    async reset(classes: object[]) {
      await site.kubectl(
        'delete plans,backups,backupjobs,restorejobs,jobs,backupclasses,jobbackupstrategies --all --wait=false',
      );
      await add(classes);
    },

    /** Stores the released Backups of these Plans, with their artifacts. Returns their names by Plan. */
    async addReleasedBackups(release: string, names: string[]) {
      const recorded = join(RELEASED, release);
      await execa`tar -xzf ${join(recorded, 'bucket.tar.gz')} --no-same-owner -C ${bucket}`;
      const backups = objectsOf(readAll(recorded, 'backups.yaml')).filter(({ spec }) =>
        names.includes(spec.planRef.name),
      );
      for (const { metadata, status, ...backup } of backups) {
        await create(server, BACKUP, { ...backup, metadata: { ...metadata, resourceVersion: undefined } });
        await patchStatus(server, { type: BACKUP, namespace: 'shop', name: metadata.name }, status);
        site.now = Math.max(site.now, Date.parse(backup.spec.takenAt) / 1000 + 60);
      }
      return Object.fromEntries<string>(
        backups.map(({ spec, metadata }) => [spec.planRef.name, metadata.name]),
      );
    },

    /** Stores the word in every database. The released Backups have "thé". */
    async write(word: string) {
      for (const name of ['orders', 'my billing', 'ledger'])
        await sql(`drop table if exists notes; create table notes as select '${name} ${word}' as text`, name);
      await sql(
        'drop table if exists log, cache_a; create table log as select 1; create table cache_a as select 1',
        'ledger',
      );
      await redis('set', 'word', word);
      await mariadb.sql(`CREATE OR REPLACE DATABASE forum CHARACTER SET utf8mb4; USE forum;
        CREATE TABLE posts (id int PRIMARY KEY, text text, data blob); INSERT INTO posts VALUES (1, '${word}', 0x00ff5c);
        CREATE VIEW seen AS SELECT text, hex(data) AS data FROM posts;
        CREATE FUNCTION word() RETURNS text DETERMINISTIC RETURN '${word}';
        CREATE OR REPLACE DATABASE \`my blog\`; CREATE TABLE \`my blog\`.pages AS SELECT '${word}' AS text`);
      await sqlite(
        `PRAGMA journal_mode = wal; DROP TABLE IF EXISTS pages; CREATE TABLE pages AS SELECT '${word}'`,
      );
      await asPodUser(['tee', join(files, 'notes')], word);
    },

    read: async () => ({
      orders: await sql('table notes', 'orders'),
      billing: await sql('table notes', 'my billing'),
      ledger: await sql('table notes', 'ledger'),
      sessions: await redis('get', 'word'),
      forum: await mariadb.sql('SELECT *, forum.word() FROM forum.seen'),
      blog: await mariadb.sql('SELECT * FROM `my blog`.pages'),
      wiki: await sqlite('SELECT * FROM pages'),
      files: readAll(files, 'notes'),
    }),
  };
}

/** What `read` returns after `write(word)`. */
export const contents = (word: string) => ({
  orders: `orders ${word}`,
  billing: `my billing ${word}`,
  ledger: `ledger ${word}`,
  sessions: word,
  forum: `${word}\t00FF5C\t${word}`,
  blog: word,
  wiki: word,
  files: word,
});
