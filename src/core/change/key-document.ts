import type { ObjectKey } from '#core/object/object.ts';
import type { KeyDocument } from './schema-parts.ts';

export function toKeyDocument({ group, kind, namespace, name }: ObjectKey): KeyDocument {
  return { group, kind, ...(namespace === '' ? {} : { namespace }), name };
}
