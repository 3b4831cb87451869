import type { ScheduleChanges } from '#core/change/change-set.ts';
import { dueSlotsOf, dueWindowOfEntry, timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import type { Decision } from '#core/kind/kind.ts';
import { slotRulesOf } from '#core/kind/kind-rules.ts';
import { typeId } from '#core/model/observed.ts';
import type { Verdict, VerdictCode } from '#core/model/verdict.ts';
import { omitUndefined, unlessEmpty } from '#core/object/omit-undefined.ts';
import { COUNT_LIMIT, type DueSlots } from '#core/slot/decide-slot.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import {
  addToTimeSeries,
  EMPTY_TIME_SERIES,
  type HeldTime,
  type MissedSlots,
  type OutcomeCode,
  type StartedSlot,
  type TimeSeriesSummary,
} from './tally.ts';

/** The outcomes of one schedule's slots in a simulation. */
export interface SlotOutcomeSummary {
  readonly fates: Readonly<Partial<Record<OutcomeCode, number>>>;
  readonly started: readonly StartedSlot[];
  readonly missed: readonly MissedSlots[];
  /** The slot that is still waiting at the end. */
  readonly pending: MissedSlots | undefined;
  readonly held: HeldTime;
  readonly heldBy: Readonly<Record<string, HeldTime>>;
  readonly runs: number;
  readonly replaced: number;
  readonly starts: TimeSeriesSummary;
  readonly successes: TimeSeriesSummary;
  readonly failures: number;
}

export type SlotRecorder = ReturnType<typeof newSlotRecorder>;

/** The latest due slot, while it waits to start. */
interface Waiting {
  readonly slot: Instant;
  readonly verdict: Verdict;
  /** The reason and start of the current hold. */
  readonly hold: { readonly why: string; readonly since: Instant } | undefined;
  readonly heldSeconds: number;
  readonly reasons: ReadonlySet<string>;
}

function fresh(slot: Instant, verdict: Verdict): Waiting {
  return { slot, verdict, hold: undefined, heldSeconds: 0, reasons: new Set() };
}

/** Slots with these verdicts are retried in the next tick. */
const WAITS: readonly VerdictCode[] = ['held', 'conflict', 'failed', 'deferred', 'unreadable'];

function holdReason(decision: Decision, { code, reason }: Verdict): string | undefined {
  if (decision.state === 'held') return decision.reason;
  if (decision.state === 'leaving') return 'RunLeaving';
  return code === 'held' ? (reason ?? 'Dependency') : undefined;
}

function isOpen(entry: Entry, { code }: Verdict): boolean {
  const isSkipped = entry.decision.state === 'held' && slotRulesOf(entry).heldSlots === 'consumed';
  return WAITS.includes(code) && !isSkipped;
}

function isPause({ state }: Decision): boolean {
  return state === 'suspended' || state === 'resumed';
}

function verdictDetails({ reason, detail, runs }: Verdict): Pick<MissedSlots, 'reason' | 'detail' | 'runs'> {
  return omitUndefined({ reason, detail, runs: runs && unlessEmpty(runs) });
}

function asMissed({ slot, verdict, heldSeconds, reasons }: Waiting, fate: OutcomeCode): MissedSlots {
  const held = reasons.size > 0 && { heldSeconds };
  return { fate, first: slot, last: slot, count: 1, ...verdictDetails(verdict), ...held };
}

