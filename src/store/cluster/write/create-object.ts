import { FIELD_MANAGER } from '#core/kind/writer.ts';
import { OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { RetriedResponse } from '#store/cluster/http/client.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { WriteResult } from '#store/port.ts';
import { toWriteFailure } from './write-failure.ts';
import { parseWriteResponse } from './written-object.ts';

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

/** Detects an earlier attempt that succeeded but whose response was lost. */
async function findEarlierSuccess(
  session: Session,
  type: ResourceType,
  object: KubeObject,
  answer: RetriedResponse,
): Promise<KubeObject | undefined> {
  const lost = answer.state === 'refused' && answer.reason === 'AlreadyExists' && answer.mayHaveArrived;
  if (!lost) return undefined;
  const { namespace = '', name } = object.metadata;
  const read = await getObject(session, type, { group: type.group, kind: type.kind, namespace, name });
  return read.state === 'found' && isSame(read.object, object) ? read.object : undefined;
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
  if (answer.state === 'ok') return parseWriteResponse(answer.body, type, dryRun === undefined);
  const earlier = await findEarlierSuccess(session, type, object, answer);
  if (earlier !== undefined) return { ok: true, object: earlier };
  return { ok: false, failure: toWriteFailure(answer) };
}
