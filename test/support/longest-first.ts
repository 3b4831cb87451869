import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Short files that run for minutes. */
const LONG =
  /\/(?:contract\/(?:mariadb|mysql)|soak|faults|image|install|three-uses|backups)\.(?:slow\.)?test\.ts$/;

/** Without recorded times, vitest starts the largest files first. A long file that starts last leaves a core idle. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId, project }) => (project.name === 'slow' && LONG.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other));
  }
}
