import { IMAGES } from '#test/system/node/images.ts';
import { claimVolume, createClaim } from './claims.ts';
import { apply, eventually, get } from './cluster.ts';
import { podSpec, shell } from './manifests.ts';
import { statefulSet } from './plans.ts';
import { createSecret, exec, startServer } from './servers.ts';

export interface Database {
  /** The name of the application, its Plan and the server's pod. */
  readonly name: string;
  readonly backupClass: string;
  /** Those of the Plan. */
  readonly annotations?: object;
  /** Starts the server and creates the Secret for its backups. */
  start(): Promise<void>;
  /** Runs statements, one per line. */
  run(statements: string): Promise<string>;
  readonly seed: string;
  /** Adds, changes and removes data. */
  readonly change: string;
  /** A restore test's check that passes only after the change. */
  readonly check: string;
  /** Prints all data, including a text that the change removes. */
  readonly read: string;
}

/** Kubernetes and the shell must both leave it unchanged. */
const PASSWORD = 'open $esame';
const env = (name: string) => [{ name, value: PASSWORD }];

export const POSTGRESQL: Database = {
  name: 'orders',
  backupClass: 'postgres-17',
  async start() {
    const script = `printenv PGPASSWORD >password
      initdb --no-sync --encoding=UTF8 --locale=C --auth=scram-sha-256 --pwfile=password data
      echo 'host all all all scram-sha-256' >>data/pg_hba.conf
      exec postgres -F -D data -h 0.0.0.0 -k ''`;
    const container = { image: IMAGES.postgres, env: env('PGPASSWORD'), ...shell(script) };
    const host = await startServer(this.name, container, /ready to accept connections/);
    await createSecret('orders', { host, 'postgres-password': PASSWORD });
  },
  run: (statements) => exec('orders', 'psql', '-XAt', '-h', '127.0.0.1', '-c', statements),
  seed: `CREATE TABLE orders (id serial PRIMARY KEY, item text);
    INSERT INTO orders (item) VALUES ('Zürich'), (NULL);
    INSERT INTO orders (item) SELECT md5(n::text) FROM generate_series(1, 1000) n`,
  change: `DELETE FROM orders WHERE id = 1;
    UPDATE orders SET item = 'changed' WHERE id = 2;
    INSERT INTO orders (item) VALUES ('new');
    CREATE TABLE refunds AS SELECT 1 AS id`,
  check: 'SELECT count(*) = 1 FROM refunds',
  read: `SELECT * FROM orders ORDER BY id;
    SELECT last_value FROM orders_id_seq;
    SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace ORDER BY 1`,
};

export const REDIS: Database = {
  name: 'sessions',
  backupClass: 'redis-on-volume',
  async start() {
    const script = `exec redis-server --save '' --repl-diskless-sync-delay 0 --requirepass "$REDISCLI_AUTH"`;
    const container = { image: IMAGES.redis, env: env('REDISCLI_AUTH'), ...shell(script) };
    const REDIS_HOST = await startServer(this.name, container, /Ready to accept connections/);
    await createSecret('sessions-backup', { REDIS_HOST, REDISCLI_AUTH: PASSWORD });
    const strategy = {
      application: { apiGroup: 'apps', kind: 'StatefulSet' },
      strategyRef: {
        apiGroup: 'jobdriver.backups.cozystack.io',
        kind: 'JobBackupStrategy',
        name: 'redis-volume',
      },
      parameters: { claim: 'backups', restoreMode: 'exact' },
    };
    const metadata = { name: this.backupClass };
    await apply({
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'BackupClass',
      metadata,
      spec: { strategies: [strategy] },
    });
  },
  run: (statements) => exec('sessions', 'sh', '-c', 'echo "$0" | redis-cli --raw', statements),
  seed: `SET city Zürich EXAT 4000000000
    RPUSH queue a b c
    HSET user name Ada
    SELECT 3
    ZADD scores 1.5 a 2 b`,
  change: `DEL city
    LPOP queue
    SET refunds 1
    SELECT 3
    ZADD scores 9 a`,
  check: 'EXISTS refunds',
  read: `GET city
    EXPIRETIME city
    LRANGE queue 0 -1
    HGETALL user
    EXISTS refunds
    DBSIZE
    SELECT 3
    ZRANGE scores 0 -1 WITHSCORES`,
};

export const MARIADB: Database = {
  name: 'blog',
  backupClass: 'mariadb',
  async start() {
    const script = `mariadb-install-db --no-defaults --datadir=/srv/data --skip-test-db --force
      echo "GRANT ALL ON *.* TO root@'%' IDENTIFIED BY '$MYSQL_PWD' WITH GRANT OPTION;" >/srv/init.sql
      echo 'CREATE DATABASE blog;' >>/srv/init.sql
      exec mariadbd --no-defaults --datadir=/srv/data --tmpdir=/srv --socket=/srv/socket --skip-name-resolve --init-file=/srv/init.sql`;
    const container = { image: IMAGES.mariadb, env: env('MYSQL_PWD'), ...shell(script) };
    const host = await startServer(this.name, container, /ready for connections/);
    await createSecret('blog', { host, 'mariadb-root-password': PASSWORD });
  },
  run: (statements) =>
    exec(
      'blog',
      'mariadb',
      '-N',
      '-uroot',
      '-h127.0.0.1',
      '--default-character-set=utf8mb4',
      'blog',
      '-e',
      statements,
    ),
  seed: "CREATE TABLE posts AS SELECT 'Zürich' AS title",
  change: "UPDATE posts SET title = 'edit'; CREATE TABLE refunds AS SELECT 1 AS id",
  check: 'SELECT count(*) = 1 FROM blog.refunds',
  read: 'SELECT * FROM posts; SHOW TABLES',
};

export const SQLITE: Database = {
  name: 'wiki',
  backupClass: 'sqlite',
  annotations: { 'minutehand.dev/parameter.dataClaim': 'wiki', 'minutehand.dev/parameter.path': 'wiki.db' },
  async start() {
    await createClaim('wiki');
    // Only the application's own user can read the file.
    const container = {
      image: IMAGES.sqlite,
      ...shell('umask 77; touch /data/wiki.db; exec sleep inf'),
      volumeMounts: [{ name: 'wiki', mountPath: '/data' }],
    };
    const securityContext = {
      runAsNonRoot: true,
      runAsUser: 1000,
      seccompProfile: { type: 'RuntimeDefault' },
    };
    await apply(
      statefulSet('wiki', 1, podSpec(container, { securityContext, volumes: [claimVolume('wiki')] })),
    );
    await eventually(
      'the application runs',
      async () => (await get('statefulset/wiki')).status.readyReplicas,
    );
  },
  run: (statements) => exec('wiki-0', 'sqlite3', '/data/wiki.db', statements),
  seed: "PRAGMA journal_mode = wal; CREATE TABLE pages AS SELECT 'Zürich' AS title",
  change: "UPDATE pages SET title = 'changed'; CREATE TABLE refunds AS SELECT 1 AS id",
  check: 'SELECT count(*) = 1 FROM refunds',
  read: 'SELECT * FROM pages; SELECT name FROM sqlite_master',
};
