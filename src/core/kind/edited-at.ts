import {
  ALERT_AFTER_ANNOTATION,
  ANNOTATION_PREFIX,
  MAX_DURATION_ANNOTATION,
  NOTE_ANNOTATION,
} from '#core/object/annotations.ts';
import { MUTE_ANNOTATION } from '#core/object/mute.ts';
import type { JsonObject, KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';
import { MAX_SUCCESS_GAP_ANNOTATION } from '#core/object/success-gap.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import { valueAt } from '#core/object/value-at.ts';
import { type Instant, latestOf } from '#core/time/instant.ts';
import { FIELD_MANAGER } from './writer.ts';

/** These annotations tune health and alerts, and do not affect slots. */
export const REPORTING_ANNOTATIONS = [
  MUTE_ANNOTATION,
  ALERT_AFTER_ANNOTATION,
  MAX_DURATION_ANNOTATION,
  MAX_SUCCESS_GAP_ANNOTATION,
  NOTE_ANNOTATION,
];

function ownAnnotations(fields: JsonObject): readonly string[] {
  const keys = Object.keys(valueAt(fields, ['f:metadata', 'f:annotations']) ?? {});
  return keys.filter((key) => key.includes(ANNOTATION_PREFIX));
}

/**
 * Whether a managedFields entry is an edit of the spec or of Minutehand's annotations, and not a controller's
 * write.
 */
export function isEdit({ manager, subresource, fieldsV1 = {} }: ManagedFieldsEntry): boolean {
  if (subresource || 'f:status' in fieldsV1) return false;
  return 'f:spec' in fieldsV1 || (manager !== FIELD_MANAGER && ownAnnotations(fieldsV1).length > 0);
}

/** Reduces an edit to the parts that `editedAt` reads. */
export function compactEdit({ time, fieldsV1 = {} }: ManagedFieldsEntry): object {
  const setOf = (keys: readonly string[]) => Object.fromEntries(keys.map((key) => [key, true]));
  const [spec, annotations] = [fieldsV1['f:spec'], ownAnnotations(fieldsV1)];
  return {
    time,
    fieldsV1: {
      ...(spec !== undefined && { 'f:spec': setOf(Object.keys(spec ?? {})) }),
      ...(annotations.length > 0 && { 'f:metadata': { 'f:annotations': setOf(annotations) } }),
    },
  };
}

/** Whether the manager owns one of these fields of the spec, or an annotation that may affect slots. */
function mayMoveSlots({ fieldsV1 = {} }: ManagedFieldsEntry, fields: readonly unknown[]): boolean {
  const owned = Object.keys(fieldsV1['f:spec'] ?? {});
  return (
    ('f:spec' in fieldsV1 && owned.length === 0) ||
    fields.some((field) => owned.includes(`f:${field}`)) ||
    ownAnnotations(fieldsV1).some((key) => !REPORTING_ANNOTATIONS.includes(key.slice('f:'.length)))
  );
}

/**
 * The last time, up to `now`, at which a user or a GitOps controller changed the object.
 * @param timingFields the top-level fields of the spec that determine slots; if set, other edits are ignored
 */
export function editedAt(
  { metadata }: KubeObject,
  now: Instant,
  timingFields?: readonly unknown[],
): Instant | undefined {
  const times = (metadata.managedFields ?? [])
    .filter((entry) => isEdit(entry) && (timingFields === undefined || mayMoveSlots(entry, timingFields)))
    .map(({ time }) => timeOf(readTimeValue(time)));
  return latestOf(times.filter((at) => at !== undefined && at <= now));
}

/**
 * The last time at which anything but the status was written, as far as the object records it.
 * @param label if set, only the writers of this label count
 */
export function lastWrittenAt({ metadata }: KubeObject, label?: string): Instant | undefined {
  const counts = ({ subresource, fieldsV1 }: ManagedFieldsEntry): boolean =>
    !subresource && (!label || valueAt(fieldsV1, ['f:metadata', 'f:labels', `f:${label}`]) !== undefined);
  const writes = (metadata.managedFields ?? []).filter(counts);
  const times = [metadata.creationTimestamp, ...writes.map(({ time }) => time)];
  return latestOf(times.map((time) => timeOf(readTimeValue(time))));
}

/**
 * The last time, up to `now`, at which another program wrote anything but the status. Unlike `editedAt`, it needs only
 * the times of the managedFields, which every read mode keeps.
 */
export function writtenByOthersAt({ metadata }: KubeObject, now: Instant): Instant | undefined {
  const writes = (metadata.managedFields ?? []).filter(
    ({ manager, subresource }) => !subresource && !manager?.startsWith(FIELD_MANAGER),
  );
  const times = writes.map(({ time }) => timeOf(readTimeValue(time)));
  return latestOf(times.filter((at) => at !== undefined && at <= now));
}

/** The time of the last edit, if Minutehand has written nothing since. An older time may not be that of the last edit. */
export function unseenEditAt(object: KubeObject, now: Instant): Instant | undefined {
  const own = (object.metadata.managedFields ?? []).filter(({ manager }) =>
    manager?.startsWith(FIELD_MANAGER),
  );
  const seenAt = latestOf(own.map(({ time }) => timeOf(readTimeValue(time))));
  const at = writtenByOthersAt(object, now);
  return at !== undefined && seenAt !== undefined && at > seenAt ? at : undefined;
}
