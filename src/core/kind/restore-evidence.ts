import { spanText } from '#core/text/span-text.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';

/** A finished restore test. */
export interface Verification {
  readonly backup: string;
  readonly result: 'Passed' | 'Failed';
  readonly completedAt: Instant;
  readonly restoreSeconds?: number | undefined;
  /** The cause of a failure. */
  readonly message?: string | undefined;
}

/** Whether a schedule's backups are known to restore. */
export interface RestoreEvidence {
  readonly verification?: Verification | undefined;
  readonly problem?:
    | {
        readonly reason: 'VerificationFailed' | 'VerificationOverdue' | 'NotVerified' | 'Unreadable';
        readonly message: string;
        readonly since?: Instant;
      }
    | undefined;
  readonly warnings: readonly string[];
}

export interface VerificationDocument extends Pick<Verification, 'backup' | 'result'> {
  readonly completedAt: string;
  readonly restoreSeconds: number | null;
  readonly message: string | null;
}

export function toVerificationDocument({
  backup,
  result,
  completedAt,
  restoreSeconds,
  message,
}: Verification): VerificationDocument {
  return {
    backup,
    result,
    completedAt: formatInstant(completedAt),
    restoreSeconds: restoreSeconds ?? null,
    message: message ?? null,
  };
}

/** For example `passed 2 h ago, restored in 40 s`. */
export function verificationText(
  { result, completedAt, restoreSeconds }: Verification,
  now: Instant,
): string {
  const duration = restoreSeconds === undefined ? '' : `, restored in ${spanText(restoreSeconds)}`;
  return `${result.toLowerCase()} ${spanText(Math.max(0, now - completedAt))} ago${duration}`;
}
