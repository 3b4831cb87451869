/** Finds similar names among thousands, without comparing each one. */

import { lazy } from '#core/object/lazy.ts';
import { MAX_TYPOS } from '#core/text/nearest-name.ts';

/** Comparing this many names is cheaper than splitting them further. */
const FEW_NAMES = 4;

export interface NameIndex {
  /** Every name that differs by at most `MAX_TYPOS` edits, and possibly a few others. */
  readonly near: (name: string) => readonly string[];
  /** The names that equal this one after `withoutHash`. */
  readonly withAnyHash: (name: string) => readonly string[];
}

/** A node of a prefix tree. Its children are built on first use. */
interface Prefix {
  readonly names: readonly string[];
  /** By the next character. A name that ends here has the empty string. */
  readonly children: () => ReadonlyMap<string, Prefix>;
}

/** Removes the suffix that a generator of kustomize adds. */
export function withoutHash(name: string): string {
  return name.replace(/-[245-9bcdfghkmt]{10}$/, '');
}

function prefixTree(names: readonly string[], length: number): Prefix {
  const children = lazy(() => {
    const groups = Map.groupBy(names, (name) => name.charAt(length));
    return new Map([...groups].map(([next, group]) => [next, prefixTree(group, length + 1)]));
  });
  return { names, children };
}

function findNear(root: Prefix, wanted: string): readonly string[] {
  const reached = new Set<Prefix>();

  function visit(prefix: Prefix | undefined, position: number, editsLeft: number): void {
    if (prefix === undefined) return;
    if (prefix.names.length <= FEW_NAMES) {
      reached.add(prefix);
      return;
    }
    const children = prefix.children();
    const expected = wanted.charAt(position);
    visit(children.get(expected), position + 1, editsLeft);
    if (editsLeft === 0) return;
    // The known name lacks the character, or has it one place later.
    visit(prefix, position + 1, editsLeft - 1);
    const swapped = children
      .get(wanted.charAt(position + 1))
      ?.children()
      .get(expected);
    visit(swapped, position + 2, editsLeft - 1);
    // The known name has another character in its place, or before it.
    for (const [next, child] of children) {
      if (next === expected) continue;
      visit(child, position + 1, editsLeft - 1);
      visit(child, position, editsLeft - 1);
    }
  }

  visit(root, 0, MAX_TYPOS);
  return [...reached].flatMap(({ names }) => names);
}

export function indexNames(names: Iterable<string>): NameIndex {
  const distinct = [...new Set(names)];
  const root = prefixTree(distinct, 0);
  const byUnhashed = Map.groupBy(distinct, withoutHash);
  return {
    near: (name) => findNear(root, name),
    withAnyHash: (name) => byUnhashed.get(name) ?? [],
  };
}
