import type { Application } from '#api/backups/reference.ts';
import { restorePointOf } from '#api/backups/restore-point.ts';
import { canonicalJson, isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import type { Order } from './order.ts';

export interface SourceBackup {
  readonly name: string;
  readonly namespace: string;
  /** The application that was backed up. It can differ from the restore target. */
  readonly application: Application;
  /** The template variable `Backup.Artifact`. */
  readonly artifact?: JsonObject;
}

export function sourceOf(backup: KubeObject): SourceBackup {
  const {
    key,
    application: { group: apiGroup, kind, name },
    uri,
    checksum,
    sizeBytes,
  } = restorePointOf(backup);
  const source = { name: key.name, namespace: key.namespace, application: { apiGroup, kind, name } };
  return uri
    ? { ...source, artifact: { URI: uri, Checksum: checksum ?? '', SizeBytes: sizeBytes ?? null } }
    : source;
}

export interface ContextSource {
  readonly application: KubeObject;
  readonly parameters: Readonly<Record<string, string>>;
  readonly backup: SourceBackup | undefined;
}

function backupContext({ name, namespace, application, artifact }: SourceBackup): JsonObject {
  return {
    Name: name,
    Namespace: namespace,
    ApplicationRef: { APIGroup: application.apiGroup, Kind: application.kind, Name: application.name },
    ...(artifact && { Artifact: artifact }),
  };
}

/** Identifies a backup in the storage. It omits the parameters, which could hold secrets. */
function recordText({ name, namespace, object }: Order): string {
  const { applicationRef, planRef, backupClassName } = isObject(object.spec) ? object.spec : {};
  return canonicalJson({ name, namespace, applicationRef, planRef, backupClassName });
}

/** Returns the template variables. Using any other variable is an error. */
export function templateContext(
  order: Order,
  { application, parameters, backup }: ContextSource,
): JsonObject {
  return {
    Application: isObject(application) ? application : {},
    Parameters: parameters,
    Release: { Name: application.metadata.name, Namespace: order.namespace },
    Mode: order.sort.mode,
    [order.sort.contextName]: {
      Name: order.name,
      Namespace: order.namespace,
      UID: order.uid ?? '',
      ...(backup === undefined && { Record: recordText(order) }),
    },
    Backup: backup === undefined ? null : backupContext(backup),
  };
}

/** Deletions and restore tests have no `Application`: a Backup can outlive it, and a test must not reach it. */
export function artifactContext(
  mode: 'delete' | 'verify',
  backup: SourceBackup,
  parameters: ContextSource['parameters'],
  check = '',
): JsonObject {
  return {
    Parameters: parameters,
    Release: { Name: backup.application.name, Namespace: backup.namespace },
    Mode: mode,
    ...(mode === 'verify' && { Verify: { Check: check } }),
    Backup: backupContext(backup),
  };
}
