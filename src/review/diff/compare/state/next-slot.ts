/**
 * Carries the live next-slot record into the objects that `diff` compares. The record is the annotation in which ticks
 * store the first slot that a schedule has yet to handle. It is not in Git, but it decides whether an edit starts
 * a run.
 */

import { CRON_ANNOTATION, EXCEPT_ANNOTATION, NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { Json, KubeObject, Metadata } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';

/** Adds the record to a manifest's metadata. A declared record wins, as it does in an apply. */
export function withNextSlot(metadata: Metadata, record: string | undefined): Metadata {
  if (record === undefined) return metadata;
  return { ...metadata, annotations: { [NEXT_SLOT_ANNOTATION]: record, ...metadata.annotations } };
}

/** The values that decide a schedule's slots, in a form that can be compared. */
function calendarOf({ metadata: { annotations = {} }, spec }: KubeObject): Json {
  const parts = [
    annotations[CRON_ANNOTATION],
    annotations[EXCEPT_ANNOTATION],
    memberAt(spec, 'schedule'),
    memberAt(spec, 'timeZone'),
  ];
  return parts.map((part) => part ?? null);
}

/**
 * A tick takes the time of a calendar's last edit from `managedFields`. If the change edits the calendar, the live
 * times there are those of older edits, so they are removed. The forecast then treats the time as unknown, and keeps a
 * missed slot due, as a tick does after a fresh edit. Entries of a subresource, such as the status, keep their times.
 * @param merged the object as it will be once the manifest is applied to `live`, the one in the cluster
 */
export function withoutOutdatedEditTimes(merged: KubeObject, live: KubeObject): KubeObject {
  const { metadata } = merged;
  if (metadata.annotations?.[NEXT_SLOT_ANNOTATION] === undefined || !metadata.managedFields) return merged;
  if (sameValue(calendarOf(merged), calendarOf(live))) return merged;
  const managedFields = metadata.managedFields.map((entry) => {
    const { time: _time, ...untimed } = entry;
    return entry.subresource ? entry : untimed;
  });
  return { ...merged, metadata: { ...metadata, managedFields } };
}
