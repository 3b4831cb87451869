import type { Referent, Referents } from '#core/model/referents.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { CLUSTER_REPOSITORY, POLICY, REPOSITORY } from './resources.ts';
import { PolicySpec, type RepositoryRef, type Source } from './schema.ts';

/** A repository reference with its namespace resolved. */
export interface PolicyRepository {
  readonly kind: 'Repository' | 'ClusterRepository';
  readonly name: string;
  /** Empty for a ClusterRepository. */
  readonly namespace: string;
  /** `Repository/<namespace>/<name>` or `ClusterRepository/<name>`. */
  readonly key: string;
}

export interface Policy {
  readonly name: string;
  readonly namespace: string;
  readonly object: KubeObject;
  readonly spec: PolicySpec;
  readonly repositories: readonly PolicyRepository[];
}

/** The result of a policy lookup. Missing, terminating and unreadable policies do not run. */
export type PolicyState =
  | { readonly state: 'found'; readonly policy: Policy }
  | { readonly state: 'missing' }
  | { readonly state: 'terminating' }
  | { readonly state: 'unreadable'; readonly reason: string };

export function repositoryOf(ref: RepositoryRef, namespace: string): PolicyRepository {
  const { kind = 'Repository', name } = ref;
  if (kind === 'ClusterRepository') return { kind, name, namespace: '', key: `ClusterRepository/${name}` };
  const own = ref.namespace ?? namespace;
  return { kind, name, namespace: own, key: `Repository/${own}/${name}` };
}

function repositoriesOf({ repository, repositories }: PolicySpec, namespace: string): PolicyRepository[] {
  const refs = repositories ?? (repository === undefined ? [] : [repository]);
  const resolved = refs.map((ref) => repositoryOf(ref, namespace));
  return distinctBy(resolved, (one) => one.key);
}

/** An invalid selector must not select anything. */
function isOdd(selector: Json | undefined): boolean {
  return selector !== undefined && readLabelSelector(selector, []).issues.length > 0;
}

const read = new WeakMap<KubeObject, PolicyState>();

/** Parses a SnapshotPolicy. The result is cached, because many schedules can share a policy. */
export function readPolicy(object: KubeObject): PolicyState {
  const state = read.get(object) ?? parsePolicy(object);
  read.set(object, state);
  return state;
}

function parsePolicy(object: KubeObject): PolicyState {
  const { name, namespace = '', deletionTimestamp } = object.metadata;
  // A terminating policy is treated like a missing one.
  if (deletionTimestamp !== undefined) return { state: 'terminating' };
  const parsed = PolicySpec.safeParse(withoutNulls(object.spec ?? {}));
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    const path = ['spec', ...(issue?.path ?? [])].map(String).join('.');
    return { state: 'unreadable', reason: `${path} is invalid` };
  }
  const odd = (parsed.data.sources ?? []).findIndex(({ pvcSelector }) => isOdd(pvcSelector?.labelSelector));
  if (odd >= 0) return { state: 'unreadable', reason: `spec.sources[${odd}].pvcSelector is invalid` };
  const repositories = repositoriesOf(parsed.data, namespace);
  return { state: 'found', policy: { name, namespace, object, spec: parsed.data, repositories } };
}

export function findPolicy(referents: Referents, namespace: string, name: string): PolicyState {
  const found = referents.find(POLICY, namespace, name);
  return found.state === 'found' ? readPolicy(found.object) : found;
}

export function findRepository(referents: Referents, repository: PolicyRepository): Referent {
  const type = repository.kind === 'ClusterRepository' ? CLUSTER_REPOSITORY : REPOSITORY;
  return referents.find(type, repository.namespace, repository.name);
}

export function whyPolicyUnusable(name: string, found: Exclude<PolicyState, { state: 'found' }>): string {
  switch (found.state) {
    case 'missing':
      return `SnapshotPolicy ${name} does not exist`;
    case 'terminating':
      return `SnapshotPolicy ${name} is being deleted`;
    case 'unreadable':
      return `SnapshotPolicy ${name} cannot be read: ${found.reason}`;
  }
}

/** The first other namespace that a source selects. A mover pod can only mount PVCs of its own namespace. */
export function foreignNamespace({ pvcSelector }: Source, own: string): string | undefined {
  return pvcSelector?.namespaceSelector?.matchNames?.find((name) => name !== own);
}
