import { GITOPS_TYPES } from './gitops-types.ts';
import generated from './types.json' with { type: 'json' };

/**
 * Maps field names to types. A type is a scalar, a struct name or choices such as `a|b`. It is prefixed with `[]` for
 * a list or `{}` for a map, and followed by `!` if the field is required.
 */
export type Struct = Readonly<Record<string, string>>;

export const STRUCTS: Readonly<Record<string, Struct>> = { ...generated.types, ...GITOPS_TYPES };

export function elementType(type: string): string {
  return type.replace(/\W/g, '');
}
