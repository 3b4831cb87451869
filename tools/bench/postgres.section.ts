import { execa } from 'execa';
import { locate } from '#test/cluster/backups/services.ts';
import type { Postgres } from '#test/system/strategies/postgres-server.ts';
import { mebibytes, podUsage } from './pod-usage.ts';
import { applicationOf, type Sample, sample, type World, withPostgres } from './postgres-world.ts';
import { BUNDLE, buildsWith, type Measurement, median, type NamedBuild, type Section } from './section.ts';
import { podsOf, type StrategyPods, subjectsOf } from './strategy-pods.ts';
import { takeTurns } from './turns.ts';

type Subjects = Readonly<Record<string, () => Promise<unknown>>>;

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
      runs: samples.map(({ wall }) => wall),
      note: `CPU of the clients ${seconds('client')} s, of the server ${seconds('server')} s`,
    };
  });
}

/** Takes a backup of its own, because the sampling would slow a timed one. */
async function describeDisk({ subject, run, artifactBytes }: StrategyPods): Promise<string> {
  const { peak, watch } = podUsage();
  await run('template', { watch });
  const ratio = (peak.disk / artifactBytes()).toFixed(2);
  return `${subject}: peak disk ${ratio} times the artifact of ${mebibytes(artifactBytes())}`;
}

function describeRatios(backups: readonly Measurement[], plainSubjects: readonly string[]): string {
  const elapsed = (name: string): number =>
    median(backups.find(({ subject }) => subject === name)?.runs ?? []);
  const ratios = plainSubjects.map(
    (name) => `${(elapsed('strategy') / elapsed(name)).toFixed(2)} times ${name}`,
  );
  return `strategy: a backup takes ${ratios.join(', and ')}`;
}

async function measure(
  { server, size }: World,
  builds: readonly NamedBuild[],
  rounds: number,
  say: (line: string) => void,
): Promise<readonly Measurement[]> {
  const strategies = await Promise.all(builds.map((build) => podsOf(applicationOf(server), build)));
  const encrypted = await podsOf(applicationOf(server, true), { bundle: BUNDLE, suffix: ', encrypted' });
  const copy = (from: string, to: string) =>
    execa(locate('rclone') ?? '', ['copyto', '--no-check-dest', '--config=/dev/null', from, to], {
      cwd: server.root,
    });
  const plainBackup = async (name: string, ...options: string[]): Promise<void> => {
    await server.run('pg_dump', ['-Fc', ...options, '-f', 'dump', 'shop']);
    await copy('dump', `backups/${name}`);
  };
  const plainRestore = async (): Promise<void> => {
    await copy('backups/zstd', 'fetched');
    await server.run('pg_restore', ['-U', 'app', '--clean', '--single-transaction', '-d', 'shop', 'fetched']);
    await server.sql('ANALYZE', 'shop', 'app');
  };
  const plainBackups = {
    'pg_dump and rclone': () => plainBackup('plain'),
    'pg_dump with zstd and rclone': () => plainBackup('zstd', '--compress=zstd'),
  };
  for (const pods of [...strategies, encrypted]) say(await describeDisk(pods));
  const backups = await compare(server, `backup of ${size}`, rounds, {
    ...plainBackups,
    ...subjectsOf([...strategies, encrypted], 'template'),
  });
  say(describeRatios(backups, Object.keys(plainBackups)));
  return [
    ...backups,
    ...(await compare(server, 'restore in place', rounds, {
      'rclone, pg_restore and ANALYZE': plainRestore,
      ...subjectsOf(strategies, 'restoreTemplate', { user: 'app' }),
    })),
  ];
}

/**
 * Targets for a backup: at most 0.5 times the elapsed time of the plain tools, 1.7 times theirs with zstd, and 1.2
 * times the artifact on disk.
 */
export const postgresSection = (size: number, rounds: number, baseline: string | undefined): Section => ({
  name: 'postgres',
  run: (say) => withPostgres(size, say, (world) => measure(world, buildsWith(baseline), rounds, say)),
});
