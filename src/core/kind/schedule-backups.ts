/** What a schedule tells about the Backups that its runs leave: their restore tests and their retention. */

import type { ObjectKey } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import type { FinishedTest, RestoreEvidence, RestoreInquiry } from './restore-evidence.ts';

/** The number of restore points that retention would keep and delete. */
export interface RetentionForecast {
  readonly kept: number;
  readonly deleted: number;
  /** The existing restore points among those that would be deleted. */
  readonly deletedExisting: readonly ObjectKey[];
}

export interface ScheduleBackups {
  /** What shows that the Backups can be restored, for a health check. */
  readonly restoreEvidence: (inquiry: RestoreInquiry) => RestoreEvidence;
  /** The latest finished restore test of each Backup. */
  readonly restoreTests: () => readonly FinishedTest[];
  /** Set if the Backups are tested. Returns undefined if the next test follows the next success. */
  readonly nextRestoreTest?: (lastTest: Instant) => Instant | undefined;
  /** Set if the schedule has its own retention. Applies it after further successes at these times. */
  readonly forecastRetention?: (successes: readonly Instant[]) => RetentionForecast;
}
