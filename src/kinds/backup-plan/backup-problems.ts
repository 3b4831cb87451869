import { DELETING_ANNOTATION } from '#backups/annotations.ts';
import { backupStatus, isMarkedDeleting } from '#backups/backup-status.ts';
import { backupNameOf } from '#backups/open-restores.ts';
import { orderPhase } from '#backups/order-phase.ts';
import { backupsIn, isOfSameApplication, planNameOf } from '#backups/plan-backups.ts';
import { PLAN_DEFAULTS, PLAN_KIND_ID, type PlanSettings } from '#backups/plan-settings.ts';
import { BACKUP, RESTORE_JOB } from '#backups/resources.ts';
import { expiredBackups } from '#backups/retention.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { editedAt } from '#core/kind/edited-at.ts';
import type { OpenContext } from '#core/kind/kind.ts';
import type { BackupProblem, RestoreInquiry, Verification } from '#core/kind/restore-evidence.ts';
import { textMember } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { memberAt } from '#core/object/value-at.ts';
import { plural } from '#core/text/plural.ts';
import { spanText } from '#core/text/span-text.ts';
import { type Instant, instant, parseInstant } from '#core/time/instant.ts';

/** How long a deletion may take. With many Backups, only the hourly sweeps start and finish deletions. */
const DELETION_SECONDS = 2 * 3600;
/** After this time, a failed restore is only a warning. */
const RESTORE_ALARM_SECONDS = 86_400;

function backupsNamed(
  plan: KubeObject,
  name: string | undefined,
  { referents }: OpenContext,
): readonly KubeObject[] {
  return backupsIn(referents, plan.metadata.namespace)?.byPlan.get(name) ?? [];
}

/**
 * Reports a Plan that has succeeded but has no Ready Backup. Backups without a Plan count, because some drivers
 * omit it.
 */
export function missingBackup(
  plan: KubeObject,
  context: OpenContext,
  { lastSuccess, mayLackBackups }: RestoreInquiry,
): BackupProblem | undefined {
  const isReady = (one: KubeObject): boolean =>
    backupStatus(one).phase === 'Ready' && !one.metadata.deletionTimestamp && isOfSameApplication(one, plan);
  const hasOne = [plan.metadata.name, undefined].some((name) =>
    backupsNamed(plan, name, context).some(isReady),
  );
  if (hasOne || lastSuccess === undefined) return undefined;
  return mayLackBackups
    ? { reason: 'Unreadable', message: 'the input has no Ready Backup of this Plan' }
    : {
        reason: 'NoBackup',
        message: 'no Ready Backup of its application exists, so nothing can be restored',
      };
}

/** Reports the latest finished restore of the Plan's Backups, if it failed. */
export function failedRestore(
  plan: KubeObject,
  verification: Verification | undefined,
  { referents, now }: OpenContext,
  { messageOf }: RestoreInquiry,
): BackupProblem | undefined {
  const { name, namespace = '' } = plan.metadata;
  const restores = referents.inNamespace(RESTORE_JOB, namespace);
  const isOwn = (restore: KubeObject): boolean => {
    const backup = referents.find(BACKUP, namespace, backupNameOf(restore));
    if (backup.state === 'found') return planNameOf(backup.object) === name;
    return backupNameOf(restore).replace(/-\d+$/, '') === name;
  };
  const [last] = (restores.state === 'read' ? restores.objects : [])
    .filter((one) => ['succeeded', 'failed'].includes(orderPhase(one)) && isOwn(one))
    .map((restore) => ({
      restore,
      at: timeOf(readTime(restore.status, 'completedAt')) ?? createdAt(restore) ?? now,
    }))
    .sort((a, b) => b.at - a.at);
  if (last === undefined || orderPhase(last.restore) === 'succeeded') return undefined;
  const target = textMember(memberAt(last.restore.spec, 'targetApplicationRef'), 'name');
  const isRecent = now - last.at <= RESTORE_ALARM_SECONDS;
  if (!isRecent && verification?.result === 'Passed' && verification.completedAt > last.at) return undefined;
  return {
    reason: isRecent ? 'RestoreFailed' : 'BackupWarning',
    message: `RestoreJob ${last.restore.metadata.name}${target ? ` into ${target}` : ''} failed ${spanText(now - last.at)} ago`,
    since: last.at,
    cause: messageOf(last.restore) || undefined,
  };
}

function stalledDeletion(
  backup: KubeObject,
  now: Instant,
  { warningOf }: RestoreInquiry,
): BackupProblem | undefined {
  const since = parseInstant(backup.metadata.annotations?.[DELETING_ANNOTATION] ?? '') ?? now;
  const cause = warningOf(backup);
  const message = `retention cannot delete Backup ${backup.metadata.name}`;
  return cause || now - since > DELETION_SECONDS
    ? { reason: 'RetentionBlocked', message, since, cause }
    : undefined;
}

export function blockedRetention(
  plan: KubeObject,
  { findings }: PlanSettings,
  context: OpenContext,
  inquiry: RestoreInquiry,
): BackupProblem | undefined {
  const { now, settings } = context;
  const reason = 'RetentionBlocked';
  const rule =
    plan.metadata.annotations?.[PLAN_DEFAULTS.retention.annotation] ??
    settings.kindDefaults?.[PLAN_KIND_ID]?.['retention'];
  const unknownKey = rule && findings.find(({ severity }) => severity === 'warning');
  if (unknownKey)
    return { reason, message: 'retention is blocked by a setting of the Plan', cause: unknownKey.what };
  const marked = backupsNamed(plan, plan.metadata.name, context).filter(isMarkedDeleting);
  // A backlog is normal while deletions are in progress.
  if (marked.length > 0) return marked.map((backup) => stalledDeletion(backup, now, inquiry)).find(Boolean);
  const [oldest] = expiredBackups(plan, context);
  if (oldest === undefined) return undefined;
  const cause = inquiry.warningOf(oldest);
  const earlier = instant(now - DELETION_SECONDS);
  const late = (editedAt(plan, now) ?? 0) > earlier ? [] : expiredBackups(plan, { ...context, now: earlier });
  if (cause === undefined && late.length === 0) return undefined;
  return {
    reason,
    message: `retention has not deleted ${plural(late.length || 1, 'expired Backup')}`,
    cause: cause ?? 'deleting needs ticks with jobDriver: manage, and a deleteTemplate in the strategy',
  };
}
