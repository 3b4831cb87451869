/** Finds the objects and unrendered charts that can satisfy a reference. */

import { type Chart, type Inventory, isChart, isUncertain } from '#core/kind/backup-rules.ts';
import { type JsonLeaf, leavesOf } from '#core/model/unresolved.ts';
import { keyIn, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { fieldsAt } from '#schedules/operators/forecast/paths.ts';

/** Says what satisfies a reference. The patterns are matched against each field, as `label=value`. */
export interface Target {
  readonly group?: string;
  readonly kind?: string;
  readonly namespaced?: boolean;
  /** Only the objects that contain this text are read, because the kind is common. */
  readonly text?: string;
  /** The name of an image or a chart. */
  readonly program?: string;
  /** Any unrendered chart with such a value. The group `name` captures the name of the object that it creates. */
  readonly values?: RegExp;
  readonly matches?: RegExp;
  readonly except?: RegExp;
}

export interface Provider {
  readonly source: KubeObject | Chart;
  /** The object that it is or creates. An empty name stands for any name, and an empty namespace for all. */
  readonly key: ObjectKey;
}

interface SecretGenerator extends Target {
  readonly group: string;
  readonly kind: string;
  /** Paths of the Secret's name. Default: the object's own name. */
  readonly names?: readonly string[];
}

export const SECRET_GENERATORS: readonly SecretGenerator[] = [
  { group: '', kind: 'Secret' },
  { group: 'bitnami.com', kind: 'SealedSecret', names: ['spec.template.metadata.name'] },
  { group: 'external-secrets.io', kind: 'ExternalSecret', names: ['spec.target.name'] },
  {
    group: 'external-secrets.io',
    kind: 'ClusterExternalSecret',
    names: ['spec.externalSecretSpec.target.name', 'spec.externalSecretName'],
    namespaced: false,
  },
  { group: 'isindir.github.com', kind: 'SopsSecret', names: ['spec.secretTemplates[].name'] },
  { group: 'onepassword.com', kind: 'OnePasswordItem' },
  { group: 'secrets.hashicorp.com', kind: 'VaultStaticSecret', names: ['spec.destination.name'] },
  {
    group: 'secrets.infisical.com',
    kind: 'InfisicalSecret',
    names: ['spec.managedKubeSecretReferences[].secretName', 'spec.managedSecretReference.secretName'],
    namespaced: false,
  },
  {
    group: 'secrets.doppler.com',
    kind: 'DopplerSecret',
    names: ['spec.managedSecret.name'],
    namespaced: false,
  },
  { group: 'k8s.bitwarden.com', kind: 'BitwardenSecret', names: ['spec.secretName'] },
  { group: 'objectbucket.io', kind: 'ObjectBucketClaim' },
  { group: 'clustersecret.io', kind: 'ClusterSecret', namespaced: false },
  {
    group: 'kyverno.io',
    kind: 'ClusterPolicy',
    text: 'generate',
    names: ['spec.rules[].generate.name'],
    namespaced: false,
  },
];

/** The annotations with which Reflector, kubernetes-replicator and kubed copy a Secret to other namespaces. */
const COPIED = /reflection-auto-enabled":"true|\/replicate-to|kubed\.appscode\.com\/sync/;

const leaves = new WeakMap<KubeObject, readonly JsonLeaf[]>();

/** Returns the fields of an object without its metadata and status, or the values of a chart. */
export function fieldsOf(source: KubeObject | Chart): readonly JsonLeaf[] {
  if (isChart(source)) return source.leaves;
  const known =
    leaves.get(source) ??
    leavesOf(source as never).filter(({ label }) => !/^(?:metadata\.(?!name$)|status)/.test(label));
  leaves.set(source, known);
  return known;
}

function matchesIn(source: KubeObject | Chart, pattern: RegExp): readonly RegExpExecArray[] {
  return fieldsOf(source).flatMap(({ label, value }) => {
    const match = value ? pattern.exec(`${label}=${value}`) : null;
    return match ? [match] : [];
  });
}

export function secretProviders({ declared }: Pick<Inventory, 'declared'>): readonly Provider[] | undefined {
  const [plain] = SECRET_GENERATORS;
  if (plain === undefined || declared(plain) === undefined) return undefined;
  return SECRET_GENERATORS.flatMap(({ names = [], namespaced = true, ...type }) =>
    (declared(type) ?? []).flatMap((source) => {
      const isLocal = namespaced && !COPIED.test(JSON.stringify([source.metadata.annotations, source.spec]));
      const fields = [...names, 'metadata.name'].map((path) => fieldsAt(source, path));
      return (fields.find(({ length }) => length > 0) ?? []).map(({ value }) => ({
        source,
        key: keyIn(plain, isLocal ? source.metadata.namespace : '', String(value)),
      }));
    }),
  );
}

/** Finds the storage and snapshot classes that the values of charts define. */
function createdByCharts(
  type: Pick<ObjectKey, 'group' | 'kind'>,
  { charts }: Inventory,
): readonly Provider[] {
  if (!/Class$/.test(type.kind)) return [];
  const pattern = new RegExp(`${type.kind.replace(/^Volume/, '')}(?:es\\[[^\\]]*\\])?\\.name=(.+)`, 'i');
  return charts.flatMap((source) =>
    matchesIn(source, pattern).map(([, name = '']) => ({ source, key: keyIn(type, '', name) })),
  );
}

function search(target: Target, inventory: Inventory): readonly Provider[] | undefined {
  const { group = '', kind = '', namespaced = true, program, values } = target;
  const type = { group, kind };
  if (values !== undefined)
    return inventory.charts.flatMap((source) =>
      matchesIn(source, values).map(({ groups }) => ({
        source,
        key: keyIn(type, '', groups?.['name'] ?? ''),
      })),
    );
  if (program !== undefined)
    return inventory.isLive
      ? undefined
      : inventory.program(program).map((source) => ({ source, key: keyIn(type, '', '') }));
  if (kind === 'Secret') return secretProviders(inventory);
  return inventory
    .declared(type)
    ?.map(
      (source): Provider => ({ source, key: { ...keyOf(source), ...(!namespaced && { namespace: '' }) } }),
    )
    .concat(createdByCharts(type, inventory));
}

const found = new WeakMap<Inventory, Map<string, readonly Provider[] | undefined>>();

/** Returns undefined if the kind was not read. The result is cached, because many schedules share a target. */
export function providersOf(target: Target, inventory: Inventory): readonly Provider[] | undefined {
  const { group, kind, program, values, matches, except } = target;
  const id = [group, kind, program, values, matches, except].join(' ');
  const known = found.getOrInsertComputed(inventory, () => new Map());
  const fits = ({ source }: Provider): boolean =>
    (matches === undefined || matchesIn(source, matches).length > 0) &&
    (except === undefined || matchesIn(source, except).length === 0);
  return known.getOrInsertComputed(id, () => search(target, inventory)?.filter(fits));
}

const byName = new WeakMap<readonly Provider[], ReadonlyMap<string, readonly Provider[]>>();

/** Narrows a list of `providersOf` to those whose name may be that of the key. */
export function candidatesFor(all: readonly Provider[], key: ObjectKey | undefined): readonly Provider[] {
  if (!key?.name) return all;
  const index = byName.getOrInsertComputed(all, () =>
    Map.groupBy(all, ({ key: { name } }) => (isUncertain(name) ? '' : name)),
  );
  return index.has('') ? all : (index.get(key.name) ?? []);
}
