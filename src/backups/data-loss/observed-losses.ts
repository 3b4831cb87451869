import { orderPhase } from '#backups/api/order-phase.ts';
import { RESTORE_JOB } from '#backups/api/resources.ts';
import { backupNameOf } from '#backups/restore/open-restores.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { laterObservation, type Observation } from '#backups/storage/artifact-state.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { Referents } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { textMember } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import { type PodReport, readPodReport } from '#kubernetes/pods/pod-report.ts';

/** Returns the loss of the Backup's artifact that a pod has reported at this time. */
export function observationIn(
  report: PodReport,
  at: Instant | undefined,
  { uri }: RestorePoint,
): Observation | undefined {
  const state = report.artifact(uri);
  return state && state !== 'Named' && at !== undefined ? { state, at } : undefined;
}

function seenByRestore(restore: KubeObject, backup: RestorePoint): Observation | undefined {
  const { status } = restore;
  if (orderPhase(restore) !== 'succeeded') {
    const report = readPodReport(textMember(status, 'message') ?? '');
    return observationIn(report, timeOf(readTime(status, 'completedAt')), backup);
  }
  const at = timeOf(readTime(status, 'startedAt'));
  return at === undefined ? undefined : { state: 'Present', at };
}

function seenByTest(backup: RestorePoint): Observation | undefined {
  const { verification } = backup;
  if (verification?.result === 'Passed') return { state: 'Present', at: verification.requestedAt };
  if (verification?.message === undefined) return undefined;
  return observationIn(readPodReport(verification.message), verification.completedAt, backup);
}

/**
 * Updates the recorded state of each artifact with what restores, restore tests and later backups have seen since.
 * Retention and health thus use a loss before a tick has recorded it.
 * @param backups of one namespace, newest first
 */
export function withObservations<Backup extends RestorePoint>(
  backups: readonly Backup[],
  referents: Referents,
): readonly Backup[] {
  const listed = referents.inNamespace(RESTORE_JOB, backups[0]?.key.namespace ?? '');
  const restores = Map.groupBy(objectsIfRead(listed), backupNameOf);
  const warned = backups.flatMap(({ warnings, takenAt }) =>
    warnings?.includes('://') ? { report: readPodReport(warnings), takenAt } : [],
  );
  return backups.map((backup) => {
    const observation = [
      seenByTest(backup),
      ...(restores.get(backup.key.name) ?? []).map((restore) => seenByRestore(restore, backup)),
      ...warned.map(({ report, takenAt }) => observationIn(report, takenAt, backup)),
    ].reduce(laterObservation, backup.observation);
    return observation === backup.observation ? backup : { ...backup, observation };
  });
}