/** Records a schedule's outcomes per tick, ignoring repeated verdicts. */
export function newSlotRecorder() {
  const fates: Partial<Record<OutcomeCode, number>> = {};
  const started: StartedSlot[] = [];
  const missed: MissedSlots[] = [];
  const heldBy: Record<string, { slots: number; seconds: number }> = {};
  const held = { slots: 0, seconds: 0 };
  let waiting: Waiting | undefined;
  let lastSeen: Instant | undefined;
  let runs = 0;
  let replaced = 0;
  let failures = 0;
  let successes = EMPTY_TIME_SERIES;

  function count(fate: OutcomeCode, slots = 1): void {
    fates[fate] = (fates[fate] ?? 0) + slots;
  }

  function miss(slots: MissedSlots): void {
    count(slots.fate, slots.count);
    missed.push(slots);
  }

  /** Ends the current hold and adds its duration. */
  function released(one: Waiting, at: Instant): Waiting {
    if (one.hold === undefined) return one;
    const { why, since } = one.hold;
    const seconds = at - since;
    const known = heldBy[why] ?? { slots: 0, seconds: 0 };
    const isFirst = !one.reasons.has(why);
    heldBy[why] = { slots: known.slots + (isFirst ? 1 : 0), seconds: known.seconds + seconds };
    held.seconds += seconds;
    if (one.reasons.size === 0) held.slots += 1;
    const reasons = new Set([...one.reasons, why]);
    return { ...one, hold: undefined, heldSeconds: one.heldSeconds + seconds, reasons };
  }

  /** Records a waiting slot that ended without a run. */
  function drop(one: Waiting, at: Instant, fate: OutcomeCode, more?: Partial<MissedSlots>): void {
    miss({ ...asMissed(released(one, at), fate), settledAt: at, ...more });
    waiting = undefined;
  }

  /** Records the unseen slots before the latest one. */
  function olderSlots(at: Instant, owed: DueSlots, entry: Entry): void {
    const timing = timingOf(entry.decision);
    if (timing === undefined || owed.count === 1 || (owed.count === 2 && lastSeen === owed.oldest)) return;
    const dueWindow = dueWindowOfEntry(entry, timing);
    function missUpTo(upTo: number, fate: OutcomeCode, by?: Instant): void {
      const first = lastSeen === undefined ? dueWindow.first : dueWindow.next(lastSeen);
      const last = dueWindow.latest(instant(Math.min(upTo, owed.slot - 1)));
      if (first === undefined || last === undefined || first > last) return;
      const seen = lastSeen === undefined ? 0 : dueWindow.count(lastSeen, COUNT_LIMIT);
      const slots = dueWindow.count(last, COUNT_LIMIT) - seen;
      miss(omitUndefined({ fate, first, last, count: slots, settledAt: at, by }));
      lastSeen = last;
    }
    if (isPause(entry.decision)) missUpTo(owed.slot, 'suspended');
    else if (owed.expired !== undefined) missUpTo(owed.expired.latest, 'expired');
    missUpTo(owed.slot, 'superseded', owed.slot);
  }

  function superseded(at: Instant, owed: DueSlots, { decision }: Entry): void {
    if (waiting === undefined || waiting.slot >= owed.slot) return;
    const isLate = owed.expired !== undefined && waiting.slot <= owed.expired.latest;
    if (isPause(decision)) drop(waiting, at, 'suspended');
    else if (isLate) drop(waiting, at, 'expired');
    else drop(waiting, at, 'superseded', { by: owed.slot });
  }

  /** Records the latest due slot as started, missed or waiting. */
  function latest(at: Instant, entry: Entry, verdict: Verdict, slot: Instant): void {
    if (waiting === undefined && lastSeen !== undefined && lastSeen >= slot) return;
    lastSeen = slot;
    if (isOpen(entry, verdict)) waiting = waits(at, entry, verdict, slot);
    else if (verdict.code === 'fired') {
      if (waiting !== undefined) released(waiting, at);
      waiting = undefined;
      count(entry.decision.state === 'done' ? 'ran' : 'fired');
    } else drop(waiting ?? fresh(slot, verdict), at, verdict.code, verdictDetails(verdict));
  }

  function waits(at: Instant, { decision }: Entry, verdict: Verdict, slot: Instant): Waiting {
    const before = waiting ?? fresh(slot, verdict);
    const why = holdReason(decision, verdict);
    if (why !== undefined && before.hold?.why === why) return { ...before, slot, verdict };
    const rest = before.hold === undefined ? before : released({ ...before, verdict }, at);
    return { ...rest, slot, verdict, hold: why === undefined ? undefined : { why, since: at } };
  }

  return {
    record(at: Instant, entry: Entry, { verdict, changes }: ScheduleChanges): void {
      const owed = dueSlotsOf(entry.decision);
      if (owed !== undefined) {
        superseded(at, owed, entry);
        olderSlots(at, owed, entry);
        latest(at, entry, verdict, owed.slot);
      } else if (waiting !== undefined) drop(waiting, at, waiting.verdict.code);
      const run = typeId(entry.kind.run);
      const created = changes.filter(({ verb }) => verb === 'create').length;
      runs += created;
      replaced += changes.filter(
        (change) => change.verb === 'delete' && change.reason === 'Replaced' && typeId(change.type) === run,
      ).length;
      if (created > 0 && owed !== undefined && started.at(-1)?.slot !== owed.slot)
        started.push({ slot: owed.slot, at });
    },
    /** Records that the run which was just created does not start, because the one before it does the work. */
    supersedeLastStart(): void {
      const last = started.pop();
      if (last === undefined) return;
      runs -= 1;
      count('fired', -1);
      const slots = { first: last.slot, last: last.slot, count: 1 };
      miss(omitUndefined({ fate: 'superseded', ...slots, settledAt: last.at, by: started.at(-1)?.slot }));
    },
    ended(at: Instant, succeeded: boolean): void {
      if (succeeded) successes = addToTimeSeries(successes, at);
      else failures += 1;
    },
    close(until: Instant): SlotOutcomeSummary {
      const pending = waiting && asMissed(released(waiting, until), waiting.verdict.code);
      const starts = started.reduce((series, { at }) => addToTimeSeries(series, at), EMPTY_TIME_SERIES);
      return { fates, started, missed, pending, held, heldBy, runs, replaced, starts, successes, failures };
    },
  };
}
