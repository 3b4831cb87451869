import { isObject, sameValue } from './canonical.ts';
import type { Json, JsonObject, KubeObject } from './object.ts';
import { valueAt } from './value-at.ts';

export type SpecFieldResult =
  | { readonly state: 'set'; readonly object: KubeObject }
  | { readonly state: 'unchanged' }
  /** The parent field is missing or is not an object. */
  | { readonly state: 'noHolder'; readonly holder: string };

function placed(holder: JsonObject, [name = '', ...rest]: readonly string[], value: Json): JsonObject {
  if (rest.length === 0) return { ...holder, [name]: value };
  const inner = holder[name];
  return { ...holder, [name]: placed(isObject(inner) ? inner : {}, rest, value) };
}

/**
 * Sets a spec field and increments the generation.
 * @param path relative to `spec`, such as `['schedule', 'suspend']`
 */
export function withSpecField(object: KubeObject, path: readonly string[], value: Json): SpecFieldResult {
  const parents = path.slice(0, -1);
  if (!isObject(valueAt(object.spec, parents)))
    return { state: 'noHolder', holder: `.${['spec', ...parents].join('.')}` };
  if (sameValue(valueAt(object.spec, path), value)) return { state: 'unchanged' };
  const spec = placed(isObject(object.spec) ? object.spec : {}, path, value);
  const generation = (object.metadata.generation ?? 0) + 1;
  return { state: 'set', object: { ...object, spec, metadata: { ...object.metadata, generation } } };
}
