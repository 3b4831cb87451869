import { type Decided, dueSlots } from '#analysis/past/due-slots.ts';
import { type PastSlot, type PastSource, pastSlots, pastTriggers } from '#analysis/past/past-slots.ts';
import type { Entry } from '#core/decide/settle.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { triggersOf } from '#core/forecast/entries.ts';
import { describeSlots } from '#core/forecast/forecast.ts';
import { previousSlot } from '#core/forecast/triggers.ts';
import { COUNT_LIMIT } from '#core/slot/decide-slot.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { summarizeRun } from './explain-runs.ts';
import type { DueExplanation, MissingRunReason, PreviousSlot } from './explanation.ts';

const DUE_SLOTS = 10;
const PREVIOUS_SLOTS = 5;

/** Newest first. */
function lastSlots(previous: (at: Instant) => Instant | undefined, upTo: Instant, count: number): Instant[] {
  const slot = count > 0 ? previous(upTo) : undefined;
  return slot === undefined ? [] : [slot, ...lastSlots(previous, instant(slot - 1), count - 1)];
}

export function explainDue(decided: Decided): DueExplanation | undefined {
  const due = dueSlots(decided);
  if (due === undefined) return undefined;
  const { window, oldest, latest } = due;
  const fates = lastSlots(window.latest, latest, DUE_SLOTS).map(due.at);
  return { count: window.count(latest, COUNT_LIMIT), oldest, latest, fates };
}

function absenceOf({ slot, due, event }: PastSlot, { schedule, runs }: Entry): MissingRunReason {
  if (due) return { code: 'owed', fate: due.code, ...(due.by && { by: due.by }) };
  if (event) return { code: 'told', reason: event.reason, note: event.note };
  if (slot <= (createdAt(schedule.object) ?? 0)) return { code: 'beforeCreation' };
  // Pruning deletes the oldest runs first, so an older run suggests that the slot never ran.
  return { code: runs.some((run) => !run.manual && (run.slot ?? slot) < slot) ? 'gap' : 'unknown' };
}

/** Newest first. */
export function explainPrevious(source: PastSource<Entry>): readonly PreviousSlot[] {
  const { entry, now } = source;
  const [trigger] = pastTriggers(entry);
  const from = trigger && lastSlots((at) => previousSlot(trigger, at), now, PREVIOUS_SLOTS).at(-1);
  if (trigger === undefined || from === undefined) return [];
  const slots = pastSlots(source, from, now).slice(-PREVIOUS_SLOTS);
  const triggers = triggersOf(entry, trigger.compiled);
  const times = slots.map(({ slot }) => ({ slot, triggers }));
  return describeSlots(triggers, times, instant(from - 1))
    .map((described, index): PreviousSlot => {
      const past = slots[index] as PastSlot;
      const runs = past.runs.map(summarizeRun);
      return {
        ...described,
        runs,
        record: past.record,
        ...(runs.length === 0 && { absence: absenceOf(past, entry) }),
      };
    })
    .reverse();
}
