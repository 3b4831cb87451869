import { ANNOTATION_PREFIX } from '#core/object/annotations.ts';
import type { KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import { valueAt } from '#core/object/value-at.ts';
import { type Instant, latestOf } from '#core/time/instant.ts';
import { FIELD_MANAGER } from './writer.ts';

/**
 * Whether a managedFields entry is an edit of the spec or of Minutehand's annotations, and not a controller's
 * write.
 */
export function isEdit({ manager, subresource, fieldsV1 = {} }: ManagedFieldsEntry): boolean {
  if (subresource || 'f:status' in fieldsV1) return false;
  const annotations = Object.keys(valueAt(fieldsV1, ['f:metadata', 'f:annotations']) ?? {});
  return (
    'f:spec' in fieldsV1 ||
    (manager !== FIELD_MANAGER && annotations.some((key) => key.includes(ANNOTATION_PREFIX)))
  );
}

/** The last time, up to `now`, at which a user or a GitOps controller changed the object. */
export function editedAt({ metadata }: KubeObject, now: Instant): Instant | undefined {
  const times = (metadata.managedFields ?? []).filter(isEdit).map(({ time }) => timeOf(readTimeValue(time)));
  return latestOf(times.filter((at) => at !== undefined && at <= now));
}
