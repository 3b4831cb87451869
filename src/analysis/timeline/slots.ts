import { type DueSlotsInput, reportedDueWindow, slotOutcome } from '#analysis/explain/explain-due.ts';
import type { EventSummary, SlotOutcome } from '#analysis/explain/explanation.ts';
import type { Entry } from '#core/decide/settle.ts';
import { type AnyEntry, triggersOf } from '#core/forecast/entries.ts';
import { mergedSlots } from '#core/forecast/triggers.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { compareText } from '#core/object/key.ts';
import { readTimeValue } from '#core/object/time-field.ts';
import type { Run, RunPhase } from '#core/run/phase.ts';
import { enumerateSlots } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { SlotEventFinder } from './slot-events.ts';

/**
 * `foretold`: a future slot. `settled`: a past slot without a run. Future slots of suspended or observed
 * schedules use those codes instead.
 */
export type SlotCode = SlotOutcome['code'] | 'foretold' | 'settled';

export interface TimelineSlot {
  readonly slot: Instant;
  readonly code: SlotCode;
  /** The end of the slot's range. The exact time is known once the object has a uid. */
  readonly until?: Instant;
  /** The worst phase among the slot's runs. */
  readonly phase?: RunPhase;
  readonly runs?: readonly string[];
  /** The superseding slot. */
  readonly by?: Instant;
  /** The event that explains a slot without a run. */
  readonly told?: Pick<EventSummary, 'reason' | 'note'>;
}

/** The interval [from, end). */
export interface TimelineWindow {
  readonly from: Instant;
  readonly end: Instant;
}

/** A schedule with a valid timing, and the tick's verdict on it. */
export interface SlotSource<E extends AnyEntry = Entry> {
  readonly entry: E;
  readonly timing: Timing;
  readonly verdict: Verdict;
  readonly now: Instant;
  readonly graceSeconds: number;
  readonly eventOfSlot: ReturnType<SlotEventFinder>;
}

/** The worst first. */
const PHASES: readonly RunPhase[] = ['failed', 'unknown', 'running', 'pending', 'inert', 'succeeded'];

function worstPhase(runs: readonly Run[]): RunPhase {
  return PHASES.find((phase) => runs.some((run) => run.phase === phase)) ?? 'unknown';
}

function ranSlot(slot: Instant, runs: readonly Run[]): TimelineSlot {
  const names = runs.map(({ object }) => object.metadata.name).sort(compareText);
  return { slot, code: 'ran', phase: worstPhase(runs), runs: names };
}

/** Groups the runs in the window by slot, including slots from an earlier expression. */
function runsBySlot({ runs }: Entry, { from, end }: TimelineWindow): ReadonlyMap<Instant, readonly Run[]> {
  const found = new Map<Instant, Run[]>();
  for (const run of runs) {
    const { slot, manual } = run;
    if (manual || slot === undefined || slot < from || slot >= end) continue;
    const others = found.get(slot);
    if (others === undefined) found.set(slot, [run]);
    else others.push(run);
  }
  return found;
}

/** A schedule has no slots before its creation. */
function creationOf({ schedule }: AnyEntry): number {
  const created = readTimeValue(schedule.object.metadata.creationTimestamp);
  return created.state === 'read' ? created.at : Number.NEGATIVE_INFINITY;
}

function dueInput({ entry, timing, verdict, now, graceSeconds }: SlotSource): DueSlotsInput {
  const { schedule, runs, proved, kind } = entry;
  const rules = {
    deadlineSeconds: schedule.deadlineSeconds,
    graceSeconds: verdict.code === 'observed' ? 0 : graceSeconds,
    exactlyOnDeadline: kind.rules.exactlyOnDeadline,
  };
  return { timing, schedule, runs, proved, verdict, now, rules };
}

function dueSlot(
  slot: Instant,
  latest: Instant,
  input: DueSlotsInput,
  own: readonly Run[] | undefined,
): TimelineSlot {
  const { code, by, runs } = slotOutcome(slot, latest, input);
  if ((code === 'ran' || code === 'fired') && own !== undefined) return ranSlot(slot, own);
  return { slot, code, ...(by === undefined ? {} : { by }), ...(runs === undefined ? {} : { runs }) };
}

function settledSlot(slot: Instant, { eventOfSlot: tell }: SlotSource): TimelineSlot {
  const event = tell(slot);
  if (event === undefined) return { slot, code: 'settled' };
  const { reason, note } = event;
  return { slot, code: 'settled', told: { reason, note } };
}

function pastSlots(source: SlotSource, { from, end }: TimelineWindow): readonly TimelineSlot[] {
  const { entry, timing, now } = source;
  const first = Math.max(from, creationOf(entry));
  const last = instant(Math.min(end - 1, now));
  if (last < from) return [];
  const input = dueInput(source);
  const dueWindow = reportedDueWindow(input);
  const latest = dueWindow.latest(now);
  const oldest = latest === undefined ? Number.POSITIVE_INFINITY : (dueWindow.first ?? latest);
  const ran = runsBySlot(entry, { from, end: instant(last + 1) });
  const whole = withoutLowerBound(timing);
  const named = first > last ? [] : enumerateSlots(whole, instant(first - 1), last, Number.POSITIVE_INFINITY);
  // A pinned slot is due even if the expression does not match it.
  const odd = latest !== undefined && latest >= from && latest <= last ? [latest] : [];
  const slots = [...new Set([...named, ...odd, ...ran.keys()])].sort((a, b) => a - b);
  return slots.map((slot): TimelineSlot => {
    const own = ran.get(slot);
    if (latest !== undefined && slot >= oldest && slot <= latest) return dueSlot(slot, latest, input, own);
    return own === undefined ? settledSlot(slot, source) : ranSlot(slot, own);
  });
}

function futureSlotCode({ entry, verdict }: SlotSource<AnyEntry>): SlotCode {
  if (entry.schedule.suspended) return 'suspended';
  return verdict.code === 'observed' ? 'observed' : 'foretold';
}

/** Returns the window's slots in order. Past slots have outcomes if the kind has runs and a decision. */
export function slotsInWindow(
  source: SlotSource<AnyEntry>,
  { from, end }: TimelineWindow,
): readonly TimelineSlot[] {
  const { entry, now } = source;
  const future = futureSlotCode(source);
  const slotsAfter = (after: number): readonly TimelineSlot[] =>
    mergedSlots(triggersOf(entry), instant(after), instant(end - 1)).map(({ slot, until }) => {
      const code = slot > now ? future : 'settled';
      return until === undefined ? { slot, code } : { slot, until, code };
    });
  if (entry.decision === undefined) return slotsAfter(Math.max(from - 1, creationOf(entry)));
  // An object without a uid has no past slots.
  if (entry.range !== undefined) return slotsAfter(now).filter(({ slot }) => slot >= from);
  return [...pastSlots({ ...source, entry }, { from, end }), ...slotsAfter(Math.max(now, from - 1))];
}

/** Whether a run starts, or may have started, at this slot. */
export function startsRun({ code }: Pick<TimelineSlot, 'code'>): boolean {
  switch (code) {
    case 'ran':
    case 'fired':
    case 'settled':
    case 'foretold':
    case 'observed':
      return true;
    case 'empty':
    case 'held':
    case 'expired':
    case 'superseded':
    case 'suspended':
    case 'waiting':
    case 'invalid':
    case 'unreadable':
    case 'conflict':
    case 'failed':
    case 'deferred':
    case 'deleting':
      return false;
  }
}
