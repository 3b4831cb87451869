import { BACKUP_ANNOTATION, MAX_BACKUP_GAP_ANNOTATION } from '#core/object/annotations.ts';
import { keyIn } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { parseDuration } from '#core/time/duration.ts';

export const CRON_JOB = resourceType('batch', 'v1', 'CronJob', 'cronjobs');

export interface BackupSettings {
  readonly isExempt: boolean;
  /** The CronJob that dumps the data. */
  readonly cronJob: ObjectKey | undefined;
  readonly maxGapSeconds: number | undefined;
  readonly problem: string | undefined;
}

function invalid(name: string, value: string, fix: string): string {
  return `the annotation ${name} is ${JSON.stringify(value.slice(0, 60))}; use ${fix}`;
}

/** Parses the backup annotations. Those of a claim override those of its StatefulSet or database. */
export function backupSettings({ metadata }: KubeObject, owner: KubeObject | undefined): BackupSettings {
  const annotations = { ...owner?.metadata.annotations, ...metadata.annotations };
  const { [BACKUP_ANNOTATION]: backup, [MAX_BACKUP_GAP_ANNOTATION]: gap } = annotations;
  const [, namespace = metadata.namespace ?? '', name] =
    /^cronjob\/(?:([\w-]+)\/)?([\w.-]+)$/i.exec(backup ?? '') ?? [];
  const isExempt = backup === 'exempt';
  const maxGapSeconds = (gap !== undefined && parseDuration(gap)) || undefined;
  const problems = [
    backup !== undefined &&
      !isExempt &&
      name === undefined &&
      invalid(BACKUP_ANNOTATION, backup, 'exempt, cronjob/NAME or cronjob/NAMESPACE/NAME'),
    gap !== undefined &&
      maxGapSeconds === undefined &&
      invalid(MAX_BACKUP_GAP_ANNOTATION, gap, 'a duration with a unit, such as 90m or 26h'),
  ];
  return {
    isExempt,
    cronJob: name === undefined ? undefined : keyIn(CRON_JOB, namespace, name),
    maxGapSeconds,
    problem: problems.filter(Boolean).join('; ') || undefined,
  };
}
