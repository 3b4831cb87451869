import { isObject, sameValue } from '#core/object/canonical.ts';
import type { KubeObject, Metadata } from '#core/object/object.ts';
import { type Answer, conflict, invalid, MODIFIED, RequestRejected } from '#test/fakes/api-server/answer.ts';
import { checkFields, objectOf } from '#test/fakes/api-server/body.ts';
import { recordUpdate, stampEntries, withEntries } from '#test/fakes/api-server/managed-fields.ts';
import {
  admit,
  findObject,
  hasStatusSubresource,
  isBuiltIn,
  type ParsedRequest,
  type ServerState,
} from '#test/fakes/api-server/scene.ts';
import { removeTree, save } from '#test/fakes/memory-world.ts';

function statusOf({ status }: KubeObject): Partial<KubeObject> {
  return status === undefined ? {} : { status };
}

/** The part of the sent object that this endpoint accepts. */
function reachable({ kind, onStatus }: ParsedRequest, before: KubeObject, sent: KubeObject): KubeObject {
  const { status: _status, ...rest } = sent;
  if (!onStatus) return hasStatusSubresource(kind) ? { ...rest, ...statusOf(before) } : sent;
  if (!isBuiltIn(kind.type)) return { ...withoutStatus(before), ...statusOf(sent) };
  const spec = before.spec === undefined ? {} : { spec: before.spec };
  return { ...rest, ...spec, ...statusOf(sent) };
}

function withoutStatus({ status: _status, ...rest }: KubeObject): KubeObject {
  return rest;
}

function present<T extends object>(value: T | undefined): boolean {
  return value !== undefined && Object.keys(value).length > 0;
}

/** Drops empty metadata maps and lists, and keeps the fields that only the server sets. */
function settledMetadata(before: Metadata, sent: Metadata, generation: number): Metadata {
  const { labels, annotations, ownerReferences, finalizers } = sent;
  const { managedFields, name, namespace, uid, creationTimestamp, deletionTimestamp } = before;
  const all = { name, namespace, uid, generation, creationTimestamp, deletionTimestamp, managedFields };
  const own = { labels, annotations, ownerReferences, finalizers };
  const kept = [
    ...Object.entries(all).filter(([, value]) => value !== undefined),
    ...Object.entries(own).filter(([, value]) => present(value)),
  ];
  return { ...Object.fromEntries(kept), name };
}

/** The fields that determine the generation: all except metadata and a status subresource. */
function wantedPart({ kind }: ParsedRequest, object: KubeObject): unknown {
  const { metadata: _metadata, ...rest } = object;
  return hasStatusSubresource(kind) ? withoutStatus({ ...rest, metadata: { name: '' } }) : rest;
}

function checkIdentity({ kind: { type } }: ParsedRequest, before: KubeObject, sent: KubeObject): void {
  const { name, uid, resourceVersion } = before.metadata;
  const { resourceVersion: version = '', uid: sentUid = '' } = sent.metadata;
  if (version !== '' && version !== resourceVersion)
    throw new RequestRejected(conflict(type, name, MODIFIED));
  if (sentUid !== '' && sentUid !== uid) {
    const problem = `Invalid value: "${sentUid}": field is immutable`;
    throw new RequestRejected(invalid(type, name, 'metadata.uid', problem));
  }
}

/** A single empty entry clears all managedFields. */
function clearsEntries({ metadata: { managedFields } }: KubeObject): boolean {
  return sameValue(managedFields, [{}]);
}

/** Stores the result of an Update. `sent` is the whole desired object. A no-op keeps the resourceVersion. */
export function commitUpdate(
  scene: ServerState,
  call: ParsedRequest,
  before: KubeObject,
  sent: KubeObject,
): Answer {
  // The status endpoint of a custom resource ignores all sent metadata except the resourceVersion.
  const identity =
    call.onStatus && !isBuiltIn(call.kind.type)
      ? { ...sent, metadata: { ...sent.metadata, uid: before.metadata.uid ?? '' } }
      : sent;
  checkIdentity(call, before, identity);
  const { object: known, warnings } = checkFields(call, reachable(call, before, sent));
  const isNew = !sameValue(wantedPart(call, before), wantedPart(call, known));
  const generation = (before.metadata.generation ?? 0) + (isNew ? 1 : 0);
  const metadata = settledMetadata(before.metadata, known.metadata, generation);
  const after: KubeObject = { ...known, metadata };
  const { resourceVersion: _version, ...unversioned } = before.metadata;
  if (clearsEntries(sent)) {
    admit(scene, call, after);
    return { code: 200, body: save(scene.world, withEntries(after, [])), warnings };
  }
  if (sameValue({ ...before, metadata: unversioned }, after)) return { code: 200, body: before, warnings };
  admit(scene, call, after);
  const hand = { manager: call.manager, ...(call.onStatus ? { subresource: 'status' as const } : {}) };
  const { managedFields = [] } = before.metadata;
  const recorded = stampEntries(managedFields, recordUpdate(before, after, hand), scene.world.now);
  if (recorded.metadata.deletionTimestamp !== undefined && !present(recorded.metadata.finalizers)) {
    removeTree(scene.world, recorded);
    return { code: 200, body: recorded, warnings };
  }
  return { code: 200, body: save(scene.world, recorded), warnings };
}

/** Handles PUT. */
export function replaceObject(scene: ServerState, call: ParsedRequest): Answer {
  const before = findObject(scene, call);
  const { metadata, ...rest } = objectOf(call);
  const { type } = call.kind;
  if ((metadata.resourceVersion ?? '') === '' && !isBuiltIn(type)) {
    const problem = 'Invalid value: 0: must be specified for an update';
    const byPlural = { ...type, kind: type.plural };
    throw new RequestRejected(invalid(byPlural, metadata.name, 'metadata.resourceVersion', problem));
  }
  return commitUpdate(scene, call, before, withEntries({ ...rest, metadata }, []));
}

/** Applies a JSON Merge Patch (RFC 7386). */
export function mergePatched(target: unknown, patch: unknown): unknown {
  if (!isObject(patch)) return patch;
  const entries = new Map<string, unknown>(isObject(target) ? Object.entries(target) : []);
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) entries.delete(name);
    else entries.set(name, mergePatched(entries.get(name), value));
  }
  return Object.fromEntries(entries);
}
