/* The rules in which etcd-operator 0.5.5, whose schedule is an object, differs from a policy with a string. */

import type { Decision, EventDraft } from '#core/kind/kind.ts';
import type { SlotRules } from '#core/kind/kind-rules.ts';
import { slotEvent } from '#core/kind/slot-outcome.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { PolicySpec } from './schema.ts';

export const RELEASED_RULES: SlotRules = {
  suspendedSlots: 'owed',
  heldSlots: 'consumed',
  exactlyOnDeadline: 'expired',
};

export function isReleasedForm({ schedule }: PolicySpec): boolean {
  return typeof schedule !== 'string';
}

/** Reports the oldest slot of a backlog when the latest one is recorded, unless it is still within the deadline. */
export function droppedBacklogEvents(
  { startingDeadlineSeconds = 0 }: PolicySpec,
  decision: Decision,
  now: Instant,
): readonly EventDraft[] {
  if (decision.state !== 'fire' && decision.state !== 'held') return [];
  const { oldest, slot } = decision.owed;
  if (oldest === slot || now - oldest <= startingDeadlineSeconds) return [];
  const note = `slot ${formatInstant(oldest)} was skipped, as was every later slot before ${formatInstant(slot)}`;
  return [slotEvent('Warning', 'MissedSchedule', oldest, note)];
}
