import type { BackupCaveat, BackupSource, Inventory, Mount } from '#core/kind/backup-rules.ts';
import { type Storage, storageOf } from '#core/kind/claim-storage.ts';
import type { KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { readPath } from '#schedules/operators/forecast/paths.ts';
import { classText, type Operator, type OperatorSetting, parseGoBool } from './cluster-facts.ts';

export const SNAPSHOT_CLASS = resourceType(
  'snapshot.storage.k8s.io',
  'v1',
  'VolumeSnapshotClass',
  'volumesnapshotclasses',
  { namespaced: false },
);

export const SNAPSHOT_LOCATION = { group: 'velero.io', kind: 'VolumeSnapshotLocation' };
export const OPT_IN = 'backup.velero.io/backup-volumes';

/** The settings of a schedule, with the server's defaults. Each is undefined if it is not known. */
export interface Methods {
  readonly copiesByDefault: boolean | undefined;
  readonly movesSnapshots: boolean | undefined;
  readonly hasCsi: boolean | undefined;
}

interface Context extends Methods {
  readonly schedule: KubeObject;
  readonly inventory: Inventory;
  /** Whether the backup includes the pod. Undefined if that depends on the version of Velero. */
  readonly includes: (pod: KubeObject) => boolean | undefined;
  /** The schedule includes PersistentVolumes. */
  readonly hasVolumes: boolean;
}

export function methodsOf(schedule: KubeObject, server: Operator | undefined): Methods {
  const isOn = (field: string, setting: OperatorSetting): boolean | undefined => {
    const value = readPath(schedule, `spec.template.${field}`) ?? server?.setting(setting);
    return value === undefined ? undefined : parseGoBool(String(value));
  };
  return {
    copiesByDefault:
      readPath(schedule, 'spec.template.defaultVolumesToRestic') === true ||
      isOn('defaultVolumesToFsBackup', {
        flag: '--default-volumes-to-fs-backup',
        value: 'defaultVolumesToFsBackup',
      }),
    movesSnapshots: isOn('snapshotMoveData', {
      flag: '--default-snapshot-move-data',
      value: 'defaultSnapshotMoveData',
    }),
    hasCsi: server?.setting({ flag: '--features', value: 'features' })?.includes('EnableCSI'),
  };
}

/** Whether file system backup is chosen for the volume. Undefined if that depends on an unknown server setting. */
function choosesFiles({ pod, volume }: Mount, byDefault: boolean | undefined): boolean | undefined {
  const [optedIn, optedOut] = [OPT_IN, `${OPT_IN}-excludes`].map(
    (name) => pod.metadata.annotations?.[name]?.split(',').includes(volume) ?? false,
  );
  if (byDefault === undefined) return optedIn === optedOut ? undefined : optedIn;
  return byDefault ? !optedOut : optedIn;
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

function unlikely(doubt: string): BackupCaveat {
  return { doubt, isUnlikely: true };
}

function snapshotCaveat(
  { driver }: Storage,
  { schedule, inventory, hasCsi, movesSnapshots }: Context,
): BackupCaveat {
  if (hasCsi && hasSnapshotClass(driver, inventory)) return {};
  const inCharts = (pattern: RegExp): boolean =>
    inventory.charts.some(({ leaves }) => leaves.some(({ label, value }) => value && pattern.test(label)));
  const hasClass =
    inventory.list(SNAPSHOT_CLASS).some((one) => (driver ?? one['driver']) === one['driver']) ||
    inCharts(/snapshotClass/i);
  const isConfigured =
    (hasCsi !== false && (hasClass || movesSnapshots)) ||
    inventory.declared(SNAPSHOT_LOCATION)?.length ||
    inCharts(/\.volumeSnapshotLocation\b.*\.provider$/) ||
    readPath(schedule, 'spec.template.volumeSnapshotLocations[]') ||
    (hasCsi === undefined && readPath(schedule, 'spec.template.snapshotVolumes'));
  const missing = hasCsi
    ? 'no VolumeSnapshotClass for its driver'
    : 'no Velero server with the feature EnableCSI';
  return { doubt: `${missing} was found; a provider plugin may save the volume`, isUnlikely: !isConfigured };
}

/** Returns undefined if file system backup is certainly not chosen for the claim. */
function fileCaveat(claim: KubeObject, storage: Storage, context: Context): BackupCaveat | undefined {
  const { inventory, copiesByDefault, includes } = context;
  const chosen = inventory
    .mountsOf(claim)
    .filter((mount) => mount.state !== 'scaledDown' && choosesFiles(mount, copiesByDefault) !== false);
  const certain = chosen.filter((mount) => choosesFiles(mount, copiesByDefault));
  const isCopied = ({ state, path, pod }: Mount): boolean =>
    state === 'running' &&
    includes(pod) !== false &&
    (path !== undefined || readPath(claim, 'spec.volumeMode') === 'Block');
  const copied = certain.filter(isCopied);
  if (copied.some(({ pod }) => includes(pod))) return fileBackupCaveat(claim, storage);
  if (copied.length > 0) return { doubt: 'only Velero 1.15 or later adds the pod of a selected claim' };
  if (inventory.hasHiddenPod(claim) || chosen.some(isCopied)) {
    const isOptedIn = inventory.charts.some(
      ({ destination, leaves }) =>
        destination === claim.metadata.namespace && leaves.some(({ label }) => label.endsWith(OPT_IN)),
    );
    return {
      doubt: 'file system backup depends on a pod or server setting that is not known',
      isUnlikely: !copiesByDefault && !isOptedIn,
    };
  }
  // Any pod that chooses file system backup prevents the snapshot, even if its files are not copied.
  if (certain.some(({ state }) => state !== 'job'))
    return {
      obstacle: 'it chooses file system backup, but includes no running container that mounts the claim',
    };
  return certain.length > 0
    ? unlikely('only Jobs mount the claim, and a finished pod prevents its backup')
    : undefined;
}

/** Decides whether Velero saves the data of an included claim, as files or else as a snapshot. */
export function veleroVolumeCaveat(claim: KubeObject, context: Context): Omit<BackupSource, 'key'> {
  const { schedule, inventory, hasVolumes, movesSnapshots } = context;
  if (readPath(schedule, 'spec.template.resourcePolicy'))
    return { doubt: 'its volume policies are not evaluated' };
  const storage = storageOf(claim, inventory);
  if (storage.volume?.metadata.labels?.['velero.io/exclude-from-backup'] === 'true')
    return unlikely('the label velero.io/exclude-from-backup excludes the PersistentVolume');
  if (!hasVolumes) return unlikely('it leaves out the PersistentVolume');
  const files = fileCaveat(claim, storage, context);
  const hasSnapshots = readPath(schedule, 'spec.template.snapshotVolumes') !== false;
  if (files && !(files.isUnlikely && hasSnapshots && !context.copiesByDefault)) return files;
  if (!hasSnapshots)
    return { obstacle: 'it takes no snapshots, and no running pod has a file system backup of the claim' };
  return {
    ...snapshotCaveat(storage, context),
    needs: ({ role }) => role !== 'agent' || movesSnapshots === true,
  };
}
