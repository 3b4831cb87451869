import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { shell } from '#core/text/shell-quote.ts';
import { ARTIFACT_ANNOTATION, DELETING_ANNOTATION, MANUAL_DELETE_ANNOTATION } from './annotations.ts';
import { BackupArtifact } from './backup.ts';
import { looseReference, type TypedReference } from './reference.ts';
import { BACKUP_JOB_LABEL, JOB_DRIVER_GROUP } from './resources.ts';

export function strategyRefOf({ spec }: KubeObject): TypedReference {
  return looseReference(isObject(spec) ? spec.strategyRef : undefined);
}

export function isJobBackup(backup: KubeObject): boolean {
  return strategyRefOf(backup).apiGroup === JOB_DRIVER_GROUP;
}

export function isMarkedDeleting({ metadata }: KubeObject): boolean {
  const { annotations } = metadata;
  return (annotations?.[DELETING_ANNOTATION] ?? annotations?.[MANUAL_DELETE_ANNOTATION]) !== undefined;
}

/**
 * Rebuilds the status of a Backup that has lost it. The Job driver creates a Backup only after its Job has
 * succeeded, so its marks prove completion even on a Backup that predates the artifact annotation.
 */
export function recoveredStatus(backup: KubeObject): JsonObject | undefined {
  if ((isObject(backup.status) && backup.status.phase) || !isJobBackup(backup)) return undefined;
  const { annotations = {}, labels = {} } = backup.metadata;
  const text = annotations[ARTIFACT_ANNOTATION];
  if (text === undefined)
    return labels[BACKUP_JOB_LABEL] && annotations[OWNER_UID_ANNOTATION] ? { phase: 'Ready' } : undefined;
  if (text.trim() === '{}') return { phase: 'Ready' };
  const artifact = BackupArtifact.safeParse(parseJson(text));
  return artifact.success ? { phase: 'Ready', artifact: artifact.data as JsonObject } : undefined;
}

/** Returns the Backup's effective status. The phase `Deleting` is derived from an annotation and never stored. */
export function backupStatus(backup: KubeObject): JsonObject {
  const status = recoveredStatus(backup) ?? (isObject(backup.status) ? backup.status : {});
  return isMarkedDeleting(backup) ? { ...status, phase: 'Deleting' } : status;
}

export function recoveryAdvice(namespace: string, name: string): string {
  const command = shell`kubectl annotate backups.backups.cozystack.io ${name} -n ${namespace} --overwrite ${ARTIFACT_ANNOTATION}='{}'`;
  return `if it is complete and only lost its status, run: ${command}`;
}
