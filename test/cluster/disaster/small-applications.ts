/** One small application for each engine. Its dump is mostly schema, so only its rows show a loss. */

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { onTestFinished } from 'vitest';
import { CLAIM, databaseWorkload } from '#test/cluster/backups/guide.ts';
import { PATH, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { imagePath, PASSWORD, startServer } from '#test/system/strategies/contract/mysql-server.ts';
import { PREFIX, startMongodb } from '#test/system/strategies/mongodb.ts';
import { pgUpgrade, shutDown, startPostgres } from '#test/system/strategies/postgres-server.ts';
import { plan } from './cluster.ts';

const TABLES = ['users', 'teams', 'projects', 'issues', 'comments', 'labels'];
const numbers = (from: number, count: number) => Array.from({ length: count }, (_, index) => from + index);

export interface Application {
  readonly name: string;
  readonly objects: () => readonly object[];
  readonly secrets?: () => object;
  readonly sql?: (text: string) => Promise<string>;
  readonly claims?: object;
  readonly images?: object;
  /** Leaves the state after the loss of the volume and a new migration. */
  readonly lose: () => Promise<unknown>;
  readonly insert: (from: number, count: number) => Promise<unknown>;
  readonly state: () => Promise<unknown>;
}

function inSql(sql, emptyServer, tables = TABLES) {
  const forTables = (statement) => sql(tables.map(statement).join(';\n').concat(';'));
  return {
    sql,
    async lose() {
      await emptyServer();
      await sql('CREATE TABLE migrations (version int); INSERT INTO migrations VALUES (1), (2), (3);');
      await forTables((name) => `CREATE TABLE ${name} (id int PRIMARY KEY, title varchar(80), owner int)`);
    },
    insert: (from, count) =>
      forTables((name) => `INSERT INTO ${name} (id) VALUES (${numbers(from, count).join('), (')})`),
    state: () => forTables((name) => `SELECT id FROM ${name} ORDER BY id`),
  };
}

function onServer(name: string, className: string, variable: string, port: () => string, image = () => name) {
  function objects() {
    const workload = databaseWorkload(name, variable, `${name}-login`);
    workload.spec.template.spec.containers[0].image = image();
    return [workload, plan(name, className)];
  }
  const secrets = () => ({ [`${name}-login`]: { host: '127.0.0.1', port: port(), admin: PASSWORD } });
  return { name, objects, secrets };
}

export function postgres(services, tables = TABLES): Application {
  async function emptyServer() {
    await services.losePostgres();
    await services.sql('CREATE DATABASE app');
  }
  return {
    ...onServer(
      'postgres',
      'postgres-15',
      'POSTGRES_PASSWORD',
      () => services.secrets['orders-backup'].PGPORT,
    ),
    ...inSql((text) => services.sql(text, 'app'), emptyServer, tables),
  };
}

/** PostgreSQL 15, which `upgrade` moves into a data directory of version 17. */
export async function upgradedPostgres(): Promise<Application & { upgrade: () => Promise<void> }> {
  const servers = [await startPostgres(15), await startPostgres(17)];
  for (const one of servers)
    onTestFinished(() =>
      shutDown(one)
        .catch(() => undefined)
        .then(one.stop),
    );
  const [old, next] = servers;
  let server = old;
  return {
    ...onServer(
      'upgraded',
      'postgres',
      'POSTGRES_PASSWORD',
      () => server.env.PGPORT,
      () => `postgres:${server.version}`,
    ),
    ...inSql(
      (text) => server.sql(text, 'app'),
      () => server.sql('CREATE DATABASE app'),
    ),
    images: { 'docker.io/library/postgres:17': next.env.PATH },
    async upgrade() {
      await pgUpgrade(old, next);
      server = next;
    },
  };
}

export async function mysql(format: 'mariadb' | 'mysql', resources): Promise<Application> {
  const server = await startServer(format, await imagePath(format, await resources.directory()), resources);
  // Either gives the server the identity of a new data directory.
  const renew = () =>
    format === 'mariadb' ? server.sql('ALTER TABLE mysql.global_priv FORCE') : server.lose('auto.cnf');
  return {
    ...onServer(format, format, 'MYSQL_ROOT_PASSWORD', () => server.port),
    ...inSql(
      (text) => server.sql(text, 'app'),
      () => renew().then(() => server.sql('DROP DATABASE IF EXISTS app; CREATE DATABASE app')),
    ),
    images: format === 'mysql' ? { 'docker.io/library/mysql:8.4': server.path } : {},
  };
}

export async function sqlite({ directory }, name = 'sqlite', tables = TABLES): Promise<Application> {
  const data = await directory();
  const sql = async (input: string) =>
    (await execa('env', [...UNPRIVILEGED, 'sqlite3', '-bail', 'app.db'], { input, cwd: data, env: { PATH } }))
      .stdout;
  return {
    name,
    objects: () => [
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name }, spec: CLAIM },
      databaseWorkload(name, 'UNUSED'),
      plan(name, 'sqlite', { dataClaim: name, path: 'app.db' }),
    ],
    claims: { [name]: data },
    ...inSql(sql, () => rm(join(data, 'app.db'), { force: true }), tables),
  };
}

export async function mongodb(resources): Promise<Application> {
  const server = await startMongodb(resources);
  // The pod's user may be unable to enter the directory of the originals.
  const copy = join(await resources.directory(), 'image');
  await execa('cp', ['-alT', PREFIX, copy]).catch(() => execa('cp', ['-aT', PREFIX, copy]));
  const insert = (name, ids) =>
    server.command({ insert: name, documents: ids.map((_id) => ({ _id })) }, 'app');
  // The header of a reply has a serial number.
  const documentsOf = async (find) => (await server.command({ find, sort: { _id: 1 } }, 'app')).slice(16);
  const workload = databaseWorkload('mongodb', 'UNUSED');
  workload.spec.template.spec.containers = [{ name: 'server', image: 'mongo:8' }];
  return {
    name: 'mongodb',
    objects: () => [workload, plan('mongodb', 'mongodb')],
    secrets: () => ({ mongodb: { host: '127.0.0.1', port: server.port } }),
    images: { 'docker.io/library/mongo:8': `${copy}/bin:/usr/bin:/bin` },
    async lose() {
      await server.command({ dropDatabase: 1 }, 'app');
      await insert('migrations', [1, 2, 3]);
      for (const create of TABLES) await server.command({ create }, 'app');
    },
    insert: (from, count) => Promise.all(TABLES.map((name) => insert(name, numbers(from, count)))),
    state: () => Promise.all(TABLES.map(documentsOf)),
  };
}

export function redis(services): Application {
  return {
    ...onServer('redis', 'redis-7', 'REDIS_PASSWORD', () => services.secrets['sessions-backup'].REDIS_PORT),
    lose: () => services.redis('flushall'),
    insert: (from, count) => services.redis('mset', ...numbers(from, count).flatMap((n) => [`${n}`, '1'])),
    state: async () => (await services.redis('keys', '*')).split('\n').sort(),
  };
}
