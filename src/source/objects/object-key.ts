import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, ObjectKey } from '#core/object/object.ts';
import { placeholderIn } from '#core/object/placeholder.ts';
import { groupOf } from '#core/object/resource.ts';
import { SOPS_VALUE_PREFIX } from './encrypted.ts';

export function asNonEmptyString(value: Json | undefined): string | undefined {
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/** Whether the name is literal, without placeholders or encryption. */
export function isLiteralName(name: string): boolean {
  return placeholderIn(name) === undefined && !name.startsWith(SOPS_VALUE_PREFIX);
}

/** Identifies the object in a possibly invalid document. */
export function declaredKey(value: JsonObject): ObjectKey | undefined {
  const kind = asNonEmptyString(value['kind']);
  const metadata = value['metadata'];
  if (kind === undefined || !isObject(metadata)) return undefined;
  const name = asNonEmptyString(metadata['name']);
  const namespace = metadata['namespace'] ?? '';
  if (name === undefined || !isLiteralName(name) || !isLiteralName(kind) || typeof namespace !== 'string')
    return undefined;
  const apiVersion = asNonEmptyString(value['apiVersion']) ?? '';
  if (!isLiteralName(apiVersion) || !isLiteralName(namespace)) return undefined;
  return { group: groupOf(apiVersion), kind, namespace, name };
}
