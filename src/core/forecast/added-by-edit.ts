import { keepsNextSlot } from '#core/decide/next-slot-change.ts';
import type { Instant } from '#core/time/instant.ts';
import type { AnyEntry } from './entries.ts';

/**
 * Whether an edit of a calendar has added the slot, and it had passed when a tick first saw that edit. No tick starts
 * such a slot. For example, the next slot is 02:00, an edit adds 01:50, and the next tick runs at 01:54.
 */
export function isAddedByEdit(entry: AnyEntry, slot: Instant): boolean {
  if (entry.decision === undefined || !keepsNextSlot(entry)) return false;
  const { anchor, timing } = entry.schedule;
  return slot > anchor && slot <= (timing.basesAfter ?? anchor);
}
