/** Gives the advice that pod-cause.ts adds for an OOMKilled container: which memory limit it has hit, and what to do. */

import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, scalarTextAt, textMember } from '#core/object/value-at.ts';

/** Empty if there is no limit. A pod's spec can have one too, which its containers share. */
function memoryLimitOf(containerOrPodSpec: Json | undefined): string {
  return scalarTextAt(containerOrPodSpec, 'resources', 'limits', 'memory');
}

/** Takes the pod, and not its template, because only the pod has a limit that a LimitRange has added. */
export function memoryAdvice({ spec }: KubeObject, containerName: string): string | undefined {
  const containers = [...itemsAt(spec, 'containers'), ...itemsAt(spec, 'initContainers')];
  const container = containers.find((one) => textMember(one, 'name') === containerName);
  if (container === undefined) return undefined;
  const containerLimit = memoryLimitOf(container);
  if (containerLimit) return `its memory limit is ${containerLimit}, so raise that or use less memory`;
  const podLimit = memoryLimitOf(spec);
  if (podLimit) return `the pod's memory limit is ${podLimit}, so raise that or use less memory`;
  return 'it has no memory limit, so its node ran out of memory; request what it needs in resources.requests.memory';
}
