import type { KubeObject } from './object.ts';
import { memberAt, valueAt } from './value-at.ts';

export function firstOrdinal({ spec }: KubeObject): number {
  return Number(valueAt(spec, ['ordinals', 'start'])) || 0;
}

/**
 * Returns the pod names of a StatefulSet. One that is scaled to zero keeps its claims, so it counts as one replica.
 * @param limit guards against a mistyped `replicas`
 */
export function podNamesOf(statefulSet: KubeObject, limit = 1000): readonly string[] {
  const replicas = Number(memberAt(statefulSet.spec, 'replicas')) || 1;
  const count = Math.min(Math.max(replicas, 1), limit);
  const first = firstOrdinal(statefulSet);
  return Array.from({ length: count }, (_, index) => `${statefulSet.metadata.name}-${first + index}`);
}
