import type { ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { readObject } from '#store/cluster/http/read-object.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import type { ReadResult } from '#store/port.ts';

export async function getObject(
  { client }: Session,
  type: ResourceType,
  { namespace, name }: ObjectKey,
): Promise<ReadResult> {
  const answer = await client.send({ method: 'GET', path: resourcePath(type, { namespace, name }) });
  if (answer.state === 'failed') return { state: 'failed', message: answer.message, isOutage: true };
  if (answer.state === 'refused') {
    if (answer.status === 429 || answer.status >= 500)
      return { state: 'failed', message: answer.message, isOutage: true };
    return answer.status === 404 ? { state: 'missing' } : { state: 'failed', message: answer.message };
  }
  const object = readObject(answer.body, type);
  if (object === undefined) return { state: 'failed', message: 'the response is not a Kubernetes object' };
  return { state: 'found', object };
}
