import { rm, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { onTestFinished } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { LOGIN } from '#test/system/strategies/postgres-backup.ts';
import { GATED } from '#test/system/strategies/postgres-cases.ts';
import {
  PASSWORD,
  type Postgres,
  type ServerOptions,
  startPostgres,
} from '#test/system/strategies/postgres-server.ts';
import { stateOf } from '#test/system/strategies/postgres-state.ts';
import type { Engine, Role } from './contract.ts';
import { type Setup, statefulSet } from './site.ts';

/** Undoes the settings of the other tests' servers. */
export const PACKAGED = ['wal_level = replica', 'autovacuum = on'];
/** From the operator's pkg/postgres/configuration.go. */
export const CLOUDNATIVE_PG = [
  'wal_level = logical',
  'wal_keep_size = 512MB',
  'wal_log_hints = on',
  'archive_mode = on',
  "archive_command = 'true'",
  'restart_after_crash = off',
  'autovacuum = on',
];
export const OWNER: Role = "the application's user";

/** A small dump would be loaded in one session. */
const PARALLEL = { RESTORE_JOBS: '2' };

const SHOP = `${GATED}
  CREATE TYPE mood AS ENUM ('ok', 'é');
  CREATE SCHEMA sales;
  CREATE TABLE sales.line(id int GENERATED ALWAYS AS IDENTITY, item int REFERENCES item, mood mood, photo bytea);
  INSERT INTO sales.line(item, mood, photo) VALUES (1, 'é', '\\x00ff'), (1, NULL, '');
  CREATE MATERIALIZED VIEW total AS SELECT count(*) FROM sales.line;
  GRANT SELECT ON total TO PUBLIC;
  SELECT lo_from_bytea(4242, 'large');`;

export const cluster = (size: string, walSize?: string) => ({
  apiVersion: 'postgresql.cnpg.io/v1',
  kind: 'Cluster',
  metadata: { name: 'db', namespace: 'shop' },
  spec: { instances: 1, storage: { size }, ...(walSize && { walStorage: { size: walSize } }) },
});

/** The database "app", in a StatefulSet for the administrator and in a CloudNativePG Cluster for its owner. */
export class Database {
  readonly databases = ['app'];
  setup: Setup;
  server: Postgres;
  isOwner: boolean;

  /** Replaces all databases of the server. */
  static async on(server: Postgres, role: Role, text = SHOP): Promise<Database> {
    const db = Object.assign(new Database(), { server, isOwner: role === OWNER });
    db.setup = {
      className: `postgres-${server.version}`,
      application: db.isOwner ? cluster('1Gi') : statefulSet('1Gi'),
      image: { path: server.env.PATH },
    };
    db.pointAt(server);
    await server.sql(`SELECT format('DROP DATABASE %I (FORCE)', datname) FROM pg_database WHERE oid >= 16384 \\gexec
      DROP ROLE IF EXISTS gate; CREATE DATABASE app OWNER app`);
    await db.sql(text);
    return db;
  }

  set(change: Partial<Setup>): void {
    this.setup = { ...this.setup, ...change };
  }

  pointAt({ env }: Postgres, password = PASSWORD): void {
    const address = { host: env.PGHOST, port: env.PGPORT };
    const secrets = this.isOwner
      ? { 'db-app': { ...address, username: 'app', user: 'app', password, dbname: 'app' } }
      : { db: { ...address, 'postgres-password': password }, 'db-restore': PARALLEL };
    this.set({ secrets });
  }

  /** Starts another server, and points the Secret at it. */
  async moveTo(options: ServerOptions): Promise<Postgres> {
    const server = await startPostgres(this.server.version, options);
    onTestFinished(server.stop);
    this.pointAt(server);
    return server;
  }

  useStandby = () => this.moveTo({ primary: this.server.env.PGPORT });
  sql = (text: string) => this.server.sql(text, 'app', 'app');
  state = () => stateOf(this.server, 'app', 'app');
  change = () => this.sql('INSERT INTO item DEFAULT VALUES; DELETE FROM sales.line; CREATE TABLE later()');
  environment() {
    const { PGHOST, PGPORT, PGPASSWORD } = this.server.env;
    return { PGHOST, PGPORT, PGPASSWORD, PGUSER: this.isOwner ? 'app' : 'postgres' };
  }
}

const OWNER_GAPS = {
  "a database beside the Secret's": async (db: Database) => {
    await db.server.sql('CREATE DATABASE photos');
    return 'left out: photos. Set minutehand.dev/parameter.databases';
  },
  'a selected database that rejects the role': async (db: Database) => {
    await db.server.sql('CREATE DATABASE photos; REVOKE CONNECT ON DATABASE photos FROM PUBLIC');
    db.set({ parameters: { databases: '*' } });
    return 'The database photos was left out';
  },
};

async function aimAtDrill(db: Database, secrets: Setup['secrets']) {
  await db.server.sql('CREATE DATABASE drill OWNER app');
  db.set({ secrets: { ...db.setup.secrets, ...secrets } });
  return { destination: 'database drill on', state: () => stateOf(db.server, 'drill', 'app') };
}

/** The administrator's server needs its own volume to run out of room. */
export const postgres = (serverOf: (role: Role) => Postgres): Engine<Database> => ({
  page: 'docs/backups/postgresql.md',
  prepare: (role) => Database.on(serverOf(role), role),
  checks: [
    'SELECT count(*) = 2 FROM sales.line; SELECT true',
    'SELECT count(*) = 3 FROM sales.line; SELECT true',
  ],
  obstacles: {
    'a server that cancels the load': async ({ server }) => {
      await server.sql('CREATE ROLE gate');
      const cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
      const cancelled = until('the load', async () => (await server.sql(cancel)) || undefined);
      onTestFinished(async () => void (await cancelled));
    },
  },
  async interrupt({ server }, restore) {
    await server.sql('CREATE ROLE gate');
    const kill = new AbortController();
    const result = restore(kill.signal);
    const loading = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
    await until('the load', async () => (await server.sql(loading)) || undefined);
    kill.abort();
    return result.finally(() => server.sql('DROP ROLE gate'));
  },
  clients: ['psql'],
  aims: {
    'the restore Secret': (db) => aimAtDrill(db, { 'db-restore': { PGDATABASE: 'drill' } }),
    "another application's Secret": async (db) => {
      const [[name, secret]] = Object.entries(db.setup.secrets);
      const aim = await aimAtDrill(db, { [name.replace('db', 'stage')]: { ...secret, dbname: 'drill' } });
      // A Cluster has a server of its own, and this Secret leads to another.
      if (db.isOwner) return { target: 'stage', rejection: /not the target's server.*was not changed/ };
      return { ...aim, target: 'stage' };
    },
    "POSTGRES_DB in another application's Secret": async (db) => {
      const [[name, { dbname: _, ...secret }]] = Object.entries(db.setup.secrets);
      await aimAtDrill(db, { [name.replace('db', 'stage')]: { ...secret, POSTGRES_DB: 'drill' } });
      return { target: 'stage', rejection: /The Secret names the database drill/ };
    },
  },
  async undoCopies({ server, isOwner }, message) {
    if (isOwner) return undefined;
    return Promise.all(message.match(/undo_\w+/g).map((name) => stateOf(server, name, 'app')));
  },
  async shrink(db) {
    if (db.isOwner) return db.set({ application: cluster('64Mi') });
    const ballast = join(db.server.data, 'ballast');
    const { bavail, bsize } = await statfs(db.server.data);
    onTestFinished(() => rm(ballast));
    await execa('fallocate', ['-l', `${bavail * bsize - 5e6}`, ballast]);
  },
  gaps: (role) => ({
    ...(role === OWNER && OWNER_GAPS),
    'no table': async (db) => {
      await db.sql('DROP TABLE item, sales.line CASCADE');
      return 'has no table';
    },
    'a stalled standby': async (db) => {
      await (await db.useStandby()).sql('SELECT pg_wal_replay_pause()');
      return 'has paused its replay';
    },
    'two unlogged tables on a standby, one of them excluded': async (db) => {
      await db.sql('CREATE UNLOGGED TABLE cart AS SELECT 1; CREATE UNLOGGED TABLE cache AS SELECT 1');
      await db.useStandby();
      db.set({ parameters: { excludeRows: 'cache' } });
      return 'empties: public.cart.';
    },
  }),
  oddities: {
    "an administrator's extension": async ({ server }) => {
      await server.sql('CREATE EXTENSION pg_buffercache', 'app');
      return true;
    },
    'a constraint that needs the search path': async (db) => {
      await db.sql(`CREATE FUNCTION known() RETURNS bool LANGUAGE sql AS 'SELECT EXISTS (TABLE item)';
        ALTER TABLE sales.line ADD CHECK (known())`);
      return false;
    },
  },
  disasters: {
    'a new server': async (db) => {
      db.server = await db.moveTo({ settings: db.isOwner ? CLOUDNATIVE_PG : PACKAGED });
      await db.server.sql(`CREATE ROLE app ${LOGIN}; ${db.isOwner ? 'CREATE DATABASE app OWNER app' : ''}`);
    },
    "a table's damaged file": async (db) => {
      // The second page is new, so the server has not cached it.
      const file = await db.sql("SELECT pg_relation_filepath('sales.line')");
      await writeFile(join(db.server.data, file), Buffer.alloc(16384, 'damage'));
    },
  },
});
