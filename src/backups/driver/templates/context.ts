import { DATA_BYTES_ANNOTATION } from '#backups/api/annotations.ts';
import { withPlainLists } from '#backups/api/parameter-lists.ts';
import { type Parameters, recordedParameters, withoutJobSettings } from '#backups/api/parameters.ts';
import { type Application, applicationIn } from '#backups/api/reference.ts';
import { resolveTarget, type TargetSource } from '#backups/database/target.ts';
import type { Order } from '#backups/driver/order/order.ts';
import { originalApplication } from '#backups/restore/original-application.ts';
import type { PasswordScope } from '#backups/restore/password-scope.ts';
import type { DestinationConflict } from '#backups/restore/restore-destination.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import { isUndoName } from '#backups/restore/undo-backup.ts';
import { shippedFormat } from '#backups/storage/formats.ts';
import { canonicalJson, isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { filesPod } from './files-pod.ts';

/** The modes of the Jobs that belong to a Backup. */
export type ArtifactMode = 'delete' | 'verify' | 'check';

export interface SourceBackup {
  readonly name: string;
  readonly namespace: string;
  /** The application that was backed up. It can differ from the restore target. */
  readonly application: Application;
  /** Absent for a sample. */
  readonly point?: RestorePoint;
  /** The template variable `Backup.Artifact`. */
  readonly artifact?: JsonObject;
}

export function sourceOf(backup: KubeObject): SourceBackup {
  const point = restorePointOf(backup);
  const { key, uri, checksum, sizeBytes } = point;
  const source = { name: key.name, namespace: key.namespace, application: applicationIn(backup), point };
  const DataBytes = Number(backup.metadata.annotations?.[DATA_BYTES_ANNOTATION]);
  const artifact = {
    Checksum: checksum ?? '',
    SizeBytes: sizeBytes ?? null,
    ...(DataBytes > 0 && { DataBytes }),
  };
  return uri ? { ...source, artifact: { URI: uri, ...artifact } } : source;
}

/** The cluster and the Plan that take a backup. */
export interface BackupOrigin {
  readonly writer?: string | undefined;
  readonly writerName?: string | undefined;
  readonly planUID?: string | undefined;
  /** The record has them, so that an import brings them back. */
  readonly floors?: readonly string[] | undefined;
}

export interface ContextSource extends TargetSource {
  /** The parameters that a RestoreJob sets. */
  readonly overrides?: Parameters | undefined;
  readonly conflict?: DestinationConflict | undefined;
  readonly passwords?: PasswordScope | undefined;
  /** The target of a restore has replaced the Backup's application. */
  readonly isSuccessor?: boolean | undefined;
  readonly backup: SourceBackup | undefined;
  /** For a backup: the newest Backup of its Plan, if that was read. */
  readonly previous?: KubeObject | undefined;
  readonly origin?: BackupOrigin;
}

function backupContext({ name, namespace, application, artifact }: SourceBackup): JsonObject {
  return {
    Name: name,
    Namespace: namespace,
    ApplicationRef: { APIGroup: application.apiGroup, Kind: application.kind, Name: application.name },
    ...(artifact && { Artifact: artifact }),
  };
}

/**
 * Builds the `Record` variable, which identifies a backup in the storage. It omits the class's parameters, which may
 * hold secrets.
 */
function recordText({ name, namespace, object }: Order, { origin, parameters }: ContextSource): string {
  const { imageVersion } = parameters;
  const { applicationRef, planRef, backupClassName } = isObject(object.spec) ? object.spec : {};
  return canonicalJson({
    name,
    namespace,
    applicationRef,
    planRef,
    backupClassName,
    imageVersion,
    ...origin,
  });
}

function restoreContext(source: ContextSource): JsonObject {
  const { overrides = {}, conflict, passwords, backup } = source;
  const original = backup?.point && originalApplication(backup.point, source, source.isSuccessor);
  return {
    Parameters: overrides,
    ...(original && { Original: original }),
    IsOwnApplication: passwords?.isOwnApplication ?? false,
    HasOtherSecret: passwords?.hasOtherSecret ?? false,
    ...(conflict && { Conflict: { Message: conflict.message, Path: conflict.path ?? '' } }),
  };
}

/** Returns the template variables. Using any other variable is an error. */
export function templateContext(order: Order, source: ContextSource): JsonObject {
  const { application, parameters, backup, previous } = source;
  const format = shippedFormat(parameters, backup ? 'restore' : 'dump');
  const files = format === 'files' && { Files: filesPod(application, parameters, source.pods) };
  return {
    Application: isObject(application) ? application : {},
    Parameters: withPlainLists(withoutJobSettings(parameters)),
    Release: { Name: application.metadata.name, Namespace: order.namespace },
    Target: { ...resolveTarget(source), ...files },
    Format: format ?? null,
    Mode: order.kindInfo.mode,
    [order.kindInfo.contextName]: {
      Name: order.name,
      Namespace: order.namespace,
      UID: order.uid ?? '',
      ...(backup === undefined
        ? { Record: recordText(order, source), IsUndo: isUndoName(order.name) }
        : restoreContext(source)),
    },
    Backup: backup === undefined ? null : backupContext(backup),
    ...(previous && { Previous: backupContext(sourceOf(previous)) }),
  };
}

/** How a check reads an artifact in each state. Only its content shows that a damaged one is intact again. */
const DEPTHS = { Present: 'listing', Missing: 'content', Changed: 'content', Undecryptable: 'passphrase' };

/** Formats one line per artifact: size, checksum, check depth and URI. */
export function artifactLines(backups: readonly RestorePoint[], depth?: 'content'): string {
  return backups
    .filter(({ uri }) => uri)
    .map(({ sizeBytes = '-', checksum, uri, observation }) => {
      const own = depth ?? DEPTHS[observation?.state ?? 'Present'];
      return `${sizeBytes} ${checksum?.replace(/\s/g, '') || '-'} ${own} ${uri?.replace(/\n/g, ' ')}`;
    })
    .join('\n');
}

/**
 * Builds the template variable `Replacement`. All replacements use the parameters of the first Backup.
 * @param isLastCopy no other usable Backup stays, so silent corruption must be ruled out
 */
export function replacementContext(replacements: readonly RestorePoint[], isLastCopy: boolean): JsonObject {
  const [first] = replacements;
  return {
    ...(first && {
      ...backupContext(sourceOf(first.object)),
      Parameters: recordedParameters(first.object),
    }),
    Artifacts: artifactLines(replacements, isLastCopy ? 'content' : undefined),
  };
}

/**
 * Returns the template variables of a delete, verify or check Job. `Application` is omitted: it may be gone, and a
 * test must not use it.
 */
export function artifactContext(
  mode: ArtifactMode,
  backup: SourceBackup,
  parameters: Parameters,
): JsonObject {
  return {
    Parameters: withPlainLists(withoutJobSettings(parameters)),
    Release: { Name: backup.application.name, Namespace: backup.namespace },
    Format: shippedFormat(parameters, 'test') ?? null,
    Mode: mode,
    Backup: backupContext(backup),
  };
}
