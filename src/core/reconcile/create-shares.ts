import { type LaneBudget, newLaneBudget } from '#core/change/lane-budget.ts';
import type { Entry } from '#core/decide/settle.ts';
import type { Settings } from '#core/kind/kind.ts';
import type { CreateChange } from '#core/model/change.ts';
import { compareKeys, keyOf, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';

export type FiringEntry = Entry & { readonly decision: { readonly state: 'fire' } };

/** A deferred create and the budget that it exceeds. */
export interface DeferredCreate {
  readonly create: CreateChange;
  readonly budget: string;
}

/** The allocation of a schedule that does not fit the budget: none or some of its creates. */
export type BudgetShare =
  | { readonly state: 'none'; readonly budget: string }
  | {
      readonly state: 'part';
      readonly creates: readonly CreateChange[];
      readonly left: readonly DeferredCreate[];
    };

/** The remaining create and delete budgets of a tick. */
export interface RemainingBudget {
  creates: number;
  deletes: number;
  readonly lanes: LaneBudget;
}

/** Sorts by oldest due slot. Sorting by latest slot would favour the same schedules in every tick. */
function byAge(a: FiringEntry, b: FiringEntry): number {
  const [first, second] = [a.decision.owed, b.decision.owed];
  return (
    first.oldest - second.oldest ||
    first.slot - second.slot ||
    compareKeys(keyOf(a.schedule.object), keyOf(b.schedule.object))
  );
}

const NO_LANES: readonly ObjectKey[] = [];

function whyNot(
  lanes: readonly ObjectKey[],
  remaining: RemainingBudget,
  { maxCreates, maxCreatesPerLane }: Settings,
): string | undefined {
  if (remaining.creates < 1) return `--max-creates ${maxCreates} is used up by older slots`;
  const full = remaining.lanes.full(lanes);
  if (full === undefined) return undefined;
  return `--max-creates-per-lane ${maxCreatesPerLane} is used up for ${keyText(full)} by older slots`;
}

/** Deducts the entry's share from the budget. Returns undefined if everything fits. */
function shareOf(
  { schedule, decision }: FiringEntry,
  remaining: RemainingBudget,
  settings: Settings,
): BudgetShare | undefined {
  const { victims, creates } = decision;
  const kept: CreateChange[] = [];
  const left: DeferredCreate[] = [];
  const isCrowded = remaining.deletes < victims.length;
  for (const create of creates) {
    const lanes = settings.maxCreatesPerLane === undefined ? NO_LANES : schedule.lanes(create.object);
    const budget = whyNot(lanes, remaining, settings);
    if (budget !== undefined) left.push({ create, budget });
    else if (!isCrowded) {
      remaining.creates -= 1;
      remaining.lanes.take(lanes);
      kept.push(create);
    }
  }
  if (left.length < creates.length && isCrowded)
    return {
      state: 'none',
      budget: `--max-deletes ${settings.maxDeletes} leaves no room for the runs to replace`,
    };
  const [first] = left;
  if (kept.length === 0 && first !== undefined) return { state: 'none', budget: first.budget };
  remaining.deletes -= victims.length;
  return left.length === 0 ? undefined : { state: 'part', creates: kept, left };
}

export function initialBudget({ maxCreates, maxCreatesPerLane, maxDeletes }: Settings): RemainingBudget {
  return {
    creates: maxCreates ?? Number.POSITIVE_INFINITY,
    deletes: maxDeletes ?? Number.POSITIVE_INFINITY,
    lanes: newLaneBudget(maxCreatesPerLane ?? Number.POSITIVE_INFINITY),
  };
}

/**
 * Allocates the budget to the oldest slots first, then by namespace and name. A full lane does not block other
 * lanes.
 * @returns the shares of the entries that do not fit completely
 */
export function allocateCreateBudget(
  entries: readonly FiringEntry[],
  settings: Settings,
  remaining: RemainingBudget = initialBudget(settings),
): ReadonlyMap<Entry, BudgetShare> {
  const shares = new Map<Entry, BudgetShare>();
  for (const entry of [...entries].sort(byAge)) {
    const share = shareOf(entry, remaining, settings);
    if (share !== undefined) shares.set(entry, share);
  }
  return shares;
}
