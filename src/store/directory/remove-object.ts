import { keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { formatInstant } from '#core/time/instant.ts';
import type { StateRecord } from './files/state-object.ts';
import { EVENTS_DIRECTORY, objectPath } from './files/state-path.ts';
import { resolveObject } from './resolve.ts';
import { readObjectSources, requireWriter, type Session, writeRecord } from './session.ts';

/** Reads all stored objects except events, which have no owner relations. Skips damaged files. */
export async function readRecords({ reader }: Session): Promise<readonly StateRecord[]> {
  return reader.recordsOf((await reader.kinds()).filter((directory) => directory !== EVENTS_DIRECTORY));
}

export function indexByOwner(dependents: Map<string, ObjectKey[]>, object: KubeObject): void {
  const uid = controllerOf(object)?.uid;
  if (uid === undefined) return;
  const keys = dependents.get(uid);
  if (keys === undefined) dependents.set(uid, [keyOf(object)]);
  else keys.push(keyOf(object));
}

async function dependentsOf(session: Session, owner: KubeObject): Promise<readonly ObjectKey[]> {
  if (session.dependents === undefined) {
    const dependents = new Map<string, ObjectKey[]>();
    for (const { object } of await readRecords(session)) indexByOwner(dependents, object);
    session.dependents = dependents;
  }
  return session.dependents.get(owner.metadata.uid ?? '') ?? [];
}

/** Like the API server, sets deletionTimestamp and increments the generation of an object with finalizers. */
async function markDeleted(session: Session, record: StateRecord): Promise<KubeObject> {
  const { object } = record;
  if (object.metadata.deletionTimestamp !== undefined) return object;
  const { generation } = object.metadata;
  const metadata = {
    ...object.metadata,
    deletionTimestamp: formatInstant(session.now),
    ...(generation === undefined ? {} : { generation: generation + 1 }),
  };
  return writeRecord(session, { ...record, object: { ...object, metadata } });
}

interface Removal {
  /** Visited uids, to stop at ownership cycles. */
  readonly seen: Set<string>;
  readonly removed: KubeObject[];
  readonly isDry: boolean;
}

async function removeDependents(session: Session, owner: KubeObject, removal: Removal): Promise<void> {
  for (const key of await dependentsOf(session, owner)) {
    // An owner in a namespace controls objects of that namespace only.
    if (owner.metadata.namespace !== undefined && owner.metadata.namespace !== key.namespace) continue;
    const found = resolveObject(await readObjectSources(session, key), session.now);
    if (found.state !== 'present' && found.state !== 'hidden') continue;
    if (controllerOf(found.object)?.uid !== owner.metadata.uid) continue;
    await removeTree(session, found, removal);
  }
}

async function removeTree(session: Session, record: StateRecord, removal: Removal): Promise<KubeObject> {
  const { object } = record;
  const uid = object.metadata.uid ?? '';
  if (removal.seen.has(uid)) return object;
  removal.seen.add(uid);
  if ((object.metadata.finalizers ?? []).length > 0)
    return removal.isDry ? object : markDeleted(session, record);
  await removeDependents(session, object, removal);
  if (!removal.isDry) await drop(session, record);
  removal.removed.push(object);
  return object;
}

async function drop(session: Session, { object, origin }: StateRecord): Promise<void> {
  const writer = requireWriter(session);
  const path = objectPath(keyOf(object));
  if (origin === 'manifest' && session.manifests.at(keyOf(object)) !== undefined)
    await writer.writeTombstone(path, object.metadata.uid ?? '');
  await writer.drop([path]);
}

/**
 * Deletes dependents first, so that after a crash the owner remains and the deletion is retried. An object
 * from a manifest gets a tombstone. Returns the object's last state; with finalizers it still exists.
 * @param removed collects each removed object
 */
export async function removeObject(
  session: Session,
  record: StateRecord,
  { removed = [], isDry = false }: { readonly removed?: KubeObject[]; readonly isDry?: boolean } = {},
): Promise<KubeObject> {
  return removeTree(session, record, { seen: new Set(), removed, isDry });
}
