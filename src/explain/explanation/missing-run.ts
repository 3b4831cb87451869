import type { Entry } from '#core/decide/settle.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { HistoryPool } from '#core/run/history.ts';
import type { Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import type { DueSlot } from '#health/past/due-slots.ts';
import type { PastSlot } from '#health/past/past-slots.ts';

/**
 * Why a past slot has no run. `owed`: it is still due. `told`: an event explains it. `unknown`: its run may have been
 * deleted. `gap`: no history limit can have deleted its run, and an older slot has one.
 */
export type MissingRunReason =
  | { readonly code: 'owed'; readonly fate: DueSlot['code']; readonly by?: Instant }
  | { readonly code: 'told'; readonly reason: string; readonly note: string }
  | {
      readonly code: 'beforeCreation' | 'gap' | 'unknown';
      /** The history limits that may have deleted the run. */
      readonly limits?: readonly HistoryPool[];
    };

/** A limit deletes the oldest runs first, and only when it is reached. */
function mayHaveDeleted({ phases, limit }: HistoryPool, runs: readonly Run[], slot: Instant): boolean {
  const kept = runs.filter((run) => phases.some((phase) => phase === run.phase));
  return kept.length >= limit && kept.every((run) => (run.slot ?? createdAt(run.object) ?? Infinity) > slot);
}

export function absenceOf({ slot, due, event }: PastSlot, { schedule, runs }: Entry): MissingRunReason {
  if (due) return { code: 'owed', fate: due.code, ...(due.by && { by: due.by }) };
  if (event) return { code: 'told', reason: event.reason, note: event.note };
  if (slot <= (createdAt(schedule.object) ?? 0)) return { code: 'beforeCreation' };
  const limits = schedule.history.filter((pool) => mayHaveDeleted(pool, runs, slot));
  if (limits.length > 0) return { code: 'unknown', limits };
  const hasOlderRun = runs.some((run) => !run.manual && (run.slot ?? slot) < slot);
  return { code: hasOlderRun ? 'gap' : 'unknown' };
}
