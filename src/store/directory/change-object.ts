import type { Precondition } from '#core/model/change.ts';
import { keyText } from '#core/object/key.ts';
import type { Json, JsonObject, KubeObject, ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import { withSpecField } from '#core/object/spec-field.ts';
import { formatInstant } from '#core/time/instant.ts';
import { uidForKey } from './admit.ts';
import { type Annotated, findAnnotationOverrides, withAnnotations } from './annotations.ts';
import { StoreFailure } from './files/file-error.ts';
import { isReservedAnnotation, type StateRecord } from './files/state-object.ts';
import { objectPath } from './files/state-path.ts';
import { readCurrentObject } from './find-object.ts';
import { damageText } from './incomplete.ts';
import { applyOwnedStatus } from './owned-status.ts';
import { indexByOwner, removeObject } from './remove-object.ts';
import type { ResolvedObject } from './resolve.ts';
import { absolutePath, requireWriter, type Session, writeRecord } from './session.ts';

const MAX_NAME = 253;
const MAX_NAMESPACE = 63;
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is looked for
const FORBIDDEN = /[/%\u0000-\u001f\u007f]/;

/** Checks the API server's path segment rules, which apply to all kinds. */
function segmentProblem(what: string, text: string, max: number): string | undefined {
  if (text === '') return `The ${what} is empty.`;
  if (text.length > max)
    return `The ${what} ${text.slice(0, 20)}… has ${text.length} characters; the maximum is ${max}.`;
  if (text === '.' || text === '..') return `The ${what} "${text}" is not allowed.`;
  if (FORBIDDEN.test(text))
    return `The ${what} ${JSON.stringify(text)} contains a slash, a percent sign or a control character.`;
  return undefined;
}

/** Returns the reason why the object cannot be created as this type, if any. */
export function nameProblem(type: ResourceType, object: KubeObject): string | undefined {
  const { name, namespace = '' } = object.metadata;
  if (object.kind !== type.kind || object.apiVersion !== apiVersionOf(type)) {
    return `The object is a ${object.apiVersion} ${object.kind}, not a ${apiVersionOf(type)} ${type.kind}.`;
  }
  if (!type.namespaced && namespace !== '')
    return `${type.kind} is cluster-scoped, but the object has namespace "${namespace}".`;
  const problem = segmentProblem('name', name, MAX_NAME);
  if (problem !== undefined || namespace === '') return problem;
  return segmentProblem('namespace', namespace, MAX_NAMESPACE);
}

/** Describes the object that has this name, or returns undefined if the name is free. */
function takenBy(session: Session, key: ObjectKey, found: ResolvedObject): string | undefined {
  switch (found.state) {
    case 'present':
      return `uid ${found.object.metadata.uid ?? 'unknown'}`;
    case 'damaged':
      return `a state file that cannot be used, ${absolutePath(session, objectPath(key))}: ${found.reason}`;
    case 'hidden':
      return session.complete ? undefined : 'an object that may be defined in an unreadable manifest';
    case 'missing':
      return undefined;
  }
}

/** Ignores the fields of the body that an API server sets itself. */
function newObject(session: Session, object: KubeObject, key: ObjectKey, version: number): KubeObject {
  const { status: _status, ...rest } = object;
  const { labels, annotations, ownerReferences, finalizers } = object.metadata;
  const creationTimestamp = formatInstant(session.now);
  // Include the version, so that an object re-created within a second gets a new uid.
  const uid = uidForKey(key, creationTimestamp, [String(version)]);
  const given = omitUndefined({
    namespace: key.namespace || undefined,
    labels,
    annotations,
    ownerReferences,
    finalizers,
  });
  return { ...rest, metadata: { name: key.name, ...given, uid, generation: 1, creationTimestamp } };
}

/** Emulates POST: rejects an existing name, drops the status and sets the server's fields. */
export async function createObject(
  session: Session,
  type: ResourceType,
  object: KubeObject,
): Promise<KubeObject> {
  const writer = requireWriter(session);
  const problem = nameProblem(type, object);
  if (problem !== undefined) throw new StoreFailure('invalid', problem);
  const namespace = type.namespaced ? object.metadata.namespace || 'default' : '';
  const key: ObjectKey = { group: type.group, kind: type.kind, namespace, name: object.metadata.name };
  const taken = takenBy(session, key, await readCurrentObject(session, key));
  if (taken !== undefined) throw new StoreFailure('exists', `${keyText(key)} already exists (${taken}).`);
  const body = newObject(session, object, key, await writer.nextVersion());
  const written = await writeRecord(session, { object: body, origin: 'store' });
  if (session.dependents !== undefined) indexByOwner(session.dependents, written);
  return written;
}

/** Reads the current object, and checks the lock and the precondition. */
async function readTarget(
  session: Session,
  key: ObjectKey,
  precondition: Precondition,
): Promise<StateRecord> {
  requireWriter(session);
  const found = await readCurrentObject(session, key);
  if (found.state === 'damaged')
    throw new StoreFailure('invalid', damageText(session, objectPath(key), found));
  if (found.state !== 'present') throw new StoreFailure('gone', `${keyText(key)} does not exist any more.`);
  const { uid, resourceVersion } = found.object.metadata;
  if (uid !== precondition.uid) {
    const uids = `uid ${uid ?? 'unknown'}, not ${precondition.uid}`;
    throw new StoreFailure('conflict', `${keyText(key)} has been replaced: ${uids}.`);
  }
  if (resourceVersion === precondition.resourceVersion) return found;
  const versions = `resourceVersion ${resourceVersion ?? 'unknown'}, not ${precondition.resourceVersion}`;
  throw new StoreFailure('conflict', `${keyText(key)} has been modified: ${versions}.`);
}

interface StatusFields {
  readonly fields: JsonObject;
  readonly annotations?: Readonly<Record<string, string>> | undefined;
  readonly force?: boolean | undefined;
}

/** Emulates server-side apply on the status. Writes nothing if nothing changes. */
export async function applyStatus(
  session: Session,
  key: ObjectKey,
  precondition: Precondition,
  { fields, annotations, force }: StatusFields,
): Promise<KubeObject> {
  const found = await readTarget(session, key, precondition);
  const applied = applyOwnedStatus(found.object, fields, annotations, force);
  if (applied.state === 'unchanged') return found.object;
  if (applied.state === 'conflict') {
    const what = `${applied.field} of ${keyText(key)} is owned by the field manager "${applied.manager}".`;
    throw new StoreFailure('fieldConflict', what);
  }
  const record = { ...found, object: applied.object };
  const isAnnotated = applied.object.metadata.annotations !== found.object.metadata.annotations;
  return writeRecord(session, isAnnotated ? withOverrides(session, key, record) : record);
}

/** Records which annotations override the manifest, so that they survive the next read. */
function withOverrides({ manifests }: Session, key: ObjectKey, record: StateRecord): StateRecord {
  if (record.origin !== 'manifest') return record;
  const declared = manifests.at(key)?.object.metadata.annotations;
  return { ...record, annotated: findAnnotationOverrides(declared, record.object.metadata.annotations) };
}

/** Emulates a JSON Patch of annotations. Writes nothing if nothing changes. */
export async function annotateObject(
  session: Session,
  key: ObjectKey,
  precondition: Precondition,
  annotations: Annotated,
): Promise<KubeObject> {
  requireWriter(session);
  const own = Object.keys(annotations).find(isReservedAnnotation);
  if (own !== undefined)
    throw new StoreFailure('invalid', `The annotation ${own} is reserved for the state directory.`);
  const found = await readTarget(session, key, precondition);
  const object = withAnnotations(found.object, annotations);
  if (object === undefined) return found.object;
  return writeRecord(session, withOverrides(session, key, { ...found, object }));
}

/** Deletes with preconditions and background propagation. */
export async function deleteObject(
  session: Session,
  key: ObjectKey,
  precondition: Precondition,
): Promise<KubeObject> {
  return removeObject(session, await readTarget(session, key, precondition));
}

/** Removing the last finalizer completes a pending deletion. */
export async function removeFinalizers(
  session: Session,
  key: ObjectKey,
  precondition: Precondition,
  finalizers: readonly string[],
): Promise<KubeObject> {
  const found = await readTarget(session, key, precondition);
  const { finalizers: existing = [], ...metadata } = found.object.metadata;
  const left = existing.filter((one) => !finalizers.includes(one));
  if (left.length === existing.length) return found.object;
  const object = {
    ...found.object,
    metadata: left.length === 0 ? metadata : { ...metadata, finalizers: left },
  };
  const isDeleted = left.length === 0 && metadata.deletionTimestamp !== undefined;
  return isDeleted ? removeObject(session, { ...found, object }) : writeRecord(session, { ...found, object });
}

/** Rejects objects that come from a manifest, because the next tick would revert the change. */
export async function setSpecField(
  session: Session,
  key: ObjectKey,
  precondition: Precondition,
  { path, value }: { readonly path: readonly string[]; readonly value: Json },
): Promise<KubeObject> {
  const found = await readTarget(session, key, precondition);
  const changed = withSpecField(found.object, path, value);
  if (changed.state === 'unchanged') return found.object;
  if (changed.state === 'noHolder')
    throw new StoreFailure('invalid', `${keyText(key)} has no ${changed.holder}.`);
  if (found.origin === 'manifest')
    throw new StoreFailure('invalid', `${keyText(key)} is defined by a manifest; change its spec there.`);
  return writeRecord(session, { ...found, object: changed.object });
}
