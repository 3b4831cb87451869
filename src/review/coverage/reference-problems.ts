/** Turns the declared references of a backup schedule into problems of its next run. */

import type { AnyEntry } from '#core/forecast/entries.ts';
import {
  type BackupReference,
  type BackupRules,
  type BackupSource,
  type Inventory,
  isUncertain,
} from '#core/kind/backup-rules.ts';
import { type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import { CLAIM, type ResourceType } from '#core/object/resource.ts';
import type { Need, StartProblem } from '#core/run/start-problem.ts';
import { type Lookup, unmetNeeds } from '#health/next-run/needs.ts';
import { excerpt } from '#kubernetes/pods/pod-cause.ts';
import { CRON_JOB } from './annotations.ts';
import { inventoryOf, WORKLOAD_TYPES } from './inventory.ts';
import { whyUnread } from './links.ts';

export interface ReferenceCheck {
  /** Undefined for files, in which an absent object may exist. */
  readonly lookUp: Lookup | undefined;
  /** Checks the schedule only if some storage of its kind looks wrong. */
  readonly isQuick: boolean;
}

const STORAGE_ROLES: readonly BackupReference['role'][] = ['location', 'repository'];

/** Resolves references as in manifests, so that a list that is limited to some namespaces still provides its objects. */
function storageInventory(all: Observed): Inventory {
  // An inventory indexes the pod templates of all workloads, which no reference depends on.
  const observed = new Map(all);
  for (const type of [CRON_JOB, ...WORKLOAD_TYPES]) observed.delete(typeId(type));
  const data = objectsOf(observed, CLAIM).map(({ object }) => ({ key: keyOf(object), claims: [object] }));
  return inventoryOf({ observed, data, isLive: false, dataTypes: [], charts: [], dependencies: [] });
}

/** A kind that selects its data through pods or volumes needs lists that only `coverage` reads. */
function hasKnownSources({ types, storage }: BackupRules): boolean {
  return storage !== undefined && types.every((type) => storage.types.includes(type));
}

/** Leaves out the references of a target that has no name, because the operator may choose another one. */
function withoutGuesses(references: readonly BackupReference[]): readonly BackupReference[] {
  const guessed = references.flatMap(({ id, key }) => (key && id !== keyId(key) ? keyId(key) : []));
  return references.filter(({ via }) => !via.some((key) => guessed.includes(keyId(key))));
}

function needOf({ role, key, what, absence, state }: BackupReference): Need | [] {
  if (key === undefined || absence === 'removal' || isUncertain(key.name)) return [];
  // A claim that was found may still be unusable.
  if (state === 'found' && key.kind !== CLAIM.kind) return [];
  if (role === 'secret' && key.namespace === '') return [];
  const need = { ...key, names: [key.name], label: what, isOfStorage: STORAGE_ROLES.includes(role) };
  // A claim that already exists, or that binds to a static volume, works without its class.
  return role === 'storageClass' ? { ...need, effect: 'doubt', isLikely: true } : need;
}

function sourceNeed({ key, isNamed, doubt }: BackupSource): Need | [] {
  if (!isNamed || doubt || key.kind !== CLAIM.kind) return [];
  return { ...key, names: [key.name], label: `its ${key.kind} ${key.name}` };
}

/** @param isListed whether all storage of the kind was read, so that a reference without a name can be missing */
function stateProblem(reference: BackupReference, isListed: boolean): StartProblem | [] {
  const { what, role, key, state, outage, obstacle } = reference;
  if (outage !== undefined) {
    const { problem, since, message } = outage;
    return { effect: 'outage', what: `${what} ${problem}`, since, cause: excerpt(message) };
  }
  if (!STORAGE_ROLES.includes(role)) return [];
  if (key === undefined && state === 'absent' && isListed)
    return { effect: 'fails', what: `${what} does not exist`, isOfStorage: true };
  return key && obstacle ? { effect: 'fails', what: obstacle, isOfStorage: true } : [];
}

function hasAllStorage({ storage }: BackupRules, observed: Observed, namespace: string): boolean {
  const { types = [] } = storage ?? {};
  const isRead = (type: ResourceType): boolean =>
    observed.get(typeId(type))?.state === 'read' && !whyUnread(observed, type, namespace);
  return types.length > 0 && types.every(isRead);
}

/** Returns a function that checks one schedule. `observed` must have the storage types of its kind. */
export function referenceChecker(
  observed: Observed,
): (entry: AnyEntry, check: ReferenceCheck) => readonly StartProblem[] {
  let inventory: Inventory | undefined;
  const suspects = new Map<BackupRules, boolean>();
  const hasSuspect = (backups: BackupRules): boolean => {
    const { types = [], isSuspect } = backups.storage ?? {};
    const found =
      suspects.get(backups) ??
      types.some((type) => !isSuspect || objectsOf(observed, type).some(({ object }) => isSuspect(object)));
    suspects.set(backups, found);
    return found;
  };
  return ({ kind: { backups }, schedule: { object }, decision }, { lookUp, isQuick }) => {
    if (backups === undefined || (isQuick && !hasSuspect(backups))) return [];
    inventory ??= storageInventory(observed);
    const { namespace = '' } = object.metadata;
    const all = backups.references(object, inventory);
    const sources = hasKnownSources(backups) ? backups.sources(object, inventory, all) : [];
    const working = sources.filter(({ obstacle }) => obstacle === undefined);
    const isNeeded = (reference: BackupReference): boolean =>
      working.length === 0 || working.some(({ needs }) => needs?.(reference) !== false);
    // A kind that Minutehand runs reports its own missing policy, with a suggestion.
    const references = withoutGuesses(all).filter(
      (one) => isNeeded(one) && !(decision && one.role === 'policy'),
    );
    const isListed = lookUp !== undefined && hasAllStorage(backups, observed, namespace);
    const needs = [...references.flatMap(needOf), ...working.flatMap(sourceNeed)];
    const problems = [
      ...references.flatMap((one) => stateProblem(one, isListed)),
      ...(lookUp ? unmetNeeds(needs, namespace, lookUp) : []),
    ];
    const obstacle = working.length === 0 ? sources[0]?.obstacle : undefined;
    if (obstacle !== undefined) return [{ effect: 'fails', what: obstacle }, ...problems];
    return working.length > 1 ? problems.map((one) => ({ ...one, isPartial: true })) : problems;
  };
}
