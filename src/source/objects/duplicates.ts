import { comparePlaces, type Diagnostic } from '#core/model/diagnostic.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { ObjectKey, Place, SourcedObject, UnusableObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';

export interface ReadObjects {
  readonly objects: readonly SourcedObject[];
  readonly diagnostics: readonly Diagnostic[];
  /** Objects that are declared but invalid or duplicated. They must not be treated as removed. */
  readonly unusable: readonly UnusableObject[];
}

const NAMED_PLACES = 5;

function shown({ file, line, document }: Place): string {
  return `${file}:${line}${document === undefined ? '' : ` (document ${document})`}`;
}

function duplicateObject(object: ObjectKey, places: readonly Place[]): Diagnostic {
  const place = places.at(-1);
  const named = places.slice(0, NAMED_PLACES).map(shown).join(', ');
  const more = places.length > NAMED_PLACES ? ` and ${places.length - NAMED_PLACES} more` : '';
  return {
    code: 'DuplicateObject',
    severity: 'error',
    object,
    ...(place === undefined ? {} : { place }),
    what: `${keyText(object)} is defined ${places.length} times: ${named}${more}`,
    why: 'the result would depend on the read order, so none of the duplicates is used',
    fix: 'keep one of them',
  };
}

/** A namespaced object without a namespace is in `default`. */
function identity(source: SourcedObject): string {
  const key = keyOf(source.object);
  return keyId({ ...key, namespace: key.namespace || 'default' });
}

/** Objects that differ only in API version are duplicates. */
export function rejectDuplicates(objects: readonly SourcedObject[]): ReadObjects {
  const unique: SourcedObject[] = [];
  const diagnostics: Diagnostic[] = [];
  const unusable: UnusableObject[] = [];
  for (const [first, ...others] of Map.groupBy(objects, identity).values()) {
    if (first === undefined) continue;
    if (others.length === 0) {
      unique.push(first);
      continue;
    }
    const key = keyOf(first.object);
    // Sort so that the message does not depend on the read order.
    const places = [first, ...others].flatMap((one) => one.placeOf?.([]) ?? []).sort(comparePlaces);
    diagnostics.push(duplicateObject(key, places));
    unusable.push(omitUndefined({ key, hasNamespace: true, place: places.at(-1) }));
  }
  return { objects: unique, diagnostics, unusable };
}
