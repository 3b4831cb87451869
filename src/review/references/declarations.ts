/** Looks up the objects that a set of manifests declares. Only the kinds that are asked for are parsed. */

import type { Manifest } from '#core/model/manifest.ts';
import { lazy } from '#core/object/lazy.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Need } from '#core/run/start-problem.ts';
import type { Lookup } from '#health/next-run/needs.ts';
import type { Inventory } from '#review/merge/inventory.ts';
import { declaredKeys } from './declared-keys.ts';
import { indexNames, type NameIndex } from './name-index.ts';
import { isLiteralNeed, WORKLOADS, workloadNeeds } from './workload-needs.ts';

/** The knowledge of particular kinds, which other layers have. */
export interface ReferenceRules {
  /** For each kind of schedule, what its runs need. */
  readonly scheduleNeeds: ReadonlyMap<string, (schedule: Manifest) => readonly Need[]>;
  /** The kinds that are a Secret or generate one. */
  readonly secretKinds: readonly string[];
  /** The Secrets that such an object provides. An empty namespace means all. */
  readonly secretsOf: (object: Manifest) => readonly ObjectKey[];
}

export interface Declaration {
  /** An empty namespace matches all. */
  readonly key: ObjectKey;
  /** The object itself, or the one that generates it. */
  readonly source: Manifest;
}

/** The declarations of one kind in one cluster. Each list has the order of the manifests. */
interface KindIndex {
  readonly all: readonly Declaration[];
  readonly names: () => NameIndex;
  /** Without a namespace, it searches all. */
  readonly named: (names: readonly string[], namespace?: string) => readonly Declaration[];
}

export interface Declarations {
  /** The schedules, workloads and releases. */
  readonly users: readonly Manifest[];
  readonly schedules: readonly Manifest[];
  readonly workloads: readonly Manifest[];
  /** Each need has a namespace. */
  readonly needsOf: (user: Manifest) => readonly Need[];
  readonly ofKind: (cluster: string, kind: string) => KindIndex;
  /** The declarations of a kind that the user can refer to. */
  readonly visible: (user: Manifest, key: ObjectKey) => readonly Declaration[];
  readonly find: (user: Manifest, key: ObjectKey) => readonly Declaration[];
}

export function declaredBy(source: Manifest, rules: ReferenceRules): readonly Declaration[] {
  const keys = rules.secretKinds.includes(source.key.kind) ? rules.secretsOf(source) : [source.key];
  // The command that applies the manifest gives it a namespace.
  const isAnywhere = source.lacksNamespace || source.key.kind.startsWith('Cluster');
  return keys.map((key) => ({ source, key: isAnywhere ? { ...key, namespace: '' } : key }));
}

/** Whether the declaration is in the namespace in which the user looks for the wanted object. */
export function isVisible({ key }: Declaration, user: Manifest, wanted: ObjectKey): boolean {
  return user.lacksNamespace || key.namespace === '' || key.namespace === wanted.namespace;
}

/** Undefined if the user may be applied to any namespace. */
export function searchedNamespace(user: Manifest, wanted: ObjectKey): string | undefined {
  return user.lacksNamespace ? undefined : wanted.namespace;
}

function indexKind(all: readonly Declaration[]): KindIndex {
  const entries = all.map((declaration, position) => ({ ...declaration.key, declaration, position }));
  const byName = Map.groupBy(entries, ({ name }) => name);
  const byFullName = Map.groupBy(entries, ({ namespace, name }) => `${namespace}/${name}`);
  const entriesOf = (name: string, namespace: string | undefined): typeof entries => {
    if (namespace === undefined) return byName.get(name) ?? [];
    return [namespace, ''].flatMap((one) => byFullName.get(`${one}/${name}`) ?? []);
  };
  return {
    all,
    names: lazy(() => indexNames(byName.keys())),
    named: (names, namespace) => {
      const found = new Set(names.flatMap((name) => entriesOf(name, namespace)));
      return [...found].sort((a, b) => a.position - b.position).map(({ declaration }) => declaration);
    },
  };
}

export function indexDeclarations(side: Inventory, rules: ReferenceRules): Declarations {
  const byKind = new Map<string, KindIndex>();
  const needs = new Map<Manifest, readonly Need[]>();
  const ofKind: Declarations['ofKind'] = (cluster, kind) =>
    byKind.getOrInsertComputed(`${cluster} ${kind}`, () => {
      const kinds = kind === 'Secret' ? rules.secretKinds : [kind];
      const sources = side.all.filter((one) => one.cluster === cluster && kinds.includes(one.key.kind));
      return indexKind(sources.flatMap((one) => declaredBy(one, rules)));
    });
  return {
    users: side.all.filter(({ key }) => WORKLOADS.includes(key.kind) || rules.scheduleNeeds.has(key.kind)),
    schedules: side.all.filter(({ key }) => rules.scheduleNeeds.has(key.kind)),
    workloads: side.all.filter(({ key }) => WORKLOADS.includes(key.kind)),
    needsOf: (user) =>
      needs.getOrInsertComputed(user, () => {
        const list = rules.scheduleNeeds.get(user.key.kind) ?? workloadNeeds;
        return list(user)
          .map((need) => ({ namespace: user.key.namespace, ...need }))
          .filter(isLiteralNeed);
      }),
    ofKind,
    visible: (user, key) => ofKind(user.cluster, key.kind).all.filter((one) => isVisible(one, user, key)),
    find: (user, key) => ofKind(user.cluster, key.kind).named([key.name], searchedNamespace(user, key)),
  };
}

/** Undefined if the keys are not all known. Several objects may each write some of them. */
export function keysOf(found: readonly Declaration[]): readonly string[] | undefined {
  const [only] = found;
  return only && found.length === 1 ? declaredKeys(only.source) : undefined;
}

/** Answers `unmetNeeds` with the name and the keys of an object. If its keys are unknown, so is the answer. */
export function lookupFor(user: Manifest, declarations: Declarations): Lookup {
  return (key) => {
    const found = declarations.find(user, key);
    if (found.length === 0) return { state: 'missing' };
    const keys = keysOf(found);
    if (keys === undefined) return { state: 'failed', reason: 'its keys are not known' };
    const data = Object.fromEntries(keys.map((name) => [name, '']));
    return {
      state: 'found',
      object: { apiVersion: 'v1', kind: key.kind, metadata: { name: key.name }, data },
    };
  };
}
