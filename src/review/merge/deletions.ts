import type { Manifest } from '#core/model/manifest.ts';
import type { Undeployed } from '#core/model/undeployed.ts';
import { keyText } from '#core/object/key.ts';
import { withResourcesFinalizer } from './argo-cd.ts';
import { controllerOf, exceptionOnMerge, exceptionTo, type InterimFinder, waitsFor } from './controllers.ts';
import { changedChildren, hasSameContent, isSameObject, perObject, type Sides } from './inventory.ts';
import type { Controller } from './rule.ts';
import { isContents } from './unrendered.ts';

/** An object is deleted once its controllers have applied the change. It may be created again afterwards. */
export interface Deletion {
  /** False if the result depends on which controller is faster. */
  readonly isCertain: boolean;
  /** The first cause, such as the removal of a Kustomization. */
  readonly why: string;
  /** The owner that stays and starts the deletion. There is none for an object that nothing deploys. */
  readonly by: Manifest | undefined;
  /** The object that `by` prunes, if that is how the deletion starts. */
  readonly subject?: Manifest;
  /** The Namespace or CustomResourceDefinition that takes the object with it. */
  readonly container?: Manifest | undefined;
  /** An error in the build of `by` does not prevent it. */
  readonly isUnstoppable?: boolean;
  /** The steps that an earlier change must take to keep the object. */
  readonly protections?: readonly string[] | undefined;
}

/** `kept` is set for an object that leaves its build and stays in the cluster. */
export interface Fate {
  readonly deletion?: Deletion | undefined;
  readonly kept?: Undeployed | undefined;
}

export interface DeletionInput extends Sides {
  /** Whether the head could not render the place that the object came from. */
  readonly isHidden: (object: Manifest) => boolean;
  /** Whether the API server rejects this update. */
  readonly isRejected: (old: Manifest, fresh: Manifest) => boolean;
  readonly interimOf: InterimFinder;
}

function protectionsOf(owner: Manifest, object: Manifest, step: 'prune' | 'delete'): readonly string[] {
  return [controllerOf(owner)?.protection(owner, object, step) ?? []].flat();
}

/** An object with several causes of deletion needs the protections of all. */
function worst(fates: readonly Fate[]): Fate {
  const deletions = fates.flatMap(({ deletion }) => deletion ?? []);
  const first = deletions.find(({ isCertain }) => isCertain) ?? deletions[0];
  if (first === undefined) return fates.find(({ kept }) => kept) ?? {};
  const protections = [...new Set(deletions.flatMap((one) => one.protections ?? []))];
  return { deletion: { ...first, protections } };
}

