import type { KubeObject } from '#core/object/object.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';

/** A finished restore test. */
export interface Verification {
  readonly backup: string;
  readonly result: 'Passed' | 'Failed';
  readonly completedAt: Instant;
  readonly restoreSeconds?: number | undefined;
  /** The cause of a failure. */
  readonly message?: string | undefined;
}

export interface FinishedTest extends Verification {
  readonly requestedAt: Instant;
}

export interface BackupProblem {
  readonly reason:
    | 'VerificationFailed'
    | 'VerificationOverdue'
    | 'NotVerified'
    | 'NoBackup'
    | 'EarlierBackups'
    | 'SharedStorage'
    | 'BackupLost'
    | 'DataLoss'
    | 'BackupIncomplete'
    | 'BackupStale'
    | 'BackupUnencrypted'
    | 'StorageCheckFailed'
    | 'RetentionBlocked'
    | 'RestoreFailed'
    | 'PodCannotStart'
    | 'BackupWarning'
    | 'Unreadable';
  readonly message: string;
  readonly since?: Instant | undefined;
  readonly cause?: string | undefined;
}

/** Whether a schedule's backups are known to restore. */
export interface RestoreEvidence {
  readonly verification?: Verification | undefined;
  /** The most serious first. */
  readonly problems?: readonly BackupProblem[];
  readonly warnings: readonly string[];
  /** The time of the last Backup before the latest open loss of data. The first warning describes that loss. */
  readonly latestLoss?: Instant | undefined;
  /** Every warning is about a dip in size, and there is no problem. */
  readonly hasOnlyDips?: boolean | undefined;
}

/** The input that a health check passes to `ScheduleBackups.restoreEvidence`. */
export interface RestoreInquiry {
  readonly lastSuccess: Instant | undefined;
  /** The input may leave out Backups that exist. */
  readonly mayLackBackups: boolean;
  /** The latest Warning event about an object. */
  readonly warningOf: (object: KubeObject) => string | undefined;
  /** The error in an object's status. */
  readonly messageOf: (object: KubeObject) => string;
}

export interface VerificationDocument extends Pick<Verification, 'backup' | 'result'> {
  readonly completedAt: string;
  readonly restoreSeconds: number | null;
  readonly message: string | null;
}

export function toVerificationDocument(verification: Verification): VerificationDocument {
  const { backup, result, completedAt, restoreSeconds = null, message = null } = verification;
  return { backup, result, completedAt: formatInstant(completedAt), restoreSeconds, message };
}

/** For example `passed 2 h ago, restored in 40 s`. */
export function verificationText(
  { result, completedAt, restoreSeconds }: Verification,
  now: Instant,
): string {
  const duration = restoreSeconds === undefined ? '' : `, restored in ${spanText(restoreSeconds)}`;
  return `${result.toLowerCase()} ${spanText(Math.max(0, now - completedAt))} ago${duration}`;
}
