/** Pairs the clusters and overlays of a repository's base with those of its head. */

import { EMPTY_TARGET, mergeTargets } from '#app/session/load/targets.ts';
import { keyId } from '#core/object/key.ts';
import { lazy } from '#core/object/lazy.ts';
import type { Repository } from '#review/repository/repository.ts';
import type { HasOwnerChain, Target } from '#review/repository/targets/targets.ts';
import { isLost } from './lost-targets.ts';
import type { TargetPair } from './merge-target.ts';
import { findObjectMoves, withObjectMoves, withoutMovedObjects } from './moved-objects.ts';
import type { DiffRequest } from './request.ts';

export interface PairedTarget {
  readonly base: Target;
  readonly head: Target;
  /** Both without the objects that the other side could not render. */
  readonly compared: TargetPair;
}

export interface Pairing {
  readonly targets: readonly PairedTarget[];
  /** The base's targets that the head no longer finds. They are reported, but not compared. */
  readonly lost: readonly Target[];
}

/** Pairs targets by name. A target whose directory moved is paired with the only new one that has the same objects. */
function pairByName(base: readonly Target[], head: readonly Target[]): readonly TargetPair[] {
  const [old, fresh] = [new Map(base.map((one) => [one.name, one])), new Set(head.map(({ name }) => name))];
  const gone = new Set(base.filter(({ name }) => !fresh.has(name)));
  const ids = ({ objects }: Target): string =>
    objects
      .map(({ lineage }) => lineage[0])
      .sort()
      .join();
  const pairs = head.map((after): TargetPair => {
    const isMoved = (one: Target): boolean =>
      !one.name.includes('@') &&
      !head.some(({ name }) => name.includes('@')) &&
      (base.length + head.length === 2 || ids(one) === ids(after));
    const before = old.get(after.name) ?? [...gone].find(isMoved) ?? EMPTY_TARGET;
    gone.delete(before);
    return [before, after];
  });
  return [
    ...pairs,
    ...[...gone].map(
      (before): TargetPair => [before, { ...EMPTY_TARGET, name: before.name, aliases: before.aliases }],
    ),
  ];
}

/** Adds the target of the cluster that runs Argo CD, because the Applications for remote clusters are stored there. */
export function withArgoCluster(target: Target, all: readonly Target[]): readonly Target[] {
  const isHub = (name: string): boolean => target.aliases.some((alias) => alias.startsWith(`${name}@`));
  return [target, ...all.filter(({ aliases }) => aliases.some(isHub))];
}

function unresolvedIds(targets: readonly Target[]): ReadonlySet<string> {
  return new Set(targets.flatMap(({ unresolved }) => unresolved.map(({ id }) => id)));
}

/** Drops the objects that the other side could not render, so that they do not appear as added or removed. */
function comparable(target: Target, other: Target, others: readonly Target[]): Target {
  const [own, open] = [unresolvedIds([target]), unresolvedIds(withArgoCluster(other, others))];
  const isHidden = ({ lineage }: HasOwnerChain): boolean =>
    lineage.some((id) => open.has(id) && !own.has(id));
  const visible = <T extends HasOwnerChain>(
    all: readonly T[],
    theirs: () => readonly HasOwnerChain[],
  ): readonly T[] => {
    if (open.size === 0 || !all.some(isHidden)) return all;
    const present = new Set(theirs().map(({ lineage }) => lineage[0]));
    return all.filter((one) => present.has(one.lineage[0]) || !isHidden(one));
  };
  const delivering = new Set(
    own.size === 0 ? [] : other.objects.filter((one) => one.isSchedule).flatMap((one) => one.lineage),
  );
  const declared = lazy(() => new Set(other.manifests.map(({ key }) => keyId(key))));
  return {
    ...target,
    objects: visible(target.objects, () => other.objects),
    unevaluated: [
      ...(target.unevaluated ?? []),
      ...target.objects.filter(
        ({ isSchedule, lineage: [id = ''] }) => isSchedule && open.has(id) && !own.has(id),
      ),
    ],
    collected: () => visible(target.collected(), other.collected),
    uncompared: () => (open.size === 0 ? [] : target.collected().filter(isHidden)),
    unresolved: target.unresolved
      .filter((one) => open.has(one.id) || !isHidden(one))
      .map((one) => {
        if (open.has(one.id)) return one;
        if (!delivering.has(one.id) && !declared().has(one.id)) {
          const isKept = one.reason === 'other-repository' && one.object && declared().has(keyId(one.object));
          return isKept ? { ...one, isPartOfKeptObject: true } : one;
        }
        const holdsSchedule = one.holdsSchedule || delivering.has(one.id);
        return { ...one, holdsSchedule, isRenderedOnOtherSide: true };
      }),
  };
}

export function pairTargets(
  base: Repository,
  head: Repository,
  { statuses, countsLostTargets }: DiffRequest,
): Pairing {
  const all = pairByName(base.targets, head.targets);
  const gone = all.flatMap(([old, fresh]) => (head.targets.includes(fresh) ? [] : old));
  // A guessed target is not missed if the head reaches its files in another way.
  const replaced = gone.filter(({ guessedFrom }) => !statuses && guessedFrom && head.isRendered(guessedFrom));
  const lost = (countsLostTargets ? [] : gone).filter(
    (one) => !replaced.includes(one) && isLost(one, head, withArgoCluster(one, head.targets).slice(1)),
  );
  const remaining = base.targets.filter((one) => !replaced.includes(one) && !lost.includes(one));
  const paired = all.filter(([old]) => old === EMPTY_TARGET || remaining.includes(old));
  const toRecord = ([old, fresh]: TargetPair): PairedTarget => ({
    base: old,
    head: fresh,
    compared: [comparable(old, fresh, head.targets), comparable(fresh, old, base.targets)],
  });
  // Run history comes from a single cluster, so with it all targets are merged into one.
  const isOne = statuses !== undefined || paired.length === 0;
  const moves = isOne ? [] : findObjectMoves(all);
  return {
    targets: isOne
      ? [toRecord([mergeTargets(remaining), mergeTargets(head.targets)])]
      : paired.map((pair) => toRecord(withObjectMoves(pair, moves))),
    lost: lost.map((one) => withoutMovedObjects(one, moves)),
  };
}
