import type { ForecastSchedule } from '#core/kind/forecast-kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { plural } from '#core/text/plural.ts';
import { fieldsAt, readPath, timeAt } from '#schedules/operators/forecast/paths.ts';

export const VOLUME = resourceType('longhorn.io', 'v1beta2', 'Volume', 'volumes');
const MOST_NAMED = 3;

/**
 * Whether a volume's labels select this RecurringJob or one of its groups. Longhorn adds the `default` group
 * itself.
 */
export function isVolumeInJob(labels: Readonly<Record<string, string>>, job: KubeObject): boolean {
  const groups = fieldsAt(job, 'spec.groups[]').map(
    ({ value }) => `recurring-job-group.longhorn.io/${value}`,
  );
  return [`recurring-job.longhorn.io/${job.metadata.name}`, ...groups].some(
    (label) => labels[label] === 'enabled',
  );
}

function describeVolume(volume: KubeObject): string {
  const [namespace, claim] = ['namespace', 'pvcName'].map((field) =>
    readPath(volume, `status.kubernetesStatus.${field}`),
  );
  const state =
    readPath(volume, 'status.robustness') === 'faulted' ? 'faulted' : readPath(volume, 'status.state');
  return `${volume.metadata.name} (${claim ? `claim ${namespace}/${claim}, ` : ''}${state})`;
}

/**
 * Adds a check for volumes without a Backup. Longhorn's Job succeeds even if it skips a volume or fails on one
 * early.
 */
export function checkLonghornVolumes(schedule: ForecastSchedule): ForecastSchedule {
  const { object, triggers } = schedule;
  if (triggers[0]?.runs?.type.kind !== 'Backup') return schedule;
  const find: NonNullable<ForecastSchedule['gaps']>['find'] = (runs, slot, referents) => {
    const volumes = referents.inNamespace(VOLUME, object.metadata.namespace ?? '');
    if (volumes.state !== 'read')
      return { reason: 'Unreadable', message: `its volumes could not be read: ${volumes.reason}` };
    const selected = volumes.objects.filter(({ metadata }) => isVolumeInJob(metadata.labels ?? {}, object));
    if (selected.length + runs.length === 0)
      return {
        reason: 'TargetSkipped',
        message: 'the last slot saved nothing',
        cause: 'no volume selects this job or its groups',
      };
    const saved = new Set(runs.map((run) => run.object.metadata.labels?.['backup-volume']));
    const skipped = selected.filter(
      (volume) =>
        !saved.has(volume.metadata.name) &&
        (timeAt(volume, 'metadata.creationTimestamp') ?? 0) < slot &&
        (timeAt(volume, 'status.lastBackupAt') ?? 0) < slot,
    );
    if (skipped.length === 0) return undefined;
    // The data of a detached volume does not change, so an earlier backup may be enough.
    const isIdle = (volume: KubeObject): boolean =>
      describeVolume(volume).endsWith('detached)') && readPath(volume, 'status.lastBackupAt') !== undefined;
    return {
      reason: skipped.every(isIdle) ? 'BackupWarning' : 'TargetSkipped',
      message: `the last slot left ${plural(skipped.length, 'volume')} without a Backup`,
      cause: skipped.slice(0, MOST_NAMED).map(describeVolume).join(', '),
    };
  };
  return { ...schedule, gaps: { type: VOLUME, find } };
}
