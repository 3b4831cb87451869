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
