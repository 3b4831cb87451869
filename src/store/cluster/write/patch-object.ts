import { FIELD_MANAGER } from '#core/kind/writer.ts';
import type { Precondition } from '#core/model/change.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { RetriedResponse } from '#store/cluster/http/client.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { ReadResult, WriteResult } from '#store/port.ts';
import { failedWrite, patchFailure, toWriteResult } from './write-result.ts';

/** The object and version that a write targets. */
export interface WriteTarget {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly precondition: Precondition;
}

/** Returns the object if it matches the precondition. */
export function checkPrecondition(read: ReadResult, { key, precondition }: WriteTarget): WriteResult {
  const what = `${key.kind} ${key.name}`;
  if (read.state === 'failed') return failedWrite('transient', read.message);
  if (read.state === 'missing') return failedWrite('gone', `${what} no longer exists`);
  const { uid, resourceVersion } = read.object.metadata;
  const isTarget = uid === precondition.uid && resourceVersion === precondition.resourceVersion;
  return isTarget
    ? { ok: true, object: read.object }
    : failedWrite('conflict', `${what} changed since it was read`);
}

/** Returns the target version from the list cache, or else from the server. */
export async function readWriteTarget(session: Session, target: WriteTarget): Promise<WriteResult> {
  const { type, key, precondition } = target;
  const seen = session.lastSeen(type, key);
  const isSeen = seen?.metadata.resourceVersion === precondition.resourceVersion;
  const read: ReadResult = isSeen ? { state: 'found', object: seen } : await getObject(session, type, key);
  return checkPrecondition(read, target);
}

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
  return client.send({
    method: 'PATCH',
    path: resourcePath(type, key, { fieldManager: FIELD_MANAGER, dryRun }),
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
  if (answer.state === 'ok') return toWriteResult(answer, type);
  // An earlier attempt may have succeeded without a response.
  const again = answer.mayHaveArrived ? await getObject(session, type, key) : undefined;
  if (again?.state === 'found' && again.object.metadata.uid === precondition.uid && isApplied(again.object))
    return { ok: true, object: again.object };
  return patchFailure(answer);
}

/** The uid is immutable, so the server rejects the patch for another object of the same name. */
export async function mergePatch(
  { client, dryRun }: Session,
  { type, key }: Omit<WriteTarget, 'precondition'>,
  uid: string,
  patch: JsonObject,
): Promise<WriteResult> {
  const metadata = { ...(isObject(patch['metadata']) && patch['metadata']), uid };
  const answer = await client.send({
    method: 'PATCH',
    path: resourcePath(type, key, { fieldManager: FIELD_MANAGER, dryRun }),
    contentType: 'application/merge-patch+json',
    body: JSON.stringify({ ...patch, metadata }),
  });
  return toWriteResult(answer, type);
}
