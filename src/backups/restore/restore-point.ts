import {
  IMPORTED_ANNOTATION,
  NOTES_ANNOTATION,
  WARNINGS_ANNOTATION,
  WRITER_ANNOTATION,
  WRITER_NAME_ANNOTATION,
} from '#backups/api/annotations.ts';
import { backupStatus } from '#backups/api/backup-status.ts';
import { PLAN_LABEL } from '#backups/api/provenance.ts';
import { applicationOf, looseReference, type TypedReference } from '#backups/api/reference.ts';
import { type VerificationState, verificationOf } from '#backups/restore-test/verification.ts';
import { isLost, type StorageState, storageStateOf } from '#backups/storage/artifact-state.ts';
import { type Contents, contentsOf } from '#backups/storage/contents.ts';
import { toVerificationDocument } from '#core/kind/restore-evidence.ts';
import { isObject } from '#core/object/canonical.ts';
import { compareText, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { asObject, textMember } from '#core/object/value-at.ts';
import { formatIfSet, formatInstant, type Instant } from '#core/time/instant.ts';

interface Named {
  readonly group: string;
  readonly kind: string;
  readonly name: string;
}

export interface RestorePoint extends VerificationState, StorageState {
  readonly object: KubeObject;
  readonly key: ObjectKey;
  readonly application: Named;
  /** From the spec, or else from the label. */
  readonly plan: string | undefined;
  readonly strategy: Named;
  readonly takenAt: Instant | undefined;
  /** Empty if the Backup has no phase. */
  readonly phase: string;
  readonly uri: string | undefined;
  readonly sizeBytes: number | undefined;
  readonly checksum: string | undefined;
  /** The Backup was rebuilt from its storage, so another cluster may own the data. */
  readonly imported: boolean;
  /** The ID of the cluster that stored it. Backups of 0.5.0 and earlier have none. */
  readonly writer: string | undefined;
  readonly writerName: string | undefined;
  readonly warnings: string | undefined;
  readonly notes: string | undefined;
  readonly contents: Contents | undefined;
}

function named({ apiGroup = '', kind, name }: TypedReference): Named {
  return { group: apiGroup, kind, name };
}

/** Parses leniently, because any driver may have created the Backup. */
export function restorePointOf(object: KubeObject): RestorePoint {
  const spec = asObject(object.spec);
  const status = backupStatus(object);
  const { artifact } = status;
  const size = isObject(artifact) ? artifact.sizeBytes : undefined;
  return {
    object,
    key: keyOf(object),
    application: named(applicationOf(looseReference(spec.applicationRef))),
    plan: textMember(spec.planRef, 'name') ?? object.metadata.labels?.[PLAN_LABEL],
    strategy: named(looseReference(spec.strategyRef)),
    takenAt: timeOf(readTime(spec, 'takenAt')),
    phase: textMember(status, 'phase') ?? '',
    uri: textMember(artifact, 'uri'),
    sizeBytes: typeof size === 'number' ? size : undefined,
    checksum: textMember(artifact, 'checksum'),
    imported: object.metadata.annotations?.[IMPORTED_ANNOTATION] !== undefined,
    writer: object.metadata.annotations?.[WRITER_ANNOTATION],
    writerName: object.metadata.annotations?.[WRITER_NAME_ANNOTATION],
    warnings: object.metadata.annotations?.[WARNINGS_ANNOTATION],
    notes: object.metadata.annotations?.[NOTES_ANNOTATION],
    contents: contentsOf(object),
    ...verificationOf(object),
    ...storageStateOf(object),
  };
}

/** Sorts newest first. Backups without a time come last. */
export function compareRestorePoints(a: RestorePoint, b: RestorePoint): number {
  const never = Number.NEGATIVE_INFINITY;
  const later = (b.takenAt ?? never) - (a.takenAt ?? never);
  const order = Number.isNaN(later) ? 0 : later;
  return order || compareText(a.key.namespace, b.key.namespace) || compareText(a.key.name, b.key.name);
}

export function toRestorePointDocument(point: RestorePoint): object {
  const { key, application, plan, strategy, takenAt, phase, uri, sizeBytes, checksum } = point;
  const { imported, warnings, notes, contents, observation, verification, verifyingSince } = point;
  return omitUndefined({
    namespace: key.namespace,
    name: key.name,
    application,
    plan,
    strategy,
    takenAt: formatIfSet(takenAt),
    phase,
    uri,
    sizeBytes,
    checksum,
    imported: imported || undefined,
    writer: point.writer,
    writerName: point.writerName,
    warnings: warnings || undefined,
    notes: notes || undefined,
    contents: contents || undefined,
    lost:
      observation && isLost(point)
        ? { reason: observation.state, since: formatInstant(observation.at) }
        : undefined,
    verification: verification && toVerificationDocument(verification),
    verifyingSince: verifyingSince ? formatInstant(verifyingSince) : undefined,
  });
}
