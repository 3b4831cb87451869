/**
 * Divides a predecessor's runs into those that count for a slot, and those that are too old for it. What matters is
 * when a run was due, and not when it ended, because a run that began earlier has read older data.
 */

import { createdAt } from '#core/decide/stuck-run.ts';
import type { Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ScheduleRuns } from './predecessor.ts';

/** A manual run has no slot, so its creation time takes that place. */
export function slotOf(run: Run): number {
  return run.slot ?? createdAt(run.object) ?? 0;
}

/** The runs that count for the slot of 03:00: its own, that of 04:00, and a manual run that was created at 03:30. */
export function runsFrom({ runs }: ScheduleRuns, slot: Instant): readonly Run[] {
  return runs().filter((run) => slotOf(run) >= slot);
}

/** The runs that do not count for the slot of 03:00, however late they end: that of 02:00, or a manual run of 02:50. */
export function runsBefore({ runs }: ScheduleRuns, slot: Instant): readonly Run[] {
  return runs().filter((run) => slotOf(run) < slot);
}
