import type { Manifest } from '#core/model/manifest.ts';
import { isPostponed, type Undeployed } from '#core/model/undeployed.ts';
import { keyText } from '#core/object/key.ts';
import { listed } from '#core/text/plural.ts';
import { controllerOf, type Hold, type InterimInput, interimFinder } from './controllers.ts';
import { missingDefinitions, unreachableDefinitions } from './definitions.ts';
import { type Deletion, type DeletionInput, fateFinder } from './deletions.ts';
import { findHolds, type Holds } from './holds.ts';
import { hasSameContent, type ManifestRef, perObject, type Sides } from './inventory.ts';
import { missingReferences, type ReferenceInput } from './missing-references.ts';
import { buildProblem, type Problem } from './problem.ts';
import { manifestProblems, rejectionFinder, type ServerChecks } from './rejections.ts';
import { type RequirementInput, unmetRequirements } from './requirements.ts';
import type { SyncFailure } from './rule.ts';

export const OUTCOMES = ['unchanged', 'applied', 'held', 'kept', 'deleted', 'recreated'] as const;
export type Outcome = (typeof OUTCOMES)[number];

type Results = readonly [Outcome, ...Outcome[]];

/** What the merge does to one object. */
export interface ObjectOutcome extends ManifestRef {
  readonly before: Manifest | undefined;
  readonly after: Manifest | undefined;
  /** The result once nothing holds the change back. A race has several, with the most destructive one first. */
  readonly results: Results;
  /** Why it is kept, or why the result does not follow on merge. */
  readonly undeployed?: Undeployed | undefined;
  /** What must happen in the cluster before the result follows, such as the success of a Job. */
  readonly condition?: string | undefined;
  /** The API server rejects the update. */
  readonly isRejected?: boolean;
  readonly deletion?: Deletion | undefined;
}

export interface MergeInput
  extends InterimInput,
    Pick<DeletionInput, 'isHidden'>,
    Pick<ReferenceInput, 'references' | 'wasHidden'>,
    Pick<RequirementInput, 'mayHide'> {
  readonly checks: ServerChecks;
  /** The Flux and Argo CD objects of the head whose build newly fails. */
  readonly failing: readonly Manifest[];
  /** More objects of the head that the API server rejects. */
  readonly rejected: readonly Manifest[];
}

export interface Merge {
  /** The objects that are not simply unchanged. */
  readonly outcomes: readonly ObjectOutcome[];
  /** The errors and warnings that the change causes. */
  readonly problems: readonly Problem[];
  /** The Flux and Argo CD objects that the change keeps from becoming ready. */
  readonly blocked: readonly Manifest[];
}

/** Whether the merge itself leaves the object as it is. */
export function isHeld({ undeployed }: Pick<ObjectOutcome, 'undeployed'>): boolean {
  return isPostponed(undeployed) || undeployed?.reason === 'awaits-sync';
}

/** Reports the Namespaces and CRDs that take objects with them which the head still declares. */
function cascadeProblems(outcomes: readonly ObjectOutcome[], { head }: Sides): readonly Problem[] {
  const lost = outcomes.filter(({ after, results }) => after && results[0] === 'deleted');
  return [...Map.groupBy(lost, ({ deletion }) => deletion?.container)].flatMap(([container, inside]) => {
    if (container === undefined || head.get(container)) return [];
    const names = listed(
      inside.map(({ key }) => keyText(key)),
      3,
    );
    const what = `the ${keyText(container.key)} is pruned, which deletes ${names}`;
    return buildProblem(container, what, `keep the ${container.key.kind} in Git, or remove its objects too`);
  });
}

function syncFailures(sides: Sides): readonly (SyncFailure & { readonly owner: Manifest })[] {
  return sides.head.all.flatMap((owner) => {
    const failure = controllerOf(owner)?.failsSync?.(owner, sides);
    return failure ? { ...failure, owner } : [];
  });
}

function withoutDeletion(before: Manifest, after: Manifest | undefined): Outcome {
  if (after === undefined) return 'kept';
  return hasSameContent(before, after) ? 'unchanged' : 'applied';
}

/** A certain hold postpones the results. An uncertain one is one more result of a race. */
function withHold(
  results: Results,
  hold: Hold | undefined,
): Pick<ObjectOutcome, 'results' | 'undeployed' | 'condition'> {
  if (hold?.isCertain === false) return { results: [...results, 'held'], condition: hold.condition };
  // It is not known which edits come from the new values, and which from the chart.
  const isPartial = hold?.exception.reason === 'partly-deployed';
  return { results: isPartial ? [...results, 'held'] : results, undeployed: hold?.exception };
}

function isKeptBack(hold: Hold | undefined): boolean {
  return hold !== undefined && hold.condition === undefined;
}

function isBlocked(hold: Hold | undefined): boolean {
  return isKeptBack(hold) && hold?.exception.reason === 'blocked';
}

function isCertainlyHeld(hold: Hold | undefined): boolean {
  return hold?.isCertain === true && isHeld({ undeployed: hold.exception });
}

function isCreatedAgain({ key }: Manifest, head: Sides['head']): boolean {
  return (
    key.kind === 'Namespace' &&
    head.all.some((one) => controllerOf(one)?.createsNamespace?.(one) === key.name)
  );
}

