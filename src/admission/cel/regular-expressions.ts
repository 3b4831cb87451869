import { EvaluationError } from '@marcbachmann/cel-js';
import { RE2JS, RE2JSException } from 're2js';
import type { Meter } from './meter.ts';

/** Longer patterns are rejected. */
const MAX_LENGTH = 4096;
/** Compilation cost per character. Case folding expands short classes into large tables. */
const COMPILATION = 50;

/** Offsets are in UTF-16 code units. */
export interface RegexMatch {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Returns the next match, or undefined after the last. */
export type RegexSearch = () => RegexMatch | undefined;

function compiled(expression: string, spend: Meter['spend']): RE2JS {
  if (expression.length > MAX_LENGTH)
    throw new EvaluationError(`the regular expression has more than ${MAX_LENGTH} characters`);
  spend(expression.length * COMPILATION);
  try {
    return RE2JS.compile(expression);
  } catch (error) {
    if (!(error instanceof RE2JSException)) throw error;
    throw new EvaluationError(`invalid regular expression: ${error.message}`);
  }
}

/** Caches compiled patterns. Each search is charged in advance for the whole remaining text. */
export function createRegexSearcher({
  spend,
}: Pick<Meter, 'spend'>): (text: string, expression: string) => RegexSearch {
  const known = new Map<string, RE2JS>();
  return (text, expression) => {
    const regex = known.get(expression) ?? compiled(expression, spend);
    known.set(expression, regex);
    const matcher = regex.matcher(text);
    let from = 0;
    return () => {
      spend(regex.programSize() * (text.length - from + 1));
      if (!matcher.find()) return undefined;
      from = matcher.end();
      return { start: matcher.start(), end: from, text: matcher.group() ?? '' };
    };
  };
}
