import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import { DIALECTS } from '#core/slot/dialect.ts';
import { firstAfter, neverFires } from '#core/slot/search.ts';
import { compileTiming, type Timing } from '#core/slot/timing.ts';
import { type Instant, latestOf } from '#core/time/instant.ts';

export type VerifySchedule = 'each' | Timing;

/** Throws if the text is invalid. */
export function readVerifySchedule(text: string): VerifySchedule {
  if (text === 'each') return text;
  if (/^\w*$/.test(text)) throw new Error('is neither each nor a cron expression');
  const compiled = compileTiming({ expression: text, dialect: DIALECTS.plan, zone: 'UTC', dst: 'safe' });
  if (!compiled.ok) throw new Error(`is neither each nor a cron expression: ${compiled.problem.what}`);
  if (neverFires(compiled.timing)) throw new Error('never fires');
  return compiled.timing;
}

/**
 * Returns the time from which the next restore test is due. The first test does not wait for a slot.
 * @param backups newest first
 */
export function verificationDueAt(
  schedule: VerifySchedule,
  backups: readonly ReadyBackup[],
): Instant | undefined {
  const lastRequest = latestOf(backups.map(({ verification }) => verification?.requestedAt));
  if (lastRequest === undefined) return backups[0]?.takenAt;
  if (schedule !== 'each') return firstAfter(schedule, lastRequest);
  return backups[backups.findIndex(({ verification }) => verification) - 1]?.takenAt;
}
