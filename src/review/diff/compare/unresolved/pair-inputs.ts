/**
 * Pairs the unresolved inputs of the base with those of the head. An unresolved input is a manifest that `diff` could
 * not evaluate, such as one with an unknown variable.
 */

import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { sameValue } from '#core/object/canonical.ts';

/** With `--repo`, `lineage` has the IDs of the objects that deliver the input, such as a Flux Kustomization. */
type Input = UnresolvedInput & { readonly lineage?: readonly string[] };
type InputPair = readonly [before: Input | undefined, after: Input | undefined];

function hasSameOwners(old: Input, fresh: Input): boolean {
  return sameValue(old.lineage, fresh.lineage);
}

/** `reason` says why the input is unresolved. */
function hasSameContent(old: Input, fresh: Input): boolean {
  return old.reason === fresh.reason && sameValue(old.content, fresh.content);
}

function isUntouched(old: Input, fresh: Input): boolean {
  return hasSameOwners(old, fresh) && hasSameContent(old, fresh);
}

/**
 * Pairs inputs that share an ID. For example, all CronJobs whose name is the same variable from a Secret have one ID.
 * If they were paired by position, a new application would shift the others.
 */
export function pairInputs(before: readonly Input[], after: readonly Input[]): readonly InputPair[] {
  // With at most one on each side, the shared ID is enough, however much else has changed.
  if (before.length <= 1 && after.length <= 1) return [[before[0], after[0]]];
  const unpaired = [...before];
  // For each position in `after`, its input of the base.
  const partners = new Map<number, Input | undefined>();
  // The strictest test goes first, so that an edited input cannot take the partner of an untouched one.
  for (const isAlike of [isUntouched, hasSameOwners, hasSameContent])
    for (const [position, fresh] of after.entries()) {
      if (partners.has(position)) continue;
      const index = unpaired.findIndex((old) => isAlike(old, fresh));
      if (index >= 0) partners.set(position, unpaired.splice(index, 1)[0]);
    }
  const kept = after.map((fresh, position): InputPair => [partners.get(position), fresh]);
  const removed = unpaired.map((old): InputPair => [old, undefined]);
  return [...kept, ...removed];
}
