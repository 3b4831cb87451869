/** Finds a `nodeSelector` that no node has, in a cluster where no node can appear by itself. */

import type { Live } from '#core/kind/driver.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { memberAt, textAt, textMembers } from '#core/object/value-at.ts';
import type { StartProblem } from '#core/run/start-problem.ts';

const NODE = resourceType('', 'v1', 'Node', 'nodes', { namespaced: false });
/** Many charts set this by default, and it would select every node. */
const OS_LABEL = 'kubernetes.io/os';
/** These distributions set a provider ID without a cloud. */
const OWN_PROVIDER = /^(?:k3s|rke2|kind):/;

/** An autoscaler needs a provider, and can start a pool that has no node at present. */
function hasProvider({ spec }: KubeObject): boolean {
  const id = textAt(spec, 'providerID');
  return Boolean(id) && !OWN_PROVIDER.test(id ?? '');
}

export function nodeProblems(pod: Json | undefined, live: Live): readonly StartProblem[] {
  const labels = textMembers(memberAt(pod, 'nodeSelector'));
  if (Object.keys(labels).every((key) => key === OS_LABEL)) return [];
  const matching = live.labelled({ type: NODE, namespace: '', labels });
  if (matching.state !== 'read' || matching.objects.length > 0) return [];
  const all = objectsIfRead(live.labelled({ type: NODE, namespace: '', labels: {} }));
  if (all.length === 0 || all.some(hasProvider)) return [];
  const selector = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  const what = `no node matches its pod's nodeSelector ${selector.join(',')}`;
  return [{ effect: 'fails', what, fix: 'label a node, or correct the selector' }];
}
