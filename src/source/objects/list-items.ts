import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { asNonEmptyString } from './object-key.ts';

/** Returns a List's items, defaulting their type from the list. */
export function listItems(value: JsonObject): readonly Json[] | undefined {
  const kind = asNonEmptyString(value['kind']);
  if (kind === undefined || !kind.endsWith('List')) return undefined;
  const items = value['items'];
  const isUntyped = kind === 'List' && value['apiVersion'] === 'v1';
  if (isUntyped && (items === undefined || items === null)) return [];
  if (!Array.isArray(items)) return undefined;
  if (isUntyped) return items;
  const type = { apiVersion: value['apiVersion'] ?? null, kind: kind.slice(0, -'List'.length) };
  return items.map((item: Json) => typed(item, type));
}

/** The API server leaves both fields out of the items of a typed list (apimachinery, UnstructuredList). */
function typed(item: Json, type: JsonObject): Json {
  if (!isObject(item) || Object.hasOwn(item, 'kind') || Object.hasOwn(item, 'apiVersion')) return item;
  return { ...type, ...item };
}
