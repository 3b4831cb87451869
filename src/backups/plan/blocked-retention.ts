import { DELETING_ANNOTATION } from '#backups/api/annotations.ts';
import { isMarkedDeleting } from '#backups/api/backup-status.ts';
import { backupsIn, type ReadyBackup, readyBackups } from '#backups/api/plan-backups.ts';
import { type PlanSettings, planSettingText } from '#backups/api/plan-settings.ts';
import { expiredBackups } from '#backups/retention/verdict.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { editedAt } from '#core/kind/edited-at.ts';
import type { OpenContext } from '#core/kind/kind.ts';
import type { BackupProblem, RestoreInquiry } from '#core/kind/restore-evidence.ts';
import type { KubeObject } from '#core/object/object.ts';
import { plural } from '#core/text/plural.ts';
import { type Instant, instant, latestOf, parseInstant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';

/** How long a deletion may take. With many Backups, only the hourly sweeps start deletions. */
const DELETION_SECONDS = 2 * HOUR;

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

/** The last event on a Backup that can make it, or another one, expire. */
function changedAt({ object, verification, observation, storageCheck }: ReadyBackup): number {
  return (
    latestOf([createdAt(object), verification?.completedAt, observation?.at, storageCheck?.completedAt]) ?? 0
  );
}

/** The Backups that had expired so long ago that they should be gone. What has happened since then is left out. */
function longExpired(
  plan: KubeObject,
  objects: readonly KubeObject[],
  context: OpenContext,
): ReadonlySet<KubeObject> {
  const { referents, now } = context;
  const earlier = instant(now - DELETION_SECONDS);
  if ((editedAt(plan, now) ?? 0) > earlier) return new Set();
  const unchanged = readyBackups(objects, referents, earlier).filter((one) => changedAt(one) <= earlier);
  const known = unchanged.map(({ object }) => object);
  return new Set(expiredBackups(plan, { ...context, now: earlier }, known));
}

export function blockedRetention(
  plan: KubeObject,
  { findings }: PlanSettings,
  context: OpenContext,
  inquiry: RestoreInquiry,
): BackupProblem | undefined {
  const { now, settings, referents } = context;
  const reason = 'RetentionBlocked';
  const rule = planSettingText(plan, settings, 'retention');
  const unknownKey = rule && findings.find(({ severity }) => severity === 'warning');
  if (unknownKey)
    return { reason, message: 'retention is blocked by a setting of the Plan', cause: unknownKey.what };
  const { name, namespace } = plan.metadata;
  const objects = backupsIn(referents, namespace)?.byPlan.get(name) ?? [];
  const marked = objects.filter(isMarkedDeleting);
  // A backlog is normal while deletions are in progress.
  if (marked.length > 0) return marked.map((backup) => stalledDeletion(backup, now, inquiry)).find(Boolean);
  const expired = expiredBackups(plan, context);
  const [oldest] = expired;
  if (oldest === undefined) return undefined;
  const cause = inquiry.warningOf(oldest);
  const overdue = longExpired(plan, objects, context);
  const late = expired.filter((one) => overdue.has(one));
  if (cause === undefined && late.length === 0) return undefined;
  return {
    reason,
    message: `retention has not deleted ${plural(late.length || 1, 'expired Backup')}`,
    cause: cause ?? 'deleting needs ticks with jobDriver: manage, and a deleteTemplate in the strategy',
  };
}
