import { loadavg } from 'node:os';
import { locate } from '#test/cluster/backups/services.ts';
import { loginOf, type Server } from '#test/system/strategies/contract/mysql-server.ts';
import { fillMariadb, mariadbApplication, ROWS, withMariadb } from './mariadb-world.ts';
import { mebibytes } from './pod-usage.ts';
import { cpuWithServer } from './postgres-world.ts';
import { buildsWith, type Measurement, type NamedBuild, type Section } from './section.ts';
import { podsOf, subjectsOf } from './strategy-pods.ts';
import { compareInTurns, elapsed } from './turns.ts';

const DUMP = 'mariadb-dump "$@" --single-transaction --databases shop | gzip >"$0"';
const LOAD = 'gunzip <"$0" | mariadb "$@"';
/** With their keys, these have about 1.5 GB. */
const LARGE_ROWS = 4_800_000;
const DEFAULT_POOL_MEBIBYTES = 128;
/** Turns the waits for the disk back on, which the servers of the tests skip. */
const DEFAULT_WRITES = [
  '--skip-debug-no-sync',
  '--innodb-flush-method=O_DIRECT',
  '--innodb-doublewrite',
  '--innodb-flush-log-at-trx-commit=1',
];

function runPlain(server: Server, root: string, command: string): Promise<unknown> {
  return server.run(['bash', '-o', 'pipefail', '-c', command, `${root}/dump`, ...loginOf(server, 'root')]);
}

async function measure(
  server: Server,
  root: string,
  builds: readonly NamedBuild[],
  rounds: number,
  say: (line: string) => void,
): Promise<readonly Measurement[]> {
  const application = mariadbApplication(server, root);
  const strategies = await Promise.all(builds.map((build) => podsOf(application, build)));
  const plain = (command: string): Promise<number> => elapsed(() => runPlain(server, root, command));
  const backups = await compareInTurns('backup', rounds, {
    'mariadb-dump and gzip': () => plain(DUMP),
    ...subjectsOf(strategies, 'template'),
  });
  for (const { subject, artifactBytes } of strategies)
    say(`${subject}: artifact of ${mebibytes(artifactBytes())}`);
  const restores = await compareInTurns('restore', rounds, {
    'gunzip and mariadb': () => plain(LOAD),
    ...subjectsOf(strategies, 'restoreTemplate'),
  });
  return [...backups, ...restores];
}

interface World {
  /** In each table. */
  readonly rows: number;
  readonly tables?: number;
  readonly options?: string[];
}

function sectionOn(
  name: string,
  { rows, tables, options }: World,
  take: (
    server: Server,
    root: string,
    pid: number,
    say: (line: string) => void,
  ) => Promise<readonly Measurement[]>,
): Section {
  return {
    name,
    async run(say) {
      if (!['mariadbd', 'rclone', 'busybox'].every((program) => locate(program))) {
        say('skipped, because it needs MariaDB, rclone and busybox');
        return [];
      }
      return withMariadb(async (server, root, pid) => {
        await fillMariadb(server, Math.ceil(rows), tables);
        return take(server, root, pid, say);
      }, options);
    },
  };
}

/** Leaves out the storage. Targets: 0.75 times the plain tools for a backup, and 1.1 times for a restore. */
export const mariadbSection = (size: number, rounds: number, baseline: string | undefined): Section =>
  sectionOn('mariadb', { rows: ROWS * size }, (server, root, _, say) =>
    measure(server, root, buildsWith(baseline), rounds, say),
  );

/** The buffer pool shrinks with the data. */
function largeWorld(size: number, tables: number): World {
  const pool = `--innodb-buffer-pool-size=${Math.ceil(DEFAULT_POOL_MEBIBYTES * size)}M`;
  return { rows: (LARGE_ROWS * size) / tables, tables, options: [...DEFAULT_WRITES, pool] };
}

/** One restore each, on a server with default settings. Target: half of the plain tools' elapsed time. */
export const largeMariadbSection = (
  name: string,
  tables: number,
  size: number,
  baseline: string | undefined,
): Section =>
  sectionOn(name, largeWorld(size, tables), async (server, root, pid, say) => {
    const application = mariadbApplication(server, root);
    const strategies = await Promise.all(buildsWith(baseline).map((build) => podsOf(application, build)));
    await runPlain(server, root, DUMP);
    for (const { run } of strategies) await run('template');
    const bytes = await server.sql(
      "SELECT sum(file_size) FROM information_schema.innodb_sys_tablespaces WHERE name LIKE 'shop/%'",
    );
    say(`tables of ${mebibytes(Number(bytes))}`);
    const subjects = {
      'gunzip and mariadb': () => elapsed(() => runPlain(server, root, LOAD)),
      ...subjectsOf(strategies, 'restoreTemplate'),
    };
    const measurements: Measurement[] = [];
    for (const [subject, restore] of Object.entries(subjects)) {
      const before = cpuWithServer(pid);
      const runs = [await restore()];
      const note = `CPU ${cpuWithServer(pid) - before} ms with the server, load ${loadavg()[1]?.toFixed(1)}`;
      measurements.push({ scenario: 'restore', subject, items: 1, runs, note });
    }
    return measurements;
  });
