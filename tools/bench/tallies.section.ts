import { locate } from '#test/cluster/backups/services.ts';
import { fillMariadb, mariadbApplication, withMariadb } from './mariadb-world.ts';
import { mebibytes } from './pod-usage.ts';
import { applicationOf, childrenCpu, withPostgres } from './postgres-world.ts';
import { buildsWith, type Measurement, type Section } from './section.ts';
import { type BenchApplication, podsOf } from './strategy-pods.ts';
import { takeTurns } from './turns.ts';

/** The first is counted, and the second is too large for that. */
const DUMP_MEBIBYTES = [60, 70];
const POSTGRES_MEBIBYTES_PER_GB = 106;
const MARIADB_ROWS_PER_MEBIBYTE = 4360;

/** The CPU time of a backup's whole pod. The baseline comes first, so that the ratios are to it. */
async function measure(
  scenario: string,
  application: BenchApplication,
  rounds: number,
  baseline: string | undefined,
): Promise<readonly Measurement[]> {
  const builds = buildsWith(baseline).toReversed();
  const strategies = await Promise.all(builds.map((build) => podsOf(application, build)));
  const results = await takeTurns(strategies, rounds, async (pods) => {
    const before = childrenCpu('self');
    await pods.run('template');
    return childrenCpu('self') - before;
  });
  return results.map(([{ subject, artifactBytes }, runs]) => {
    const note = `artifact ${mebibytes(artifactBytes())}`;
    return { scenario, subject, runs, clock: 'cpu', items: 1, note };
  });
}

/** What counting the rows adds to a backup. Targets: a third for 60 MiB, and nothing for a larger dump. */
export const talliesSection = (rounds: number, baseline: string | undefined): Section => ({
  name: 'tallies',
  async run(say) {
    const hasMariadb = ['mariadbd', 'rclone', 'busybox'].every((name) => locate(name));
    if (!hasMariadb) say('MariaDB is skipped, because it needs its server, rclone and busybox');
    const all: Measurement[] = [];
    for (const size of DUMP_MEBIBYTES) {
      const ofPostgres = await withPostgres(size / POSTGRES_MEBIBYTES_PER_GB, say, ({ server }) =>
        measure(`PostgreSQL, ${size} MiB`, applicationOf(server), rounds, baseline),
      );
      all.push(...ofPostgres);
      if (!hasMariadb) continue;
      const ofMariadb = await withMariadb(async (server, root) => {
        await fillMariadb(server, size * MARIADB_ROWS_PER_MEBIBYTE);
        return measure(`MariaDB, ${size} MiB`, mariadbApplication(server, root), rounds, baseline);
      });
      all.push(...ofMariadb);
    }
    return all;
  },
});
