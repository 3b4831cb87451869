import { join } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyText } from '#core/object/key.ts';
import type { ObjectKey, Place } from '#core/object/object.ts';
import { EVENT, type ResourceType } from '#core/object/resource.ts';
import type { UnusableObject } from '#core/object/unusable-object.ts';
import { damageAdvice, isSafeToSkip } from './files/damage-advice.ts';
import type { ObjectEntry, UnreadableDirectory } from './files/read-entries.ts';
import type { StateFileContent } from './files/state-object.ts';
import { directoryOf, kindDirectory, namespaceOfDirectory } from './files/state-path.ts';
import { displayPath } from './files/state-place.ts';
import { StoreFailure } from './files/store-failure.ts';
import type { Session } from './session.ts';

type Damaged = Extract<StateFileContent, { state: 'damaged' }>;

/** Namespaces with an unreadable object, each with the first reason. */
export type Incomplete = Map<string, string>;

const EVENTS = kindDirectory(EVENT.group, EVENT.kind);

function note(incomplete: Incomplete, namespace: string, reason: string): void {
  if (!incomplete.has(namespace)) incomplete.set(namespace, reason);
}

function damage(session: Session, path: string, found: Damaged): string {
  const file = join(session.place?.root ?? '', found.file ?? path);
  return `The state file ${file} cannot be used: ${found.reason}.`;
}

/** @param isText whether the diagnostic can show an excerpt of the file */
function placeOf(session: Session, path: string, isText: boolean): { readonly place?: Place } {
  return isText ? { place: { file: displayPath(session, path), line: 1, column: 1 } } : {};
}

function damageDiagnostic(session: Session, { path, known }: ObjectEntry, found: Damaged): Diagnostic {
  const key = known.declared?.key;
  const isEvent = path.startsWith(`${EVENTS}/`);
  return {
    code: 'StateDamaged',
    severity: isEvent ? 'warning' : 'error',
    ...(key === undefined ? {} : { object: key }),
    ...placeOf(session, path, found.isText === true),
    what: damage(session, path, found),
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
  { entry, found }: { readonly entry: ObjectEntry; readonly found: Damaged },
  incomplete: Incomplete,
): void {
  const { path, known } = entry;
  if (!isSafeToSkip(known)) {
    const failure = new StoreFailure('transient', damage(session, path, found), damageAdvice(path, known));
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
  const what = `The directory ${join(session.place?.root ?? '', directory)} cannot be read: ${reason}.`;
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
