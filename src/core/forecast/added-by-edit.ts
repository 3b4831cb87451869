import { keepsNextSlot } from '#core/decide/next-slot-change.ts';
import type { Instant } from '#core/time/instant.ts';
import type { AnyEntry } from './entries.ts';

/**
 * Whether an edit has put the slot into the past, and no tick starts it. For example, the next slot is 02:00, and an edit
 * at 01:54 adds 01:50.
 */
export function isAddedByEdit(entry: AnyEntry, slot: Instant): boolean {
  if (entry.decision === undefined || !keepsNextSlot(entry)) return false;
  const { anchor, timing } = entry.schedule;
  return slot > anchor && slot <= (timing.basesAfter ?? anchor);
}
