import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyText } from '#core/object/key.ts';
import type { ObjectKey, UnusableObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { declaredUid } from '#store/directory/admit.ts';
import type { ObjectSources } from '#store/directory/resolve.ts';
import { StoreFailure } from './files/file-error.ts';
import type { ObjectEntry, UnreadableDirectory } from './files/read-entries.ts';
import type { DamagedFile } from './files/state-object.ts';
import { directoryOf, EVENTS_DIRECTORY, namespaceOfDirectory } from './files/state-path.ts';
import { absolutePath, displayPath, type Session } from './session.ts';

const BACKUP = 'Restore the file from a backup.';

const NO_UID =
  `${BACKUP} Without one, stop or delete the unfinished runs of the object before you remove the file: removing it ` +
  'discards the uid, so the schedule no longer recognises those runs and may start a concurrent one.';
const OWN_UID =
  `${BACKUP} Without one, check its runs before you remove the file: the uid in the manifest keeps them ` +
  'linked to it, but the recorded status is lost, and a slot whose run is gone may be run again.';
const RUN =
  `${BACKUP} Without one, make sure that the run has ended before you remove the file: removing it makes the run unknown, ` +
  'so it no longer blocks other runs, and its slot may be run again if it was not recorded.';
const NO_MANIFEST =
  `${RUN} If the file belongs to a schedule whose manifest was removed, its unfinished ` +
  'runs lose their owner.';
const EVENT_ONLY = `${BACKUP} Without one, remove the file: only this event is lost.`;

/**
 * A manifest object without a controller is a schedule or a referent and can be skipped on its own. Any other
 * object may be a run, and overlooking a run could start it twice.
 */
export function isSafeToSkip(known: ObjectSources): boolean {
  return known.declared !== undefined && controllerOf(known.declared.manifest) === undefined;
}

/** Explains how to repair a damaged state file and what removing it would lose. */
function damageAdvice(path: string, known: ObjectSources): string {
  if (path.startsWith(`${EVENTS_DIRECTORY}/`)) return EVENT_ONLY;
  if (known.declared === undefined) return NO_MANIFEST;
  if (!isSafeToSkip(known)) return RUN;
  return declaredUid(known.declared.manifest, known.declared.key) === undefined ? NO_UID : OWN_UID;
}

/** Namespaces with an unreadable object, each with the first reason. */
export type Incomplete = Map<string, string>;

function note(incomplete: Incomplete, namespace: string, reason: string): void {
  if (!incomplete.has(namespace)) incomplete.set(namespace, reason);
}

export function damageText(session: Session, path: string, found: DamagedFile): string {
  return `The state file ${absolutePath(session, found.file ?? path)} cannot be used: ${found.reason}.`;
}

function damageDiagnostic(session: Session, { path, known }: ObjectEntry, found: DamagedFile): Diagnostic {
  const key = known.declared?.key;
  const isEvent = path.startsWith(`${EVENTS_DIRECTORY}/`);
  return {
    code: 'StateDamaged',
    severity: isEvent ? 'warning' : 'error',
    ...(key === undefined ? {} : { object: key }),
    ...(found.isText && { place: { file: displayPath(session, path), line: 1, column: 1 } }),
    what: damageText(session, path, found),
    why: `the stored state of ${key === undefined ? 'the object' : keyText(key)} is unknown, so nothing is done ${isSafeToSkip(known) ? 'for it' : 'that depends on it'}`,
    fix: damageAdvice(path, known),
  };
}

function namespaceOf(type: ResourceType, path: string): string | undefined {
  const namespace = namespaceOfDirectory(directoryOf(path));
  return type.namespaced === (namespace !== '') ? namespace : undefined;
}

/**
 * Reports a damaged file. A schedule's file affects only that schedule; any other file marks its namespace
 * incomplete.
 * @throws StoreFailure if the namespace is unknown, which makes the whole kind unreadable
 */
export function reportDamagedFile(
  session: Session,
  type: ResourceType,
  entry: ObjectEntry,
  found: DamagedFile,
  incomplete: Incomplete,
): void {
  const { path, known } = entry;
  if (!isSafeToSkip(known)) {
    const failure = new StoreFailure(
      'transient',
      damageText(session, path, found),
      damageAdvice(path, known),
    );
    const namespace = known.declared?.key.namespace ?? namespaceOf(type, path);
    if (namespace === undefined) throw failure;
    // Only the diagnostic includes the advice.
    note(incomplete, namespace, failure.what);
    // A misplaced file also leaves its object's own namespace incomplete.
    if (found.holds !== undefined) note(incomplete, found.holds.namespace, failure.what);
  }
  session.report(damageDiagnostic(session, entry, found));
}

/** @throws StoreFailure if the namespace cannot be derived from the directory name */
export function reportUnreadableDirectory(
  session: Session,
  type: ResourceType,
  { directory, reason }: UnreadableDirectory,
  incomplete: Incomplete,
): void {
  const fix = 'make the directory readable for this user, or restore it from a backup';
  const what = `The directory ${absolutePath(session, directory)} cannot be read: ${reason}.`;
  const failure = new StoreFailure('transient', what, fix);
  const namespace = namespaceOf(type, `${directory}/`);
  if (namespace === undefined) throw failure;
  note(incomplete, namespace, failure.what);
  const why = 'the stored state of that namespace is unknown, so nothing is done that depends on it';
  session.report({ code: 'StateDamaged', severity: 'error', what, why, fix });
}

/** Describes an invalid manifest that may define the wanted object. */
export function invalidManifestReason(session: Session, wanted: ObjectKey): string | undefined {
  const found = session.unusable.find((one) => {
    const { key, hasNamespace } = one;
    const isHere = !hasNamespace || (key.namespace || 'default') === wanted.namespace;
    return isOfType(one, wanted) && isHere && (key.name === '' || key.name === wanted.name);
  });
  return found === undefined ? undefined : unusableReason(found);
}

function unusableReason({ key, place }: UnusableObject): string {
  const where = place === undefined ? '' : `, ${place.file}:${place.line}`;
  const what = key.name === '' ? `a ${key.kind} without a usable name` : keyText(key);
  return `the manifest of ${what} cannot be used${where}`;
}

/** An unreadable apiVersion matches every group. */
function isOfType({ key }: UnusableObject, { group, kind }: Pick<ResourceType, 'group' | 'kind'>): boolean {
  return key.kind === kind && (key.group === group || key.group === '');
}

/** Marks namespaces with invalid manifests as incomplete, because those objects may exist. */
export function markInvalid(session: Session, type: ResourceType, incomplete: Incomplete): void {
  for (const one of session.unusable) {
    if (!isOfType(one, type)) continue;
    const own = type.namespaced ? [one.key.namespace || 'default'] : [''];
    const namespaces = one.hasNamespace || !type.namespaced ? own : session.manifests.namespaces();
    for (const namespace of namespaces) note(incomplete, namespace, unusableReason(one));
  }
}
