import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { asObject } from '#core/object/value-at.ts';

// Lenient access to other tools' objects. Validating them is those tools' job.

export function at(value: Json | undefined, ...path: FieldPath): Json | undefined {
  let found = value;
  for (const step of path) {
    if (found === null || typeof found !== 'object' || !Object.hasOwn(found, step)) return undefined;
    found = (found as JsonObject)[step];
  }
  return found ?? undefined;
}

/** Empty if the field is not set. */
export function textAt(value: Json | undefined, ...path: FieldPath): string {
  const found = at(value, ...path);
  return found === undefined || typeof found === 'object' ? '' : String(found);
}

export function listAt(value: Json | undefined, ...path: FieldPath): readonly Json[] {
  const found = at(value, ...path);
  return Array.isArray(found) ? found : [];
}

export function textsAt(value: Json | undefined, ...path: FieldPath): readonly string[] {
  return listAt(value, ...path)
    .map((item) => textAt(item))
    .filter((text) => text !== '');
}

export function mapAt(value: Json | undefined, ...path: FieldPath): JsonObject {
  return asObject(at(value, ...path));
}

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
    isObject(value) ? deepMerge(mapAt(base, key), value) : value,
  ]);
  return { ...base, ...Object.fromEntries(entries) };
}
