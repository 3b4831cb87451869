/** Shortens a comparison for a reader. The guards and the JSON use the full one. */

import { keyId } from '#core/object/key.ts';
import { listed } from '#core/text/plural.ts';
import { targetShortener } from '#core/text/target-name.ts';
import type { Diff, ScheduleDiff } from '#review/diff/diff.ts';

type Located = { readonly target?: string | undefined };

/** Shows each rename as one changed schedule. */
function withRenamesJoined(diff: Diff): Diff {
  const { schedules, totals } = diff;
  const removed = new Map(
    schedules.flatMap((one) =>
      one.renamedTo ? [[`${one.target} ${keyId(one.renamedTo)}`, one] as const] : [],
    ),
  );
  const joined = schedules.flatMap((one): ScheduleDiff | [] => {
    const old = removed.get(`${one.target} ${keyId(one.key)}`);
    if (old === undefined) return one.renamedTo ? [] : one;
    const { before, undeployed = one.undeployed, runsBefore, merge } = old;
    return {
      ...one,
      change: 'changed',
      before,
      ...(undeployed && { undeployed }),
      runsBefore,
      timetables: { ...one.timetables, before: old.timetables.before },
      firings: { ...one.firings, before: one.firings.after, added: [], days: [] },
      merge: { ...merge, ...one.merge, cancels: merge.cancels, prunes: merge.prunes },
    };
  });
  const sum = (of: 'added' | 'removed'): number =>
    joined.reduce((all, one) => all + one.firings[of].length, 0);
  const { size } = removed;
  const counts = {
    added: totals.added - size,
    removed: totals.removed - size,
    changed: totals.changed + size,
  };
  const firings = { firingsAdded: sum('added'), firingsRemoved: sum('removed') };
  return { ...diff, schedules: joined, totals: { ...totals, ...counts, ...firings } };
}

/** Joins the findings that differ only in their target. */
export function acrossTargets<T extends Located>(
  findings: readonly T[],
  describe: (one: T) => unknown = (one) => ({ ...one, target: undefined }),
): readonly T[] {
  return [...Map.groupBy(findings, (one) => JSON.stringify(describe(one))).values()].flatMap((same) => {
    const targets = same.flatMap(({ target }) => target ?? []);
    return same.slice(0, 1).map((one) => ({ ...one, target: listed([...new Set(targets)]) || undefined }));
  });
}

/** Returns the leading directories that all names share. */
function commonDirectory([first = '', ...others]: readonly string[]): string {
  const prefixes = [...first.matchAll(/\//g)].map(({ index }) => first.slice(0, index + 1));
  return prefixes.findLast((prefix) => others.every((name) => name.startsWith(prefix))) ?? '';
}

/**
 * Gives each finding the short name of its target. If all findings are in one target, they lose the name, and the
 * report shows `target` once.
 */
export function condensed(diff: Diff): { readonly comparison: Diff; readonly target?: string } {
  const joined = withRenamesJoined(diff);
  const { schedules, referents, unresolved, coverage = [], deletions = [] } = joined;
  const all: readonly Located[] = [...schedules, ...referents, ...unresolved, ...coverage, ...deletions];
  const shorten = targetShortener(all);
  const names = [...new Set(all.map((one) => shorten(one).target))];
  const target = names.length === 1 ? names[0] : undefined;
  const known = names.filter((name) => name !== undefined);
  const shared = known.length > 1 ? commonDirectory(known).length : 0;
  const rename = <T extends Located>(one: T): T => ({
    ...one,
    target: target === undefined ? shorten(one).target?.slice(shared) : undefined,
  });
  const comparison = {
    ...joined,
    schedules: schedules.map(rename),
    referents: referents.map(rename),
    unresolved: unresolved.map(rename),
    coverage: coverage.map(rename),
    deletions: deletions.map(rename),
  };
  return { comparison, ...(target !== undefined && { target }) };
}
