import { FIELD_MANAGER } from '#core/kind/writer.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import type { WriteResult } from '#store/port.ts';
import { toWriteFailure } from './write-failure.ts';
import { parseWriteResponse } from './written-object.ts';

interface MergePatch {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly uid: string;
  readonly patch: JsonObject;
}

/** The uid is immutable, so the server rejects the patch for another object of the same name. */
export async function mergePatch(
  { client, dryRun }: Session,
  { type, key: { namespace, name }, uid, patch }: MergePatch,
): Promise<WriteResult> {
  const metadata = { ...(isObject(patch['metadata']) && patch['metadata']), uid };
  const answer = await client.send({
    method: 'PATCH',
    path: resourcePath(type, { namespace, name }, { fieldManager: FIELD_MANAGER, dryRun }),
    contentType: 'application/merge-patch+json',
    body: JSON.stringify({ ...patch, metadata }),
  });
  return answer.state === 'ok'
    ? parseWriteResponse(answer.body, type)
    : { ok: false, failure: toWriteFailure(answer) };
}
