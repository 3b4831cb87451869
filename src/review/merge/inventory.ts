import type { Manifest } from '#core/model/manifest.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { Json } from '#core/object/object.ts';
import { fieldAt } from '#core/object/value-at.ts';

export type ManifestRef = Pick<Manifest, 'key' | 'cluster'>;

/** The objects of one side of a change. */
export interface Inventory {
  readonly all: readonly Manifest[];
  readonly get: (ref: ManifestRef) => Manifest | undefined;
  /** One copy of the object for each owner that deploys it. */
  readonly copies: (ref: ManifestRef) => readonly Manifest[];
  /** An object that deploys itself has no owner. */
  readonly ownerOf: (object: Manifest) => Manifest | undefined;
  readonly childrenOf: (owner: ManifestRef) => readonly Manifest[];
  /** The Namespace and the CustomResourceDefinition without which the object cannot exist. */
  readonly containersOf: (object: Manifest) => readonly Manifest[];
  readonly definitionOf: (ref: ManifestRef) => Manifest | undefined;
}

export interface Sides {
  readonly base: Inventory;
  readonly head: Inventory;
}

const ids = new WeakMap<ManifestRef, string>();

export function manifestId(ref: ManifestRef): string {
  let id = ids.get(ref);
  if (id === undefined) {
    const { cluster, key } = ref;
    // Applications often leave their namespace to the command that applies them.
    const isArgo = key.group === 'argoproj.io' && key.kind.startsWith('App');
    id = [cluster, key.group, key.kind, isArgo ? '' : key.namespace, key.name].join(' ');
    ids.set(ref, id);
  }
  return id;
}

export function isSameObject(a: ManifestRef | undefined, b: ManifestRef | undefined): boolean {
  return a !== undefined && b !== undefined && manifestId(a) === manifestId(b);
}

export function hasSameContent(a: Manifest | undefined, b: Manifest): boolean {
  if (a === undefined) return false;
  return (
    (a.text === b.text && sameValue(a.output.metadata, b.output.metadata)) || sameValue(a.value, b.value)
  );
}

const changesBySide = new WeakMap<Inventory, (owner: Manifest) => readonly Manifest[]>();

/** The objects that an owner's build gains, changes or loses. */
export function changedChildren(owner: Manifest, { base, head }: Sides): readonly Manifest[] {
  const find =
    changesBySide.get(head) ??
    perObject<readonly Manifest[]>([], (parent) => {
      const copyIn = (side: Inventory, one: Manifest): Manifest | undefined =>
        side.copies(one).find((other) => isSameObject(other.parent, parent));
      return [
        ...head.childrenOf(parent).filter((one) => !hasSameContent(copyIn(base, one), one)),
        ...base.childrenOf(parent).filter((one) => !copyIn(head, one)),
      ];
    });
  changesBySide.set(head, find);
  return find(owner);
}

export function fieldOf({ value }: Pick<Manifest, 'value'>, path: string): Json | undefined {
  return fieldAt(value, ...path.split('.'));
}

export function itemsOf(object: Pick<Manifest, 'value'>, path: string): readonly Json[] {
  const items = fieldOf(object, path);
  return Array.isArray(items) ? items : [];
}

export function namespaceRef(cluster: string, name: string): ManifestRef {
  return { cluster, key: { group: '', kind: 'Namespace', namespace: '', name } };
}

/** Caches a result for each object. A result that depends on itself uses `initial`. */
export function perObject<R>(initial: R, compute: (object: Manifest) => R): (object: Manifest) => R {
  const known = new Map<Manifest, R>();
  return (object) => {
    if (!known.has(object)) known.set(object, initial).set(object, compute(object));
    return known.get(object) as R;
  };
}

/** An entry point renders the objects of the bootstrapped Kustomization too, so a copy with an owner wins. */
function distinctCopies(copies: readonly Manifest[]): readonly Manifest[] {
  if (copies.length === 1) return copies;
  const owned = new Map(
    copies.flatMap((one) => (one.parent ? [[manifestId(one.parent), one] as const] : [])),
  );
  return owned.size > 0 ? [...owned.values()] : copies.slice(-1);
}

export function indexManifests(manifests: readonly Manifest[]): Inventory {
  const byId = new Map([...Map.groupBy(manifests, manifestId)].map(([id, all]) => [id, distinctCopies(all)]));
  const copies = (ref: ManifestRef): readonly Manifest[] => byId.get(manifestId(ref)) ?? [];
  const get = (ref: ManifestRef): Manifest | undefined => copies(ref).at(-1);
  const children = Map.groupBy([...byId.values()].flat(), ({ parent }) => parent && manifestId(parent));
  const definitions = Map.groupBy(
    manifests.filter(({ key }) => key.kind === 'CustomResourceDefinition'),
    ({ cluster, key }) => `${cluster} ${key.name.replace(/^[^.]*\./, '')}`,
  );
  const all = [...byId.values()].flatMap((same) => same.slice(-1));
  const namespaces = new Map(
    all.filter(({ key }) => key.kind === 'Namespace').map((one) => [`${one.cluster} ${one.key.name}`, one]),
  );
  const definitionOf = ({ cluster, key }: ManifestRef): Manifest | undefined => {
    if (definitions.size === 0) return undefined;
    const found = definitions
      .get(`${cluster} ${key.group}`)
      ?.find((one) => one.text.includes(key.kind) && fieldOf(one, 'spec.names.kind') === key.kind);
    return found && get(found);
  };
  return {
    all,
    get,
    copies,
    ownerOf: (object) =>
      object.parent && !isSameObject(object, object.parent) ? get(object.parent) : undefined,
    childrenOf: (owner) => children.get(manifestId(owner)) ?? [],
    containersOf: (object) => {
      const definition = definitionOf(object);
      const isNamespaced = definition === undefined || fieldOf(definition, 'spec.scope') !== 'Cluster';
      const namespace = isNamespaced
        ? namespaces.get(`${object.cluster} ${object.key.namespace}`)
        : undefined;
      return [namespace, definition].flatMap((one) => one ?? []);
    },
    definitionOf,
  };
}
