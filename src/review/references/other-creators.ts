/** Says whether Kubernetes, a distribution or an input that was not rendered creates an object. */

import type { ObjectKey } from '#core/object/object.ts';
import {
  canDeployToNamespace,
  evidentlyCreates,
  likelyCreates,
  mayCreate,
  type UnrenderedInput,
} from '#review/coverage/unrendered.ts';
import { CLAIM } from './workload-needs.ts';

/** Kubernetes or OpenShift creates these accounts. */
const BUILT_IN_ACCOUNTS = ['default', 'builder', 'deployer', 'pipeline'];
/** The StorageClasses that come with common Kubernetes distributions. */
const PROVIDED_CLASS =
  /^(?:local-path|default|standard|(?:standard|premium)-rwo|gp[23]|managed-\w+|.*hostpath)$/;

export function isProvided({ kind, name }: ObjectKey): boolean {
  if (kind === 'ServiceAccount') return BUILT_IN_ACCOUNTS.includes(name);
  return kind === 'StorageClass' && PROVIDED_CLASS.test(name);
}

/** A chart names its claims after the release. It has one if its values request storage, or supply no claim. */
function createsClaim(input: UnrenderedInput, key: ObjectKey): boolean {
  if (evidentlyCreates(input, key)) return true;
  const hasClaim = input.storage.length > 0 || input.claims.length === 0;
  return hasClaim && canDeployToNamespace(input, key) && input.mentions(key.name);
}

/** Whether the input's name or values point to the object. That explains even an object that leaves Git. */
export function takesOver(input: UnrenderedInput, key: ObjectKey): boolean {
  if (likelyCreates(input, key) && (key.kind !== CLAIM || input.chartNames === undefined)) return true;
  if (input.chartNames === undefined) return false;
  if (key.kind === CLAIM) return createsClaim(input, key);
  return canDeployToNamespace(input, key) && input.chartNames.includes(key.name);
}

/** An Application keeps to its destination. If that is Argo CD's namespace, it may add Applications for any other. */
function isForOtherNamespace({ input, destination }: UnrenderedInput, key: ObjectKey): boolean {
  if (input.reason !== 'unknown-values' && input.reason !== 'build-failed') return false;
  if (key.kind !== 'ServiceAccount' && key.kind !== 'ConfigMap') return false;
  return ![undefined, key.namespace, input.object?.namespace].includes(destination);
}

/** Whether the input may create the object, even if its values do not mention it. */
export function createsByDefault(input: UnrenderedInput, key: ObjectKey): boolean {
  if (takesOver(input, key)) return true;
  if (isForOtherNamespace(input, key)) return false;
  return key.kind !== CLAIM && key.kind !== 'Secret' && mayCreate(input, key);
}

/**
 * Whether the input probably creates a part of a backup's storage.
 * @param knownNames the names of the other objects of that kind
 */
export function createsStorage(
  input: UnrenderedInput,
  key: ObjectKey,
  knownNames: readonly string[],
): boolean {
  if (!likelyCreates(input, key)) return false;
  // A storage chart has default classes, but a team that names one class of a driver usually names them all.
  const words = key.name.split('-').filter((word) => word !== 'csi');
  const sharesWord = (name: string): boolean => name.split('-').some((word) => words.includes(word));
  const namesClasses = key.kind.endsWith('Class') && knownNames.some(sharesWord);
  return !namesClasses || input.leaves.some(({ value }) => value === key.name);
}
