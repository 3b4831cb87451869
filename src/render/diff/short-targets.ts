import type { Diff } from '#analysis/diff/diff.ts';
import { targetShortener } from '#core/text/target-name.ts';

type Located = { readonly target?: string | undefined };

/**
 * Gives each finding the short name of its target. If all findings are in one target, they lose the name, and the
 * report shows `target` once.
 */
export function withShortTargets(diff: Diff): { readonly comparison: Diff; readonly target?: string } {
  const { schedules, referents, unresolved, coverage = [], deletions = [] } = diff;
  const all: readonly Located[] = [...schedules, ...referents, ...unresolved, ...coverage, ...deletions];
  const shorten = targetShortener(all);
  const [first, ...others] = new Set(all.map((one) => shorten(one).target));
  const target = others.length === 0 ? first : undefined;
  const rename = <T extends Located>(one: T): T =>
    target === undefined ? shorten(one) : { ...one, target: undefined };
  const comparison = {
    ...diff,
    schedules: schedules.map(rename),
    referents: referents.map(rename),
    unresolved: unresolved.map(rename),
    coverage: coverage.map(rename),
    deletions: deletions.map(rename),
  };
  return { comparison, ...(target !== undefined && { target }) };
}
