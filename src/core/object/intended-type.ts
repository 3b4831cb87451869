import { nearestName } from '#core/text/nearest-name.ts';
import type { ResourceType } from './resource.ts';

/** Whether the kind is written as a resource name, such as `cronjob`, `CronJobs` or `cj`. */
function isFormOf(kind: string, { plural, singular, shortNames }: ResourceType): boolean {
  return [plural, singular, ...shortNames].includes(kind.toLowerCase());
}

function closestKind(kind: string, types: readonly ResourceType[]): ResourceType | undefined {
  const form = types.find((type) => isFormOf(kind, type));
  if (form !== undefined) return form;
  const nearest = nearestName(
    kind,
    types.map((type) => type.kind),
  );
  return types.find((type) => type.kind === nearest);
}

/** Whether `group` is probably a typo of `known`. A group without a dot cannot belong to a custom resource. */
function isTypoOf(group: string, known: string): boolean {
  if (!group.includes('.') || group === `${known}.k8s.io`) return true;
  return nearestName(group, [known]) !== undefined;
}

/** A kind of the batch API under the `apiVersion` of an operator, unless the group imitates that API. */
function misplacedBatchType(
  kind: string,
  group: string,
  types: readonly ResourceType[],
): ResourceType | undefined {
  if (group.includes('batch')) return undefined;
  return types.find((type) => type.group === 'batch' && type.kind === kind);
}

/** The known type that the kind and group were probably meant to be. */
export function guessIntendedType(
  kind: string,
  group: string,
  types: readonly ResourceType[],
): ResourceType | undefined {
  // The core group has many unrelated kinds with similar names.
  const inGroup = group === '' ? [] : types.filter((type) => type.group === group);
  if (inGroup.length > 0) return closestKind(kind, inGroup) ?? misplacedBatchType(kind, group, types);
  return types.find((type) => isFormOf(kind, type) && isTypoOf(group, type.group));
}
