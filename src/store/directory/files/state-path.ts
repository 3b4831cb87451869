import querystring from 'node:querystring';
import type { ObjectKey } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import { sha256 } from '#store/directory/digest.ts';

/** Short enough for the name and `.json` to fit the file system's limit of 255 bytes. */
const MAX_NAME_BYTES = 240;
const KEPT_BYTES = 180;

/** The tombstone directory. It cannot collide with an API group, which never starts with a dot. */
export const TOMBSTONES = '.deleted';
/** The directory of cluster-scoped objects. */
const NO_NAMESPACE = '_';
const CORE_GROUP = 'core';
/** Levels below the state directory: group, kind, namespace. */
export const LEVELS = 3;

function escapeCharacter(character: string): string {
  return [...Buffer.from(character)]
    .map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`)
    .join('');
}

/** Percent-encodes text as a unique file name that is not empty and has no leading dot. */
function encodeSegment(text: string): string {
  if (text === '') return '%';
  const encoded = text.replace(/[^A-Za-z0-9._-]/gu, escapeCharacter).replace(/^\./, '%2E');
  if (encoded.length <= MAX_NAME_BYTES) return encoded;
  const digest = sha256(text).slice(0, 40);
  return `${encoded.slice(0, KEPT_BYTES)}~${digest}`;
}

/** Also escapes text that equals a reserved directory name. */
function encodeAvoiding(reserved: string, text: string): string {
  return text === reserved ? escapeCharacter(text.charAt(0)) + text.slice(1) : encodeSegment(text);
}

/** The directory of a kind, relative to the state directory, with `/`. */
export function kindDirectory(group: string, kind: string): string {
  const first = group === '' ? CORE_GROUP : encodeAvoiding(CORE_GROUP, group);
  return `${first}/${encodeSegment(kind.toLowerCase())}`;
}

export const EVENTS_DIRECTORY = kindDirectory(EVENT.group, EVENT.kind);

/** The object's file, relative to the state directory. */
export function objectPath(key: ObjectKey): string {
  const namespace = key.namespace === '' ? NO_NAMESPACE : encodeAvoiding(NO_NAMESPACE, key.namespace);
  return `${kindDirectory(key.group, key.kind)}/${namespace}/${encodeSegment(key.name)}.json`;
}

/**
 * Decodes a namespace directory's name. Returns '' for cluster scope, and undefined if the name was shortened
 * or is invalid.
 */
export function namespaceOfDirectory(directory: string): string | undefined {
  const name = directory.slice(directory.lastIndexOf('/') + 1);
  if (name === NO_NAMESPACE) return '';
  const text = querystring.unescape(name);
  return encodeAvoiding(NO_NAMESPACE, text) === name ? text : undefined;
}

/** A tombstone records that an object was deleted while its manifest still exists. */
export function tombstonePath(path: string): string {
  return `${TOMBSTONES}/${path}`;
}

/** Gives `.` for a name in the state directory itself. */
export function directoryOf(path: string): string {
  return path.includes('/') ? path.slice(0, path.lastIndexOf('/')) : '.';
}

/** Temporary names start with a dot, names of objects never do. */
export function isObjectFile(name: string): boolean {
  return name.endsWith('.json') && !name.startsWith('.');
}

/** Whether the name can be a group, kind or namespace directory. This excludes `lost+found`. */
export function isObjectDirectory(name: string): boolean {
  return /^(?!\.)[A-Za-z0-9._%~-]+$/.test(name);
}

const TEMPORARY = /^\.(?:lock-[0-9a-f]{16}|[0-9a-f]{12}-\d+)\.tmp$/;

/** Matches only this store's temporary files, so that cleanup never removes other files. */
export function isTemporary(name: string): boolean {
  return TEMPORARY.test(name);
}

/** The lock holder's digest keeps the temporary names of two processes distinct. */
export function temporaryName(digest: string, count: number): string {
  return `.${digest.slice(0, 12)}-${count}.tmp`;
}

export function temporaryLockName(digest: string): string {
  return `.lock-${digest.slice(0, 16)}.tmp`;
}
