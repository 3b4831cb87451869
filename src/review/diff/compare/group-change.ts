import { annotatedGroupName, groupIdOf } from '#core/object/group.ts';
import { compareKeys, keyOf } from '#core/object/key.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { GroupChange } from '#review/diff/diff.ts';
import type { Lookup } from './lookup.ts';

/** Returns undefined unless the schedule joins or leaves a concurrency group. */
export function groupChange(id: string, base: Lookup, head: Lookup): GroupChange | undefined {
  const old = base.sources.get(id)?.object;
  const fresh = head.sources.get(id)?.object;
  if (fresh === undefined) return undefined;
  const oldGroup = old && groupIdOf(old);
  const newGroup = groupIdOf(fresh);
  if (oldGroup === newGroup) return undefined;
  const members = [...head.sources.values()]
    .filter(({ object }) => object !== fresh && groupIdOf(object) === (newGroup ?? oldGroup))
    .map(({ object }) => keyOf(object))
    .sort(compareKeys);
  return omitUndefined({ before: old && annotatedGroupName(old), after: annotatedGroupName(fresh), members });
}
