import { timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import { slotRulesOf } from '#core/kind/kind-rules.ts';
import { effectiveVerdict, type Verdict, type VerdictCode } from '#core/model/verdict.ts';
import { isExpired, type LatenessRule, slotDeadline } from '#core/slot/decide-slot.ts';
import { type DueWindow, dueWindowOf, isSlotOf } from '#core/slot/due-window.ts';
import type { Instant } from '#core/time/instant.ts';

/** A schedule, and the verdict of a tick at `now`. */
export interface Decided<E = Entry> {
  readonly entry: E;
  readonly verdict: Verdict;
  readonly now: Instant;
  readonly graceSeconds: number;
}

/** The latest due slot has the schedule's verdict. `superseded`: a later slot replaces it. `ran`: its run exists. */
export interface DueSlot {
  readonly slot: Instant;
  readonly code: VerdictCode | 'superseded' | 'ran';
  readonly lateSeconds: number;
  /** The superseding slot. */
  readonly by?: Instant;
  /** The slot's runs, or the runs that hold it. */
  readonly runs?: readonly string[] | undefined;
  /** The last second at which the slot can start, if there is a deadline. */
  readonly wantedUntil?: Instant | undefined;
}

/** The slots since the anchor that earlier ticks have not handled. */
interface DueSlots {
  readonly window: DueWindow;
  readonly oldest: Instant;
  readonly latest: Instant;
  readonly at: (slot: Instant) => DueSlot;
}

/** The tick's grace period does not apply to observed schedules. */
export function latenessRuleOf({ entry, verdict, graceSeconds }: Decided) {
  return {
    deadlineSeconds: entry.schedule.deadlineSeconds,
    graceSeconds: verdict.code === 'observed' ? 0 : graceSeconds,
    exactlyOnDeadline: slotRulesOf(entry).exactlyOnDeadline,
  } satisfies LatenessRule;
}

/** Includes the slots before an unrecorded run, unless it came from a different timing. Undefined if none is due. */
export function dueSlots(decided: Decided): DueSlots | undefined {
  const { entry, now } = decided;
  const { proved, runs } = entry;
  const { anchor, pin } = entry.schedule;
  const timing = timingOf(entry.decision);
  if (timing === undefined) return undefined;
  const isOdd = pin !== undefined && proved !== undefined && !isSlotOf(timing, proved);
  const window = dueWindowOf(timing, { anchor, pin, proved: isOdd ? proved : undefined });
  const latest = window.latest(now);
  if (latest === undefined) return undefined;
  const rule = latenessRuleOf(decided);
  const verdict = effectiveVerdict(decided.verdict);
  const decide = (slot: Instant): Pick<DueSlot, 'code' | 'by' | 'runs'> => {
    if (slot === latest) return { code: verdict.code, runs: verdict.runs };
    const run = runs.find((one) => !one.manual && one.slot === slot);
    if (run !== undefined) return { code: 'ran', runs: [run.object.metadata.name] };
    if (proved !== undefined && slot < proved) return { code: 'superseded', by: proved };
    if (verdict.code === 'suspended') return { code: 'suspended' };
    return isExpired(slot, now, rule) ? { code: 'expired' } : { code: 'superseded', by: latest };
  };
  return {
    window,
    oldest: window.first ?? latest,
    latest,
    at: (slot) => ({ slot, lateSeconds: now - slot, ...decide(slot), wantedUntil: slotDeadline(slot, rule) }),
  };
}
