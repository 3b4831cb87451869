/** Builds the sides of `diff --repo`. */

import { serverChecks } from '#app/review/validate/rendered-findings.ts';
import type { RenderedSource, RepositorySource } from '#app/session/load/manifest-source.ts';
import { renderRepositories, toSource } from '#app/session/load/repository.ts';
import { buildErrors } from '#app/session/load/repository-diagnostics.ts';
import { EMPTY_TARGET, mergeTargets } from '#app/session/load/targets.ts';
import { invalidOptions } from '#app/session/result.ts';
import { dataTypesOf } from '#core/kind/backup-rules.ts';
import { knownTypes, scheduleKinds } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { lazy } from '#core/object/lazy.ts';
import {
  type UnresolvedChange,
  unresolvedChanges,
} from '#review/diff/compare/unresolved/unresolved-changes.ts';
import type { Repository } from '#review/repository/repository.ts';
import type { Target } from '#review/repository/targets/targets.ts';
import type { Trial } from '#review/repository/trials/trial.ts';
import { schedulesAndData } from './incidental-problems.ts';
import { lostTargetChanges } from './lost-targets.ts';
import { mergeTarget, type TargetMerge, type TargetPair } from './merge-target.ts';
import { type PairedTarget, pairTargets, withArgoCluster } from './paired-targets.ts';
import type { DiffRequest } from './request.ts';
import { type SideSource, sideName } from './side.ts';
import { withTrials } from './trial-changes.ts';
import {
  distinctChanges,
  unrenderedFileChanges,
  unresolvedChangesIn,
  withEvidence,
  withoutBase,
} from './uncompared-inputs.ts';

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

interface Version<Source> {
  readonly source: Source;
  readonly repository: Repository;
}

interface MergedTarget extends PairedTarget {
  readonly label: Pick<TargetSides, 'target'>;
  readonly merge: TargetMerge;
  readonly trials: readonly Trial[];
}

function sourceOf(target: Target, side: SideSource, isComplete = true): RenderedSource {
  return toSource({ ...target, name: sideName(side) }, buildErrors(target.unresolved), isComplete);
}

/** A cluster is compared with all targets at once. */
function sidesWithCluster(
  base: SideSource,
  source: RepositorySource,
  head: Repository | undefined,
): RepositorySides {
  const target = mergeTargets(head?.targets ?? []);
  const unreached = head?.isOpenEnded ? head.unreached : [];
  return {
    sides: [
      {
        base,
        head: sourceOf(target, source, target.unresolved.length === 0),
        targets: [EMPTY_TARGET, target],
      },
    ],
    unresolved: unresolvedChanges(undefined, [...target.unresolved, ...unreached]),
    exports: { base: [], head: head?.exports ?? [] },
    isTracked: head?.isTracked,
  };
}

function hasContent({ objects, diagnostics, unresolved, collected }: Target): boolean {
  return objects.length + diagnostics.length + buildErrors(unresolved).length > 0 || collected().length > 0;
}

function matters({ compared: [base], merge, trials }: MergedTarget): boolean {
  const findings = trials.length + merge.outcomes.size + merge.rejections.length;
  return findings > 0 || hasContent(base) || hasContent(merge.head);
}

async function sidesOfVersions(
  { source: baseSource, repository: base }: Version<SideSource>,
  { source: headSource, repository: head }: Version<RepositorySource>,
  request: DiffRequest,
): Promise<RepositorySides> {
  const dataTypes = dataTypesOf(scheduleKinds(request.read));
  const { targets: paired, lost } = pairTargets(base, head, request);
  const shared = {
    checks: await serverChecks(request.options.validate),
    guarded: lazy(() =>
      paired.flatMap((one) => [one.base, one.head]).flatMap((one) => schedulesAndData(one, dataTypes)),
    ),
    interim: base.interim ?? new Map(),
  };
  const targets = paired.map((one): MergedTarget => {
    const clusters = [
      withArgoCluster(one.base, base.targets),
      withArgoCluster(one.head, head.targets),
    ] as const;
    return {
      ...one,
      label: paired.length > 1 || headSource.target ? { target: one.head.name } : {},
      merge: mergeTarget(one.compared, clusters, shared, [base.targets, head.targets]),
      trials: withoutBase(one, head, knownTypes(request.read)),
    };
  });

  const unrendered = head.targets.flatMap(({ unresolved }) => unresolved);
  const unresolved = distinctChanges([
    ...lost.flatMap((one) => lostTargetChanges(one, dataTypes)),
    ...targets.flatMap((one) =>
      unresolvedChangesIn(one, unrendered).map((change) => ({ ...change, ...one.label })),
    ),
    ...unrenderedFileChanges(base, head),
  ]).map((change) => withEvidence(change, head, headSource.fetch));
  const { trials = [], problems = [] } = head.changedFiles ?? {};
  const edited = targets.flatMap((one) => one.trials).filter(({ isUnedited }) => !isUnedited);

  // The findings that belong to no target are reported with the first.
  const sides = targets
    .filter((one, index) => index === 0 || matters(one))
    .map(
      ({ compared: [old], merge, label, trials: own }, index): TargetSides => ({
        base: sourceOf(old, baseSource),
        head: sourceOf(merge.head, headSource),
        ...(index === 0 ? { trials: [...own, ...trials], problems } : { trials: own }),
        merge,
        targets: [old, merge.head],
        ...label,
      }),
    );
  return {
    sides,
    unresolved: withTrials(unresolved, [...trials, ...edited]),
    exports: { base: base.exports, head: head.exports },
    isTracked: head.isTracked,
  };
}

/** Renders both sides of a repository, and returns one pair of sides per cluster or overlay. */
export async function repositorySides(
  base: SideSource,
  head: RepositorySource,
  request: DiffRequest,
): Promise<RepositorySides> {
  if (base.kind !== 'repository' && base.kind !== 'cluster')
    throw invalidOptions('a repository can only be compared with a repository or a cluster');
  const { ports, read, options } = request;
  const rendered = await renderRepositories(
    ports,
    head,
    read,
    options,
    base.kind === 'cluster' ? undefined : base,
  );
  const [old, fresh] = [rendered.at(-2), rendered.at(-1)];
  if (old === undefined || fresh === undefined) return sidesWithCluster(base, head, fresh);
  return sidesOfVersions({ source: base, repository: old }, { source: head, repository: fresh }, request);
}
