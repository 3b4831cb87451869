import type { DiagnosticCode, Severity } from '#core/model/diagnostic.ts';
import type { FieldPath, ObjectKey } from '#core/object/object.ts';

/** A problem without a position. */
export interface Fault {
  readonly code: DiagnosticCode;
  readonly what: string;
  readonly why?: string;
  readonly fix?: string;
}

export interface TextPosition {
  /** Offset into the text of the file. */
  readonly at: number;
  /** Relative to the document until the object is identified. */
  readonly path?: FieldPath;
}

/** A diagnostic whose position is a file offset. */
export interface Problem extends Fault, TextPosition {
  readonly severity: Severity;
  readonly object?: ObjectKey;
}

export type ReportProblem = (problem: Problem) => void;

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
