import type { UnreadableObject } from '#core/model/observed.ts';
import { compareKeys, keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Listing } from '#store/port.ts';
import { declaredUid } from './admit.ts';
import { StoreFailure } from './files/file-error.ts';
import { type KindEntries, type ObjectEntry, readKindEntries } from './files/read-entries.ts';
import { serializeState } from './files/state-object.ts';
import { kindDirectory } from './files/state-path.ts';
import { isRecordedField, positionInStateFile } from './files/state-place.ts';
import {
  type Incomplete,
  isSafeToSkip,
  markInvalid,
  reportDamagedFile,
  reportUnreadableDirectory,
} from './incomplete.ts';
import { hasTombstone, isInterruptedDeletion, type ResolvedObject, resolveObject } from './resolve.ts';
import { displayPath, type Session } from './session.ts';

interface Present {
  readonly entry: ObjectEntry;
  readonly found: Extract<ResolvedObject, { state: 'present' }>;
}

/** Builds the object from its manifest alone, with the default namespace applied. */
function declaredOnly({ source, known }: ObjectEntry, reason: string): readonly UnreadableObject[] {
  if (source === undefined || known.declared === undefined || !isSafeToSkip(known)) return [];
  const { object } = source;
  const { namespace } = known.declared.key;
  const metadata = namespace === '' ? object.metadata : { ...object.metadata, namespace };
  return [{ source: { ...source, object: { ...object, metadata } }, reason }];
}

/** Whether a dry run of --prune selected the object. */
function isOrphan({ orphans }: Session, object: KubeObject): boolean {
  return orphans.size > 0 && orphans.has(keyId(keyOf(object)));
}

function classifyEntries(session: Session, type: ResourceType, { entries, unread }: KindEntries) {
  const present: Present[] = [];
  // Objects that have stored state but no longer have a manifest.
  const gone: ObjectKey[] = [];
  const incomplete: Incomplete = new Map();
  const unreadable: UnreadableObject[] = [];
  for (const directory of unread) reportUnreadableDirectory(session, type, directory, incomplete);
  for (const entry of entries) {
    const found = resolveObject(entry.known, session.now);
    if (found.state === 'present' && !isOrphan(session, found.object)) present.push({ entry, found });
    if (found.state === 'hidden') gone.push(keyOf(found.object));
    if (found.state !== 'damaged') continue;
    reportDamagedFile(session, type, entry, found, incomplete);
    unreadable.push(...declaredOnly(entry, `its state file cannot be used: ${found.reason}`));
  }
  markInvalid(session, type, incomplete);
  return { present, gone, incomplete, unreadable };
}

/** Records manifest changes and completes deletions that a crash interrupted. */
async function recordChanges(
  session: Session,
  entries: readonly ObjectEntry[],
  present: readonly Present[],
): Promise<ReadonlyMap<string, KubeObject | undefined>> {
  const { writer } = session;
  if (writer === undefined) return new Map();
  const pending = present.filter(({ found }) => found.pending);
  const leftovers = entries.filter((entry) => isInterruptedDeletion(entry.known)).map((entry) => entry.path);
  const isObsolete = ({ known }: ObjectEntry): boolean =>
    known.tombstone !== undefined &&
    !hasTombstone(known) &&
    (known.declared !== undefined || session.complete);
  const obsolete = entries.filter(isObsolete).map((entry) => entry.path);
  await writer.drop(leftovers);
  await writer.removeTombstones(obsolete);
  const written = await writer.put(pending.map(({ found }) => found));
  return new Map(pending.map(({ entry }, index) => [entry.path, written[index]]));
}

/** Locates each field in the manifest (spec, labels) or in the state file (recorded fields). */
function placesOf(
  session: Session,
  { entry, found }: Present,
  written: KubeObject | undefined,
): SourcedObject['placeOf'] {
  const { stored } = entry.known;
  const declared = entry.source?.placeOf;
  if (stored.state !== 'stored' || !found.recorded) return declared;
  const { record } = stored;
  const file = displayPath(session, entry.path);
  const text = (): string =>
    written === undefined ? stored.text : serializeState({ ...found, object: written });
  if (found.origin === 'store') return (path) => positionInStateFile(file, text(), path);
  if (declared === undefined) return undefined;
  return (path) =>
    isRecordedField({ ...record, annotated: found.annotated }, path)
      ? positionInStateFile(file, text(), path)
      : declared(path);
}

function toSourced(session: Session, present: Present, written: KubeObject | undefined): SourcedObject {
  const manifest = present.entry.known.declared?.manifest;
  const isUndated = manifest !== undefined && manifest.metadata.creationTimestamp === undefined;
  const placeOf = placesOf(session, present, written);
  return {
    object: written ?? present.found.object,
    ...(placeOf === undefined ? {} : { placeOf }),
    ...(written === undefined && isProvisional(session, present) ? { provisional: true } : {}),
    ...(isUndated ? { assumedCreation: true } : {}),
  };
}

/** Whether the object's uid will change when it is first stored. */
function isProvisional({ place }: Session, { entry, found }: Present): boolean {
  const { declared } = entry.known;
  if (declared === undefined || found.recorded) return false;
  const { manifest, key } = declared;
  return place === undefined ? manifest.metadata.uid === undefined : declaredUid(manifest, key) === undefined;
}

/**
 * Lists a kind in sorted order and names the incomplete namespaces. A prepared store first records manifest
 * changes.
 */
export async function listKind(session: Session, type: ResourceType): Promise<Listing> {
  session.listed.set(kindDirectory(type.group, type.kind), type);
  if (session.openError !== undefined) return { state: 'unreadable', reason: session.openError.what };
  try {
    const read = await readKindEntries(session, type);
    const { present, gone, incomplete, unreadable } = classifyEntries(session, type, read);
    session.gone.set(kindDirectory(type.group, type.kind), gone);
    const written = await session.inTurn(() => recordChanges(session, read.entries, present));
    const objects = present.map((item) => toSourced(session, item, written.get(item.entry.path)));
    objects.sort((a, b) => compareKeys(keyOf(a.object), keyOf(b.object)));
    return {
      state: 'read',
      objects,
      ...(incomplete.size === 0 ? {} : { incomplete }),
      ...(unreadable.length === 0 ? {} : { unreadable }),
    };
  } catch (error) {
    if (error instanceof StoreFailure) return { state: 'unreadable', reason: error.message };
    throw error;
  }
}
