import { backupsOfPlan, type ReadyBackup } from '#api/backups/plan-backups.ts';
import type { PlanSettings } from '#api/backups/plan-settings.ts';
import { sizeCollapses } from '#api/backups/size-collapse.ts';
import { type VerifySchedule, verificationDueAt } from '#api/backups/verify-schedule.ts';
import type { OpenContext } from '#core/kind/kind.ts';
import type { RestoreEvidence, Verification } from '#core/kind/restore-evidence.ts';
import type { KubeObject } from '#core/object/object.ts';
import { spanText } from '#core/text/span-text.ts';
import type { Instant } from '#core/time/instant.ts';

/** With many Backups, only the hourly sweeps start tests and record their results. */
const TOLERANCE = 2 * 3600;

/** The test of the newest tested Backup, unless an older Backup has failed one since. */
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
): RestoreEvidence['problem'] {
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

export function restoreEvidence(
  plan: KubeObject,
  { verify, acceptSize, findings }: PlanSettings,
  { referents, now }: OpenContext,
): RestoreEvidence {
  const backups = backupsOfPlan(plan, referents, now);
  if (backups === undefined)
    return {
      warnings: [],
      problem: verify && { reason: 'Unreadable', message: 'its Backups could not be read' },
    };
  const verification = decidingTest(backups);
  const warnings = [
    backups[0]?.warnings ?? [],
    [
      ...sizeCollapses(backups, acceptSize).values(),
      ...findings.filter(({ severity }) => severity === 'warning'),
    ].map(({ what }) => what),
  ].flat();
  if (verification?.result !== 'Failed')
    return { verification, warnings, problem: verify && missingTest(verify, backups, now) };
  const message = `the restore test of ${verification.backup} failed: ${verification.message}`;
  return {
    verification,
    warnings,
    problem: { reason: 'VerificationFailed', message, since: verification.completedAt },
  };
}
