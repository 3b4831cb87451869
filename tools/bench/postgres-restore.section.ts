import { applicationOf, dropCopies, type World, withPostgres } from './postgres-world.ts';
import { buildsWith, type Measurement, type NamedBuild, type Section } from './section.ts';
import { podsOf, subjectsOf } from './strategy-pods.ts';
import { compareInTurns, elapsed } from './turns.ts';

async function measure(
  { server, size }: World,
  builds: readonly NamedBuild[],
  rounds: number,
): Promise<readonly Measurement[]> {
  const strategies = await Promise.all(builds.map((build) => podsOf(applicationOf(server), build)));
  for (const { run } of strategies) await run('template');
  await server.run('pg_dump', ['-Fc', '--compress=zstd', '-f', 'dump', 'shop']);

  async function plainRestore(): Promise<void> {
    await server.sql('CREATE DATABASE plain');
    await server.run('pg_restore', ['--exit-on-error', '-j4', '-d', 'plain', 'dump']);
    await server.sql('ANALYZE', 'plain');
  }

  const restores = {
    'pg_restore -j4 and ANALYZE': () => elapsed(plainRestore),
    ...subjectsOf(strategies, 'restoreTemplate'),
  };
  // The other build comes first, so that the table gives the ratio to it.
  const tests = subjectsOf(strategies.toReversed(), 'verifyTemplate');
  const prepare = (): Promise<void> => dropCopies(server);
  return [
    ...(await compareInTurns(`restore of ${size} into a new database`, rounds, restores, prepare)),
    ...(await compareInTurns('restore test', rounds, tests, prepare)),
  ];
}

/** Leaves out the storage. Targets: 1.1 times the plain tools for a restore, and 0.85 times 0.6.0 for a test. */
export const postgresRestoreSection = (
  size: number,
  rounds: number,
  baseline: string | undefined,
): Section => ({
  name: 'postgres-restore',
  run: (say) => withPostgres(size, say, (world) => measure(world, buildsWith(baseline), rounds)),
});
