import type { ResourceType } from '#core/object/resource.ts';
import { readObject } from '#store/cluster/http/read-object.ts';
import type { WriteResult } from '#store/port.ts';

export function parseWriteResponse(body: unknown, type: ResourceType, isStored = true): WriteResult {
  const object = readObject(body, type, isStored);
  return object === undefined
    ? { ok: false, failure: { kind: 'transient', message: 'the response is not a Kubernetes object' } }
    : { ok: true, object };
}