function outcomeFinder(
  { base, head }: Sides,
  fateOf: ReturnType<typeof fateFinder>,
  holds: Holds,
  rejected: ReadonlySet<Manifest>,
): (old: Manifest) => ObjectOutcome {
  const holdOfDeletion = (old: Manifest): Hold | undefined => {
    const { by, isUnstoppable, subject = old } = fateOf(old).deletion ?? {};
    return by && !isUnstoppable ? holds.ofStep('prune', by, subject) : undefined;
  };

  /** The results for a deleted object that the head declares. */
  function whenDeclared(old: Manifest, fresh: Manifest): Results {
    const { deletion } = fateOf(old);
    const owner = head.ownerOf(fresh);
    const oldOwner = owner && base.get(owner);
    const missing = [deletion?.container, oldOwner]
      .flatMap((needed) => (needed && fateOf(needed).deletion ? [afterDeletion(needed)] : []))
      .find(([first]) => first === 'deleted');
    if (missing) return missing;
    if (
      !isCertainlyHeld(holdOfDeletion(old)) &&
      isCertainlyHeld(owner && holds.ofStep('create', owner, fresh))
    )
      return ['deleted'];
    const isWoken = oldOwner && (fateOf(oldOwner).deletion || deletion?.by === owner);
    return !owner || isWoken || controllerOf(owner)?.restores(owner)
      ? ['recreated']
      : ['recreated', 'deleted'];
  }

  const afterDeletion: (old: Manifest) => Results = perObject<Results>(['recreated'], (old) => {
    const fresh = head.get(old);
    if (fresh !== undefined) return whenDeclared(old, fresh);
    return isCreatedAgain(old, head) ? ['deleted', 'recreated'] : ['deleted'];
  });

  return (before) => {
    const after = head.get(before);
    const { deletion, kept } = fateOf(before);
    const calm = withoutDeletion(before, after);
    const { key, cluster } = before;
    if (deletion === undefined) {
      const hold = after && calm === 'applied' ? holds.ofObject(after) : undefined;
      const isRejected = after !== undefined && rejected.has(after) && isCertainlyHeld(hold);
      const held = { ...withHold([calm], hold), ...(!after && { undeployed: kept }) };
      return { key, cluster, before, after, isRejected, ...held };
    }
    const results: Results = [...afterDeletion(before), ...(deletion.isCertain ? [] : [calm])];
    return { key, cluster, before, after, deletion, ...withHold(results, holdOfDeletion(before)) };
  };
}

/** Works out what merging the head into the base does to every object. */
export function predictMerge(input: MergeInput): Merge {
  const { base, head, checks, isHidden, wasHidden } = input;
  const hasError = (object: Manifest): boolean =>
    manifestProblems(object, head, checks).some(
      ({ severity, code }) => severity === 'error' || code === 'UnsetVariable',
    );
  const interimOf = interimFinder(input, hasError);
  const fateOf = fateFinder({
    ...input,
    interimOf,
    isRejected: (old, fresh) =>
      input.rejected.includes(fresh) || checks.immutableFields(old, fresh).length > 0,
  });
  const rejectionsOf = rejectionFinder(input, checks);
  const added = head.all.filter((fresh) => !base.get(fresh) && !wasHidden(fresh));
  const problems = [
    ...added.flatMap((fresh) => rejectionsOf(fresh, undefined)),
    ...base.all.flatMap((old) => {
      const fresh = head.get(old);
      if (fresh === undefined || (hasSameContent(old, fresh) && old.lacksNamespace === fresh.lacksNamespace))
        return [];
      return rejectionsOf(fresh, fateOf(old).deletion ? undefined : old);
    }),
    ...unmetRequirements({ ...input, fateOf }),
    ...missingDefinitions(input),
    ...unreachableDefinitions(input),
    ...missingReferences({ ...input, fateOf }),
  ];
  const blocking = (what: Problem['blocks']): readonly Manifest[] =>
    problems
      .filter(({ severity, blocks }) => severity === 'error' && blocks === what)
      .map(({ object }) => object);
  // An owner fails once a Namespace or CRD that its objects need is gone.
  const homeless = base.all.flatMap((old) => {
    const { container } = fateOf(old).deletion ?? {};
    const fresh = container && !head.get(container) && head.get(old);
    return (fresh && head.ownerOf(fresh)) || [];
  });
  const failingOwners = (owners: readonly Manifest[], isCertain: boolean) =>
    owners.map((one) => [one, isCertain] as const);
  const failedSyncs = syncFailures(input);
  const rejected = new Set([
    ...blocking('parent'),
    ...input.rejected,
    ...failedSyncs.flatMap((one) => one.rejected ?? []),
  ]);
  const holds = findHolds({
    base,
    head,
    interimOf,
    rejected,
    doubtful: new Map(
      problems.flatMap(({ object, condition }) => (condition ? [[object, condition] as const] : [])),
    ),
    failing: new Map([
      ...failingOwners([...homeless, ...blocking('later')], false),
      ...failingOwners([...input.failing, ...blocking('itself')], true),
    ]),
  });
  const outcomes = [
    ...base.all
      .filter((old) => head.get(old) || !isHidden(old) || fateOf(old).deletion)
      .map(outcomeFinder(input, fateOf, holds, rejected))
      .filter(({ results }) => results[0] !== 'unchanged'),
    ...added.map((after): ObjectOutcome => {
      const { key, cluster } = after;
      return { key, cluster, before: undefined, after, ...withHold(['applied'], holds.ofObject(after)) };
    }),
  ];
  const isStopped = (one: Manifest): boolean =>
    controllerOf(one) !== undefined &&
    isBlocked(holds.ofBuild(one)) &&
    (base.get(one) !== undefined || !isKeptBack(holds.ofObject(one)));
  return {
    outcomes,
    problems: [
      ...problems,
      ...cascadeProblems(outcomes, input),
      ...failedSyncs.map(({ owner, what, fix }) => buildProblem(owner, what, fix, { severity: 'warning' })),
    ],
    blocked: [...new Set([...head.all.filter(isStopped), ...failedSyncs.map(({ owner }) => owner)])],
  };
}
