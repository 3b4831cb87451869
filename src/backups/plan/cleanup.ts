import {
  CONTENTS_ANNOTATION,
  DATA_BYTES_ANNOTATION,
  RECORD_ANNOTATION,
  VERIFICATION_ANNOTATION,
} from '#backups/api/annotations.ts';
import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { strategyRefOf } from '#backups/api/backup-status.ts';
import { backupsIn, readyBackups } from '#backups/api/plan-backups.ts';
import { type PlanSettings, planSettings } from '#backups/api/plan-settings.ts';
import { applicationOf } from '#backups/api/reference.ts';
import { BACKUP, BACKUP_CLASS, JOB_BACKUP_STRATEGY } from '#backups/api/resources.ts';
import { isUndoBackup } from '#backups/restore/undo-backup.ts';
import { expiredBackups } from '#backups/retention/verdict.ts';
import type { OpenContext } from '#core/kind/kind.ts';
import type { RetentionForecast } from '#core/kind/schedule-backups.ts';
import type { Referents } from '#core/model/referents.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { memberAt } from '#core/object/value-at.ts';
import type { HistoryPool } from '#core/run/history.ts';
import type { Run } from '#core/run/phase.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { PlanSpec } from './schema.ts';

export function historyPoolsOf(own: PlanSettings): readonly HistoryPool[] {
  const { successfulHistoryLimit: succeeded, failedHistoryLimit: failed } = own;
  const pools: HistoryPool[] = [];
  if (succeeded !== undefined) pools.push({ phases: ['succeeded'], limit: succeeded });
  if (failed !== undefined) pools.push({ phases: ['failed'], limit: failed });
  // Superseded BackupJobs have their own pool, so that they displace no result.
  const superseded = failed ?? succeeded;
  if (superseded !== undefined) pools.push({ phases: ['inert'], limit: superseded });
  return pools;
}

/**
 * Returns a test for whether a BackupJob can be pruned. It cannot if it owns its Backup, which would be deleted
 * too.
 */
export function prunableRunFilter(referents: Referents, namespace: string): (run: Run) => boolean {
  const backups = backupsIn(referents, namespace);
  if (backups === undefined) return () => false;
  return ({ phase, object: { metadata } }) => {
    if (backups.owners.has(metadata.uid ?? '')) return false;
    // With the Job driver off, Backups are not listed and look empty.
    return (
      phase !== 'succeeded' ||
      backups.byPlan.size > 0 ||
      metadata.annotations?.[RECORD_ANNOTATION] !== undefined
    );
  };
}

/**
 * Whether the Backup's strategy has a delete template. A strategy that is not in the manifests is assumed to have
 * one.
 */
function canDelete(backup: KubeObject, referents: Referents): boolean {
  const found = referents.find(JOB_BACKUP_STRATEGY, '', strategyRefOf(backup).name);
  return found.state !== 'found' || isObject(memberAt(found.object.spec, 'deleteTemplate'));
}

export function forecastRetention(
  plan: KubeObject,
  spec: PlanSpec,
  context: OpenContext,
  successes: readonly Instant[],
): RetentionForecast {
  const { referents } = context;
  const { name, namespace = '' } = plan.metadata;
  const applicationRef = { ...applicationOf(spec.applicationRef) };
  const resolved = resolveBackupClass(referents.find(BACKUP_CLASS, '', spec.backupClassName), applicationRef);
  const strategyRef =
    'strategyRef' in resolved
      ? (resolved.strategyRef as JsonObject)
      : { apiGroup: JOB_BACKUP_STRATEGY.group };
  const existing = backupsIn(referents, namespace)?.byPlan.get(name) ?? [];
  // The forecast assumes that the size and contents stay the same, and that scheduled tests pass.
  const newest = readyBackups(existing, referents, context.now).find((one) => !isUndoBackup(one));
  const sizeBytes = newest?.sizeBytes ?? null;
  const sameContents = newest?.contents && { [CONTENTS_ANNOTATION]: JSON.stringify(newest.contents) };
  const dataBytes = newest?.object.metadata.annotations?.[DATA_BYTES_ANNOTATION];
  const sameData = dataBytes && { [DATA_BYTES_ANNOTATION]: dataBytes };
  const { verify } = planSettings(plan, context.settings);
  const passed = (at: string): Record<string, string> => ({
    [VERIFICATION_ANNOTATION]: JSON.stringify({ result: 'Passed', requestedAt: at, completedAt: at }),
  });
  const future = successes.map(
    (at, index): KubeObject => ({
      apiVersion: apiVersionOf(BACKUP),
      kind: BACKUP.kind,
      metadata: {
        name: `#${index}-${Math.floor(at / 60)}`,
        namespace,
        annotations: { ...sameContents, ...sameData, ...(verify && passed(formatInstant(at))) },
      },
      spec: { planRef: { name }, applicationRef, strategyRef, takenAt: formatInstant(at) },
      status: { phase: 'Ready', artifact: { sizeBytes } },
    }),
  );
  const now = successes.at(-1) ?? context.now;
  const expired = new Set(
    expiredBackups(plan, { ...context, now }, [...existing, ...future]).filter((one) =>
      canDelete(one, referents),
    ),
  );
  return {
    kept: existing.length + future.length - expired.size,
    deleted: expired.size,
    deletedExisting: existing.filter((one) => expired.has(one)).map(keyOf),
  };
}
