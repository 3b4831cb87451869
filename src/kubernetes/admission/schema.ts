import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { objectAt } from '#core/object/value-at.ts';
import type { Labels } from '#kubernetes/api/label-selector.ts';

/** A structural schema, as a CustomResourceDefinition holds it. */
export type Schema = JsonObject;

export function schemaAt(schema: Schema, key: string): Schema | undefined {
  const value = schema[key];
  return isObject(value) ? value : undefined;
}

/** Returns the schema of a property or map entry. */
export function propertySchema(schema: Schema, name: string): Schema | undefined {
  const properties = schemaAt(schema, 'properties') ?? {};
  if (Object.hasOwn(properties, name)) return schemaAt(properties, name);
  return schemaAt(schema, 'additionalProperties');
}

export function stringItems(value: Json | undefined): readonly string[] {
  return Array.isArray(value) ? value.filter((one): one is string => typeof one === 'string') : [];
}

export function labelsOf(object: JsonObject): Labels {
  const labels = objectAt(objectAt(object, 'metadata'), 'labels');
  return Object.fromEntries(Object.entries(labels).map(([key, value]) => [key, String(value)]));
}

export function objectItems(value: Json | undefined): readonly JsonObject[] {
  return Array.isArray(value) ? value.filter(isObject) : [];
}

export function textOf(value: Json | undefined): string | undefined {
  return typeof value === 'string' && value !== '' ? value : undefined;
}