/** Finds the objects of the base that the change deletes. */
export function fateFinder(input: DeletionInput): (old: Manifest) => Fate {
  const { base, head, isHidden, interimOf } = input;

  const isBuildChanged = perObject(false, (owner) => changedChildren(owner, input).length > 0);
  const isRejected = (fresh: Manifest): boolean => {
    const old = base.get(fresh);
    return old !== undefined && !hasSameContent(old, fresh) && input.isRejected(old, fresh);
  };
  const reinstallOf = perObject<ReturnType<NonNullable<Controller['reinstalls']>>>(undefined, (next) =>
    controllerOf(next)?.reinstalls?.(base.get(next) ?? next, next, input, () =>
      head.childrenOf(next).some(isRejected),
    ),
  );

  /** The owner builds the new files with its old spec, and they lack the object. */
  function underOldSpec(old: Manifest, owner: Manifest): Fate {
    const interim = interimOf(owner);
    if (!interim || interim.get(old) || isContents(old.key) || exceptionTo('prune', owner, old, input))
      return {};
    const why = `${keyText(owner.key)} may build the new files before it is updated itself, and that build lacks ${keyText(old.key)}`;
    const protections = protectionsOf(owner, old, 'prune');
    return { deletion: { isCertain: false, why, by: owner, isUnstoppable: true, protections } };
  }

  /** The owner stays, and its controller acts on the new build. */
  function underOwner(old: Manifest, owner: Manifest, next: Manifest): Fate {
    const controller = controllerOf(owner);
    const fresh = head.copies(old).find(({ parent }) => isSameObject(parent, owner));
    const reinstall = reinstallOf(next);
    if (reinstall !== undefined) return withOwner(old, owner, { ...reinstall, by: next });
    if (fresh !== undefined) return { deletion: replacement(old, fresh, next) };
    if (isHidden(old)) return {};
    const { exception, isCertain } = exceptionOnMerge('prune', next, old, input) ?? {};
    if (isCertain) return { kept: exception };
    const moved = head.get(old)?.parent;
    const edit = moved
      ? `moves from ${keyText(owner.key)} to ${keyText(moved.key)}`
      : 'is renamed or removed';
    const why = `${keyText(old.key)} ${edit}${exception ? `, and ${keyText(owner.key)} may prune before it gets its new settings` : ''}`;
    // A setting that the change lifts is still in force if the controller is faster than its parent.
    const isSure =
      !exception &&
      !(controller?.racesWithOwnSpec && exceptionTo('prune', owner, old, input)) &&
      !mayBeProtected('prune', old, owner);
    const protections = protectionsOf(owner, old, 'prune');
    return { deletion: { isCertain: isSure, why, by: next, subject: old, protections } };
  }

  function replacement(old: Manifest, fresh: Manifest, owner: Manifest): Deletion | undefined {
    const { replaces = [], forces = [] } = controllerOf(owner) ?? {};
    if (replaces.length === 0 ? hasSameContent(old, fresh) : !isBuildChanged(owner)) return undefined;
    const first = (conditions: typeof forces): string | undefined =>
      conditions.map((condition) => condition(owner, fresh, input)).find(Boolean);
    const forced = isRejected(fresh) && first(forces);
    const why = forced ? `the API server rejects its update, and ${forced}` : first(replaces);
    if (!why || exceptionTo('update', owner, fresh, input)?.reason === 'skipped') return undefined;
    return { isCertain: true, why, by: owner, isUnstoppable: !!forced };
  }

  /** The change adds a protective annotation, which the owner may apply with its old spec. */
  function mayBeProtected(step: 'prune' | 'delete', old: Manifest, owner: Manifest): boolean {
    const interim = interimOf(owner)?.get(old);
    return interim !== undefined && exceptionTo(step, owner, interim, input) !== undefined;
  }

  /** The owner is deleted, or deletes all of its objects. */
  function withOwner(old: Manifest, owner: Manifest, deletion: Deletion): Fate {
    // It is not known how the outermost Application is deleted, so assume that it gets the finalizer.
    const isAssumed = deletion.by === undefined && owner.key.kind === 'Application' && !head.get(old);
    const kept = exceptionTo('delete', isAssumed ? withResourcesFinalizer(owner) : owner, old, input);
    if (kept) return { kept };
    const isRoot = !deletion.protections?.length || !head.get(owner);
    const protections = isRoot ? protectionsOf(owner, old, 'delete') : deletion.protections;
    const isCertain = deletion.isCertain && !mayBeProtected('delete', old, owner);
    return { deletion: { ...deletion, isCertain, container: undefined, protections } };
  }

  const isSuspended = (owner: Manifest | undefined): boolean =>
    owner !== undefined && exceptionOnMerge('sync', owner, owner, input)?.isCertain === true;

  /** Which one certainly acts first: the owner that deletes an object, or the one that takes it over. */
  function firstToAct(deleter: Manifest | undefined, taker: Manifest): 'deleter' | 'taker' | undefined {
    if (isSuspended(taker) || waitsFor(taker, deleter, head)) return 'deleter';
    // An owner applies its build before it prunes.
    if (isSameObject(deleter, taker) || isSuspended(deleter)) return 'taker';
    return waitsFor(deleter, taker, base) && waitsFor(deleter, taker, head) ? 'taker' : undefined;
  }

  /** A controller does not delete an object that another one of its kind has taken over in time. */
  function afterTakeover(old: Manifest, owner: Manifest, deletion: Deletion): Deletion | undefined {
    const fresh = head.get(old);
    if (fresh === undefined || head.copies(old).some(({ parent }) => isSameObject(parent, owner)))
      return deletion;
    const taker = head.ownerOf(fresh);
    if (taker === undefined) return undefined;
    const first = taker.key.kind === owner.key.kind ? firstToAct(deletion.by, taker) : 'deleter';
    if (first !== undefined) return first === 'deleter' ? deletion : undefined;
    // A controller deletes an owner sooner than it sets up a new one.
    const isRenamed = !base.get(taker) && !head.get(owner) && deletion.by !== undefined;
    return { ...deletion, isCertain: deletion.isCertain && isRenamed };
  }

  function ofCopy(old: Manifest): Fate {
    const owner = base.ownerOf(old);
    if (owner === undefined) {
      const isGone = !head.get(old) && !isHidden(old);
      return isGone
        ? { deletion: { isCertain: true, why: `${keyText(old.key)} is removed`, by: undefined } }
        : {};
    }
    const { deletion: inherited, kept } = fateOf(owner);
    const next = head.get(owner);
    const fate = worst([
      inherited ? withOwner(old, owner, inherited) : {},
      next ? underOwner(old, owner, next) : { kept },
      underOldSpec(old, owner),
    ]);
    return fate.deletion ? { deletion: afterTakeover(old, owner, fate.deletion) } : fate;
  }

  function withContainer(container: Manifest): Fate {
    const { deletion } = fateOf(container);
    // Nothing is known to prune a Namespace that no Flux or Argo CD object deploys.
    if (deletion === undefined || container.parent === undefined) return {};
    return { deletion: { ...deletion, container } };
  }

  const fateOf: (old: Manifest) => Fate = perObject({}, (old) =>
    worst([...base.containersOf(old).map(withContainer), ...base.copies(old).map(ofCopy)]),
  );
  return fateOf;
}
