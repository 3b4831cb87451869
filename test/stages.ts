/** Assigns the test files to the three stages. The patterns are relative to this directory. */

import { globSync } from 'node:fs';

const ALL = globSync('**/*.test.ts', { cwd: import.meta.dirname, exclude: ['fixtures', '**/released'] });

function files(...patterns: string[]): Set<string> {
  const found = patterns.flatMap((pattern) => {
    const matches = globSync(`${pattern}.test.ts`, { cwd: import.meta.dirname });
    if (matches.length === 0) throw new Error(`no test matches ${pattern}; correct it in test/stages.ts`);
    return matches;
  });
  return new Set(found);
}

/** Tests that need a program other than Node, or that run a large matrix. */
const NOT_FAST = files('{cluster,system/browser,system/pull-request}/**/*').union(
  new Set(ALL.filter((file) => file.endsWith('.slow.test.ts'))),
);

/** These take seconds each, because they sweep over inputs, render output or run many commands. */
const SWEEPS = files(
  'app/backups/restore/{stop-and-start,whole-application}',
  'backups/data-loss/{file-histories,queue-years,renamed-histories,wiped-year}',
  'backups/driver/{loss-alerts,waiting-commands,job/pod-surroundings,job/sqlite-mount,job/work-volume}',
  'core/mask/mask',
  'health/render/**/*',
  'health/status/recordings',
  'kubernetes/api/totality',
  'review/coverage/{changes,recommended,references}',
  'schedules/{forecast-only,poison}',
  'system/calendars/{edits,health,syntax}',
);

/** `npm test`: the rules, the scenarios, and each of the three uses through the command line. */
export const QUICK = files(
  '{core,backups,health,schedules,source}/**/*',
  'kubernetes/{api,pods}/*',
  'review/{coverage,diff}/**/*',
  'app/{tick/apply,backups/files,backups/import,backups/restore,install,schedules}/*',
  'app/tick/{after,clock-check,follow-up,groups,lease,orders,plan-anchor,saved-plan,shard}',
  'app/{reconcile/run-tick,health/status/backup-verdicts,explain/explain-retention}',
  'system/properties/{counterexamples,order-counterexamples,snapshot-counterexamples}',
  'system/{calendars,scenarios}/*',
  'system/three-uses',
).difference(NOT_FAST.union(SWEEPS));

/** The other tests that need only Node. */
export const FAST = new Set(ALL).difference(NOT_FAST).difference(QUICK);

/** Files that only `.ci/run long` runs. Other files leave some of their tests to it, through test-length.ts. */
export const ONLY_LONG = files(
  'system/strategies/{postgres,redis}*',
  'system/strategies/{back-ends,disk,files,files-histories,named-stores,s3-servers}.slow',
  'system/strategies/contract/{*-replicas,postgres-*,mysql-{accounts,values,vector},timescale}.slow',
  'system/strategies/layouts/layouts.slow',
  'cluster/backups/{every-engine,hosted,lost-backups,major-upgrade,missing-database,round-trip}',
  'cluster/chart-life/{crd-owners,running-backups,upgrades}',
  'cluster/disaster/{applications,emptied,guides,second-store,survivors}',
  'cluster/{bad-day/*,soak/*,built-in-controller,faults}',
  'compatibility/{backups,recordings}.slow',
  '{backups/driver/year,explain/simulation/oracle,review/merge/observed,tools/build/install}.slow',
  'system/{image/image.slow,pull-request/pull-request,scenarios/replay.slow}',
);

export const SLOW = NOT_FAST.difference(ONLY_LONG);

/**
 * Files of `.ci/run` in which a long run skips the tests that it has under the same name. No such test may prepare
 * another one, or do more in a long run.
 */
export const INDEPENDENT_CASES = files(
  'system/strategies/contract/*',
  'cluster/install/*',
  'compatibility/{back-ends,files,identities,mysql,restores,tallies}.slow',
).intersection(SLOW);

/** The tests of one engine's scripts. The shared scripts and the classes of several engines are in `storage`. */
const SCRIPT_PARTS = {
  postgres: files('system/strategies/**/{postgres,timescale}*', 'cluster/backups/major-upgrade'),
  mysql: files('{system/strategies/contract,compatibility}/{mariadb,mysql}*'),
  redis: files('system/strategies/**/redis*'),
  sqlite: files('system/strategies/**/sqlite*'),
  files: files('system/strategies/**/files*'),
  mongodb: files('{system/strategies/contract,compatibility}/mongodb*'),
  storage: files('system/strategies/**/*', 'cluster/disaster/second-store'),
};

/** Gives each file to the first part that has it. */
function withoutOverlap(parts: Record<string, Set<string>>): Map<string, Set<string>> {
  const result = new Map<string, Set<string>>();
  let taken = new Set<string>();
  for (const [name, part] of Object.entries(parts)) {
    result.set(name, part.difference(taken));
    taken = taken.union(part);
  }
  return result;
}

export const LONG_PARTS = withoutOverlap({
  ...SCRIPT_PARTS,
  releases: files('{compatibility,cluster/chart-life}/*'),
  endurance: files('{cluster/bad-day,cluster/soak,system/properties}/*'),
  cluster: files('cluster/**/*'),
  others: new Set(ALL),
});

export const SCRIPT_TESTS = Object.values(SCRIPT_PARTS).reduce((all, part) => all.union(part));
