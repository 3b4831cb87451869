import type { ObjectKey } from '#core/object/object.ts';
import { GUARD_NAMES, type GuardName } from '#review/diff/diff.ts';

/** A guard that is acknowledged for one object or for all. */
export interface Acknowledgement {
  readonly name: GuardName;
  readonly namespace?: string;
  readonly object?: string;
}

export const ACKNOWLEDGE_TRAILER = 'Minutehand-Acknowledge';

/** Above this number of objects, the suggested acknowledgement names only the guard. */
const MAX_NAMED = 10;

export function isGuardName(text: string): text is GuardName {
  return GUARD_NAMES.some((name) => name === text);
}

/** The guards whose findings belong to a schedule. The others are about data, about files, or about all schedules. */
const SCHEDULE_GUARDS: readonly string[] = [
  'fires-now',
  'extra-run',
  'run-gap',
  'cancels',
  'prunes',
  'invalid',
  'likely-mistake',
  'never-fires',
  'stops',
] satisfies GuardName[];

/** Whether this word acknowledges a guard if it is in a schedule's annotation. */
export function worksInAnnotation(word: string): boolean {
  return SCHEDULE_GUARDS.includes(word);
}

/** Parses `GUARD` or `GUARD=NAMESPACE/NAME`. The message of an error continues a sentence that quotes the text. */
export function readAcknowledgement(text: string): Acknowledgement {
  const [name = '', object] = text.split('=', 2);
  if (!isGuardName(name)) throw new Error(`is not a known guard: use one of ${GUARD_NAMES.join(', ')}`);
  if (object === undefined) return { name };
  const [, namespace = '', own] = /^(?:([^/\s]+)\/)?([^/\s]+)$/.exec(object) ?? [];
  if (own === undefined) throw new Error('does not name a schedule: use GUARD=NAMESPACE/NAME');
  return { name, namespace, object: own };
}

export function acknowledgementText({ name, namespace, object }: Acknowledgement): string {
  return object === undefined ? name : `${name}=${namespace ? `${namespace}/` : ''}${object}`;
}

/** Every extra run also matches `fires-now`, so an acknowledgement of that guard covers it. */
export function coversGuard(acknowledged: string, guard: GuardName): boolean {
  return acknowledged === guard || (acknowledged === 'fires-now' && guard === 'extra-run');
}

export function coversObject(
  { namespace = '', object }: Acknowledgement,
  key: ObjectKey | undefined,
): boolean {
  return object === undefined || (object === key?.name && namespace === key.namespace);
}

/**
 * Returns the commit trailers that acknowledge a guard.
 * @param keys undefined for a finding that belongs to no object
 */
export function trailersFor(name: GuardName, keys: readonly (ObjectKey | undefined)[]): readonly string[] {
  const isNameable = (key: ObjectKey | undefined): key is ObjectKey =>
    key !== undefined && /^[\w.:-]+$/.test(key.namespace + key.name) && key.name !== '';
  const named = keys.every(isNameable)
    ? new Set(keys.map((key) => acknowledgementText({ name, namespace: key.namespace, object: key.name })))
    : undefined;
  const values = named === undefined || named.size > MAX_NAMED ? [name] : [...named];
  return values.map((value) => `${ACKNOWLEDGE_TRAILER}: ${value}`);
}
