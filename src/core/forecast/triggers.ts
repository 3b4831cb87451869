import type { Trigger } from '#core/kind/forecast-kind.ts';
import { dueWindowOf, type SlotProgress } from '#core/slot/due-window.ts';
import { nextLocalMatch } from '#core/slot/local-time.ts';
import { type DstNote, dstNotes } from '#core/slot/notes.ts';
import { plainExpression } from '#core/slot/plain-expression.ts';
import { type SlotRange, spansAfter } from '#core/slot/range.ts';
import { countBetween, firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { transitionsBetween } from '#core/time/zone.ts';
export interface CompiledTrigger extends Trigger {
  readonly compiled: Timing;
  /** Set while the slots depend on a uid that is not known. */
  readonly range: SlotRange | undefined;
  /** The anchor and pin, if Minutehand decides the slots. */
  readonly slotProgress?: SlotProgress;
}

export interface TriggerSlot {
  readonly slot: Instant;
  /** If set, the slot is somewhere between `slot` and this time. */
  readonly until?: Instant;
  readonly triggers: readonly CompiledTrigger[];
}

/** Returns the five fields that say when the trigger fires, or undefined if it gets no words. */
export function plainTriggerExpression({
  compiled,
  range,
  seconds = [0],
}: CompiledTrigger): string | undefined {
  return range === undefined && seconds.every((second) => second === 0)
    ? plainExpression(compiled)
    : undefined;
}

/** Includes the local times in a DST gap, read with the offset from before the gap. */
function nextMinute({ compiled, shiftsGap }: CompiledTrigger, after: Instant): Instant | undefined {
  const regular = firstAfter(compiled, after);
  if (!shiftsGap || regular === undefined || compiled.kind === 'every') return regular;
  const shifted = transitionsBetween(compiled.zone, instant(after - DAY), regular).flatMap((change) => {
    const from = Math.ceil((Math.max(change.at, after + 1) + change.before) / 60);
    const end = Math.ceil((change.at + change.after) / 60);
    const match = from < end ? nextLocalMatch(compiled.fields, from, end) : end;
    return match < end ? [match * 60 - change.before] : [];
  });
  return instant(Math.min(regular, ...shifted));
}

/** Returns the first slot strictly after an instant. */
function nextSlot(trigger: CompiledTrigger, after: Instant): Instant | undefined {
  const { seconds = [0] } = trigger;
  const minute = nextMinute(trigger, instant(after - (seconds.at(-1) ?? 0)));
  if (minute === undefined) return undefined;
  return instant(minute + (seconds.find((second) => minute + second > after) ?? 0));
}

/** Returns the last slot at or before an instant. */
export function previousSlot(trigger: CompiledTrigger, at: Instant): Instant | undefined {
  const minute = latestAtOrBefore(trigger.compiled, instant(at - (trigger.seconds?.[0] ?? 0)));
  if (minute === undefined) return undefined;
  return exactSlots(trigger, instant(minute - 1), at, Number.POSITIVE_INFINITY).at(-1)?.slot;
}

function exactSlots(trigger: CompiledTrigger, after: Instant, upTo: number, count: number): TriggerSlot[] {
  const slots: TriggerSlot[] = [];
  const triggers = [trigger];
  const { compiled, slotProgress } = trigger;
  const next = slotProgress
    ? dueWindowOf(compiled, slotProgress).next
    : (at: Instant) => nextSlot(trigger, at);
  for (let slot = next(after); slot !== undefined && slot <= upTo && slots.length < count; slot = next(slot))
    slots.push({ slot, triggers });
  return slots;
}

/** Merges the slots of several triggers in (after, upTo]. Slots that coincide count once. */
export function mergedSlots(
  triggers: readonly CompiledTrigger[],
  after: Instant,
  upTo: Instant | undefined,
  count = Number.POSITIVE_INFINITY,
): readonly TriggerSlot[] {
  const end = upTo ?? Number.POSITIVE_INFINITY;
  const lists = triggers.map((trigger): readonly TriggerSlot[] => {
    const { range } = trigger;
    if (range === undefined) return exactSlots(trigger, after, end, count);
    // Count up to the start of the next range, so that a range which begins in the window is included.
    const horizon = upTo && (firstAfter(range.first, upTo) ?? upTo);
    const most = horizon ? Math.min(count, countBetween(range.last, after, horizon) + 1) : count;
    return spansAfter(range, after, most)
      .filter(({ from }) => from <= end)
      .map(({ from, until }) => ({ slot: from, until, triggers: [trigger] }));
  });
  if (lists.length < 2) return lists[0] ?? [];
  const merged: TriggerSlot[] = [];
  for (const one of lists.flat().sort((a, b) => a.slot - b.slot)) {
    const last = merged.at(-1);
    if (last?.slot !== one.slot || last.until !== one.until) merged.push(one);
    else merged[merged.length - 1] = { ...one, triggers: [...last.triggers, ...one.triggers] };
  }
  return merged.slice(0, count);
}

/** The DST changes in (after, upTo] that affect a slot. */
export function triggerDstNotes(
  triggers: readonly CompiledTrigger[],
  after: Instant,
  upTo: Instant,
): readonly DstNote[] {
  return triggers.flatMap((trigger) =>
    dstNotes(trigger.compiled, after, upTo).map((note): DstNote => {
      const moved = trigger.shiftsGap && note.effect === 'skipped' && nextSlot(trigger, instant(note.at - 1));
      if (!moved) return note;
      const what = `${note.wall} does not exist in ${trigger.compiled.zone.name}: the slot moves to ${formatInstant(moved)}`;
      return { ...note, effect: 'moved', instants: [moved], what };
    }),
  );
}
