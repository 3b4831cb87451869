import type { Problem, ReportProblem } from './problem.ts';

export interface ProblemCollector {
  readonly report: ReportProblem;
  readonly problems: () => readonly Problem[];
  /** Whether any error was reported, including errors beyond the listing limit. */
  readonly failed: () => boolean;
}

const LISTED = 1000;

/** Lists the first thousand findings and only counts the rest. */
export function createProblemCollector(): ProblemCollector {
  const listed: Problem[] = [];
  let unlisted = 0;
  let failed = false;
  const report = (problem: Problem): void => {
    if (problem.severity === 'error') failed = true;
    if (listed.length < LISTED) listed.push(problem);
    else unlisted += 1;
  };
  const problems = (): readonly Problem[] => {
    const last = listed.at(-1);
    if (unlisted === 0 || last === undefined) return listed;
    const what = `${unlisted} more findings in this document are not listed`;
    const why = `the limit per document is ${LISTED}`;
    const fix = 'fix the listed findings and run again';
    return [...listed, { code: 'LimitExceeded', severity: 'warning', at: last.at, what, why, fix }];
  };
  return { report, problems, failed: () => failed };
}
