/** Finds the predicted deployment problems that concern neither a schedule nor data. */

import type { Manifest } from '#core/model/manifest.ts';
import { typeId } from '#core/model/observed.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { configMapsOf } from '#review/diff/compare/fields/used-config-maps.ts';
import { fieldOf, type Inventory, manifestId } from '#review/merge/inventory.ts';
import type { Merge } from '#review/merge/outcomes.ts';
import type { Problem } from '#review/merge/problem.ts';
import type { Target } from '#review/repository/targets/targets.ts';

export function isData(object: Manifest, dataTypes: readonly ResourceType[]): boolean {
  if (object.key.kind === 'StatefulSet') return fieldOf(object, 'spec.volumeClaimTemplates') !== undefined;
  return dataTypes.some((type) => typeId(type) === typeId(object.key));
}

export function withOwners(object: Manifest): readonly Manifest[] {
  return object.parent ? [object, ...withOwners(object.parent)] : [object];
}

/** A schedule includes its ConfigMaps, and the custom resources that configure it, such as its storage. */
export function schedulesAndData(target: Target, dataTypes: readonly ResourceType[]): readonly Manifest[] {
  const schedules = target.objects.filter((one) => one.isSchedule || one.rendered.key.group.includes('.'));
  const configMaps = new Set(schedules.flatMap(({ object }) => configMapsOf(object)));
  const unevaluated = new Set(target.unresolved.map((one) => one.holdsSchedule && one.object));
  const isPartOfSchedule = ({ key }: Manifest): boolean =>
    unevaluated.has(key) || (key.kind === 'ConfigMap' && configMaps.has(key.name));
  const others = target.manifests.filter((one) => isPartOfSchedule(one) || isData(one, dataTypes));
  return [...schedules.map(({ rendered }) => rendered), ...others];
}

/** Whether the base already leaves these variables unset, as a standby cluster may do on purpose. */
function repeatsUnsetVariables({ object, code }: Problem, base: Inventory): boolean {
  if (code !== 'UnsetVariable') return false;
  return object.unset.every((name) => base.all.some(({ unset }) => unset.includes(name)));
}

/** A problem matters if its object is, deploys or contains a guarded object, or if it holds back the change of one. */
export function incidentalProblems(
  merge: Merge,
  base: Inventory,
  guarded: readonly Manifest[],
): readonly Problem[] {
  const own = new Set(guarded.map(manifestId));
  const around = new Set(
    guarded.flatMap((one) => [...withOwners(one), ...base.containersOf(one)]).map(manifestId),
  );
  const blocked = merge.outcomes.filter(
    (one) => one.undeployed?.reason === 'blocked' && own.has(manifestId(one)),
  );
  return merge.problems.filter((problem) => {
    const id = manifestId(problem.object);
    if (problem.code === 'MissingReference') return false;
    if (repeatsUnsetVariables(problem, base)) return problem.object.key.kind === 'ConfigMap' || !own.has(id);
    const holdsBack = blocked.length > 0 && problem.severity === 'error' && problem.blocks !== undefined;
    return !around.has(id) && !holdsBack;
  });
}
