import type { BackupRecord, Inventory } from '#core/kind/backup-rules.ts';
import { PERSISTENT_VOLUME, STORAGE_CLASS } from '#core/kind/claim-storage.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM, resourceType } from '#core/object/resource.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { VELERO_DEFAULT_TTL } from '#schedules/forecast-only/rules.ts';
import { shortened } from '#schedules/operators/forecast/open-runs.ts';
import { readPath, timeAt } from '#schedules/operators/forecast/paths.ts';
import type { BackupDeclaration } from '#schedules/operators/references/declaration.ts';
import { orDefault, readKeepRule } from '#schedules/operators/references/keep-rule.ts';
import type { ReferenceRule } from '#schedules/operators/references/resolve.ts';
import { findOperator } from './cluster-facts.ts';
import { includesNamespace, NAMESPACE, type Selection, selectionOf } from './velero-selection.ts';
import { methodsOf, OPT_IN, SNAPSHOT_CLASS, SNAPSHOT_LOCATION } from './velero-volumes.ts';

const BACKUP = resourceType('velero.io', 'v1', 'Backup', 'backups');
const NODE_AGENT = /\.(?:args|command)\[\d+\]=node-agent$/;

/** A Backup has the template that its Schedule had at the time. */
function readBackup(
  backup: KubeObject,
  schedule: KubeObject,
  inventory: Inventory,
): BackupRecord | undefined {
  const at = timeAt(backup, 'status.completionTimestamp');
  const owner = backup.metadata.labels?.['velero.io/schedule-name'] ?? '';
  if (!at || shortened(owner) !== shortened(schedule.metadata.name)) return undefined;
  if (readPath(backup, 'status.phase') !== 'Completed') return undefined;
  let select: Selection | undefined;
  return {
    at,
    includes: (claim) => {
      select ??= selectionOf({ ...schedule, spec: { template: backup.spec ?? {} } }, inventory);
      const caveat = select(claim);
      return caveat !== undefined && caveat.obstacle === undefined && !caveat.isUnlikely;
    },
  };
}

/** Velero uses the location that is marked as the default, or else the one with that name. */
function defaultLocation(locations: readonly KubeObject[]): readonly KubeObject[] {
  const marked = locations.filter((one) => readPath(one, 'spec.default') === true);
  return marked.length > 0 ? marked : locations.filter(({ metadata }) => metadata.name === 'default');
}

/** The node agent copies files, and moves the data of snapshots. */
function usesNodeAgent(schedule: KubeObject, inventory: Inventory): boolean {
  const server = findOperator(inventory, 'velero', 'server');
  const { copiesByDefault, movesSnapshots } = methodsOf(schedule, server);
  if (copiesByDefault || movesSnapshots) return true;
  const pods = inventory.pods.filter(({ metadata }) => metadata.annotations?.[OPT_IN]);
  if (pods.some(({ metadata }) => includesNamespace(schedule, metadata.namespace))) return true;
  const charts = inventory.charts.filter(({ leaves }) => leaves.some(({ label }) => label.endsWith(OPT_IN)));
  return charts.some(({ destination }) => includesNamespace(schedule, destination));
}

const STORAGE_LOCATION: ReferenceRule = {
  role: 'location',
  kind: 'BackupStorageLocation',
  or: [{ values: /\.backupStorageLocation(?:\[(?:\d+|(?<name>[^\]]+))\])?\.bucket=/ }],
  unusable: [{ path: 'spec.accessMode', is: 'ReadOnly' }],
  whyUnusable: 'is read-only',
  outage: {
    tests: [{ path: 'status.phase', is: 'Unavailable' }],
    message: ['status.message'],
    choose: defaultLocation,
  },
};

export const VELERO_BACKUP: BackupDeclaration = {
  keeps: (object) =>
    object.kind === 'Schedule'
      ? orDefault(readKeepRule(object, { age: 'spec.template.ttl' }), { keepSeconds: VELERO_DEFAULT_TTL })
      : undefined,
  references: [
    { role: 'operator', program: 'velero', except: NODE_AGENT },
    {
      role: 'agent',
      what: 'node agent',
      program: 'velero',
      matches: NODE_AGENT,
      or: [{ values: /\.deploy(?:NodeAgent|Restic)=/ }],
      absence: 'evidence',
      applies: usesNodeAgent,
    },
    { ...STORAGE_LOCATION, path: 'spec.template.storageLocation' },
    { ...STORAGE_LOCATION, unless: [{ path: 'spec.template.storageLocation' }] },
    {
      role: 'snapshotClass',
      path: 'metadata.annotations[]',
      keyPrefix: 'velero.io/csi-volumesnapshot-class_',
      unless: [{ path: 'spec.template.snapshotVolumes', is: false }],
    },
    { role: 'secret', in: ['BackupStorageLocation'], path: 'spec.credential' },
    { role: 'endpoint', in: ['BackupStorageLocation'], path: 'spec.config.s3Url' },
    {
      role: 'location',
      ...SNAPSHOT_LOCATION,
      path: 'spec.template.volumeSnapshotLocations[]',
      or: [{ values: /\.volumeSnapshotLocation(?:\[(?:\d+|(?<name>[^\]]+))\])?\.provider=/ }],
    },
  ],
  types: [POD, NAMESPACE, PERSISTENT_VOLUME, STORAGE_CLASS, SNAPSHOT_CLASS],
  storage: { types: [resourceType('velero.io', 'v1', 'BackupStorageLocation', 'backupstoragelocations')] },
  records: { type: BACKUP, read: readBackup },
  isClusterWide: true,
  scratchOwners: [{ kind: 'DataUpload' }, { kind: 'DataDownload' }],
  sources: (schedule, inventory) => {
    const select = selectionOf(schedule, inventory);
    return inventory.list(CLAIM).flatMap((claim) => {
      const caveat = select(claim);
      return caveat ? { key: keyOf(claim), ...caveat } : [];
    });
  },
};
