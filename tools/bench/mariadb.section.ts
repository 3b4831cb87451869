import { locate } from '#test/cluster/backups/services.ts';
import { loginOf, type Server } from '#test/system/strategies/contract/mysql-server.ts';
import { fillMariadb, mariadbApplication, ROWS, withMariadb } from './mariadb-world.ts';
import { mebibytes } from './pod-usage.ts';
import { buildsWith, type Measurement, type NamedBuild, type Section } from './section.ts';
import { podsOf, subjectsOf } from './strategy-pods.ts';
import { compareInTurns, elapsed } from './turns.ts';

async function measure(
  server: Server,
  root: string,
  builds: readonly NamedBuild[],
  rounds: number,
  say: (line: string) => void,
): Promise<readonly Measurement[]> {
  const application = mariadbApplication(server, root);
  const strategies = await Promise.all(builds.map((build) => podsOf(application, build)));
  const plain = (command: string): Promise<number> =>
    elapsed(() =>
      server.run(['bash', '-o', 'pipefail', '-c', command, `${root}/dump`, ...loginOf(server, 'root')]),
    );
  const backups = await compareInTurns('backup', rounds, {
    'mariadb-dump and gzip': () =>
      plain('mariadb-dump "$@" --single-transaction --databases shop | gzip >"$0"'),
    ...subjectsOf(strategies, 'template'),
  });
  for (const { subject, artifactBytes } of strategies)
    say(`${subject}: artifact of ${mebibytes(artifactBytes())}`);
  const restores = await compareInTurns('restore', rounds, {
    'gunzip and mariadb': () => plain('gunzip <"$0" | mariadb "$@"'),
    ...subjectsOf(strategies, 'restoreTemplate'),
  });
  return [...backups, ...restores];
}

/** Leaves out the storage. Targets: 0.75 times the plain tools for a backup, and 1.1 times for a restore. */
export const mariadbSection = (size: number, rounds: number, baseline: string | undefined): Section => ({
  name: 'mariadb',
  async run(say) {
    if (!['mariadbd', 'rclone', 'busybox'].every((name) => locate(name))) {
      say('skipped, because it needs MariaDB, rclone and busybox');
      return [];
    }
    return withMariadb(async (server, root) => {
      await fillMariadb(server, Math.ceil(ROWS * size));
      return measure(server, root, buildsWith(baseline), rounds, say);
    });
  },
});
