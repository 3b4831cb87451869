import { backupsOfPlan, type ReadyBackup } from '#backups/plan-backups.ts';
import type { PlanSettings } from '#backups/plan-settings.ts';
import { sizeCollapses } from '#backups/size-collapse.ts';
import { type VerifySchedule, verificationDueAt } from '#backups/verify-schedule.ts';
import type { OpenContext } from '#core/kind/kind.ts';
import type {
  BackupProblem,
  RestoreEvidence,
  RestoreInquiry,
  Verification,
} from '#core/kind/restore-evidence.ts';
import type { KubeObject } from '#core/object/object.ts';
import { spanText } from '#core/text/span-text.ts';
import type { Instant } from '#core/time/instant.ts';
import { blockedRetention, failedRestore, missingBackup } from './backup-problems.ts';
import { passphraseWarning, storageProblem } from './storage-problems.ts';

/** How late a restore test may be, in seconds. With many Backups, only the hourly sweeps start and record tests. */
const TOLERANCE = 2 * 3600;

/** Returns the test of the newest tested Backup, or a later failed test of an older Backup. */
function decidingTest(backups: readonly ReadyBackup[]): Verification | undefined {
  const [newest, ...older] = backups.flatMap(({ verification }) => verification ?? []);
  return (
    newest && (older.find((one) => one.result === 'Failed' && one.completedAt > newest.completedAt) ?? newest)
  );
}

function missingTest(
  schedule: VerifySchedule,
  backups: readonly ReadyBackup[],
  now: Instant,
): BackupProblem | undefined {
  const running = backups.findLast(({ verifyingSince }) => verifyingSince);
  const last = backups.find(({ verification }) => verification)?.verification;
  const since = running?.verifyingSince ?? verificationDueAt(schedule, backups);
  const lastDuration = last === undefined ? 0 : last.completedAt - last.requestedAt;
  if (since !== undefined && now - since > TOLERANCE + 2 * lastDuration) {
    const message = running
      ? `the restore test of ${running.key.name} has had no result for ${spanText(now - since)}; explain backup/${running.key.name} shows its Job`
      : `a restore test was due ${spanText(now - since)} ago; check that ticks run with jobDriver: manage`;
    return { reason: 'VerificationOverdue', message, since };
  }
  if (last !== undefined) return undefined;
  const message =
    backups.length > 0
      ? 'no restore test has finished yet'
      : 'there is no Ready Backup of the Job driver to test';
  return { reason: 'NotVerified', message };
}

/** Reports the data that the newest Backup lacks. Its warnings have the details. */
function contentsProblem([newest]: readonly ReadyBackup[]): BackupProblem | undefined {
  if (newest === undefined) return undefined;
  const { key, contents, takenAt: since } = newest;
  if (contents?.missing?.length)
    return {
      reason: 'BackupIncomplete',
      message: `${key.name} lacks data that the Plan does not exclude`,
      since,
    };
  if (contents?.stale?.length)
    return { reason: 'BackupStale', message: `${key.name} is from a replica that was behind`, since };
  const cause = contents?.uncertain?.find((one) => !newest.warnings?.includes(one));
  return cause === undefined
    ? undefined
    : { reason: 'BackupWarning', message: `${key.name} may lack data`, cause };
}

export function restoreEvidence(
  plan: KubeObject,
  own: PlanSettings,
  context: OpenContext,
  inquiry: RestoreInquiry,
): RestoreEvidence {
  const { verify, acceptSize, findings } = own;
  const backups = backupsOfPlan(plan, context.referents, context.now);
  if (backups === undefined)
    return { warnings: [], problems: [{ reason: 'Unreadable', message: 'its Backups could not be read' }] };
  const verification = decidingTest(backups);
  const warnings = [
    // `passphraseWarning` replaces the backup's own warning, and ends when the passphrase is put back.
    backups[0]?.warnings?.replace(/The passphrase does not decrypt .*? PASSPHRASE_OLD\./, '').trim() || [],
    passphraseWarning(backups),
    [
      ...sizeCollapses(backups, acceptSize).values(),
      ...findings.filter(({ severity }) => severity === 'warning'),
    ].map(({ what }) => what),
  ].flat();
  const test: BackupProblem | undefined =
    verification?.result === 'Failed'
      ? {
          reason: 'VerificationFailed',
          message: `the restore test of ${verification.backup} failed: ${verification.message}`,
          since: verification.completedAt,
        }
      : verify && missingTest(verify, backups, context.now);
  const problems = [
    missingBackup(plan, context, inquiry),
    storageProblem(backups, context),
    test,
    contentsProblem(backups),
    failedRestore(plan, verification, context, inquiry),
    blockedRetention(plan, own, context, inquiry),
  ].filter((one) => one !== undefined);
  return { verification, warnings, problems };
}
