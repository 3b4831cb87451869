import type { Schedule } from '#core/kind/kind.ts';
import { effectiveVerdict, type Verdict } from '#core/model/verdict.ts';
import type { Run } from '#core/run/phase.ts';
import { COUNT_LIMIT, isExpired, type LatenessRule, slotDeadline } from '#core/slot/decide-slot.ts';
import { type DueWindow, dueWindowOf, isSlotOf } from '#core/slot/due-window.ts';
import type { Timing } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { DueExplanation, SlotOutcome } from './explanation.ts';

export interface DueSlotsInput {
  readonly timing: Timing;
  readonly schedule: Schedule;
  readonly runs: readonly Run[];
  readonly proved: Instant | undefined;
  readonly verdict: Verdict;
  readonly now: Instant;
  readonly rules: LatenessRule;
}

const SHOWN = 10;

/** An older slot either ran, passed while suspended, expired or was superseded. */
function olderOutcome(
  slot: Instant,
  latest: Instant,
  input: DueSlotsInput,
): Pick<SlotOutcome, 'code' | 'by' | 'runs'> {
  const run = input.runs.find((one) => !one.manual && one.slot === slot);
  if (run !== undefined) return { code: 'ran', runs: [run.object.metadata.name] };
  if (input.proved !== undefined && slot < input.proved) return { code: 'superseded', by: input.proved };
  const { code } = effectiveVerdict(input.verdict);
  if (code === 'suspended') return { code };
  if (isExpired(slot, input.now, input.rules)) return { code: 'expired' };
  return { code: 'superseded', by: latest };
}

function latestOutcome({ verdict }: DueSlotsInput): Pick<SlotOutcome, 'code' | 'runs'> {
  const { code, runs } = effectiveVerdict(verdict);
  return runs === undefined ? { code } : { code, runs };
}

export function slotOutcome(slot: Instant, latest: Instant, input: DueSlotsInput): SlotOutcome {
  const fate = slot === latest ? latestOutcome(input) : olderOutcome(slot, latest, input);
  const until = slotDeadline(slot, input.rules);
  return {
    slot,
    lateSeconds: input.now - slot,
    ...fate,
    ...(until === undefined ? {} : { wantedUntil: until }),
  };
}

/**
 * Returns the due slots to explain. They include those before an unrecorded run, unless it came from a different
 * timing.
 */
export function reportedDueWindow({ timing, schedule, proved }: DueSlotsInput): DueWindow {
  const { anchor, pin } = schedule;
  const isOdd = pin !== undefined && proved !== undefined && !isSlotOf(timing, proved);
  return dueWindowOf(timing, { anchor, pin, proved: isOdd ? proved : undefined });
}

/** Returns the slots in (anchor, now] with their outcomes, or undefined if none is due. */
export function dueSlots(input: DueSlotsInput): DueExplanation | undefined {
  const { now } = input;
  const dueWindow = reportedDueWindow(input);
  const latest = dueWindow.latest(now);
  if (latest === undefined) return undefined;
  const slots: Instant[] = [];
  for (let slot: Instant | undefined = latest; slot !== undefined && slots.length < SHOWN; ) {
    slots.push(slot);
    slot = dueWindow.latest(instant(slot - 1));
  }
  return {
    count: dueWindow.count(latest, COUNT_LIMIT),
    oldest: dueWindow.first ?? latest,
    latest,
    fates: slots.map((slot) => slotOutcome(slot, latest, input)),
  };
}
