import { type ChangeSet, countChanges, type ScheduleChanges } from '#core/change/change-set.ts';
import { newLaneBudget } from '#core/change/lane-budget.ts';
import { unmetTargetText } from '#core/change/verdict-of.ts';
import { compileSchedule, createOf } from '#core/decide/decide.ts';
import type { Entry } from '#core/decide/settle.ts';
import { classifySlotRuns } from '#core/decide/slot-runs.ts';
import { triggersOf } from '#core/forecast/entries.ts';
import { forecast } from '#core/forecast/forecast.ts';
import type { CreateChange } from '#core/model/change.ts';
import { listingOf, type Observed } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { keyId } from '#core/object/key.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { Run } from '#core/run/phase.ts';
import { indexRuns } from '#core/run/run-index.ts';
import { countBetween, enumerateSlots } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { runsBlockingManualRun } from './manual-run.ts';

/** The maximum number of slots in a backfill range. */
export const MAX_BACKFILL_SLOTS = 5000;

export interface BackfillInput {
  readonly schedule: ScheduleChanges;
  readonly entry: Entry;
  readonly observed: Observed;
  readonly now: Instant;
  readonly graceSeconds: number;
  /** Both ends are inclusive. */
  readonly from: Instant;
  readonly to: Instant;
  readonly maxCreates: number;
  readonly maxCreatesPerLane?: number | undefined;
  readonly despiteRunning: boolean;
}

/** The limits that can cut a backfill short. */
const LIMITS = ['lane', 'budget', 'concurrency'] as const;

export interface Backfill {
  /** Contains only creates, oldest slot first. No status is written, so the anchor does not move. */
  readonly reconciliation: Reconciliation;
  /** The number of slots in the range, up to now. */
  readonly slots: number;
  /** Slots whose runs all exist, or that have no targets. */
  readonly settled: number;
  /** Missing runs left for another backfill. */
  readonly left: number;
  readonly leftBy: (typeof LIMITS)[number] | undefined;
  /** Why runs of some slots cannot be made. */
  readonly unmet: readonly string[];
}

export type BackfillResult =
  | { readonly state: 'planned'; readonly backfill: Backfill }
  | { readonly state: 'held'; readonly entry: Entry; readonly by: readonly Run[] }
  | { readonly state: 'badTiming'; readonly what: string }
  | { readonly state: 'tooMany' };

/** Plans runs for the missed slots of a range, within the budgets and the concurrency policy. */
export function planBackfill(input: BackfillInput): BackfillResult {
  const { entry, from, now } = input;
  const compiled = compileSchedule(entry.schedule);
  if (!compiled.ok) return { state: 'badTiming', what: compiled.problem.what };
  const { timing } = compiled;
  // Include slots from before the schedule was created.
  const whole = withoutLowerBound(timing);
  const after = instant(from - 1);
  const upTo = instant(Math.min(input.to, now));
  if (countBetween(whole, after, upTo, MAX_BACKFILL_SLOTS + 1) > MAX_BACKFILL_SLOTS)
    return { state: 'tooMany' };
  const slots = enumerateSlots(whole, after, upTo, MAX_BACKFILL_SLOTS);
  const found = missingOf(input, timing, slots);
  const by =
    found.creates.length === 0 || input.despiteRunning ? [] : runsBlockingManualRun(entry, input.observed);
  if (by.length > 0) return { state: 'held', entry, by };
  return { state: 'planned', backfill: withinBudget(input, timing, slots.length, found) };
}

interface Missing {
  readonly creates: readonly CreateChange[];
  readonly settled: number;
  readonly unmet: readonly string[];
}

/** Finds each slot's missing runs in the same way as a tick. */
function missingOf(
  { entry, observed, now, graceSeconds }: BackfillInput,
  timing: Timing,
  slots: readonly Instant[],
): Missing {
  const { kind, schedule, runs, proved } = entry;
  const listing = listingOf(observed, kind.run);
  const index = indexRuns(listing.state === 'read' ? listing.objects : [], kind.runKeys);
  const referents = referentsOf(observed);
  const input = { kind, schedule, runs, others: () => [], proved, index, referents, graceSeconds, now };
  const creates: CreateChange[] = [];
  const unmet = new Set<string>();
  let settled = 0;
  for (const slot of slots) {
    const plan = schedule.planRuns(slot, timing);
    const census = classifySlotRuns(input, plan, slot);
    creates.push(...census.missing.map((planned) => createOf(kind, planned, slot)));
    if (census.missing.length + census.unmet.length === 0) settled += 1;
    for (const one of census.unmet) unmet.add(unmetTargetText(one));
  }
  return { creates, settled, unmet: [...unmet] };
}

/** Backfills one slot at a time if the concurrency policy forbids overlap. */
function withinBudget(input: BackfillInput, timing: Timing, slots: number, found: Missing): Backfill {
  const { entry, maxCreates, despiteRunning } = input;
  const { creates, settled, unmet } = found;
  const alone = entry.schedule.concurrency !== 'Allow' && !despiteRunning;
  const allowed = alone ? creates.filter(({ slot }) => slot === creates[0]?.slot) : creates;
  const affordable = allowed.slice(0, maxCreates);
  const kept = withinLanes(input, affordable);
  const left = creates.length - kept.length;
  const before = { lane: affordable.length, budget: allowed.length, concurrency: creates.length };
  const leftBy = LIMITS.find((limit) => kept.length < before[limit]);
  return { reconciliation: reconciliationOf(input, timing, kept), slots, settled, left, leftBy, unmet };
}

/** Keeps the creates that fit the per-lane budget, oldest slot first. */
function withinLanes(
  { entry: { schedule }, maxCreatesPerLane }: BackfillInput,
  creates: readonly CreateChange[],
): readonly CreateChange[] {
  if (maxCreatesPerLane === undefined) return creates;
  const room = newLaneBudget(maxCreatesPerLane);
  return creates.filter(({ object }) => {
    const lanes = schedule.lanes(object);
    if (room.full(lanes) !== undefined) return false;
    room.take(lanes);
    return true;
  });
}

function verdictOf({ entry, now }: BackfillInput, timing: Timing, creates: readonly CreateChange[]): Verdict {
  const [next] = forecast(triggersOf(entry, timing), now, { count: 1 });
  const coming = next === undefined ? {} : { next: next.slot };
  const [first] = creates;
  if (first === undefined) return { code: 'waiting', ...coming };
  const runs = creates.map(({ key }) => key.name);
  return { code: 'fired', slot: first.slot, lateSeconds: now - first.slot, runs, ...coming };
}

function reconciliationOf(
  input: BackfillInput,
  timing: Timing,
  creates: readonly CreateChange[],
): Reconciliation {
  const { schedule, entry, now, graceSeconds } = input;
  const verdict = verdictOf(input, timing, creates);
  const schedules = [{ ...schedule, verdict, changes: creates, backfill: true as const }];
  const changeSet: ChangeSet = {
    formatVersion: 1,
    now,
    graceSeconds,
    schedules,
    retention: [],
    works: [],
    counts: countChanges(schedules, []),
    diagnostics: [],
  };
  return {
    changeSet,
    entries: new Map([[keyId(schedule.key), entry]]),
    works: new Map(),
    emitsEvents: true,
    settleWith: () => undefined,
    phaseOf: () => 'unknown',
    mayPrune: () => false,
  };
}
