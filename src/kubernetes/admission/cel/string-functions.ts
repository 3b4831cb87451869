import { EvaluationError } from '@marcbachmann/cel-js';
import { RE2JS, RE2JSException } from 're2js';
import type { FunctionSet } from './function-set.ts';
import type { Meter } from './meter.ts';

/** Longer patterns are rejected. */
const MAX_LENGTH = 4096;
/** Compilation cost per character. Case folding expands short classes into large tables. */
const COMPILATION = 50;

/** Offsets are in UTF-16 code units. */
interface RegexMatch {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Returns the next match, or undefined after the last. */
type RegexSearch = () => RegexMatch | undefined;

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

function addRegexFunctions({ add }: FunctionSet, meter: Meter): void {
  const searchIn = createRegexSearcher(meter);
  const findAll = (text: string, expression: string, most: bigint): string[] => {
    const search = searchIn(text, expression);
    const found: string[] = [];
    let end = -1;
    while (most < 0n || BigInt(found.length) < most) {
      const match = search();
      if (match === undefined) break;
      // Like Go, skip an empty match that directly follows another match.
      if (match.end > match.start || match.start !== end) found.push(match.text);
      end = match.end;
    }
    return found;
  };
  add(
    'string.matches(string): bool',
    (text: string, expression: string) => searchIn(text, expression)() !== undefined,
  );
  add(
    'string.find(string): string',
    (text: string, expression: string) => searchIn(text, expression)()?.text ?? '',
  );
  add('string.findAll(string): list<string>', (text: string, expression: string) =>
    findAll(text, expression, -1n),
  );
  add('string.findAll(string, int): list<string>', findAll);
}

/** Checks the bounds of an index in code points. */
function indexIn(points: readonly string[], index: bigint, what: string): number {
  if (index >= 0n && index <= BigInt(points.length)) return Number(index);
  throw new EvaluationError(`${what}: index out of range: ${index}`);
}

function foundAt(points: readonly string[], part: readonly string[], at: number): boolean {
  return part.every((point, index) => points[at + index] === point);
}

function indexOf(text: string, part: string, from = 0n): bigint {
  const [points, wanted] = [Array.from(text), Array.from(part)];
  if (part === '') return from;
  for (let at = indexIn(points, from, 'indexOf'); at + wanted.length <= points.length; at++)
    if (foundAt(points, wanted, at)) return BigInt(at);
  return -1n;
}

function lastIndexOf(text: string, part: string, from?: bigint): bigint {
  const [points, wanted] = [Array.from(text), Array.from(part)];
  if (part === '') return from ?? BigInt(points.length);
  const last = from === undefined ? points.length : indexIn(points, from, 'lastIndexOf');
  for (let at = Math.min(last, points.length - wanted.length); at >= 0; at--)
    if (foundAt(points, wanted, at)) return BigInt(at);
  return -1n;
}

function substring(text: string, start: bigint, end?: bigint): string {
  const points = Array.from(text);
  const from = indexIn(points, start, 'substring');
  const to = end === undefined ? points.length : indexIn(points, end, 'substring');
  if (to < from) throw new EvaluationError('substring: end is before start');
  return points.slice(from, to).join('');
}

function addIndexFunctions({ add }: FunctionSet, { spend }: Meter): void {
  add('string.charAt(int): string', (text: string, index: bigint) => {
    const points = Array.from(text);
    const at = indexIn(points, index, 'charAt');
    return points[at] ?? '';
  });
  for (const [name, search] of Object.entries({ indexOf, lastIndexOf })) {
    const metered = (text: string, part: string, from?: bigint): bigint => {
      // An upper bound on the cost of a search.
      spend(text.length * Math.min(part.length + 1, 64));
      return search(text, part, from);
    };
    add(`string.${name}(string): int`, (text: string, part: string) => metered(text, part));
    add(`string.${name}(string, int): int`, metered);
  }
  add('string.substring(int): string', (text: string, start: bigint) => substring(text, start));
  add('string.substring(int, int): string', substring);
}

/** Behaves like Go's strings.SplitN. */
function split(text: string, separator: string, most: bigint): string[] {
  if (most === 0n) return [];
  const parts = separator === '' ? Array.from(text) : text.split(separator);
  if (most < 0n || BigInt(parts.length) <= most) return parts;
  const kept = Number(most) - 1;
  return [...parts.slice(0, kept), parts.slice(kept).join(separator)];
}

/** Behaves like Go's strings.Replace with an empty search string. */
function insertBetweenLetters(text: string, filling: string, most: bigint, spend: Meter['spend']): string {
  const letters = Array.from(text);
  const times = most < 0n ? letters.length + 1 : Math.min(Number(most), letters.length + 1);
  spend(letters.length + times * filling.length);
  const made = letters.map((letter, index) => (index < times ? filling + letter : letter));
  return `${made.join('')}${times > letters.length ? filling : ''}`;
}

function addSplitFunctions({ add }: FunctionSet, { spend }: Meter): void {
  const replace = (text: string, from: string, to: string, most: bigint): string => {
    if (most === 0n) return text;
    if (from === '') return insertBetweenLetters(text, to, most, spend);
    const parts = split(text, from, most < 0n ? -1n : most + 1n);
    spend(text.length + parts.length * to.length);
    return parts.join(to);
  };
  const meteredSplit = (text: string, separator: string, most: bigint): string[] => {
    spend(text.length);
    return split(text, separator, most);
  };
  add('string.split(string): list<string>', (text: string, by: string) => meteredSplit(text, by, -1n));
  add('string.split(string, int): list<string>', meteredSplit);
  add('string.replace(string, string): string', (text: string, from: string, to: string) =>
    replace(text, from, to, -1n),
  );
  add('string.replace(string, string, int): string', replace);
}

const ESCAPES: Readonly<Record<string, string>> = {
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '"': '\\"',
  '\\': '\\\\',
};

export function quoteCelString(text: string): string {
  return `"${Array.from(text, (letter) => ESCAPES[letter] ?? letter).join('')}"`;
}

export function addStringFunctions(set: FunctionSet, meter: Meter): void {
  addRegexFunctions(set, meter);
  addIndexFunctions(set, meter);
  addSplitFunctions(set, meter);
  const { add } = set;
  add('string.lowerAscii(): string', (text: string) =>
    text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase()),
  );
  add('string.upperAscii(): string', (text: string) =>
    text.replace(/[a-z]+/g, (letters) => letters.toUpperCase()),
  );
  // String.trim differs from Unicode white space: it includes U+FEFF and omits U+0085.
  add('string.trim(): string', (text: string) =>
    text.replace(/^\p{White_Space}+/u, '').replace(/(?<!\p{White_Space})\p{White_Space}+$/u, ''),
  );
  add('strings_quote(string): string', quoteCelString);
}
