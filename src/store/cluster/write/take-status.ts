import { FIELD_MANAGER, isMinutehandStatusEntry } from '#core/kind/writer.ts';
import { isObject } from '#core/object/canonical.ts';
import type { KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { WriteResult } from '#store/port.ts';
import { sendPatch } from './patch-object.ts';
import { checkPrecondition, type WriteTarget } from './read-target.ts';
import { patchFailure, toWriteFailure } from './write-failure.ts';
import { parseWriteResponse } from './written-object.ts';

interface TakeOver extends WriteTarget {
  /** Status field names. */
  readonly fields: readonly string[];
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

/** Force-applies the current values, which only adds Minutehand as a co-owner. */
async function addAsCoOwner(
  session: Session,
  live: KubeObject,
  { type, key, fields }: TakeOver,
): Promise<WriteResult> {
  const { namespace, name } = key;
  const { uid, resourceVersion } = live.metadata;
  const status = isObject(live.status) ? live.status : {};
  const existing = fields.flatMap((field) => {
    const value = status[field];
    return value === undefined ? [] : [[field, value] as const];
  });
  const answer = await session.client.send({
    method: 'PATCH',
    path: resourcePath(
      type,
      { namespace, name, subresource: 'status' },
      { fieldManager: FIELD_MANAGER, force: 'true', dryRun: session.dryRun },
    ),
    contentType: 'application/apply-patch+yaml',
    body: JSON.stringify({
      apiVersion: apiVersionOf(type),
      kind: type.kind,
      metadata: { name, ...(namespace === '' ? {} : { namespace }), uid, resourceVersion },
      status: Object.fromEntries(existing),
    }),
  });
  if (answer.state !== 'ok') return { ok: false, failure: toWriteFailure(answer) };
  return parseWriteResponse(answer.body, type);
}

/** Removes the fields from the other managers' entries. */
async function removeOthers(
  session: Session,
  joined: KubeObject,
  resourceVersion: string,
  { type, key, precondition, fields }: TakeOver,
): Promise<WriteResult> {
  const { managedFields = [] } = joined.metadata;
  const value = managedFields.flatMap((entry) => withoutFields(entry, fields) ?? []);
  const operation = { op: 'replace', path: '/metadata/managedFields', value } as const;
  const answer = await sendPatch(
    session,
    { type, key, precondition: { uid: precondition.uid, resourceVersion } },
    [operation],
  );
  if (answer.state !== 'ok') return { ok: false, failure: patchFailure(answer) };
  return parseWriteResponse(answer.body, type);
}

/**
 * Takes sole ownership of status fields. A forced apply transfers only fields whose values differ, so
 * managedFields is patched afterwards. If only the first step succeeds, ticks still treat the schedule as
 * observed.
 */
export async function takeStatusOwnership(session: Session, wanted: TakeOver): Promise<WriteResult> {
  const { type, key } = wanted;
  // Read again, to see managers that were added after the list.
  const read = checkPrecondition(await getObject(session, type, key), wanted);
  if (!read.ok) return read;
  const { resourceVersion } = wanted.precondition;
  const joined = await addAsCoOwner(session, read.object, wanted);
  if (!joined.ok) return joined;
  const version = session.dryRun === undefined ? joined.object.metadata.resourceVersion : resourceVersion;
  return removeOthers(session, joined.object, version ?? resourceVersion, wanted);
}
