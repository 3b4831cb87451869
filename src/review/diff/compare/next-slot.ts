/** The next-slot record is not in Git, but it decides whether an edit of a calendar starts a run. */

import { NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import type { Metadata } from '#core/object/object.ts';

/** Adds the record to a manifest's metadata. A declared record wins, as it does in an apply. */
export function withNextSlot(metadata: Metadata, record: string | undefined): Metadata {
  if (record === undefined) return metadata;
  return { ...metadata, annotations: { [NEXT_SLOT_ANNOTATION]: record, ...metadata.annotations } };
}
