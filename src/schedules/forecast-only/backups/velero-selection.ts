/** Decides which claims a Velero Schedule selects. velero-volumes.ts decides whether it also copies their data. */

import { type BackupSource, type Inventory, isUncertain } from '#core/kind/backup-rules.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { matchesGlob } from '#core/text/name-glob.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { readPath } from '#schedules/operators/forecast/paths.ts';
import { findOperator, valuesAt } from './cluster-facts.ts';
import { methodsOf, veleroVolumeCaveat } from './velero-volumes.ts';

export const NAMESPACE = resourceType('', 'v1', 'Namespace', 'namespaces', { namespaced: false });

const EXCLUDE_LABEL = 'velero.io/exclude-from-backup';
const CLAIM_NAMES = ['persistentvolumeclaims', 'persistentvolumeclaim', 'pvc'];
const VOLUME_NAMES = ['persistentvolumes', 'persistentvolume', 'pv'];
const POD_NAMES = ['pods', 'pod', 'po'];
const SELECTION_FIELD = /^(?:in|ex)clude|selector|^snapshotVolumes|^defaultVolumes/i;

/** Says how a schedule backs up a claim. Returns undefined for a claim that it does not select. */
export type Selection = (claim: KubeObject) => Omit<BackupSource, 'key'> | undefined;

function setting(schedule: KubeObject, name: string): Json | undefined {
  return readPath(schedule, `spec.template.${name}`);
}

function globsOf(schedule: KubeObject, list: string): readonly string[] {
  return valuesAt(schedule, `spec.template.${list}`).map((glob) => String(glob).toLowerCase());
}

/** Applies a pair of lists such as `includedNamespaces` and `excludedNamespaces`. */
function passes(schedule: KubeObject, list: string, names: readonly string[]): boolean {
  const matchesName = (glob: string): boolean => names.some((name) => matchesGlob(glob, name));
  if (globsOf(schedule, `excluded${list}`).some(matchesName)) return false;
  const included = globsOf(schedule, `included${list}`);
  return included.length === 0 || included.some(matchesName);
}

export function includesNamespace(schedule: KubeObject, namespace = ''): boolean {
  return passes(schedule, 'Namespaces', [namespace]);
}

function includesNamespacedKind(schedule: KubeObject, names: readonly string[]): boolean {
  return passes(schedule, 'Resources', names) && passes(schedule, 'NamespaceScopedResources', names);
}

function includesVolumes(schedule: KubeObject): boolean {
  if (setting(schedule, 'includeClusterResources') === false) return false;
  return (
    passes(schedule, 'Resources', VOLUME_NAMES) && passes(schedule, 'ClusterScopedResources', VOLUME_NAMES)
  );
}

function hasUnknownSelection(schedule: KubeObject): boolean {
  const fields = Object.entries(readPath(schedule, 'spec.template') ?? {});
  return fields.some(([name, value]) => SELECTION_FIELD.test(name) && isUncertain(value));
}

function isExcluded(object: KubeObject | undefined): boolean {
  return object?.metadata.labels?.[EXCLUDE_LABEL] === 'true';
}

/** An object must match one of the label selectors, if there are any. */
function labelMatcher(schedule: KubeObject): (object: KubeObject) => boolean {
  const alternatives = valuesAt(schedule, 'spec.template.orLabelSelectors');
  const selectors = [setting(schedule, 'labelSelector') ?? [], alternatives].flat();
  const matchers = selectors.map((selector) => readLabelSelector(selector, []).matches);
  return (object) => {
    if (isExcluded(object)) return false;
    return matchers.length === 0 || matchers.some((matches) => matches(object.metadata.labels ?? {}));
  };
}

/** From Velero 1.15, the running pods of a selected claim join the backup. Undefined if the version is unknown. */
function addsPodsOfClaims(image = ''): boolean | undefined {
  const minor = /:v?1\.(\d+)/.exec(image)?.[1];
  return minor === undefined ? undefined : Number(minor) >= 15;
}

export function selectionOf(schedule: KubeObject, inventory: Inventory): Selection {
  if (!includesNamespacedKind(schedule, CLAIM_NAMES)) return () => undefined;
  if (hasUnknownSelection(schedule)) return () => ({ doubt: 'its selection has an unknown variable' });

  const matches = labelMatcher(schedule);
  const server = findOperator(inventory, 'velero', 'server');
  const methods = methodsOf(schedule, server);
  const addsPods = addsPodsOfClaims(server?.image);
  const hasVolumes = includesVolumes(schedule);
  const hasPods = includesNamespacedKind(schedule, POD_NAMES);

  const hasSelectedPod = (claim: KubeObject): boolean =>
    hasPods && inventory.mountsOf(claim).some(({ pod, state }) => state === 'running' && matches(pod));

  const includesPodOf = (claim: KubeObject, pod: KubeObject): boolean | undefined => {
    if (!hasPods || isExcluded(pod)) return false;
    if (matches(pod)) return true;
    return matches(claim) ? addsPods : false;
  };

  return (claim) => {
    const { namespace = '' } = claim.metadata;
    if (!includesNamespace(schedule, namespace)) return undefined;
    if (isExcluded(claim) || isExcluded(inventory.find(NAMESPACE, '', namespace)))
      return { obstacle: `the label ${EXCLUDE_LABEL} excludes the claim` };
    if (!hasSelectedPod(claim) && !matches(claim)) {
      if (!inventory.hasHiddenPod(claim)) return undefined;
      return { doubt: 'the labels of the pod that mounts the claim are not known', isUnlikely: true };
    }
    const includes = (pod: KubeObject): boolean | undefined => includesPodOf(claim, pod);
    return veleroVolumeCaveat(claim, { ...methods, schedule, inventory, includes, hasVolumes });
  };
}
