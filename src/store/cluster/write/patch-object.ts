import { FIELD_MANAGER } from '#core/kind/writer.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { RetriedResponse } from '#store/cluster/http/client.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { WriteResult } from '#store/port.ts';
import type { WriteTarget } from './read-target.ts';
import { patchFailure } from './write-failure.ts';
import { parseWriteResponse } from './written-object.ts';

/** RFC 6902. */
export interface PatchOperation {
  readonly op: 'add' | 'replace' | 'remove';
  readonly path: string;
  readonly value?: unknown;
}

/** Sends a JSON Patch that first tests uid and resourceVersion. */
export function sendPatch(
  { client, dryRun }: Session,
  { type, key, precondition }: WriteTarget,
  operations: readonly PatchOperation[],
): Promise<RetriedResponse> {
  const { namespace, name } = key;
  return client.send({
    method: 'PATCH',
    path: resourcePath(type, { namespace, name }, { fieldManager: FIELD_MANAGER, dryRun }),
    contentType: 'application/json-patch+json',
    body: JSON.stringify([
      { op: 'test', path: '/metadata/uid', value: precondition.uid },
      { op: 'test', path: '/metadata/resourceVersion', value: precondition.resourceVersion },
      ...operations,
    ]),
  });
}

/**
 * Sends the patch and interprets the response.
 * @param isApplied whether an object already has the patch's effect
 */
export async function patchObject(
  session: Session,
  target: WriteTarget,
  operations: readonly PatchOperation[],
  isApplied: (live: KubeObject) => boolean,
): Promise<WriteResult> {
  const { type, key, precondition } = target;
  const answer = await sendPatch(session, target, operations);
  if (answer.state === 'ok') return parseWriteResponse(answer.body, type);
  // An earlier attempt may have succeeded without a response.
  const again = answer.mayHaveArrived ? await getObject(session, type, key) : undefined;
  if (again?.state === 'found' && again.object.metadata.uid === precondition.uid && isApplied(again.object))
    return { ok: true, object: again.object };
  return { ok: false, failure: patchFailure(answer) };
}
