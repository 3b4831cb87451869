import type { Change, ChangeReason, OrderChange } from '#core/model/change.ts';
import type { Json, JsonObject, KubeObject, ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { apiVersionOf, EVENT, type ResourceType } from '#core/object/resource.ts';
import { formatIfSet, type Instant } from '#core/time/instant.ts';
import type { ChangeDocument } from './change-set-schema.ts';
import { type FieldDiff, fieldDiffs } from './field-diff.ts';
import { type Mask, maskSecrets } from './mask.ts';
import type { ObjectDocument } from './schema-parts.ts';

export function toObjectDocument(apiVersion: string, key: ObjectKey): ObjectDocument {
  const { kind, namespace, name } = key;
  return omitUndefined({ apiVersion, kind, namespace: namespace || undefined, name });
}

/** Converts an object to masked JSON, dropping undefined fields. */
export function toMaskedJson(object: KubeObject, mask: Mask): Json {
  const members = Object.entries(object).filter(([, value]) => value !== undefined);
  return maskSecrets(Object.fromEntries(members) as JsonObject, mask);
}

function common(
  change: { readonly key: ObjectKey; readonly reason: ChangeReason; readonly slot?: Instant },
  type: ResourceType,
): Pick<ChangeDocument, 'object' | 'reason' | 'slot'> {
  const { key, reason, slot } = change;
  return omitUndefined({
    object: toObjectDocument(apiVersionOf(type), key),
    reason,
    slot: formatIfSet(slot),
  });
}

export function toChangeDocument(change: Change | OrderChange, mask: Mask): ChangeDocument {
  switch (change.verb) {
    case 'create':
      return { verb: 'create', ...common(change, change.type), body: toMaskedJson(change.object, mask) };
    case 'delete':
      return omitUndefined({
        verb: 'delete',
        ...common(change, change.type),
        precondition: change.precondition,
        marks: 'marks' in change ? change.marks : undefined,
      });
    case 'annotate': {
      const { precondition, annotations } = change;
      return { verb: 'annotate', ...common(change, change.type), precondition, annotations };
    }
    case 'apply':
      return omitUndefined({
        verb: 'apply',
        ...common(change, change.type),
        subresource: 'status',
        precondition: change.precondition,
        fields: maskSecrets(change.fields, mask),
        annotations: 'annotations' in change ? change.annotations : undefined,
        diff: statusDiff(change, mask),
      });
    case 'release': {
      const { precondition, finalizers } = change;
      return { verb: 'release', ...common(change, change.type), precondition, finalizers };
    }
    case 'event':
      return { verb: 'event', ...common(change, EVENT), body: toMaskedJson(change.object, mask) };
  }
}

/** Diffs a status write, with paths relative to the object's root. */
export function statusDiff(
  change: Pick<Extract<Change, { readonly verb: 'apply' }>, 'before' | 'fields'>,
  mask: Mask,
): readonly FieldDiff[] {
  return fieldDiffs({ status: change.before }, { status: change.fields }, mask);
}
