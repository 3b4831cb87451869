import type { KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import type { Instant } from '#core/time/instant.ts';
import { latestOf } from '#core/time/instant.ts';
import { FIELD_MANAGER } from './writer.ts';

/** A controller's writes are no edits. It writes the status, or on a Plan its own annotations. */
export function isEdit({ manager, subresource, fieldsV1 = {} }: ManagedFieldsEntry): boolean {
  return !subresource && !('f:status' in fieldsV1) && ('f:spec' in fieldsV1 || manager !== FIELD_MANAGER);
}

/** The last time, up to `now`, at which a user or a GitOps controller changed the object. */
export function editedAt({ metadata }: KubeObject, now: Instant): Instant | undefined {
  const times = (metadata.managedFields ?? []).filter(isEdit).map(({ time }) => timeOf(readTimeValue(time)));
  return latestOf(times.filter((at) => at !== undefined && at <= now));
}
