import { FIELD_MANAGER } from '#core/kind/writer.ts';
import type { Precondition } from '#core/model/change.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject, ObjectKey } from '#core/object/object.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import type { RetriedResponse } from '#store/cluster/http/client.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { WriteResult } from '#store/port.ts';
import { objectIfApplyIsRedundant, undeclaredFieldsInError, withoutUndeclaredFields } from './undeclared.ts';
import { toWriteFailure } from './write-failure.ts';
import { parseWriteResponse } from './written-object.ts';

interface StatusWrite {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly precondition: Precondition;
  readonly fields: JsonObject;
  readonly annotations?: Readonly<Record<string, string>> | undefined;
  readonly force?: boolean | undefined;
}

function send({ client, dryRun }: Session, write: StatusWrite): Promise<RetriedResponse> {
  const { type, key, precondition, fields, annotations, force } = write;
  const { namespace, name } = key;
  const metadata = {
    name,
    ...(namespace === '' ? {} : { namespace }),
    ...precondition,
    ...(annotations === undefined ? {} : { annotations }),
  };
  return client.send({
    method: 'PATCH',
    path: resourcePath(
      type,
      { namespace, name, subresource: 'status' },
      { fieldManager: FIELD_MANAGER, force: String(force === true), dryRun },
    ),
    contentType: 'application/apply-patch+yaml',
    body: JSON.stringify({ apiVersion: apiVersionOf(type), kind: type.kind, metadata, status: fields }),
  });
}

/** Detects an earlier attempt that succeeded but whose response was lost. */
async function findEarlierSuccess(
  session: Session,
  { type, key, precondition, fields }: StatusWrite,
  answer: RetriedResponse,
): Promise<KubeObject | undefined> {
  const lost = answer.state === 'refused' && answer.status === 409 && answer.mayHaveArrived;
  if (!lost) return undefined;
  const read = await getObject(session, type, key);
  if (read.state !== 'found' || read.object.metadata.uid !== precondition.uid) return undefined;
  const status = isObject(read.object.status) ? read.object.status : {};
  const isStored = Object.keys(fields).every((field) => sameValue(status[field], fields[field]));
  return isStored ? read.object : undefined;
}

/**
 * Applies all owned status fields, with uid and resourceVersion preconditions. Fields that the CRD lacks are
 * dropped and reported once.
 */
export async function applyStatus(session: Session, wanted: StatusWrite): Promise<WriteResult> {
  const { type, key } = wanted;
  const existing = await objectIfApplyIsRedundant(session, type, key, wanted.fields);
  if (existing !== undefined) return { ok: true, object: existing };
  let fields = withoutUndeclaredFields(session, type, wanted.fields);
  // Each attempt drops the fields that the previous one was rejected for.
  for (;;) {
    const write = { ...wanted, fields };
    const answer = await send(session, write);
    if (answer.state === 'ok') return parseWriteResponse(answer.body, type);
    for (const path of undeclaredFieldsInError(answer)) session.noteUndeclared(type, path);
    fields = withoutUndeclaredFields(session, type, wanted.fields);
    if (!sameValue(fields, write.fields)) continue;
    const earlier = await findEarlierSuccess(session, write, answer);
    if (earlier !== undefined) return { ok: true, object: earlier };
    return { ok: false, failure: toWriteFailure(answer) };
  }
}
