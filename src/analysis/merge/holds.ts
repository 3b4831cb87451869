import type { Manifest } from '#core/model/manifest.ts';
import { isPostponed, type Undeployed, undeployed } from '#core/model/undeployed.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyText } from '#core/object/key.ts';
import { controllerOf, exceptionOnMerge, exceptionTo, referencesAt } from './controllers.ts';
import { fieldOf, perObject, type Sides } from './inventory.ts';

export interface HoldInput extends Sides {
  /** The objects that cannot be applied, which fails the build that contains them. */
  readonly rejected: ReadonlySet<Manifest>;
  /** The Flux and Argo CD objects that cannot build. */
  readonly failing: ReadonlySet<Manifest>;
}

export interface Holds {
  /** Why an owner in the head applies and prunes nothing on merge. */
  readonly ofBuild: (owner: Manifest) => Undeployed | undefined;
  /** Why the head's version of an object is not applied on merge. */
  readonly ofObject: (fresh: Manifest) => Undeployed | undefined;
}

/** The fields of a Flux or Argo CD object that do not change what it renders. */
const INERT =
  /^(?:interval|retryInterval|timeout|wait|dependsOn|healthCheck.*|prune|deletionPolicy|suspend|syncPolicy)$/;

function rendersAlike(old: Manifest | undefined, fresh: Manifest): boolean {
  const [before, after] = [old, fresh].map(
    (one) => one && Object.entries(fieldOf(one, 'spec') ?? {}).filter(([field]) => !INERT.test(field)),
  );
  return before !== undefined && sameValue(Object.fromEntries(before), Object.fromEntries(after ?? []));
}

export function findHolds(input: HoldInput): Holds {
  const { base, head, rejected, failing } = input;

  const ownFailure = perObject<Undeployed | undefined>(undefined, (owner) => {
    if (failing.has(owner)) return undeployed('blocked', `${keyText(owner.key)} cannot be built`);
    const child = head.childrenOf(owner).find((one) => rejected.has(one));
    return child && undeployed('blocked', `${keyText(owner.key)} fails on ${keyText(child.key)}`);
  });

  /** Flux waits until a dependency is ready, and has applied the same revision if it has the same source. */
  function dependencyHold(owner: Manifest, dependency: Manifest): Undeployed | undefined {
    const children = fieldOf(dependency, 'spec.wait') === true ? head.childrenOf(dependency) : [];
    const hold = ofBuild(dependency) ?? children.map(ownFailure).find(Boolean);
    const needsRevision =
      owner.key.kind === 'Kustomization' &&
      fieldOf(owner, 'spec.sourceRef.name') === fieldOf(dependency, 'spec.sourceRef.name');
    const isWaiting =
      hold?.reason === 'blocked' || (isPostponed(hold) && (needsRevision || !base.get(dependency)));
    if (!hold || !isWaiting) return undefined;
    return { ...hold, message: `${hold.message}, and ${keyText(owner.key)} depends on it` };
  }

  const ofBuild: Holds['ofBuild'] = perObject<Undeployed | undefined>(undefined, (owner) => {
    const own = exceptionOnMerge('sync', owner, owner, input);
    return (
      // A parent that is held back only delays the edits of this owner, which goes on with its old spec.
      (rendersAlike(base.get(owner), owner) ? undefined : ofObject(owner)) ??
      (own?.isCertain ? own.exception : undefined) ??
      ownFailure(owner) ??
      referencesAt(owner, 'spec.dependsOn')
        .flatMap((ref) => head.get(ref) ?? [])
        .map((dependency) => dependencyHold(owner, dependency))
        .find(Boolean)
    );
  });

  const ofObject: Holds['ofObject'] = (fresh) => {
    const owner = head.ownerOf(fresh);
    if (owner === undefined) return undefined;
    const step = base.get(fresh) ? 'update' : 'create';
    const hold = ofBuild(owner);
    const isApplied =
      hold === ownFailure(owner) &&
      !failing.has(owner) &&
      !rejected.has(fresh) &&
      controllerOf(owner)?.isAppliedDespiteRejection?.(fresh);
    return (isApplied ? undefined : hold) ?? exceptionTo(step, owner, fresh, input);
  };

  return { ofBuild, ofObject };
}
