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

export function itemsAt(root: Json | undefined, ...path: string[]): readonly Json[] {
  const value = valueAt(root, path);
  return Array.isArray(value) ? value : [];
}

export function textAt(root: Json | undefined, ...path: string[]): string | undefined {
  const value = valueAt(root, path);
  return typeof value === 'string' ? value : undefined;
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
