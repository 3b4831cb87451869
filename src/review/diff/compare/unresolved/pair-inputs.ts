import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { sameValue } from '#core/object/canonical.ts';

/** The inputs of a repository also have the IDs of their owners. */
type Input = UnresolvedInput & { readonly lineage?: readonly string[] };
type InputPair = readonly [before: Input | undefined, after: Input | undefined];

function hasSameOwners(old: Input, fresh: Input): boolean {
  return sameValue(old.lineage, fresh.lineage);
}

function hasSameContent(old: Input, fresh: Input): boolean {
  return old.reason === fresh.reason && sameValue(old.content, fresh.content);
}

function isUntouched(old: Input, fresh: Input): boolean {
  return hasSameOwners(old, fresh) && hasSameContent(old, fresh);
}

/**
 * Pairs the unresolved entries that share an ID. Every CronJob whose name is the same variable from a Secret has the same
 * one, so a new application would shift the others if they were paired by position.
 */
export function pairInputs(before: readonly Input[], after: readonly Input[]): readonly InputPair[] {
  if (before.length <= 1 && after.length <= 1) return [[before[0], after[0]]];
  const unpaired = [...before];
  const partners = new Map<number, Input | undefined>();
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
