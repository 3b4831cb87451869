/** Names the memory limit of a container that was killed for memory. */

import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, scalarTextAt, textMember } from '#core/object/value-at.ts';

function memoryLimitOf(holder: Json | undefined): string {
  return scalarTextAt(holder, 'resources', 'limits', 'memory');
}

/** Takes the pod, and not its template, because only the pod has a limit that a LimitRange has added. */
export function memoryAdvice({ spec }: KubeObject, name: string): string | undefined {
  const containers = [...itemsAt(spec, 'containers'), ...itemsAt(spec, 'initContainers')];
  const container = containers.find((one) => textMember(one, 'name') === name);
  if (container === undefined) return undefined;
  const own = memoryLimitOf(container);
  if (own) return `its memory limit is ${own}, so raise that or use less memory`;
  const shared = memoryLimitOf(spec);
  if (shared) return `the pod's memory limit is ${shared}, so raise that or use less memory`;
  return 'it has no memory limit, so its node ran out of memory; request what it needs in resources.requests.memory';
}
