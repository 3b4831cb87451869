import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { parse } from 'yaml';
import { runContainers } from '#test/cluster/backups/container.ts';
import { locate } from '#test/cluster/backups/services.ts';
import { podOf } from '#test/system/strategies/pod-of.ts';
import {
  findPostgres,
  PASSWORD,
  type Postgres,
  startPostgres,
} from '#test/system/strategies/postgres-server.ts';
import { buildsWith, type Measurement, median, type NamedBuild, type Section } from './section.ts';
import { takeTurns } from './turns.ts';

const VERSION = 15;
const STRATEGY = 'postgres-volume';
const TABLES = 4;
/** Each table has about 250 MB with its indexes. */
const ROWS = 1_000_000;

interface Sample {
  readonly client: number;
  readonly server: number;
  readonly wall: number;
}
type Subjects = Readonly<Record<string, () => Promise<unknown>>>;

/** The CPU milliseconds of a process's children that have ended. */
function childrenCpu(pid: string): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[13]) + Number(fields[14])) * 10;
}

async function sample(server: Postgres, work: () => Promise<unknown>): Promise<Sample> {
  const postmaster = readFileSync(join(server.root, 'pid'), 'utf8').trim();
  await server.sql(
    "SELECT format('DROP DATABASE %I', datname) FROM pg_database WHERE datname ~ '^(undo_|plain)' \\gexec\nCHECKPOINT",
  );
  const before = { client: childrenCpu('self'), server: childrenCpu(postmaster), wall: performance.now() };
  await work();
  const wall = performance.now() - before.wall;
  // The last session needs a moment to end.
  await server.sql('SELECT pg_sleep(0.3)');
  return {
    client: childrenCpu('self') - before.client,
    server: childrenCpu(postmaster) - before.server,
    wall,
  };
}

async function compare(
  server: Postgres,
  scenario: string,
  rounds: number,
  subjects: Subjects,
): Promise<Measurement[]> {
  const results = await takeTurns(Object.entries(subjects), rounds, ([, work]) => sample(server, work));
  return results.map(([[subject], samples]) => {
    const seconds = (field: keyof Sample): string =>
      (median(samples.map((one) => one[field])) / 1000).toFixed(1);
    return {
      scenario,
      subject,
      items: 1,
      clock: 'cpu',
      runs: samples.map(({ client, server }) => client + server),
      note: `clients ${seconds('client')} s, server ${seconds('server')} s, elapsed ${seconds('wall')} s`,
    };
  });
}

/** The pods of one build's strategy. A restore reads that build's latest backup. */
interface StrategyPods {
  readonly subject: string;
  readonly backUp: () => Promise<void>;
  readonly restore: (user: string) => Promise<void>;
}

/** Reads the strategy from the checkout that has the bundle, and gives it a volume of its own. */
async function podsOf(server: Postgres, { bundle, suffix }: NamedBuild): Promise<StrategyPods> {
  const manifest = join(bundle, '../../examples/strategies', `${STRATEGY}.yaml`);
  const { spec } = parse(readFileSync(manifest, 'utf8'));
  const volume = await mkdtemp(join(server.root, 'volume-'));
  await chmod(volume, 0o777);
  const names = { Name: 'db', Namespace: 'shop', Record: '{}' };
  let uid = '';
  async function runPod(template: string, PGUSER: string): Promise<void> {
    const variables = {
      Parameters: { claim: 'backups', restoreMode: 'exact' },
      Release: names,
      BackupJob: { ...names, UID: uid },
      Backup: { ...names, Artifact: { URI: `pvc://backups/shop/db.${uid.slice(0, 8)}.pgdump` } },
    };
    const { PATH: path, ...connection } = server.env;
    const secrets = { 'db-backup': { ...connection, PGUSER, PGDATABASE: 'shop' } };
    const pod = podOf(STRATEGY, template, variables, {}, spec);
    const results = await runContainers(pod, secrets, { backups: volume }, { path });
    if (results.some(({ exitCode }) => exitCode !== 0)) throw new Error(JSON.stringify(results));
  }
  return {
    subject: `strategy${suffix}`,
    backUp: async () => {
      await rm(join(volume, 'shop'), { recursive: true, force: true });
      uid = randomUUID();
      await runPod('template', 'postgres');
    },
    restore: (user) => runPod('restoreTemplate', user),
  };
}

async function measure(
  server: Postgres,
  builds: readonly NamedBuild[],
  rows: number,
  rounds: number,
): Promise<readonly Measurement[]> {
  const strategies = await Promise.all(builds.map((build) => podsOf(server, build)));
  const eachStrategy = (work: (pods: StrategyPods) => Promise<void>): Subjects =>
    Object.fromEntries(strategies.map((pods) => [pods.subject, () => work(pods)]));
  await server.sql(`CREATE ROLE app LOGIN PASSWORD '${PASSWORD}'; CREATE DATABASE shop OWNER app`);
  for (let table = 0; table < TABLES; table++)
    await server.sql(
      `CREATE TABLE t${table} AS SELECT n AS id, now() - n * interval '1 s' AS at, n % 1000 AS customer, (n * 1.37)::numeric(12, 2) AS amount,
         md5(n::text) AS code, repeat(md5((n % 5000)::text), 4) AS note FROM generate_series(1, ${rows}) n;
       ALTER TABLE t${table} ADD PRIMARY KEY (id); CREATE INDEX ON t${table} (customer); VACUUM ANALYZE t${table}`,
      'shop',
      'app',
    );
  const size = await server.sql("SELECT pg_size_pretty(pg_database_size('shop'))");
  const copy = (from: string, to: string) =>
    execa(locate('rclone') ?? '', ['copyto', '--no-check-dest', '--config=/dev/null', from, to], {
      cwd: server.root,
    });
  const plainRestore = async (user: string, ...options: string[]): Promise<void> => {
    await copy('backups/plain', 'fetched');
    await server.run('pg_restore', ['--exit-on-error', '-U', user, ...options, 'fetched']);
  };
  return [
    ...(await compare(server, `backup of ${size}`, rounds, {
      'pg_dump and rclone': async () => {
        await server.run('pg_dump', ['-Fc', '-f', 'dump', 'shop']);
        await copy('dump', 'backups/plain');
      },
      ...eachStrategy((pods) => pods.backUp()),
    })),
    ...(await compare(server, 'restore into a new database', rounds, {
      'rclone and pg_restore': async () => {
        await server.sql('CREATE DATABASE plain');
        await plainRestore('postgres', '-d', 'plain');
      },
      ...eachStrategy((pods) => pods.restore('postgres')),
    })),
    ...(await compare(server, 'restore in place', rounds, {
      'rclone and pg_restore': () => plainRestore('app', '--clean', '--single-transaction', '-d', 'shop'),
      ...eachStrategy((pods) => pods.restore('app')),
    })),
  ];
}

/** Targets: at most 1.1 times the CPU time of the plain tools for a backup, and 1.2 for a restore. */
export const postgresSection = (size: number, rounds: number, baseline: string | undefined): Section => ({
  name: 'postgres',
  run: async (say) => {
    if (!findPostgres(VERSION) || !locate('rclone') || !locate('busybox')) {
      say(`skipped, because it needs PostgreSQL ${VERSION}, rclone and busybox`);
      return [];
    }
    const server = await startPostgres(VERSION, { settings: ['wal_level=replica'] });
    try {
      return await measure(server, buildsWith(baseline), Math.ceil(ROWS * size), rounds);
    } finally {
      await server.stop();
    }
  },
});
