function endsInSwap(from: string, i: number, to: string, j: number): boolean {
  return i > 1 && j > 1 && from[i - 1] === to[j - 2] && from[i - 2] === to[j - 1];
}

/** The Damerau-Levenshtein distance. A distance above `limit` may be returned as infinity, which is found sooner. */
function editDistance(from: string, to: string, limit: number): number {
  let before: readonly number[] = [];
  let row: number[] = [];
  for (let j = 0; j <= to.length; j++) row.push(j);
  for (let i = 1; i <= from.length; i++) {
    const next = [i];
    for (let j = 1; j <= to.length; j++) {
      const cost = Number(from[i - 1] !== to[j - 1]);
      const swapped = endsInSwap(from, i, to, j);
      const changed = (row[j - 1] ?? 0) + cost;
      const least = Math.min(changed, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1);
      next.push(swapped ? Math.min(least, (before[j - 2] ?? 0) + 1) : least);
    }
    if (Math.min(...next) > limit) return Number.POSITIVE_INFINITY;
    before = row;
    row = next;
  }
  return row[to.length] ?? 0;
}

const LONGEST = 60;

/**
 * Suggests the closest known name, ignoring case.
 * @param lettersPerSlip the number of letters per tolerated typo
 */
export function nearestName(name: string, known: Iterable<string>, lettersPerSlip = 3): string | undefined {
  if (name.length > LONGEST) return undefined;
  const wanted = name.normalize('NFKC').toLowerCase();
  let best: string | undefined;
  let least = Math.max(1, Math.floor(wanted.length / lettersPerSlip)) + 1;
  for (const candidate of known) {
    if (Math.abs(candidate.length - wanted.length) >= least) continue;
    const distance = editDistance(wanted, candidate.toLowerCase(), least - 1);
    if (distance < least) {
      best = candidate;
      least = distance;
    }
  }
  return best;
}

/** Like `nearestName`, but suggests only names with the same version number, such as the 17 in `postgres-17`. */
export function nearestOfSameVersion(name: string, known: readonly string[]): string | undefined {
  const versionOf = (text: string): string | undefined => /\d+/.exec(text)?.[0];
  const candidates = known.filter((one) => versionOf(one) === versionOf(name));
  return nearestName(name, candidates);
}

const LETTERS_PER_TYPO = 5;
/** Long names often differ in one short word, as `sonarr-backup-secret` and `radarr-backup-secret` do. */
export const MAX_TYPOS = 2;

/** Whether this many edits can turn the rest of `a` into the rest of `b`. For few edits, it is far cheaper than the distance. */
function isWithinEdits(a: string, b: string, edits: number, fromA = 0, fromB = 0): boolean {
  if (Math.abs(a.length - fromA - (b.length - fromB)) > edits) return false;
  let i = fromA;
  let j = fromB;
  while (i < a.length && j < b.length && a[i] === b[j]) {
    i += 1;
    j += 1;
  }
  if (i === a.length || j === b.length) return true;
  if (edits === 0) return false;
  const isSwap = a[i] === b[j + 1] && a[i + 1] === b[j];
  return (
    isWithinEdits(a, b, edits - 1, i + 1, j + 1) ||
    isWithinEdits(a, b, edits - 1, i + 1, j) ||
    isWithinEdits(a, b, edits - 1, i, j + 1) ||
    (isSwap && isWithinEdits(a, b, edits - 1, i + 2, j + 2))
  );
}

function stemOf(name: string): string {
  return name.replace(/\d+|-\d+$|-\w{1,2}$/g, '');
}

/** Names that differ in a number or a short suffix, as db-ro and db-rw do, both exist. */
export function mayBeTypoOf(name: string, known: string): boolean {
  return isWithinEdits(name, known, MAX_TYPOS) && stemOf(name) !== stemOf(known);
}

/** Like `nearestName`, for objects. */
export function misspelledName(name: string, known: readonly string[]): string | undefined {
  const candidates = known.filter((one) => mayBeTypoOf(name, one));
  return nearestName(name, candidates, LETTERS_PER_TYPO);
}
