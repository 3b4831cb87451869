import { readPath } from '#api/forecast/paths.ts';
import { readLabelSelector } from '#api/label-selector.ts';
import { POD } from '#api/resources.ts';
import {
  type BackupCaveat,
  type BackupRules,
  CLAIM,
  type Inventory,
  isUncertain,
  type ManifestLookup,
  type Requirements,
  toDependency,
} from '#core/kind/backup-rules.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { findOperator, PERSISTENT_VOLUME, STORAGE_CLASS, valuesAt } from './cluster-facts.ts';
import { SNAPSHOT_CLASS, veleroVolumeCaveat } from './velero-volumes.ts';

const NAMESPACE = resourceType('', 'v1', 'Namespace', 'namespaces', { namespaced: false });
const LOCATION = 'BackupStorageLocation';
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
): (claim: KubeObject) => BackupCaveat | undefined {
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
  const home = server?.pod.metadata.namespace ?? schedule.metadata.namespace;
  const misplaced = home !== schedule.metadata.namespace && {
    doubt: `the Velero server runs in the namespace ${home}`,
  };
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
    const all = inventory.mountsOf(claim);
    const mounts = all.filter(({ pod }) => hasPods && matches(pod));
    const isPodHidden = all.length === 0 && !inventory.isLive;
    if (mounts.length === 0 && !matches(claim))
      return isPodHidden ? { doubt: 'the labels of the pod that mounts the claim are not known' } : undefined;
    if (misplaced) return misplaced;
    return veleroVolumeCaveat(claim, {
      schedule,
      inventory,
      mounts,
      isPodHidden,
      hasVolumes,
      serverArgs: server?.args,
    });
  };
}

function requirements(schedule: KubeObject, { ofKind, program, withValue }: ManifestLookup): Requirements {
  const setting = (name: string) => readPath(schedule, `spec.template.${name}`);
  const name = setting('storageLocation');
  const locations = ofKind(LOCATION)
    .filter((one) => (!name || one.metadata.name === name) && readPath(one, 'spec.accessMode') !== 'ReadOnly')
    .map((one) => toDependency(one));
  const usesAgent =
    setting('snapshotMoveData') ||
    setting('defaultVolumesToFsBackup') ||
    setting('snapshotVolumes') === false;
  const agents = program('velero').filter(({ content }) =>
    JSON.stringify(content).includes('"node-agent","server"'),
  );
  return {
    location: {
      what: name ? `its writable ${LOCATION} ${name}` : `a writable ${LOCATION}`,
      parts: [...locations, ...withValue(/\.backupStorageLocation\b.*\.bucket$/)],
    },
    ...(usesAgent && {
      agent: { what: 'the node agent', parts: [...agents, ...withValue(/\.deployNodeAgent$/)] },
    }),
  };
}

export const VELERO_RULES: BackupRules = {
  operator: 'velero',
  needs: { kinds: [LOCATION], of: requirements },
  types: [POD, NAMESPACE, PERSISTENT_VOLUME, STORAGE_CLASS, SNAPSHOT_CLASS],
  isClusterWide: true,
  sources: (schedule, inventory) => {
    const select = selectionOf(schedule, inventory);
    return inventory.list(CLAIM).flatMap((claim) => {
      const reservation = select(claim);
      return reservation ? { key: keyOf(claim), ...reservation } : [];
    });
  },
};
