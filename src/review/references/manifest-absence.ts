/** Collects from the objects of all kinds what `findMistake` needs to know about a reference. */

import type { Manifest } from '#core/model/manifest.ts';
import { leavesOf, type Scalar, type UnusedDeclaration } from '#core/model/unresolved.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { isReferenceTo, type UnrenderedInput } from '#review/coverage/unrendered.ts';
import { fieldOf, type Inventory, isSameObject } from '#review/merge/inventory.ts';
import type { Absence, Peers, Purpose, Sibling } from './absence.ts';
import { type Declaration, type Declarations, isVisible, searchedNamespace } from './declarations.ts';
import { isProvided } from './other-creators.ts';
import { indexPeers, type PeerLookup, type Use } from './peer-index.ts';

/** What is known about a cluster or overlay in addition to its rendered objects. */
export interface Surroundings {
  readonly unrendered: () => readonly UnrenderedInput[];
  readonly findUnused?: (user: Manifest, key: ObjectKey) => UnusedDeclaration | undefined;
  /** Whether another overlay, which may be applied to the same cluster, declares the object. */
  readonly isInOtherTarget?: (user: Manifest, key: ObjectKey) => boolean;
}

export interface Side {
  readonly inventory: Inventory;
  readonly declarations: Declarations;
}

export interface ManifestSet extends Side, Surroundings {
  /** The state before the change. The caller has checked that the base does not have the reference. */
  readonly base?: Side;
}

const NO_PEERS: Peers = { declared: 0, undeclared: 0, isShared: false };

const peersBySide = new WeakMap<Declarations, Map<string, PeerLookup>>();
const workloadsBySide = new WeakMap<Declarations, ReadonlyMap<Scalar, ReadonlySet<Manifest>>>();

function mentions(user: Manifest, name: string): boolean {
  if (!user.text.includes(name)) return false;
  return leavesOf(user.value['spec'] ?? null).some(({ value }) => value === name);
}

function refersTo({ text, value }: Manifest, key: ObjectKey): boolean {
  return text.includes(key.name) && leavesOf(value['spec'] ?? null).some(isReferenceTo(key));
}

function isUsedByChart(key: ObjectKey, { unrendered }: Surroundings): boolean {
  return unrendered().some((one) => one.uses(key));
}

function siblingOf(
  { key, source }: Declaration,
  user: Manifest,
  set: ManifestSet,
): Omit<Sibling, 'isVisible'> {
  const { inventory, declarations, base } = set;
  return {
    key,
    isAdded: base !== undefined && base.inventory.get(source) === undefined,
    isOfSameBuild: source.output === user.output || isSameObject(source.parent, user.parent),
    isNamedByUser: () => mentions(user, key.name),
    isUsed: () =>
      declarations.users.some((other) => mentions(other, key.name)) ||
      inventory.all.some((other) => refersTo(other, key)) ||
      isUsedByChart(key, set),
  };
}

/** The needs of a workload leave out its account, because only those of schedules are checked. */
function neededNames(user: Manifest, kind: string, declarations: Declarations): readonly string[] {
  const names = declarations
    .needsOf(user)
    .flatMap((need) => (need.kind === kind ? (need.names[0] ?? []) : []));
  if (names.length > 0 || kind !== 'ServiceAccount') return names;
  const account = textAt(fieldOf(user, 'spec.template.spec'), 'serviceAccountName');
  return account ? [account] : [];
}

function usesOf(cluster: string, { group, kind }: ObjectKey, declarations: Declarations): readonly Use[] {
  const usesOfUser = (user: Manifest): readonly Use[] =>
    neededNames(user, kind, declarations).flatMap((name) => {
      const key = { group, kind, namespace: user.key.namespace, name };
      return isProvided(key) ? [] : { user, name, isDeclared: declarations.find(user, key).length > 0 };
    });
  return declarations.users.filter((one) => one.cluster === cluster).flatMap(usesOfUser);
}

function peersOf(user: Manifest, key: ObjectKey, declarations: Declarations): Peers {
  const known = peersBySide.getOrInsertComputed(declarations, () => new Map());
  const lookUp = known.getOrInsertComputed(`${user.cluster} ${key.kind}`, () =>
    indexPeers(usesOf(user.cluster, key, declarations)),
  );
  return lookUp(user, key);
}

/** Lists the workloads under each value of their specs. */
function indexWorkloads({ workloads }: Declarations): ReadonlyMap<Scalar, ReadonlySet<Manifest>> {
  const byValue = new Map<Scalar, Set<Manifest>>();
  for (const workload of workloads)
    for (const { value } of leavesOf(workload.value['spec'] ?? null))
      byValue.getOrInsertComputed(value, () => new Set()).add(workload);
  return byValue;
}

/** A workload or a chart that needs a missing object fails at once, so someone would have noticed. */
function isUsedByRunningPod(key: ObjectKey, set: ManifestSet): boolean {
  const isInNamespace = (namespace: string | undefined): boolean =>
    key.namespace === '' || (namespace ?? key.namespace) === key.namespace;
  const byValue = workloadsBySide.getOrInsertComputed(set.declarations, () =>
    indexWorkloads(set.declarations),
  );
  const workloads = [...(byValue.get(key.name) ?? [])];
  if (workloads.some((one) => isInNamespace(one.key.namespace) && refersTo(one, key))) return true;
  return set.unrendered().some((one) => isInNamespace(one.destination) && one.uses(key));
}

export function absenceIn(set: ManifestSet, user: Manifest, key: ObjectKey, purpose: Purpose): Absence {
  const { declarations, base, unrendered, findUnused, isInOtherTarget } = set;
  const declared = declarations.ofKind(user.cluster, key.kind);
  const toSibling = (one: Declaration): Sibling => ({
    ...siblingOf(one, user, set),
    isVisible: isVisible(one, user, key),
  });
  const siblings: Absence['siblings'] = (accepts, shortlist) => {
    const names = shortlist?.(declared.names()) ?? declarations.visible(user, key).map((one) => one.key.name);
    return declared.named(names.filter(accepts), searchedNamespace(user, key)).map(toSibling);
  };
  const isOfPod = purpose === 'run' || purpose === 'workload';
  const isNew = base !== undefined;
  return {
    key,
    purpose,
    siblings,
    namesakes: () => declared.named([key.name]).map(toSibling),
    unrendered,
    isNew,
    isKindDeclared: declared.all.length > 0,
    userName: user.key.name,
    isWholeCluster: user.parent !== undefined,
    peers: () => (isOfPod ? peersOf(user, key, (base ?? set).declarations) : NO_PEERS),
    findUnused: () => findUnused?.(user, key),
    existsElsewhere: () => isInOtherTarget?.(user, key) === true || (!isNew && isUsedByRunningPod(key, set)),
  };
}
