import { isObject } from './canonical.ts';
import type { KubeObject } from './object.ts';

/** A field and value, such as a phase, for use in a field selector. */
export interface FieldValue {
  readonly path: readonly [string, ...string[]];
  readonly value: string;
}

export function hasFieldValue(object: KubeObject, { path, value }: FieldValue): boolean {
  let at: unknown = object;
  for (const step of path) at = isObject(at) && Object.hasOwn(at, step) ? at[step] : undefined;
  return at === value;
}
