/** Makes changed copies of other tools' objects. */

import { isObject } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import { objectAt } from '#core/object/value-at.ts';

export function pick(value: JsonObject, ...keys: readonly string[]): JsonObject {
  return Object.fromEntries(
    Object.entries(value).filter(([key, inner]) => keys.includes(key) && inner !== null && inner !== ''),
  );
}

export function omit(value: JsonObject, ...keys: readonly string[]): JsonObject {
  if (!keys.some((key) => Object.hasOwn(value, key))) return value;
  return Object.fromEntries(Object.entries(value).filter(([key]) => !keys.includes(key)));
}

/** Merges maps recursively. Lists and scalars of the patch replace those of the base. */
export function deepMerge(base: JsonObject, patch: JsonObject): JsonObject {
  const entries = Object.entries(patch).map(([key, value]) => [
    key,
    isObject(value) ? deepMerge(objectAt(base, key), value) : value,
  ]);
  return { ...base, ...Object.fromEntries(entries) };
}
