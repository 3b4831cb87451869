import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { buildFailed } from '#review/repository/errors.ts';
import { MAX_DEPTH } from '#review/repository/workspace.ts';

export interface Variable {
  /** The value as far as the repository shows it. */
  readonly value?: string;
  /** Why the value in the cluster may be a different one. */
  readonly doubt?: string;
  /** The keys of the source are unknown, so it may not have the variable at all. */
  readonly mayBeUnset?: boolean;
}

export type VariableLookup = (name: string) => Variable;

export interface SubstitutionResult {
  /** Every uncertain value is replaced with a marker. */
  readonly marked: string;
  /** Uncertain values fall back to their default where there is one. */
  readonly likely: string;
  /** The explanation of each marker. */
  readonly doubts: ReadonlyMap<string, string>;
  /** The variables without a default that nothing can set. */
  readonly unset: ReadonlySet<string>;
}

/** Our marker, a variable that nothing substituted, or flate's placeholder for a Secret value. */
export const UNKNOWN_VALUE_PATTERN = /unknown-variable-[a-z\d-]+|\$\{\w[^}]*\}|\.\.PLACEHOLDER_\w+/;

const START = /(#?)([A-Za-z_\d]+)(:[-=+?]|=|\^\^?|,,?|##?|%%?|\/[/#%]?|:|(?=\}))/y;
const DEFAULTS = ['=', ':=', ':-', ':+', ':?'];

/** The lengths of the prefixes of a text that a pattern with `*` and `?` matches, shortest first. */
function matchingPrefixes(text: readonly string[], pattern: readonly string[]): readonly number[] {
  let ends = [0];
  for (const char of pattern) {
    const [first = text.length + 1] = ends;
    ends =
      char === '*'
        ? Array.from({ length: text.length + 1 - first }, (_, index) => first + index)
        : ends
            .filter((end) => end < text.length && (char === '?' || text[end] === char))
            .map((end) => end + 1);
  }
  return ends;
}

function trim(value: string, operator: string, pattern: string): string {
  const oriented = (chars: string[]): string[] => (operator.startsWith('%') ? chars.reverse() : chars);
  const chars = oriented([...value]);
  const end = matchingPrefixes(chars, oriented([...pattern])).at(operator.length === 1 ? 0 : -1);
  return oriented(chars.slice(end ?? 0)).join('');
}

function replace(value: string, operator: string, argument: string): string {
  const [from = '', ...rest] = argument.split(/(?<!\\)\//).map((part) => part.replaceAll('\\/', '/'));
  const to = rest.join('/');
  if (operator === '/#') return value.startsWith(from) ? to + value.slice(from.length) : value;
  if (operator === '/%')
    return value.endsWith(from) ? value.slice(0, value.length - from.length) + to : value;
  return operator === '//' ? value.replaceAll(from, () => to) : value.replace(from, () => to);
}

function apply(value: string, operator: string, argument: string): string {
  if (DEFAULTS.includes(operator)) return value || argument;
  const end = operator.length === 1 ? 1 : value.length;
  switch (operator[0]) {
    case '^':
      return value.slice(0, end).toUpperCase() + value.slice(end);
    case ',':
      return value.slice(0, end).toLowerCase() + value.slice(end);
    case '#':
    case '%':
      return trim(value, operator, argument);
    case '/':
      return replace(value, operator, argument);
    case ':': {
      const [offset, length] = argument.split(':').map(Number);
      return value.slice(offset).slice(0, length);
    }
    default:
      return value;
  }
}

function cannotSubstitute(what: string): Error {
  return buildFailed(
    `Flux cannot substitute ${what}; if it is a script's, annotate the object with kustomize.toolkit.fluxcd.io/substitute: disabled`,
  );
}

function expand(
  text: string,
  variables: VariableLookup,
  { doubts, unset }: { readonly doubts: Map<string, string>; readonly unset: Set<string> },
  marksDoubts: boolean,
): string {
  let position = 0;

  function mark(name: string, doubt: string | undefined): string {
    const marker = `${PLACEHOLDER_PREFIX}${name.toLowerCase().replaceAll('_', '-')}`;
    doubts.set(marker, `${name} ${doubt ?? 'is not set'}`);
    if (doubt === undefined) unset.add(name);
    return marker;
  }

  function expression(depth: number): string {
    START.lastIndex = position;
    const [start, length, name = '', operator = ''] = START.exec(text) ?? [];
    if (start === undefined || depth > MAX_DEPTH)
      throw cannotSubstitute(`\${${text.slice(position, position + 30).split(/(?<=\})|\n/)[0]}`);
    position += start.length;
    const argument = sequence(depth + 1);
    const { value, doubt } = variables(name);
    const isUnset = value === undefined && !DEFAULTS.includes(operator);
    if (isUnset || (marksDoubts && doubt !== undefined)) return mark(name, doubt);
    if (value?.includes(PLACEHOLDER_PREFIX)) return value;
    return length ? String(value?.length) : apply(value ?? '', operator, argument);
  }

  function sequence(depth: number): string {
    const special = depth === 0 ? /\$[${]/g : /\$\{|\}/g;
    let result = '';
    for (;;) {
      special.lastIndex = position;
      const match = special.exec(text);
      if (match === null) break;
      result += text.slice(position, match.index);
      position = special.lastIndex;
      if (match[0] === '}') return result;
      result += match[0] === '$$' ? '$' : expression(depth);
    }
    if (depth > 0) throw cannotSubstitute('a variable without a closing brace');
    return result + text.slice(position);
  }

  return sequence(0);
}

/** Flux's post-build substitution, in one pass over the YAML text of an object. */
export function substitute(text: string, variables: VariableLookup | undefined): SubstitutionResult {
  const notes = { doubts: new Map<string, string>(), unset: new Set<string>() };
  if (variables === undefined || /^ {4}kustomize\.toolkit\.fluxcd\.io\/substitute: ["']?disabled/m.test(text))
    return { marked: text, likely: text, ...notes };
  const marked = expand(text, variables, notes, true);
  return {
    marked,
    likely: notes.doubts.size === 0 ? marked : expand(text, variables, notes, false),
    ...notes,
  };
}
