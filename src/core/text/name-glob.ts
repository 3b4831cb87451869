/** Matches the names of objects against globs. File paths use picomatch, whose search can take exponential time. */

const TOKEN = /\[[^\]]+\]|./gs;
const RANGE = /(.)(?:-(.))?/g;

/** @param token `?`, a class such as `[a-z0]`, or one literal character */
function fits(token: string, letter: string): boolean {
  if (token === '?') return true;
  if (token.length === 1) return token === letter;
  const ranges = [...token.slice(1, -1).matchAll(RANGE)];
  return ranges.some(([, low = '', high = low]) => low <= letter && letter <= high);
}

/** Given the positions at which a token may start, in ascending order, returns those at which it may end. */
function advance(starts: readonly number[], token: string, name: string): readonly number[] {
  const [first] = starts;
  if (first === undefined) return [];
  if (token === '*') return Array.from({ length: name.length + 1 - first }, (_, index) => first + index);
  const fitting = starts.filter((start) => start < name.length && fits(token, name.charAt(start)));
  return fitting.map((start) => start + 1);
}

/** Supports `*`, `?` and `[a-z]`. The search takes time proportional to the product of the lengths. */
export function matchesGlob(glob: string, name: string): boolean {
  let positions: readonly number[] = [0];
  for (const token of glob.match(TOKEN) ?? []) positions = advance(positions, token, name);
  return positions.includes(name.length);
}
