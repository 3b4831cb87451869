import { placeholderIn } from '#core/object/placeholder.ts';
import { quote, type TimingProblem } from '#core/slot/problem.ts';
import { numberCommentProblem } from './number-comment.ts';

/** One expression, date or range of an annotation. */
export interface CalendarEntry {
  readonly text: string;
  /** The line within the annotation's value, from 1. */
  readonly line: number;
  /** Set if its comment makes it ambiguous. */
  readonly problem?: EntryProblem | undefined;
}

export type EntryProblem = Pick<TimingProblem, 'what' | 'why' | 'fix'>;

const COMMENT = /(?:^|[\s;])#(.*)/s;

/** The text after the `#` of a line. */
export function commentOf(line: string): string | undefined {
  return COMMENT.exec(line)?.[1];
}

/** Splits a value at line ends and semicolons. A word that begins with `#` starts a comment. */
export function splitEntries(value: string): readonly CalendarEntry[] {
  const entries: CalendarEntry[] = [];
  let line = 0;
  for (const written of value.split('\n')) {
    line += 1;
    const parts = written.replace(COMMENT, '').split(';');
    for (const [index, part] of parts.entries()) {
      const text = part.trim();
      const problem = index === parts.length - 1 && numberCommentProblem(text, commentOf(written) ?? '');
      if (text !== '') entries.push({ text, line, ...(problem && { problem }) });
    }
  }
  return entries;
}

export function annotationProblem(annotation: string, problem: EntryProblem): TimingProblem {
  return { ...problem, code: 'InvalidSchedule', path: ['metadata', 'annotations', annotation] };
}

/** Adds the annotation and the line to the problem of an entry. */
export function locateProblem(
  annotation: string,
  { text, line }: CalendarEntry,
  problem: EntryProblem,
): TimingProblem {
  const placeholder = placeholderIn(text);
  const cause = placeholder ? { ...placeholder, what: `it contains ${placeholder.what}` } : problem;
  const what = `line ${line} of ${annotation}, ${quote(text)}: ${cause.what}`;
  return annotationProblem(annotation, { ...cause, what });
}
