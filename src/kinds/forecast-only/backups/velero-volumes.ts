import { readPath } from '#api/forecast/paths.ts';
import type { BackupCaveat, Inventory } from '#core/kind/backup-rules.ts';
import type { KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { classText, type Storage, storageOf } from './cluster-facts.ts';

export const SNAPSHOT_CLASS = resourceType(
  'snapshot.storage.k8s.io',
  'v1',
  'VolumeSnapshotClass',
  'volumesnapshotclasses',
  { namespaced: false },
);

interface Context {
  readonly schedule: KubeObject;
  readonly inventory: Inventory;
  /** The mounts of the claim in pods that the schedule includes. */
  readonly mounts: ReturnType<Inventory['mountsOf']>;
  /** A pod that is not in the manifests may mount the claim. */
  readonly isPodHidden: boolean;
  /** The schedule includes PersistentVolumes. */
  readonly hasVolumes: boolean;
  /** Undefined if the server was not found. */
  readonly serverArgs: readonly string[] | undefined;
}

/**
 * Whether Velero uses file system backup for the claim. Undefined if that depends on an unknown pod or server
 * setting.
 */
function copiesFiles({ schedule, mounts, isPodHidden, serverArgs }: Context): boolean | undefined {
  if (isPodHidden) return undefined;
  const byDefault =
    readPath(schedule, 'spec.template.defaultVolumesToRestic') ||
    (readPath(schedule, 'spec.template.defaultVolumesToFsBackup') ??
      serverArgs?.some((arg) => /^--default-volumes-to-fs-backup(?:=true)?$/.test(arg)));
  const [optedIn, notOptedOut] = ['', '-excludes'].map((suffix) =>
    mounts.some(({ pod, volume }) => {
      const names = pod.metadata.annotations?.[`backup.velero.io/backup-volumes${suffix}`]?.split(',') ?? [];
      return names.includes(volume) === (suffix === '');
    }),
  );
  if (byDefault === undefined) return optedIn === notOptedOut ? optedIn : undefined;
  return byDefault ? notOptedOut : optedIn;
}

function fileBackupCaveat(claim: KubeObject, { className, volume, driver }: Storage): BackupCaveat {
  if (readPath(claim, 'spec.volumeMode') === 'Block')
    return { obstacle: 'file system backup skips block volumes' };
  const limit = 'file system backup skips hostPath volumes';
  if (volume) return readPath(volume, 'spec.hostPath') ? { obstacle: limit } : {};
  if (driver === undefined)
    return {
      doubt: `${limit}, and ${classText(className)} is not in the manifests`,
    };
  return /local-?path|host-?path|no-provisioner/.test(driver)
    ? { doubt: `${limit}, which ${driver} may provide` }
    : {};
}

function hasSnapshotClass(driver: string | undefined, { list }: Inventory): boolean {
  const classes = list(SNAPSHOT_CLASS).filter((one) => one['driver'] === driver);
  return (
    classes.length === 1 ||
    classes.some(
      ({ metadata: { labels = {}, annotations = {} } }) =>
        'velero.io/csi-volumesnapshot-class' in labels ||
        'snapshot.storage.kubernetes.io/is-default-class' in annotations,
    )
  );
}

/** Decides whether Velero saves the data of an included claim, as files or else as a snapshot. */
export function veleroVolumeCaveat(claim: KubeObject, context: Context): BackupCaveat {
  const { schedule, inventory, hasVolumes, serverArgs } = context;
  if (readPath(schedule, 'spec.template.resourcePolicy'))
    return { doubt: 'its volume policies are not evaluated' };
  const storage = storageOf(claim, inventory);
  if (storage.volume?.metadata.labels?.['velero.io/exclude-from-backup'] === 'true')
    return { doubt: 'the label velero.io/exclude-from-backup excludes the PersistentVolume' };
  if (!hasVolumes) return { doubt: 'it leaves out the PersistentVolume' };
  const files = copiesFiles(context);
  if (files) return fileBackupCaveat(claim, storage);
  if (readPath(schedule, 'spec.template.snapshotVolumes') === false)
    return files === false
      ? { obstacle: 'it takes no snapshots, and no running pod has a file system backup of the claim' }
      : {
          doubt:
            'it takes no snapshots, and file system backup depends on a pod or server setting that is not known',
        };
  const unless = (missing: string): BackupCaveat => ({
    doubt: `${missing} was found; a provider plugin may save the volume`,
  });
  if (!serverArgs?.some((arg) => arg.includes('EnableCSI')))
    return unless('no Velero server with the feature EnableCSI');
  return hasSnapshotClass(storage.driver, inventory) ? {} : unless('no VolumeSnapshotClass for its driver');
}
