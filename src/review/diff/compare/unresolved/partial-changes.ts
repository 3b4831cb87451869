/** Lists the changes of releases that were rendered without their secret values. */

import { keyId } from '#core/object/key.ts';
import { byEvidence, type UnresolvedChange } from './unresolved-changes.ts';

/** If only the partial change shows a schedule, it is in the chart's own values, and needs its own entry. */
function isListedBy(partial: UnresolvedChange, other: UnresolvedChange): boolean {
  if (partial.object === undefined || other.object === undefined) return false;
  return keyId(partial.object) === keyId(other.object) && byEvidence(other, partial) <= 0;
}

/**
 * A release whose chart lacks a dependency already has an entry with the same edit. That entry gets the note about the
 * secret values, so that one edit is not counted twice.
 */
export function withPartialChanges(
  unresolved: readonly UnresolvedChange[],
  partials: readonly UnresolvedChange[],
): readonly UnresolvedChange[] {
  const noted = unresolved.map((one) => {
    const partial = partials.find((candidate) => isListedBy(candidate, one));
    if (partial === undefined) return one;
    return { ...one, message: `${one.message}; ${partial.message}`, isPartlyRendered: true };
  });
  const unlisted = partials.filter((partial) => !unresolved.some((one) => isListedBy(partial, one)));
  return [...noted, ...unlisted.map((one) => ({ ...one, isPartlyRendered: true }))];
}
