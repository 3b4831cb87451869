import { FIELD_MANAGER, isMinutehandStatusEntry } from '#core/kind/writer.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import type { RetriedResponse } from '#store/cluster/http/client.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { WriteResult } from '#store/port.ts';
import { checkPrecondition, sendPatch, type WriteTarget } from './patch-object.ts';
import { objectIfApplyIsRedundant, undeclaredFieldsInError, withoutUndeclaredFields } from './undeclared.ts';
import { patchFailure, toWriteResult } from './write-result.ts';

interface StatusWrite extends WriteTarget {
  readonly fields: JsonObject;
  readonly annotations?: Readonly<Record<string, string>> | undefined;
  readonly force?: boolean | undefined;
}

function send({ client, dryRun }: Session, write: StatusWrite): Promise<RetriedResponse> {
  const { type, key, precondition, fields, annotations, force } = write;
  const { namespace, name } = key;
  const metadata = { name, namespace: namespace || undefined, ...precondition, annotations };
  const query = { fieldManager: FIELD_MANAGER, force: String(force === true), dryRun };
  return client.send({
    method: 'PATCH',
    path: resourcePath(type, { namespace, name, subresource: 'status' }, query),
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
    if (answer.state === 'ok') return toWriteResult(answer, type);
    for (const path of undeclaredFieldsInError(answer)) session.noteUndeclared(type, path);
    fields = withoutUndeclaredFields(session, type, wanted.fields);
    if (!sameValue(fields, write.fields)) continue;
    const earlier = await findEarlierSuccess(session, write, answer);
    return earlier === undefined ? toWriteResult(answer, type) : { ok: true, object: earlier };
  }
}

/** Removes the fields from a managedFields entry. Returns undefined if none remain. */
function withoutFields(entry: ManagedFieldsEntry, fields: readonly string[]): ManagedFieldsEntry | undefined {
  const { fieldsV1 } = entry;
  const marks = fieldsV1?.['f:status'];
  if (fieldsV1 === undefined || !isObject(marks) || isMinutehandStatusEntry(entry)) return entry;
  const kept = Object.entries(marks).filter(
    ([mark]) => mark !== '.' && !fields.some((field) => mark === `f:${field}`),
  );
  const { 'f:status': _status, ...others } = fieldsV1;
  const left = kept.length === 0 ? others : { ...others, 'f:status': Object.fromEntries(kept) };
  return Object.keys(left).length === 0 ? undefined : { ...entry, fieldsV1: left };
}

/**
 * Takes sole ownership of status fields. A forced apply transfers only fields whose values differ, so
 * managedFields is patched afterwards. If only the first step succeeds, ticks still treat the schedule as
 * observed.
 */
export async function takeStatusOwnership(
  session: Session,
  target: WriteTarget,
  fields: readonly string[],
): Promise<WriteResult> {
  const { type, key, precondition } = target;
  // Read again, to see managers that were added after the list.
  const read = checkPrecondition(await getObject(session, type, key), target);
  if (!read.ok) return read;

  // Force-apply the current values, which only adds Minutehand as a co-owner.
  const status = isObject(read.object.status) ? read.object.status : {};
  const current = Object.fromEntries(Object.entries(status).filter(([field]) => fields.includes(field)));
  const joined = toWriteResult(await send(session, { ...target, fields: current, force: true }), type);
  if (!joined.ok) return joined;

  // Remove the fields from the other managers' entries. A dry run has left the version as it was.
  const { managedFields = [], resourceVersion = precondition.resourceVersion } = joined.object.metadata;
  const after = session.dryRun ? target : { ...target, precondition: { ...precondition, resourceVersion } };
  const value = managedFields.flatMap((entry) => withoutFields(entry, fields) ?? []);
  const answer = await sendPatch(session, after, [{ op: 'replace', path: '/metadata/managedFields', value }]);
  return answer.state === 'ok' ? toWriteResult(answer, type) : patchFailure(answer);
}
