import type { ScheduleChanges } from '#core/change/change-set.ts';
import { draftSchedules, type ReconcileInput } from '#core/decide/draft.ts';
import type { Entry } from '#core/decide/settle.ts';
import { slotStillDue } from '#core/decide/still-due.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isFinished } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ProtectedByOwner, ProtectedSlots } from './retention.ts';

export interface DecidedSchedule {
  readonly changes: Pick<ScheduleChanges, 'uid'>;
  /** Undefined if no decision was possible. */
  readonly entry: Entry | undefined;
}

/**
 * Returns the slots to protect from pruning. All slots of an undecided schedule are protected.
 * @param owners schedule uids; a deleted schedule protects nothing
 */
export function protectedSlotsByOwner(
  decided: readonly DecidedSchedule[],
  owners: ReadonlySet<string>,
  input: ReconcileInput,
): ProtectedByOwner {
  const own = decided.filter(({ changes }) => owners.has(changes.uid));
  return new Map([
    ...protectedInOtherShards(owners, input),
    ...own.map(({ changes, entry }): [string, ProtectedSlots] => [changes.uid, protectedBy(entry)]),
  ]);
}

/** Evaluates other shards' schedules only to find their protected slots. */
function protectedInOtherShards(
  owners: ReadonlySet<string>,
  input: ReconcileInput,
): readonly [string, ProtectedSlots][] {
  const { isOwn, kinds } = input;
  if (isOwn === undefined) return [];
  const isAsked = (object: KubeObject): boolean => owners.has(object.metadata.uid ?? '') && !isOwn(object);
  const asked = { ...input, kinds: kinds.filter(({ retention }) => retention !== undefined), isOwn: isAsked };
  return draftSchedules(asked).map(({ source, entry }): [string, ProtectedSlots] => [
    source.object.metadata.uid ?? '',
    protectedUntilRecorded(entry),
  ]);
}

function protectedBy(entry: Entry | undefined): ProtectedSlots {
  return entry === undefined ? 'all' : slotsOf(entry);
}

/**
 * Another shard may not have written its status yet. Until it does, a run is the only record of its slot and
 * result.
 */
function protectedUntilRecorded(entry: Entry | undefined): ProtectedSlots {
  const protectedSlots = protectedBy(entry);
  if (entry === undefined || protectedSlots === 'all') return 'all';
  const { schedule, runs } = entry;
  const isJudged = schedule.judged(runs);
  const unrecorded = runs.filter((run) => (run.slot ?? 0) > schedule.anchor || !isJudged(run));
  return new Set([...protectedSlots, ...unrecorded.flatMap(({ slot }) => slot ?? [])]);
}

/** Returns slots that are due, are firing or have no final result yet. */
function slotsOf({ decision, runs }: Entry): ProtectedSlots {
  // With an invalid expression, the due slots are unknown.
  if (decision.state === 'badTiming' || decision.state === 'never') return 'all';
  const slots = new Set<Instant>();
  const slot = decision.state === 'fire' ? decision.owed.slot : slotStillDue(decision);
  if (slot !== undefined) slots.add(slot);
  const victims = decision.state === 'fire' ? decision.victims : [];
  const cancelled = new Set(victims.map(({ precondition }) => precondition.uid));
  for (const run of runs) {
    const isOpen = !isFinished(run) && !run.terminating && !cancelled.has(run.object.metadata.uid ?? '');
    if (run.slot !== undefined && isOpen) slots.add(run.slot);
  }
  return slots;
}
