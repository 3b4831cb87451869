/** A target can leave the repository without leaving its cluster, so its objects do not count as removed. */

import type { ResourceType } from '#core/object/resource.ts';
import {
  type UnresolvedChange,
  unresolvedChanges,
} from '#review/diff/compare/unresolved/unresolved-changes.ts';
import { manifestId } from '#review/merge/inventory.ts';
import type { Repository } from '#review/repository/repository.ts';
import type { Target } from '#review/repository/targets/targets.ts';
import { isData, withOwners } from './incidental-problems.ts';

/**
 * Whether the head has neither an entry point of the target, nor an owner that could prune its objects.
 * @param hubs the head's targets that can hold those owners
 */
export function isLost(target: Target, head: Repository, hubs: readonly Target[]): boolean {
  if (target.entryPoints?.some(({ name }) => head.entryNames.includes(name))) return false;
  const rendered = new Set(hubs.flatMap((hub) => hub.manifests).map(manifestId));
  return !target.manifests.flatMap(withOwners).some((one) => rendered.has(manifestId(one)));
}

/** Reports a lost target, unless it had nothing to compare. */
export function lostTargetChanges(
  target: Target,
  dataTypes: readonly ResourceType[],
): readonly UnresolvedChange[] {
  const { name, objects, manifests, unresolved, entryPoints } = target;
  const touchesSchedule =
    objects.some((one) => one.isSchedule) ||
    unresolvedChanges(unresolved, []).some((one) => one.touchesSchedule);
  const holdsData = manifests.some((one) => isData(one, dataTypes));
  if (!touchesSchedule && !holdsData && unresolved.length === 0) return [];
  const message = `the target ${name} is no longer found, so it was not compared; if it has moved, pass --entry`;
  const place = { file: entryPoints?.[0]?.file ?? name, line: 1 };
  const edits = { change: 'removed', versionOnly: false, values: [], keys: [] } as const;
  return [{ reason: 'target-not-found', message, ...place, ...edits, touchesSchedule, holdsData }];
}
