import { canonicalJson, isObject } from '#core/object/canonical.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { Json, KubeObject, Metadata, ObjectKey } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import type { Annotated } from '#store/directory/annotations.ts';
import { codeOf, explainFileError } from './file-error.ts';
import { objectPath } from './state-path.ts';

export interface StateRecord {
  readonly object: KubeObject;
  /** Whether the object comes from a manifest or exists only in the state directory. */
  readonly origin: 'manifest' | 'store';
  /** Set only for objects that come from a manifest. */
  readonly annotated?: Annotated | undefined;
}

export type StateFileContent =
  | { readonly state: 'missing' }
  | { readonly state: 'stored'; readonly record: StateRecord; readonly text: string }
  /** `code` is set if the file could not be read, and unset if its content is invalid. */
  | {
      readonly state: 'damaged';
      readonly reason: string;
      readonly code?: string;
      /** The content is text, so a diagnostic can show an excerpt. */
      readonly isText?: boolean;
      /** Set if the damaged file is the object's tombstone. */
      readonly file?: string;
      /** Set if the file contains a different object. */
      readonly holds?: ObjectKey;
    };

export type DamagedFile = Extract<StateFileContent, { state: 'damaged' }>;

/** These two annotations exist only in state files. The store strips them when reading. */
const ORIGIN = 'minutehand.dev/origin';
/** The manifest's values of overridden annotations, as JSON. */
const ANNOTATED = 'minutehand.dev/annotated-over';

/** Whether the annotation is reserved for the state directory. */
export function isReservedAnnotation(name: string): boolean {
  return name === ORIGIN || name === ANNOTATED;
}

function isTextMap(value: unknown = {}): boolean {
  return isObject(value) && Object.values(value).every((item) => typeof item === 'string');
}

function isListOf(value: unknown, accepts: (item: Json) => boolean): boolean {
  return value === undefined || (Array.isArray(value) && value.every(accepts));
}

function isOwner(item: Json): boolean {
  if (!isObject(item)) return false;
  const flags = [item['controller'], item['blockOwnerDeletion']];
  return (
    ['apiVersion', 'kind', 'name', 'uid'].every((key) => typeof item[key] === 'string') &&
    flags.every((flag) => flag === undefined || typeof flag === 'boolean')
  );
}

function isOptional(value: unknown, type: 'string' | 'number'): boolean {
  return value === undefined || typeof value === type;
}

function isMetadata(value: unknown): value is Metadata {
  if (!isObject(value)) return false;
  const texts = [value.name, value.uid, value.resourceVersion];
  return (
    texts.every((text) => typeof text === 'string' && text !== '') &&
    [value.namespace, value.creationTimestamp, value.deletionTimestamp].every((text) =>
      isOptional(text, 'string'),
    ) &&
    isOptional(value.generation, 'number') &&
    isTextMap(value.labels) &&
    isTextMap(value.annotations) &&
    isListOf(value.ownerReferences, isOwner) &&
    isListOf(value.finalizers, (item) => typeof item === 'string') &&
    isListOf(value.managedFields, isObject)
  );
}

function isKubeObject(value: unknown): value is KubeObject {
  if (!isObject(value)) return false;
  return typeof value.apiVersion === 'string' && typeof value.kind === 'string' && isMetadata(value.metadata);
}

function withoutMarks(object: KubeObject): KubeObject {
  const { annotations, ...metadata } = object.metadata;
  const kept = Object.entries(annotations ?? {}).filter(([name]) => !isReservedAnnotation(name));
  if (kept.length === 0) return { ...object, metadata };
  return { ...object, metadata: { ...metadata, annotations: Object.fromEntries(kept) } };
}

function isAnnotated(value: unknown): value is Annotated {
  return isObject(value) && Object.values(value).every((then) => then === null || typeof then === 'string');
}

/** Parses a state file. The file counts as damaged unless it contains the object that its path names. */
export function parseState(text: string, path: string): StateFileContent {
  const damaged = (reason: string): DamagedFile => ({ state: 'damaged', reason, isText: true });
  const value = parseJson(text);
  if (value === undefined) return damaged('it is not complete JSON');
  if (!isKubeObject(value)) return damaged('it is not a Kubernetes object with a uid and a resourceVersion');
  const holds = keyOf(value);
  if (objectPath(holds) !== path)
    return { ...damaged(`it contains ${keyText(holds)}, which belongs in another file`), holds };
  const object = withoutMarks(value);
  if (value.metadata.annotations?.[ORIGIN] !== 'manifest')
    return { state: 'stored', record: { object, origin: 'store' }, text };
  const overrides = value.metadata.annotations[ANNOTATED];
  if (overrides === undefined) return { state: 'stored', record: { object, origin: 'manifest' }, text };
  const annotated = parseJson(overrides);
  // Ignoring an invalid value would revert the overrides.
  if (!isAnnotated(annotated)) return damaged(`its annotation ${ANNOTATED} is invalid`);
  return { state: 'stored', record: { object, origin: 'manifest', annotated }, text };
}

/** Errors caused by the file's type or content. Retrying does not help. */
const CONTENT_CODES = ['EISDIR', 'EFTYPE', 'ENXIO', 'EFBIG', 'ELOOP', 'ENOLINK'];

/** Classifies a file system error from reading a state file. Rethrows other errors. */
export function classifyStateReadError(error: unknown): StateFileContent {
  const code = codeOf(error);
  if (code === undefined) throw error;
  if (code === 'ENOENT') return { state: 'missing' };
  const reason = explainFileError(code).cause;
  return CONTENT_CODES.includes(code) ? { state: 'damaged', reason } : { state: 'damaged', reason, code };
}

/** For objects from manifests, only metadata, spec and status are stored. A Secret's data is never copied. */
function keptPart(record: StateRecord): object {
  const object = withoutMarks(record.object);
  if (record.origin === 'store') return object;
  const { apiVersion, kind, metadata, spec, status } = object;
  const overrides = record.annotated && canonicalJson(record.annotated);
  const annotations = { ...metadata.annotations, [ORIGIN]: 'manifest', [ANNOTATED]: overrides };
  return { apiVersion, kind, metadata: { ...metadata, annotations }, spec, status };
}

/** Serialises with sorted keys, so that equal objects give equal files. */
export function serializeState(record: StateRecord): string {
  return `${canonicalJson(keptPart(record), 2)}\n`;
}
