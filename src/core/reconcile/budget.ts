import { countChanges, type RetentionChanges, type ScheduleChanges } from '#core/change/change-set.ts';
import type { Entry } from '#core/decide/settle.ts';
import { slotStillDue } from '#core/decide/still-due.ts';
import type { Settings } from '#core/kind/kind.ts';
import type { DeleteChange } from '#core/model/change.ts';
import { compareKeys, keyOf } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { UnmetTarget } from '#core/run/plan.ts';
import { allocateCreateBudget, type BudgetShare, type FiringEntry } from './create-shares.ts';

export function isFire(entry: Entry): entry is FiringEntry {
  return entry.decision.state === 'fire';
}

/** Limits a firing schedule to the creates that the budget allows. The slot stays due for the other targets. */
export function limitToBudgetShare(entry: FiringEntry, share: BudgetShare): Entry {
  const { decision } = entry;
  if (share.state === 'none') {
    const { timing, owed } = decision;
    return { ...entry, decision: { state: 'deferred', timing, owed, budget: share.budget } };
  }
  const rest = share.left.map(({ create: { target, key }, budget }): UnmetTarget => {
    return { state: 'deferred', target, name: key.name, budget };
  });
  return {
    ...entry,
    decision: { ...decision, creates: share.creates, unmet: [...decision.unmet, ...rest] },
  };
}

function keeping(entry: Entry, isKept: (removal: DeleteChange) => boolean): Entry {
  if (entry.removals.every(isKept)) return entry;
  const stays = entry.removals.map(isKept);
  return {
    ...entry,
    removals: entry.removals.filter((_, index) => stays[index]),
    removed: entry.removed.filter((_, index) => stays[index]),
  };
}

/** Protects the runs of a slot that stays due because of a budget. */
function protectDueSlot(entry: Entry): Entry {
  const owed = slotStillDue(entry.decision);
  return owed === undefined ? entry : keeping(entry, ({ slot }) => slot !== owed);
}

/** Sorts by slot, oldest first. Manual runs come last. */
export function compareRemovals(a: DeleteChange, b: DeleteChange): number {
  const age = (a.slot ?? Number.POSITIVE_INFINITY) - (b.slot ?? Number.POSITIVE_INFINITY);
  return age < 0 || age > 0 ? age : compareKeys(a.key, b.key);
}

/** A delete that exceeds the budget, and the schedule or retention owner that wants it. */
export interface DeferredDelete {
  readonly owner: ObjectKey;
  readonly change: DeleteChange;
}

function deferredDeletes(
  owner: ObjectKey,
  changes: readonly DeleteChange[],
  kept: ReadonlySet<DeleteChange>,
): readonly DeferredDelete[] {
  return changes.filter((change) => !kept.has(change)).map((change) => ({ owner, change }));
}

function trimRemovals(
  entries: readonly Entry[],
  maxDeletes: number,
): { entries: readonly Entry[]; dropped: readonly DeferredDelete[] } {
  const victims = entries.filter(isFire).reduce((sum, entry) => sum + entry.decision.victims.length, 0);
  const all = entries.flatMap(({ removals }) => removals).sort(compareRemovals);
  const kept = new Set(all.slice(0, Math.max(0, maxDeletes - victims)));
  const trimmed = entries.map((entry) => keeping(entry, (removal) => kept.has(removal)));
  return {
    entries: trimmed,
    dropped: entries.flatMap(({ schedule, removals }) =>
      deferredDeletes(keyOf(schedule.object), removals, kept),
    ),
  };
}

/** Limits creates and deletes to the budgets, preferring replacements to pruning. The rest waits for the next tick. */
export function applyBudgets(
  entries: readonly Entry[],
  settings: Settings,
): { entries: readonly Entry[]; droppedDeletes: readonly DeferredDelete[] } {
  const { maxCreates, maxCreatesPerLane, maxDeletes } = settings;
  const limits = [maxCreates, maxCreatesPerLane, maxDeletes];
  if (limits.every((limit) => limit === undefined)) return { entries, droppedDeletes: [] };
  const short = allocateCreateBudget(entries.filter(isFire), settings);
  const kept = entries.map((entry) => {
    const share = short.get(entry);
    return share !== undefined && isFire(entry) ? protectDueSlot(limitToBudgetShare(entry, share)) : entry;
  });
  if (maxDeletes === undefined) return { entries: kept, droppedDeletes: [] };
  const trimmed = trimRemovals(kept, maxDeletes);
  return { entries: trimmed.entries, droppedDeletes: trimmed.dropped };
}

/** Retention gets the remaining delete budget, oldest slots first. */
export function trimRetention(
  retention: readonly RetentionChanges[],
  schedules: readonly ScheduleChanges[],
  { maxDeletes }: Settings,
): { readonly retention: readonly RetentionChanges[]; readonly dropped: readonly DeferredDelete[] } {
  if (maxDeletes === undefined) return { retention, dropped: [] };
  const used = countChanges(schedules, []).deletes;
  const all = retention.flatMap(({ changes }) => changes).sort(compareRemovals);
  const kept = new Set(all.slice(0, Math.max(0, maxDeletes - used)));
  const trimmed = retention.map((one) => ({
    ...one,
    changes: one.changes.filter((change) => kept.has(change)),
  }));
  return {
    retention: trimmed.filter(({ changes }) => changes.length > 0),
    dropped: retention.flatMap(({ key, changes }) => deferredDeletes(key, changes, kept)),
  };
}
