/** The result, notices and errors that every use case returns. */

import { type Diagnostic, isError, type Severity } from '#core/model/diagnostic.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { nearestName } from '#core/text/nearest-name.ts';

/** A remark about the call as a whole. A message names an option in backticks. */
export interface Notice {
  readonly severity: Severity;
  readonly message: string;
}

/** Whether all, some or none of the reads and writes succeeded. */
export type ResultStatus = 'complete' | 'partial' | 'failed';

/** The fields that the results of all use cases share. */
export interface UseCaseResult<Document = unknown> {
  readonly status: ResultStatus;
  readonly diagnostics: readonly Diagnostic[];
  readonly notices?: readonly Notice[];
  /** Whether a file, list or object could not be read. */
  readonly failedReads?: boolean;
  /** Builds the published JSON form, with secrets masked. */
  readonly document: () => Document;
}

export type ErrorCode =
  | 'InvalidOptions'
  | 'InvalidConfig'
  | 'InvalidInput'
  | 'Unavailable'
  | 'NotFound'
  | 'Rejected'
  | 'Blocked'
  | 'StalePlan'
  | 'SelfCheckFailed'
  | 'Stopped';

/** An expected failure that leaves a use case without a result. */
export class MinutehandError extends Error {
  override readonly name = 'MinutehandError';
  readonly code: ErrorCode;
  /** Undefined if the diagnostics describe the failure. */
  readonly summary: string | undefined;
  /** A list that belongs to the summary, such as the candidates for an ambiguous name. */
  readonly details: readonly string[];
  readonly diagnostics: Diagnostic[];
  readonly notices: Notice[] = [];

  constructor(
    code: ErrorCode,
    summary?: string,
    diagnostics: readonly Diagnostic[] = [],
    details: readonly string[] = [],
  ) {
    super(summary ?? diagnostics.find(isError)?.what ?? code);
    this.code = code;
    this.summary = summary;
    this.details = details;
    this.diagnostics = [...diagnostics];
  }
}

/** The call must be repeated with this value of the option `namespace`. */
export class NamespaceNeeded extends MinutehandError {
  readonly namespace: string;

  constructor(summary: string, namespace: string) {
    super('InvalidOptions', summary);
    this.namespace = namespace;
  }
}

export function invalidOptions(message: string, details?: readonly string[]): MinutehandError {
  return new MinutehandError('InvalidOptions', message, [], details);
}

export function rejected(message: string, diagnostics?: readonly Diagnostic[]): MinutehandError {
  return new MinutehandError('Rejected', message, diagnostics);
}

export function diagnosticError(code: ErrorCode, diagnostics: readonly Diagnostic[]): MinutehandError {
  return new MinutehandError(code, undefined, diagnostics);
}

export function notice(message: string, severity: Severity = 'note'): Notice {
  return { severity, message };
}

/** Runs a parser, and reports its failure as a problem with `subject`. */
export function parseOption<T>(subject: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (error instanceof MinutehandError || !(error instanceof Error)) throw error;
    throw invalidOptions(`${subject} ${error.message}`);
  }
}

/** A suffix for an error message; empty if no known name is close. */
export function didYouMean(name: string, known: readonly string[]): string {
  const nearest = nearestName(name, known);
  return nearest === undefined ? '' : `; did you mean ${nearest}?`;
}

/** Joins the notices of several clusters or overlays. */
export function distinctNotices(results: readonly Pick<UseCaseResult, 'notices'>[]): readonly Notice[] {
  return distinctBy(
    results.flatMap(({ notices = [] }) => notices),
    ({ message }) => message,
  );
}
