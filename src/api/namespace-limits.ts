import type { Live } from '#core/kind/driver.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import { textMembers } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { itemsAt, memberAt, valueAt } from '#core/object/value-at.ts';
import { exceedsQuantity } from './quantity.ts';

const QUOTA = resourceType('', 'v1', 'ResourceQuota', 'resourcequotas');
const LIMIT_RANGE = resourceType('', 'v1', 'LimitRange', 'limitranges');

/** The limits that apply to every pod, under the names that a quota uses. */
function maximaOf({ kind, spec }: KubeObject): readonly (readonly [string, string])[] {
  if (kind === QUOTA.kind)
    return memberAt(spec, 'scopes') || memberAt(spec, 'scopeSelector')
      ? []
      : Object.entries(textMembers(memberAt(spec, 'hard')));
  return itemsAt(spec, 'limits')
    .flatMap((one) => Object.entries(textMembers(memberAt(one, 'max'))))
    .map(([name, value]) => [`limits.${name}`, value]);
}

/** Describes a quota or LimitRange that rejects a Job with these containers, even if nothing else runs. */
export function exceededLimit(
  containers: readonly Json[],
  namespace: string,
  { labelled }: Live,
): string | undefined {
  const demandsOf = (name: string): readonly (Json | undefined)[] =>
    ['pods', 'count/pods', 'count/jobs.batch'].includes(name)
      ? [1]
      : containers.map((one) =>
          valueAt(one, ['resources', ...(name.includes('.') ? name.split('.') : ['requests', name])]),
        );
  const lists = [QUOTA, LIMIT_RANGE].map((type) => labelled({ type, namespace, labels: {} }));
  for (const object of lists.flatMap(objectsIfRead))
    for (const [name, maximum] of maximaOf(object)) {
      const excess = demandsOf(name).find((demand) => exceedsQuantity(demand, maximum));
      if (excess)
        return `its Job needs ${name}=${excess}, but ${object.kind} ${object.metadata.name} allows ${maximum}`;
    }
  return undefined;
}
