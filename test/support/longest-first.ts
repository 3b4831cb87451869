import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The files and directories whose tests use the most CPU time, or wait for minutes. */
const LONG = [
  /\/compatibility\/(?:backups|classes|usage)\./,
  /\/strategies\/(?:contract\/|layouts\/|storage\.|redis|postgres[.-])/,
  /\/cluster\/(?:chart-life\/|soak\/|health\/health\.|handover|two-writers)/,
  /\/cluster\/backups\/(?:lost-backups|proven|round-trip|every-engine)\./,
  /\/(?:pull-request|faults|image|install|three-uses)\.(?:slow\.)?test\.ts$/,
];

const isLong = (path: string) => LONG.some((pattern) => pattern.test(path));

/** Without recorded times, vitest starts the largest files first. A long file that starts last leaves a core idle. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId, project }) => (project.name === 'slow' && isLong(moduleId) ? 0 : 1);
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other));
  }
}
