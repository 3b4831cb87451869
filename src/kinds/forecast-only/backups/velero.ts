import { readLabelSelector } from '#api/label-selector.ts';
import { POD } from '#api/resources.ts';
import {
  type BackupRecord,
  type BackupSource,
  CLAIM,
  type Inventory,
  isUncertain,
} from '#core/kind/backup-rules.ts';
import { PERSISTENT_VOLUME, STORAGE_CLASS } from '#core/kind/claim-storage.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { VELERO_DEFAULT_TTL } from '#kinds/forecast-only/rules.ts';
import { shortened } from '#operators/forecast/open-runs.ts';
import { readPath, timeAt } from '#operators/forecast/paths.ts';
import type { BackupDeclaration } from '#operators/references/declaration.ts';
import { orDefault, readKeepRule } from '#operators/references/keep-rule.ts';
import type { ReferenceRule } from '#operators/references/resolve.ts';
import { findOperator, valuesAt } from './cluster-facts.ts';
import {
  methodsOf,
  OPT_IN,
  SNAPSHOT_CLASS,
  SNAPSHOT_LOCATION,
  veleroVolumeCaveat,
} from './velero-volumes.ts';

const NAMESPACE = resourceType('', 'v1', 'Namespace', 'namespaces', { namespaced: false });
const BACKUP = resourceType('velero.io', 'v1', 'Backup', 'backups');
const NODE_AGENT = /\.(?:args|command)\[\d+\]=node-agent$/;
const EXCLUDE_LABEL = 'velero.io/exclude-from-backup';
const CLAIM_NAMES = ['persistentvolumeclaims', 'persistentvolumeclaim', 'pvc'];
const VOLUME_NAMES = ['persistentvolumes', 'persistentvolume', 'pv'];
const POD_NAMES = ['pods', 'pod', 'po'];
const SELECTION_FIELD = /^(?:in|ex)clude|selector|^snapshotVolumes|^defaultVolumes/i;

/** Supports `*`, `?` and `[a-z]`. The search takes time proportional to the product of the lengths. */
function matchesGlob(glob: string, name: string): boolean {
  let ends = [0];
  for (const token of glob.match(/\[[^\]]+\]|./gs) ?? []) {
    const ranges = token.length > 1 ? [...token.slice(1, -1).matchAll(/(.)(?:-(.))?/g)] : [[token, token]];
    const fits = (letter = ''): boolean =>
      letter !== '' &&
      (token === '?' || ranges.some(([, low = '', high = low]) => low <= letter && letter <= high));
    const [first = name.length + 1] = ends;
    ends =
      token === '*'
        ? Array.from({ length: name.length + 1 - first }, (_, index) => first + index)
        : ends.filter((at) => fits(name[at])).map((at) => at + 1);
  }
  return ends.includes(name.length);
}

/** Applies a pair of lists such as `includedNamespaces` and `excludedNamespaces`. */
function passes(schedule: KubeObject, list: string, names: readonly string[]): boolean {
  const [included = [], excluded = []] = ['included', 'excluded'].map((prefix) =>
    valuesAt(schedule, `spec.template.${prefix}${list}`).map((glob) => String(glob).toLowerCase()),
  );
  const has = (globs: readonly string[]): boolean =>
    globs.some((glob) => names.some((name) => matchesGlob(glob, name)));
  return !has(excluded) && (included.length === 0 || has(included));
}

function isExcluded(object: KubeObject | undefined): boolean {
  return object?.metadata.labels?.[EXCLUDE_LABEL] === 'true';
}

/** Returns a function that checks how the schedule backs up a claim. It returns undefined for an unselected claim. */
function selectionOf(
  schedule: KubeObject,
  inventory: Inventory,
): (claim: KubeObject) => Omit<BackupSource, 'key'> | undefined {
  const setting = (name: string) => readPath(schedule, `spec.template.${name}`);
  const includes = (names: readonly string[]): boolean =>
    passes(schedule, 'Resources', names) && passes(schedule, 'NamespaceScopedResources', names);
  if (!includes(CLAIM_NAMES)) return () => undefined;
  if (
    Object.entries(readPath(schedule, 'spec.template') ?? {}).some(
      ([name, value]) => SELECTION_FIELD.test(name) && isUncertain(value),
    )
  )
    return () => ({ doubt: 'its selection has an unknown variable' });
  const matchers = [setting('labelSelector') ?? [], valuesAt(schedule, 'spec.template.orLabelSelectors')]
    .flat()
    .map((selector) => readLabelSelector(selector, []).matches);
  const matches = (object: KubeObject): boolean =>
    !isExcluded(object) &&
    (matchers.length === 0 || matchers.some((one) => one(object.metadata.labels ?? {})));
  const server = findOperator(inventory, 'velero', 'server');
  const methods = methodsOf(schedule, server);
  const minor = /:v?1\.(\d+)/.exec(server?.image ?? '')?.[1];
  // From 1.15, the running pods of a selected claim join the backup.
  const addsPods = minor === undefined ? undefined : Number(minor) >= 15;
  const hasVolumes =
    setting('includeClusterResources') !== false &&
    passes(schedule, 'Resources', VOLUME_NAMES) &&
    passes(schedule, 'ClusterScopedResources', VOLUME_NAMES);
  const hasPods = includes(POD_NAMES);
  return (claim) => {
    const { namespace = '' } = claim.metadata;
    if (!passes(schedule, 'Namespaces', [namespace])) return undefined;
    if (isExcluded(claim) || isExcluded(inventory.find(NAMESPACE, '', namespace)))
      return { obstacle: `the label ${EXCLUDE_LABEL} excludes the claim` };
    const hasPod = inventory
      .mountsOf(claim)
      .some(({ pod, state }) => state === 'running' && hasPods && matches(pod));
    if (!hasPod && !matches(claim))
      return inventory.hasHiddenPod(claim)
        ? { doubt: 'the labels of the pod that mounts the claim are not known', isUnlikely: true }
        : undefined;
    const includes = (pod: KubeObject): boolean | undefined =>
      hasPods && !isExcluded(pod) && (matches(pod) || (matches(claim) && addsPods));
    return veleroVolumeCaveat(claim, { ...methods, schedule, inventory, includes, hasVolumes });
  };
}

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
  let select: ReturnType<typeof selectionOf> | undefined;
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

function usesNodeAgent(schedule: KubeObject, inventory: Inventory): boolean {
  const { copiesByDefault, movesSnapshots } = methodsOf(
    schedule,
    findOperator(inventory, 'velero', 'server'),
  );
  const isIncluded = (namespace = ''): boolean => passes(schedule, 'Namespaces', [namespace]);
  return (
    copiesByDefault ||
    movesSnapshots ||
    inventory.pods.some(({ metadata }) => metadata.annotations?.[OPT_IN] && isIncluded(metadata.namespace)) ||
    inventory.charts.some(
      ({ destination, leaves }) =>
        leaves.some(({ label }) => label.endsWith(OPT_IN)) && isIncluded(destination),
    )
  );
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
