import type { Manifest } from '#core/model/manifest.ts';
import { isPostponed, undeployed } from '#core/model/undeployed.ts';
import { keyText } from '#core/object/key.ts';
import { memberAt } from '#core/object/value-at.ts';
import {
  controllerOf,
  dependenciesOf,
  exceptionOnMerge,
  type Hold,
  type InterimFinder,
} from './controllers.ts';
import { fieldOf, hasSameContent, itemsOf, perObject, type Sides } from './inventory.ts';
import type { Step } from './rule.ts';

export interface HoldInput extends Sides {
  /** The objects that cannot be applied, which fails the build that contains them. */
  readonly rejected: ReadonlySet<Manifest>;
  /** The Flux and Argo CD objects that fail before they apply anything, and whether they do so at once. */
  readonly failing: ReadonlyMap<Manifest, boolean>;
  /** The objects that fail their build unless a condition holds in the cluster. */
  readonly doubtful: ReadonlyMap<Manifest, string>;
  readonly interimOf: InterimFinder;
}

export interface Holds {
  /** Why an owner in the head does not finish applying the new revision. */
  readonly ofBuild: (owner: Manifest) => Hold | undefined;
  /** Why an owner in the head does not take a step for one object on merge. */
  readonly ofStep: (step: Step, owner: Manifest, object: Manifest) => Hold | undefined;
  /** Why the head's version of an object is not applied on merge. */
  readonly ofObject: (fresh: Manifest) => Hold | undefined;
}

function strongest(holds: readonly (Hold | undefined)[]): Hold | undefined {
  return (
    holds.find((one) => one?.isCertain) ?? holds.find((one) => one && !one.condition) ?? holds.find(Boolean)
  );
}

function unless(condition: string | undefined): Hold | undefined {
  return condition ? { exception: undeployed('blocked', condition), isCertain: false, condition } : undefined;
}

function untilSuccess(job: Manifest | undefined): Hold | undefined {
  return unless(job && `${keyText(job.key)} succeeds`);
}

export function findHolds(input: HoldInput): Holds {
  const { base, head, rejected, failing, doubtful, interimOf } = input;

  const jobsOf = perObject<readonly Manifest[]>([], (owner) =>
    head.childrenOf(owner).filter(({ key }) => key.group === 'batch' && key.kind === 'Job'),
  );
  const doubtIn = perObject<Hold | undefined>(undefined, (owner) => {
    const conditions = head.childrenOf(owner).map((one) => doubtful.get(one));
    return unless(conditions.find(Boolean));
  });

  /** The new Job that a dependency's health checks wait for. */
  function awaitedJob(dependency: Manifest): Manifest | undefined {
    const isChecked = ({ key }: Manifest): boolean =>
      fieldOf(dependency, 'spec.wait') === true ||
      itemsOf(dependency, 'spec.healthChecks').some(
        (one) => memberAt(one, 'kind') === 'Job' && memberAt(one, 'name') === key.name,
      );
    return jobsOf(dependency).find((job) => !hasSameContent(base.get(job), job) && isChecked(job));
  }

  function failureOf(owner: Manifest): Hold | undefined {
    const isCertain = failing.get(owner);
    return isCertain === undefined
      ? undefined
      : { exception: undeployed('blocked', `${keyText(owner.key)} cannot be applied`), isCertain };
  }

  const rejectedChild = perObject<Manifest | undefined>(undefined, (owner) =>
    head.childrenOf(owner).find((one) => rejected.has(one)),
  );

  function rejectionIn(owner: Manifest): Hold | undefined {
    const child = rejectedChild(owner);
    const why = child && `${keyText(owner.key)} fails on ${keyText(child.key)}`;
    return why ? { exception: undeployed('blocked', why), isCertain: true } : undefined;
  }

  /** Flux waits until a dependency is ready, and has applied the same revision if it has the same source. */
  function dependencyHold(owner: Manifest, dependency: Manifest): Hold | undefined {
    const children = fieldOf(dependency, 'spec.wait') === true ? head.childrenOf(dependency) : [];
    const hold = strongest([
      ofBuild(dependency),
      ...children.flatMap((one) => [failureOf(one), rejectionIn(one)]),
      untilSuccess(awaitedJob(dependency)),
    ]);
    if (hold === undefined) return undefined;
    const { exception } = hold;
    const needsRevision =
      owner.key.kind === 'Kustomization' &&
      fieldOf(owner, 'spec.sourceRef.name') === fieldOf(dependency, 'spec.sourceRef.name');
    const isWaiting =
      exception.reason === 'blocked' || (isPostponed(exception) && (needsRevision || !base.get(dependency)));
    const message = `${exception.message}, and ${keyText(owner.key)} depends on it`;
    return isWaiting ? { ...hold, exception: { ...exception, message } } : undefined;
  }

  /** Why the owner does not even start to apply. */
  const beforeApply = perObject<Hold | undefined>(undefined, (owner) =>
    strongest([
      base.get(owner) ? undefined : ofObject(owner),
      exceptionOnMerge('sync', owner, owner, input),
      failureOf(owner),
      ...dependenciesOf(owner)
        .flatMap((ref) => head.get(ref) ?? [])
        .map((dependency) => dependencyHold(owner, dependency)),
    ]),
  );

  const ofBuild: Holds['ofBuild'] = (owner) =>
    strongest([beforeApply(owner), rejectionIn(owner), doubtIn(owner)]);

  /** An owner whose own edit is held back goes on with its old spec, which may or may not lead to the same step. */
  function oldSpecHold(step: Step, owner: Manifest, object: Manifest): Hold | undefined {
    const old = base.get(owner);
    if (old === undefined || hasSameContent(old, owner)) return undefined;
    const interim = interimOf(old);
    const built = interim?.get(object);
    const isSame = step === 'prune' ? interim && !built : built && hasSameContent(built, object);
    return isSame ? undefined : ofObject(owner);
  }

  const ofStep: Holds['ofStep'] = (step, owner, object) => {
    const child = rejectedChild(owner);
    const continues =
      child &&
      !rejected.has(object) &&
      controllerOf(owner)?.continuesAfterRejection(object, step, child, owner);
    const rejection = continues === true ? undefined : rejectionIn(owner);
    return strongest([
      oldSpecHold(step, owner, object),
      beforeApply(owner),
      rejection && { ...rejection, isCertain: !continues },
      step === 'prune' ? undefined : exceptionOnMerge(step, owner, object, input),
      doubtIn(owner),
      untilSuccess(
        jobsOf(owner).find(
          (job) => job !== object && controllerOf(owner)?.waitsForJob?.(job, object, step, input),
        ),
      ),
    ]);
  };

  const ofObject: Holds['ofObject'] = perObject<Hold | undefined>(undefined, (fresh) => {
    const owner = head.ownerOf(fresh);
    return owner && ofStep(base.get(fresh) ? 'update' : 'create', owner, fresh);
  });

  return { ofBuild, ofStep, ofObject };
}
