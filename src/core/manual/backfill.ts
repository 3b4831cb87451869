import { type ChangeSet, countChanges, type ScheduleChanges } from '#core/change/change-set.ts';
import { newLaneBudget } from '#core/change/lane-budget.ts';
import { unmetTargetText } from '#core/change/verdict-of.ts';
import { compileSchedule, createOf } from '#core/decide/decide.ts';
import type { Entry } from '#core/decide/settle.ts';
import { classifySlotRuns } from '#core/decide/slot-runs.ts';
import { triggersOf } from '#core/forecast/entries.ts';
import { forecast } from '#core/forecast/forecast.ts';
import type { CreateChange } from '#core/model/change.ts';
import { type Observed, objectsOf } from '#core/model/observed.ts';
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
  /** How many runs of a slot are recorded as successful, even if they are gone. 0 lets the slot run again. */
  readonly succeededRuns: (slot: Instant) => number;
}

/** The limits that can cut a backfill short. */
const LIMITS = ['lane', 'budget', 'concurrency'] as const;

export interface Backfill {
  /** Contains only creates, oldest slot first. No status is written, so the anchor does not move. */
  readonly reconciliation: Reconciliation;
  /** The number of slots in the range, up to now. */
  readonly slots: number;
  /** Those slots, oldest first. */
  readonly times: readonly Instant[];
  /** Slots whose runs all exist or have succeeded, or that have no targets. */
  readonly settled: number;
  /** Missing runs left for another backfill. */
  readonly left: number;
  readonly leftBy: (typeof LIMITS)[number] | undefined;
  /** The slot of each of those runs, oldest first. */
  readonly leftSlots: readonly Instant[];
  /** The runs that the range already has. */
  readonly existing: readonly Run[];
  /** Why runs of some slots cannot be made. */
  readonly unmet: readonly string[];
}

/** The result of running the slots one after another. */
export interface AwaitedBackfill {
  readonly succeeded: readonly Instant[];
  /** Why the backfill ended early. */
  readonly stopped: string | undefined;
  /** The slot whose run failed or was deleted. */
  readonly failedSlot: Instant | undefined;
}

export type BackfillResult =
  | { readonly state: 'planned'; readonly backfill: Backfill }
  | { readonly state: 'held'; readonly entry: Entry; readonly by: readonly Run[] }
  | { readonly state: 'badTiming'; readonly what: string }
  | { readonly state: 'tooMany' };

/** Plans runs for the missed slots of a range, within the budgets and the concurrency policy. */
export function planBackfill(input: BackfillInput): BackfillResult {
  const { entry, from, now, despiteRunning } = input;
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
  const { creates, existing, settled, unmet } = missingOf(input, timing, slots);
  const by = creates.length === 0 || despiteRunning ? [] : runsBlockingManualRun(entry, input.observed);
  if (by.length > 0) return { state: 'held', entry, by };
  const { kept, leftBy } = withinBudget(input, creates);
  const reconciliation = reconciliationOf(input, timing, kept);
  const created = new Set(kept);
  const leftSlots = creates.filter((create) => !created.has(create)).map(({ slot }) => slot);
  const left = leftSlots.length;
  return {
    state: 'planned',
    backfill: {
      reconciliation,
      slots: slots.length,
      times: slots,
      settled,
      left,
      leftBy,
      leftSlots,
      existing,
      unmet,
    },
  };
}

/** The slot of each run that the backfill creates. */
export function createdSlots({ reconciliation }: Backfill): readonly Instant[] {
  const changes = reconciliation.changeSet.schedules.flatMap((schedule) => schedule.changes);
  return changes.flatMap((change) => (change.verb === 'create' ? change.slot : []));
}

function markAsBackfill(create: CreateChange, { kind }: Entry): CreateChange {
  const name = kind.rules.backfillAnnotation;
  if (name === undefined) return create;
  const { metadata } = create.object;
  const annotations = { ...metadata.annotations, [name]: 'true' };
  return { ...create, object: { ...create.object, metadata: { ...metadata, annotations } } };
}

/** Finds each slot's missing runs in the same way as a tick. */
function missingOf(
  { entry, observed, succeededRuns }: BackfillInput,
  timing: Timing,
  slots: readonly Instant[],
) {
  const { kind, schedule, runs } = entry;
  const index = indexRuns(objectsOf(observed, kind.run), kind.runKeys);
  const creates: CreateChange[] = [];
  const existing: Run[] = [];
  const unmet = new Set<string>();
  let settled = 0;
  for (const slot of slots) {
    const census = classifySlotRuns({ kind, schedule, runs, index }, schedule.planRuns(slot, timing), slot);
    existing.push(...census.existing);
    // More runs have succeeded than remain, so the missing ones were deleted.
    if (succeededRuns(slot) > census.existing.length) {
      settled += 1;
      continue;
    }
    creates.push(...census.missing.map((planned) => markAsBackfill(createOf(kind, planned, slot), entry)));
    if (census.missing.length + census.unmet.length === 0) settled += 1;
    for (const one of census.unmet) unmet.add(unmetTargetText(one));
  }
  return { creates, existing, settled, unmet: [...unmet] };
}

/** Keeps the oldest creates that fit the budgets, and only one slot if the concurrency policy forbids overlap. */
function withinBudget(input: BackfillInput, creates: readonly CreateChange[]) {
  const { entry, maxCreates, maxCreatesPerLane, despiteRunning } = input;
  const alone = entry.schedule.concurrency !== 'Allow' && !despiteRunning;
  const allowed = alone ? creates.filter(({ slot }) => slot === creates[0]?.slot) : creates;
  const affordable = allowed.slice(0, maxCreates);
  const room = newLaneBudget(maxCreatesPerLane ?? Number.POSITIVE_INFINITY);
  const kept = affordable.filter(({ object }) => {
    const lanes = maxCreatesPerLane === undefined ? [] : entry.schedule.lanes(object);
    if (room.full(lanes) !== undefined) return false;
    room.take(lanes);
    return true;
  });
  const before = { lane: affordable.length, budget: allowed.length, concurrency: creates.length };
  return { kept, leftBy: LIMITS.find((limit) => kept.length < before[limit]) };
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
