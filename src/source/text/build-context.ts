import type { Limits } from '#source/limits.ts';
import type { ScalarRules } from '#source/yaml/scalar.ts';
import type { OffsetToPosition } from './line-index.ts';
import { type ParsedValue, parsedScalar } from './parsed-value.ts';
import type { Fault, Problem, ReportProblem, TextPosition } from './problem.ts';

/** A YAML anchor. `built` is unset while its node is being read, which is how a recursive alias is detected. */
export interface YamlAnchor {
  built?: ParsedValue;
}

/** State for converting one document's nodes to data. */
export interface BuildContext {
  /** The document's text. */
  readonly text: string;
  /** Offset of the document in its file. */
  readonly start: number;
  readonly limits: Limits;
  readonly scalars: ScalarRules;
  readonly placeAt: OffsetToPosition;
  readonly report: ReportProblem;
  readonly anchors: Map<string, YamlAnchor>;
  readonly path: (string | number)[];
  /** Characters added by aliases so far. See `Limits.aliasExpansion`. */
  expansion: number;
  exhausted: boolean;
}

export function positionAt(context: BuildContext, at: number): TextPosition {
  return { at, path: [...context.path] };
}

const BEFORE_VALUE = 300;

/** Finds the offset of the tag before a value, skipping any anchor. */
export function tagAt({ text, start }: BuildContext, valueAt: number): number {
  const from = Math.max(0, valueAt - start - BEFORE_VALUE);
  const found = /(?<=^|[\s,[{])!\S*(?:\s+&\S+)?\s*$/.exec(text.slice(from, valueAt - start));
  return found === null ? valueAt : start + from + found.index;
}

/** Reports an error and continues with null. The document is discarded anyway. */
export function refuse(context: BuildContext, at: number, { code, what, why, fix }: Fault): ParsedValue {
  const reason = { ...(why === undefined ? {} : { why }), ...(fix === undefined ? {} : { fix }) };
  context.report({ code, severity: 'error', what, ...reason, ...positionAt(context, at) });
  return parsedScalar(null, at);
}

export function reportIf(context: BuildContext, problem: Problem | undefined): void {
  if (problem !== undefined) context.report(problem);
}

/** Converts a problem's document offset to a file offset and reports it. */
export function reportInDocument(context: BuildContext, problem: Problem): void {
  context.report({ ...problem, at: problem.at + context.start, path: [...context.path] });
}
