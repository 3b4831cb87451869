import { IMPORTED_ANNOTATION, RECOVERED_ANNOTATION } from '#backups/api/annotations.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { LAST_APPLIED_ANNOTATION, OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { textAt } from '#core/object/value-at.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import { artifactDirectory } from './artifact-uri.ts';

/** Recognizes a copy of any object by the marks that Velero and `kubectl apply` leave. */
export function hasCopyMark({ metadata: { uid, labels, annotations } }: KubeObject): boolean {
  if (labels?.['velero.io/restore-name'] !== undefined) return true;
  const applied = parseJson(annotations?.[LAST_APPLIED_ANNOTATION] ?? '{}');
  return (textAt(applied, 'metadata', 'uid') || uid) !== uid;
}

/** Whether the Backup is in a cluster, but is not the object that a tick has created for its BackupJob. */
export function isImportOrCopy(backup: KubeObject): boolean {
  const { annotations = {}, creationTimestamp = '' } = backup.metadata;
  const createdAt = parseInstant(creationTimestamp);
  if (createdAt === undefined) return false;
  if (IMPORTED_ANNOTATION in annotations || RECOVERED_ANNOTATION in annotations) return true;
  // Other tools leave no mark on a copy, but a tick records a backup within minutes.
  return hasCopyMark(backup) || createdAt > (timeOf(readTime(backup.spec, 'takenAt')) ?? 0) + HOUR;
}

/** The namespace in which the Backup was taken. Its artifact is in a directory of that name. */
export function originalNamespace({ key, uri }: RestorePoint): string {
  return /\/\/.+\/([^/]+)\/$/.exec(artifactDirectory(uri))?.[1] ?? key.namespace;
}

/** Whether a BackupJob of this cluster took the Backup. After a rename of its Plan, it also counts as imported. */
export function wasTakenHere(backup: RestorePoint | undefined): boolean {
  return backup?.object.metadata.annotations?.[OWNER_UID_ANNOTATION] !== undefined;
}

/** Whether an import has brought the Backup back after the loss of a cluster or namespace. */
export function isRecovered({ object }: RestorePoint): boolean {
  return object.metadata.annotations?.[RECOVERED_ANNOTATION] !== undefined;
}

/** The time of that import. */
export function recoveredAt({ object }: RestorePoint): Instant | undefined {
  return parseInstant(object.metadata.annotations?.[RECOVERED_ANNOTATION] ?? '');
}
