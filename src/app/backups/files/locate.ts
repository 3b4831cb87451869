/** Finds a Backup's files from what the Backup records, so that no Plan is needed. */

import {
  type StorageLayout,
  type StorageOptions,
  storageAccess,
  storageLayout,
} from '#app/backups/import/destinations.ts';
import { loadTemplates } from '#app/backups/import/find-destinations.ts';
import { listAll } from '#app/backups/import/list-all.ts';
import type { Session } from '#app/session/load/session.ts';
import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { effectiveParameters, type Parameters } from '#backups/api/parameters.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY, JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import {
  artifactDirectory,
  artifactFile,
  artifactRoot,
  artifactStore,
} from '#backups/storage/artifact-uri.ts';
import { LOCAL_TYPES, typeOfStore } from '#backups/storage/bucket.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { StorageDirectory } from '#source/backup-storage.ts';

export interface LocatedArtifact {
  readonly uri: string;
  readonly file: string;
  /** Where the strategy stores the artifacts of the Backup's namespace. The URI may point elsewhere. */
  readonly layout: StorageLayout;
  readonly parameters: Parameters;
  /** Lists the artifact's directory. Backups in one directory share the listing. */
  readonly open: () => Promise<StorageDirectory>;
}

/** Throws an error that gives the cause. */
export type LocateArtifact = (backup: RestorePoint) => LocatedArtifact;

function checkUri(uri: string): void {
  const isLocal = LOCAL_TYPES.includes(typeOfStore(artifactStore(uri)));
  if (!/^[\w-]+:\/\/.+\/[^/]+$/.test(uri) || uri.split(/[/\\]/).includes('..') || isLocal)
    throw new Error(`its URI ${uri} names no file in a storage; correct the Backup`);
}

export function causeOf(error: unknown): string {
  return maskText(error instanceof Error ? error.message : String(error), newMask());
}

export async function artifactLocator(session: Session, host: StorageOptions): Promise<LocateArtifact> {
  const { openStorageDirectory } = await import('#source/backup-storage.ts');
  const classes = await listAll(session, BACKUP_CLASS);
  const strategies = await listAll(session, JOB_BACKUP_STRATEGY);
  const templates = await loadTemplates(session);
  const opened = new Map<string, Promise<StorageDirectory>>();

  function strategyNamed(name: string): KubeObject | undefined {
    return strategies.find(({ metadata }) => metadata.name === name);
  }

  /** Whether an administrator has chosen this bucket for applications like the Backup's. */
  function isBucketOfClass(directory: string, { key, object: backup }: RestorePoint): boolean {
    const application = applicationIn(backup);
    return classes.some((object) => {
      const entry = resolveBackupClass({ state: 'found', object }, application);
      if (entry.state !== 'matched' || templates === undefined) return false;
      const strategy = strategyNamed(entry.strategyRef.name);
      const context = {
        parameters: entry.parameters,
        namespace: key.namespace,
        application: application.name,
      };
      const layout = strategy && storageLayout(strategy, context, templates);
      return typeof layout === 'object' && artifactRoot(layout.directory) === artifactRoot(directory);
    });
  }

  async function open(
    directory: string,
    backup: RestorePoint,
    secrets: readonly string[],
  ): Promise<StorageDirectory> {
    try {
      const access = await storageAccess(
        session,
        { directory, namespace: backup.key.namespace, secrets },
        host,
      );
      return await openStorageDirectory({ ...access, isUnknownBucket: !isBucketOfClass(directory, backup) });
    } catch (error) {
      throw new Error(`cannot read ${directory}: ${causeOf(error)}`);
    }
  }

  return (backup) => {
    const { namespace, name } = backup.key;
    if (backup.strategy.group !== JOB_DRIVER_GROUP || templates === undefined)
      throw new Error(`it belongs to the driver ${backup.strategy.group}; use that driver's tools`);
    const strategy = strategyNamed(backup.strategy.name);
    if (strategy === undefined)
      throw new Error(`JobBackupStrategy ${backup.strategy.name} does not exist; apply it first`);
    const parameters = effectiveParameters({ backup: backup.object, strategy, classes, plan: undefined });
    const layout = storageLayout(
      strategy,
      { parameters, namespace, application: backup.application.name, storedUri: backup.uri },
      templates,
    );
    if (typeof layout === 'string') throw new Error(layout);
    const uri = backup.uri ?? layout.directory + name + layout.extension;
    checkUri(uri);
    const directory = artifactDirectory(uri);
    const id = JSON.stringify([directory, namespace, layout.secrets]);
    return {
      uri,
      file: artifactFile(uri),
      layout,
      parameters,
      open: () => opened.getOrInsertComputed(id, () => open(directory, backup, layout.secrets)),
    };
  };
}
