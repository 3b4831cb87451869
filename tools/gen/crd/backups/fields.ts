import type { LocalReference, TypedReference } from '#backups/api/reference.ts';
import type { JsonObject } from '#core/object/object.ts';
import { type CelRule, celRule, type Notes } from '#tools/gen/crd/custom-resource.ts';
import { OBJECT_NAME } from '#tools/gen/crd/fields.ts';

const ATOMIC = { 'x-kubernetes-map-type': 'atomic' } as const;

/** Length limits keep the CEL rules within the API server's cost budget. */
export const MAX_KIND = 253;
const MAX_PARAMETERS = 64;
const MAX_VALUE = 4096;

export function typedReferenceNotes(description: string): Notes<typeof TypedReference> {
  return {
    description,
    more: ATOMIC,
    fields: {
      apiGroup: {
        description: 'API group of the referenced object. For applications it defaults to apps.cozystack.io.',
        more: OBJECT_NAME,
      },
      kind: { description: 'Kind of the referenced object.', more: { maxLength: MAX_KIND } },
      name: { description: 'Name of the referenced object.', more: OBJECT_NAME },
    },
  };
}

export function localReferenceNotes(description: string): Notes<typeof LocalReference> {
  return {
    description,
    more: ATOMIC,
    fields: { name: { description: 'Name of the referenced object.', more: OBJECT_NAME } },
  };
}

export function textMap(description: string): JsonObject {
  return {
    description,
    type: 'object',
    maxProperties: MAX_PARAMETERS,
    additionalProperties: { type: 'string', maxLength: MAX_VALUE },
  };
}

/** Forbids changing, adding or removing a field. */
export function immutableField(field: string, fix: string): CelRule {
  return celRule(
    `has(self.${field}) == has(oldSelf.${field}) && (!has(self.${field}) || self.${field} == oldSelf.${field})`,
    `${field} is immutable`,
    fix,
    `.${field}`,
  );
}
