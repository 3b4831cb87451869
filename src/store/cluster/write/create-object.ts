import { FIELD_MANAGER } from '#core/kind/writer.ts';
import { OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { WriteResult } from '#store/port.ts';
import { toWriteResult } from './write-result.ts';

const MARKS = [SLOT_ANNOTATION, OWNER_UID_ANNOTATION];

/** Omits server-assigned fields, some of which are rejected on create. */
function bodyOf(object: KubeObject): string {
  const { name, namespace, labels, annotations, ownerReferences, finalizers } = object.metadata;
  const metadata = { name, namespace, labels, annotations, ownerReferences, finalizers };
  return JSON.stringify({ ...object, metadata });
}

/** Whether `live` contains everything in `sent`. The server may add defaults. */
function holds(live: unknown, sent: unknown): boolean {
  if (Array.isArray(sent))
    return (
      Array.isArray(live) &&
      live.length === sent.length &&
      sent.every((item, index) => holds(live[index], item))
    );
  if (!isObject(sent)) return sameValue(live, sent);
  return isObject(live) && Object.keys(sent).every((key) => holds(live[key], sent[key]));
}

/**
 * Whether the live object is the one that was sent. The spec is compared too, because runs of one slot share their
 * annotations.
 */
function isSame(live: KubeObject, wanted: KubeObject): boolean {
  const marks = wanted.metadata.annotations;
  return (
    live.metadata.deletionTimestamp === undefined &&
    marks?.[OWNER_UID_ANNOTATION] !== undefined &&
    MARKS.every((mark) => live.metadata.annotations?.[mark] === marks[mark]) &&
    holds(live.spec, wanted.spec)
  );
}

/** Uses POST, so an existing object is never modified. */
export async function createObject(
  session: Session,
  type: ResourceType,
  object: KubeObject,
): Promise<WriteResult> {
  const { client, dryRun, fieldValidation } = session;
  const namespace = type.namespaced ? object.metadata.namespace || 'default' : '';
  const query = { fieldManager: FIELD_MANAGER, fieldValidation, dryRun };
  const path = resourcePath(type, { namespace }, query);
  const answer = await client.send({ method: 'POST', path, body: bodyOf(object) });
  // An earlier attempt may have succeeded without a response.
  if (answer.state === 'refused' && answer.reason === 'AlreadyExists' && answer.mayHaveArrived) {
    const read = await getObject(session, type, keyOf(object));
    if (read.state === 'found' && isSame(read.object, object)) return { ok: true, object: read.object };
  }
  return toWriteResult(answer, type, dryRun === undefined);
}
