import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The files and directories whose tests use the most CPU time, or wait for minutes, in the order in which they start. */
const LONG = [
  /\/cluster\/(?:disaster|bad-day|soak)\//,
  /\/(?:faults|oracle|slot-invariants)\.(?:slow\.)?test\.ts$/,
  /\/compatibility\/(?:backups|classes|usage)\./,
  /\/strategies\/(?:contract\/|layouts\/|storage\.|redis|postgres[.-])/,
  /\/cluster\/(?:chart-life\/|health\/health\.|handover|two-writers)/,
  /\/cluster\/backups\/(?:lost-backups|proven|round-trip|every-engine|hosted|back-ends)\./,
  /\/(?:pull-request|image|install|three-uses|year)\.(?:slow\.)?test\.ts$/,
];

/** The same for the tests that need only Node. */
const LONG_AMONG_FAST = [/\/(?:scenarios|compatibility|cases|wiped-year|waiting-commands)\.test\.ts$/];

function rank({ moduleId, project }: TestSpecification): number {
  const patterns = ['quick', 'fast'].includes(project.name) ? LONG_AMONG_FAST : LONG;
  const index = patterns.findIndex((pattern) => pattern.test(moduleId));
  return index >= 0 ? index : LONG.length;
}

/** Without recorded times, vitest starts the largest files first. A long file that starts last leaves a core idle. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other));
  }
}
