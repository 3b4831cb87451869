/** Builds the sides of `diff --repo`. */

import { serverChecks } from '#app/review/validate/rendered-findings.ts';
import { misspelledKindDiagnostic } from '#app/session/config/unknown-kind.ts';
import type { RenderedSource, RepositorySource } from '#app/session/load/manifest-source.ts';
import {
  buildErrors,
  EMPTY_TARGET,
  mergeTargets,
  renderRepositories,
  toSource,
} from '#app/session/load/repository.ts';
import { invalidOptions } from '#app/session/result.ts';
import { dataTypesOf } from '#core/kind/backup-rules.ts';
import { knownTypes, scheduleKinds } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { isRepositoryError, type UnresolvedInput } from '#core/model/unresolved.ts';
import { keyId } from '#core/object/key.ts';
import { lazy } from '#core/object/lazy.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { withPartialChanges } from '#review/diff/compare/unresolved/partial-changes.ts';
import {
  byEvidence,
  type UnresolvedChange,
  unresolvedChanges,
} from '#review/diff/compare/unresolved/unresolved-changes.ts';
import type { Repository } from '#review/repository/repository.ts';
import type { HasOwnerChain, Target } from '#review/repository/targets/targets.ts';
import type { Trial } from '#review/repository/trials/trial.ts';
import { changedReferents } from './changed-referents.ts';
import { schedulesAndData } from './incidental-problems.ts';
import { isLost, lostTargetChanges } from './lost-targets.ts';
import { mergeTarget, type TargetMerge, type TargetPair } from './merge-target.ts';
import { findObjectMoves, withObjectMoves, withoutMovedObjects } from './moved-objects.ts';
import type { DiffRequest } from './request.ts';
import { type SideSource, sideName } from './side.ts';
import { withTrials } from './trial-changes.ts';

export interface TargetSides {
  readonly base: SideSource;
  readonly head: RenderedSource;
  /** Set if there are several targets, or one was selected. */
  readonly target?: string;
  /** The rendered base, and the head as it is after the merge. A cluster base is empty. */
  readonly targets?: TargetPair;
  readonly merge?: TargetMerge;
  /** The schedules that are validated but not compared. */
  readonly trials?: readonly Trial[];
  /** The mistakes in the changed files. */
  readonly problems?: readonly Diagnostic[];
}

interface RepositorySides extends Pick<Repository, 'isTracked'> {
  readonly sides: readonly TargetSides[];
  readonly unresolved: readonly UnresolvedChange[];
  readonly exports: Readonly<Record<'base' | 'head', Repository['exports']>>;
}

/** Pairs targets by name. A target whose directory moved is paired with the only new one that has the same objects. */
function pairTargets(base: readonly Target[], head: readonly Target[]): readonly TargetPair[] {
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
function withArgoCluster(target: Target, all: readonly Target[]): readonly Target[] {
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
        if (open.has(one.id) || !(delivering.has(one.id) || declared().has(one.id))) return one;
        const holdsSchedule = one.holdsSchedule || delivering.has(one.id);
        return { ...one, holdsSchedule, isRenderedOnOtherSide: true };
      }),
  };
}

/** The files that neither side renders. A file that only one side renders appears as added or removed schedules. */
function unrenderedOnBothSides(side: Repository, other: Repository): readonly UnresolvedInput[] {
  const ids = new Set(other.unreached.map(({ id }) => id));
  return side.unreached.filter(({ id }) => ids.has(id) || !other.isRendered(id));
}

/** The schedules of the head that cannot be compared, because the base could not render them. */
function withoutBase(
  [base, head]: TargetPair,
  compared: Target,
  { changedFiles }: Repository,
  types: readonly ResourceType[],
): readonly Trial[] {
  if (head.objects.length === compared.objects.length) return [];
  const visible = new Set(compared.objects);
  const failed = new Set(base.unresolved.flatMap((one) => (isRepositoryError(one) ? one.id : [])));
  return head.objects
    .filter((one) => !visible.has(one) && one.lineage.some((id) => failed.has(id)))
    .filter((one) => one.isSchedule || misspelledKindDiagnostic(one, types)?.severity === 'error')
    .map((one) => {
      const path = one.rendered.document.file ?? head.name;
      return {
        path,
        place: one.placeOf?.([]) ?? { file: path, line: 1, column: 1 },
        message: 'it was validated but not compared, because the base does not build',
        before: [],
        after: [one],
        isUnedited: !changedFiles?.isChanged(path),
        related: [],
        problems: [],
      };
    });
}

/** Reports a change once, even if many overlays include it. */
function distinctChanges(changes: readonly UnresolvedChange[]): readonly UnresolvedChange[] {
  const groups = Map.groupBy(changes, ({ target: _target, edit: _edit, ...rest }) => JSON.stringify(rest));
  return [...groups.values()]
    .flatMap((same) =>
      same.length === 1 ? same : same.slice(0, 1).map(({ target: _target, ...rest }) => rest),
    )
    .sort(byEvidence);
}

