/**
 * Reads the fields of objects that nothing has validated. A missing field, or one of another type, is never an error.
 * The accessors for dotted paths in `schedules/operators` and `review/merge` are built on these.
 */

import { isObject } from './canonical.ts';
import type { FieldPath, Json, JsonObject } from './object.ts';

/** Returns an array item or an own property. */
export function memberAt(value: Json | undefined, key: string | number): Json | undefined {
  if (Array.isArray(value)) return value[Number(key)];
  return isObject(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

export function valueAt(root: Json | undefined, path: FieldPath): Json | undefined {
  return path.reduce<Json | undefined>(memberAt, root);
}

/** Treats null as unset, as Kubernetes does. */
export function fieldAt(root: Json | undefined, ...path: FieldPath): Json | undefined {
  return valueAt(root, path) ?? undefined;
}

export function objectAt(root: Json | undefined, ...path: FieldPath): JsonObject {
  return asObject(valueAt(root, path));
}

export function itemsAt(root: Json | undefined, ...path: FieldPath): readonly Json[] {
  const value = valueAt(root, path);
  return Array.isArray(value) ? value : [];
}

export function textAt(root: Json | undefined, ...path: string[]): string | undefined {
  const value = valueAt(root, path);
  return typeof value === 'string' ? value : undefined;
}

/** Also reads a number or a boolean as text, for YAML that omits the quotes. Empty if there is no such value. */
export function scalarTextAt(root: Json | undefined, ...path: FieldPath): string {
  const value = valueAt(root, path);
  return value === undefined || typeof value === 'object' ? '' : String(value);
}

export function scalarTextsAt(root: Json | undefined, ...path: FieldPath): readonly string[] {
  const texts = itemsAt(root, ...path).map((item) => scalarTextAt(item));
  return texts.filter((text) => text !== '');
}

/** The members that are strings. */
export function textMembers(value: unknown): Readonly<Record<string, string>> {
  if (!isObject(value)) return {};
  return Object.fromEntries(
    Object.entries(value).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  );
}

/** `textAt` for one step. It allocates nothing, because ticks call it for every object. */
export function textMember(value: Json | undefined, key: string): string | undefined {
  const member = isObject(value) ? value[key] : undefined;
  return typeof member === 'string' ? member : undefined;
}

/** Treats anything but an object as an empty one. */
export function asObject(value: Json | undefined): JsonObject {
  return isObject(value) ? value : {};
}

/** Picks those of the fields that a status has. */
export function storedFields(status: Json | undefined, fields: readonly string[]): JsonObject {
  const stored: Record<string, Json> = {};
  for (const field of fields) {
    const value = memberAt(status, field);
    if (value !== undefined) stored[field] = value;
  }
  return stored;
}

/** A JSON pointer (RFC 6901). */
export function pointerOf(path: FieldPath): string {
  return path.map((step) => `/${String(step).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
}
