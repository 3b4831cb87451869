import { isObject } from '#core/object/canonical.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { type PolicyRepository, readPolicy, repositoryOf } from './policy.ts';
import { POLICY, SCHEDULE } from './resources.ts';
import { RepositoryRef } from './schema.ts';
import { isSuspended, type TargetPolicy, type Targets } from './targets.ts';

/** Matches the run's policy, or every policy if the run names none. */
function isFor({ name }: TargetPolicy, run: KubeObject | undefined): boolean {
  const ref = isObject(run?.spec) ? run.spec['policyRef'] : undefined;
  return !isObject(ref) || ref['name'] === name;
}

/** A run names its repository only if its policy uses `repositories`. */
export function ownRepository(run: KubeObject | undefined): PolicyRepository | undefined {
  const read = RepositoryRef.safeParse(isObject(run?.spec) ? run.spec['repository'] : undefined);
  return read.success ? repositoryOf(read.data, run?.metadata.namespace ?? '') : undefined;
}

function repositoryKey({ kind, namespace, name }: PolicyRepository): ObjectKey {
  return { group: SCHEDULE.group, kind, namespace, name };
}

/** The repositories that a policy or a run names. */
export function repositoriesNamedBy(object: KubeObject): readonly ObjectKey[] {
  const policy = object.kind === POLICY.kind ? readPolicy(object) : undefined;
  const named = policy?.state === 'found' ? policy.policy.repositories : [ownRepository(object)];
  return named.filter((one) => one !== undefined).map(repositoryKey);
}

/** Returns the repositories used by `run`, or by the whole slot. */
export function lanesOf(targets: Targets, run: KubeObject | undefined): readonly ObjectKey[] {
  if (targets.form === 'unknown') return [];
  const own = ownRepository(run);
  const repositories = targets.targets.flatMap((target) =>
    target.found.state === 'found' && !isSuspended(target) && isFor(target, run)
      ? target.found.policy.repositories
      : [],
  );
  const wanted = own === undefined ? repositories : [own];
  return distinctBy(wanted, (one) => one.key).map(repositoryKey);
}