/** Renders both sides of a repository, and returns one pair of sides per cluster or overlay. */
export async function repositorySides(
  base: SideSource,
  head: RepositorySource,
  { ports, read, options, statuses, countsLostTargets }: DiffRequest,
): Promise<RepositorySides> {
  if (base.kind !== 'repository' && base.kind !== 'cluster')
    throw invalidOptions('a repository can only be compared with a repository or a cluster');
  const rendered = await renderRepositories(
    ports,
    head,
    read,
    options,
    base.kind === 'cluster' ? undefined : base,
  );
  const [before, after] = [rendered.at(-2), rendered.at(-1)];
  const exports = { base: before?.exports ?? [], head: after?.exports ?? [] };
  const sourceOf = (target: Target, side: SideSource): RenderedSource =>
    toSource(
      { ...target, name: sideName(side) },
      buildErrors(target.unresolved),
      before !== undefined || target.unresolved.length === 0,
    );
  if (before === undefined || after === undefined) {
    const target = mergeTargets(after?.targets ?? []);
    const unresolved = unresolvedChanges(undefined, [
      ...target.unresolved,
      ...(after?.isOpenEnded ? after.unreached : []),
    ]);
    const sides = [{ base, head: sourceOf(target, head), targets: [EMPTY_TARGET, target] as const }];
    return { sides, unresolved, exports, isTracked: after?.isTracked };
  }
  const dataTypes = dataTypesOf(scheduleKinds(read));
  const all = pairTargets(before.targets, after.targets);
  const gone = all.flatMap(([a, b]) => (after.targets.includes(b) ? [] : a));
  // A guessed target is not missed if the head reaches its files in another way.
  const replaced = gone.filter(
    ({ guessedFrom }) => !statuses && guessedFrom && after.isRendered(guessedFrom),
  );
  const lost = (countsLostTargets ? [] : gone).filter(
    (one) => !replaced.includes(one) && isLost(one, after, withArgoCluster(one, after.targets).slice(1)),
  );
  const remaining = before.targets.filter((one) => !replaced.includes(one) && !lost.includes(one));
  const paired = all.filter(([a]) => a === EMPTY_TARGET || remaining.includes(a));
  // Run history comes from a single cluster, so with it all targets are merged into one.
  const isOne = statuses !== undefined || paired.length === 0;
  const moves = isOne ? [] : findObjectMoves(all);
  const whole: readonly TargetPair[] = isOne
    ? [[mergeTargets(remaining), mergeTargets(after.targets)]]
    : paired.map((pair) => withObjectMoves(pair, moves));
  const pairs = whole.map(
    ([a, b]): TargetPair => [comparable(a, b, after.targets), comparable(b, a, before.targets)],
  );
  const checks = await serverChecks(options.validate);
  const guarded = lazy(() => whole.flat().flatMap((one) => schedulesAndData(one, dataTypes)));
  const label = ({ name }: Target): { target?: string } =>
    pairs.length > 1 || head.target ? { target: name } : {};
  const matters = ({ objects, diagnostics, unresolved, collected }: Target): boolean =>
    objects.length + diagnostics.length + buildErrors(unresolved).length > 0 || collected().length > 0;
  // An overlay can refer to the objects of another one.
  const unresolvedRenders = after.targets.flatMap(({ unresolved }) => unresolved);
  const unresolvedIn = ([a, b]: TargetPair): readonly UnresolvedChange[] => {
    const referentsIn = ({ objects }: Target) =>
      unresolvedRenders.length === 0 ? [] : objects.filter((one) => !one.isSchedule);
    const [old = [], fresh = []] = changedReferents([referentsIn(a), referentsIn(b)], unresolvedRenders);
    const partial = unresolvedChanges(a.partlyRendered ?? [], b.partlyRendered ?? []);
    const unrendered = unresolvedChanges(a.unresolved, b.unresolved);
    return [...withPartialChanges(unrendered, partial), ...unresolvedChanges(old, fresh)];
  };
  const { trials = [], problems = [], scheduleValues = [] } = after.changedFiles ?? {};
  const uncompared = whole.map((pair, index) =>
    withoutBase(pair, pairs[index]?.[1] ?? pair[1], after, knownTypes(read)),
  );
  const changes = distinctChanges([
    ...lost.flatMap((one) => lostTargetChanges(withoutMovedObjects(one, moves), dataTypes)),
    ...pairs.flatMap((pair) => unresolvedIn(pair).map((one) => ({ ...one, ...label(pair[1]) }))),
    ...unresolvedChanges(unrenderedOnBothSides(before, after), unrenderedOnBothSides(after, before)),
  ]);
  const unresolved = changes.map((one) => {
    const feedsSchedule = scheduleValues.includes(one.file) && !one.versionOnly && !one.isPartlyRendered;
    const isDownloadFailed = head.fetch && one.lacksChart;
    return { ...one, ...(feedsSchedule && { feedsSchedule }), ...(isDownloadFailed && { isDownloadFailed }) };
  });
  return {
    isTracked: after.isTracked,
    exports,
    sides: whole.flatMap(([a, b], index): TargetSides | [] => {
      const [old, fresh] = pairs[index] ?? [a, b];
      const own = uncompared[index] ?? [];
      const clusters = [withArgoCluster(a, before.targets), withArgoCluster(b, after.targets)] as const;
      const given = { checks, guarded, interim: before.interim ?? new Map() };
      const merge = mergeTarget([old, fresh], clusters, given, [before.targets, after.targets]);
      if (
        index > 0 &&
        own.length === 0 &&
        merge.outcomes.size + merge.rejections.length === 0 &&
        ![old, merge.head].some(matters)
      )
        return [];
      const sources = { base: sourceOf(old, base), head: sourceOf(merge.head, head) };
      // The findings that belong to no target are reported with the first.
      const checked = index === 0 ? { trials: [...own, ...trials], problems } : { trials: own };
      return { ...sources, ...checked, merge, targets: [old, merge.head], ...label(b) };
    }),
    unresolved: withTrials(unresolved, [...trials, ...uncompared.flat().filter((one) => !one.isUnedited)]),
  };
}
