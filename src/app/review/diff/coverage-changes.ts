/** The part of `diff` that compares which data has a backup. */

import {
  fromCollected,
  listCoverageObjects,
  observeManifests,
  unreadableDataErrors,
} from '#app/health/next-run/coverage-objects.ts';
import { isSelected, namespaceOf } from '#app/session/load/select.ts';
import { type ClusterStoreRef, connectCluster } from '#app/session/load/session.ts';
import { EMPTY_TARGET } from '#app/session/load/targets.ts';
import { diagnosticError } from '#app/session/result.ts';
import { knownTypes, scheduleKinds } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { allObjects } from '#core/model/observed.ts';
import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey, SourcedObject } from '#core/object/object.ts';
import { assessCoverage, type CoverageInput } from '#review/coverage/assess.ts';
import { type CoverageChange, coverageChanges } from '#review/coverage/changes.ts';
import type { Coverage } from '#review/coverage/coverage.ts';
import { longestGapFinder } from '#review/coverage/longest-gap.ts';
import {
  type DeletedObject,
  deletedObjects,
  removalOf,
} from '#review/diff/compare/data-loss/deleted-objects.ts';
import { shortenedRetention } from '#review/diff/compare/data-loss/shortened-retention.ts';
import type { ComparedSide } from '#review/diff/compare/lookup.ts';
import type { ScheduleDiff } from '#review/diff/diff.ts';
import type { ObjectOutcome } from '#review/merge/outcomes.ts';
import { unevaluatedIn } from '#review/repository/unrendered/unevaluated.ts';
import { decideUnfiltered } from './decide-sides.ts';
import { idOf } from './live-state.ts';
import { postgresFileWarnings } from './postgres-files.ts';
import type { TargetSides } from './repository-sides.ts';
import type { DiffRequest } from './request.ts';
import type { SideInput } from './side.ts';
import type { ConfiguredSide } from './side-settings.ts';

interface Sides extends Pick<TargetSides, 'target' | 'targets' | 'merge'> {
  readonly base: ComparedSide;
  readonly head: ComparedSide;
  readonly inputs: readonly [ConfiguredSide, ConfiguredSide];
}

type RowReader = (
  side: ComparedSide,
  objects: readonly SourcedObject[],
  more?: Partial<CoverageInput>,
) => Assessed;
type Assessed = Coverage & { readonly objects: readonly SourcedObject[] };
type Rows = readonly [base: Assessed, head: Assessed];

interface DataChanges {
  readonly coverage: readonly CoverageChange[];
  readonly deletions: readonly DeletedObject[];
  readonly warnings: readonly Diagnostic[];
}

const NO_DATA: Assessed = { schedules: [], rows: [], missingSources: [], unresolved: [], objects: [] };

function repositoryRows(
  sides: Sides,
  [before, after]: NonNullable<Sides['targets']>,
  rowsOf: RowReader,
): Rows {
  const [old, fresh] = [before.collected(), after.collected()];
  const reasonOf = (key: ObjectKey): string | undefined =>
    sides.merge?.outcomes.get(keyId(key))?.undeployed?.reason;
  const base = rowsOf(sides.base, old.map(fromCollected), { unresolved: before.unresolved });
  const objects = fresh.map(fromCollected);
  const unresolved = [...after.unresolved, ...(after.leftInstalled ?? [])];
  const dependencies = { objects: (after.uncompared?.() ?? []).map(fromCollected) };
  const whyStopped = (key: ObjectKey): string | undefined =>
    reasonOf(key) === 'awaits-prune' ? 'the next prune deletes it' : undefined;
  return [base, rowsOf(sides.head, objects, { base, unresolved, dependencies, whyStopped })];
}

function fileRows(sides: Sides, { read }: DiffRequest, rowsOf: RowReader): Rows {
  const unresolvedOf = ({ input: { texts = [], objects } }: SideInput): readonly UnresolvedInput[] =>
    unevaluatedIn({ texts, objects }, knownTypes(read));
  const [old, fresh] = sides.inputs;
  const base = rowsOf(sides.base, old.input.objects, { unresolved: unresolvedOf(old) });
  return [base, rowsOf(sides.head, fresh.input.objects, { base, unresolved: unresolvedOf(fresh) })];
}

/** Applies the head to the objects of the cluster. */
async function clusterRows(
  sides: Sides,
  cluster: ClusterStoreRef,
  { ports, options, read }: DiffRequest,
  rowsOf: RowReader,
): Promise<Rows> {
  const kinds = scheduleKinds(read);
  const store = await connectCluster(ports, cluster, options, read.config);
  const observed = await listCoverageObjects(store, kinds, new Map()).finally(() => store.close());
  const errors = unreadableDataErrors(observed, kinds);
  if (errors.length > 0) throw diagnosticError('Unavailable', errors);
  const live = allObjects(observed);
  const isGarbageCollected = (id: string): boolean =>
    sides.base.reconciliation.entries.has(id) && !sides.head.reconciliation.entries.has(id);
  const { collected, unresolved } = sides.targets?.[1] ?? EMPTY_TARGET;
  const open = new Set(unresolved.map(({ id }) => id));
  const resolved = collected().filter(({ key }) => !open.has(keyId(key)));
  const declared = [...resolved.map(fromCollected), ...sides.inputs[1].input.objects];
  const head = new Map(
    live.map((one) => [idOf(one), one] as const).filter(([id]) => !isGarbageCollected(id)),
  );
  for (const source of allObjects(observeManifests(declared, kinds))) {
    const { object } = source;
    // The volume and the class of a claim cannot change.
    const spec = object.kind === 'PersistentVolumeClaim' && head.get(idOf(source))?.object.spec;
    head.set(idOf(source), { ...source, object: { ...object, ...(spec && { spec }) } });
  }
  // Secrets, operators and storage are not read from the cluster, so both sides get those of the head.
  const dependencies = { objects: allObjects(observeManifests(declared, kinds)), unresolved };
  const base = rowsOf(sides.base, live, { dependencies });
  return [base, rowsOf(sides.head, [...head.values()], { base, dependencies })];
}

/** What the merge does to the objects of a target. Without a repository, data that leaves the files is deleted. */
function outcomesOf(
  { merge, targets, inputs: [base, head], ...sides }: Sides,
  all: readonly Sides[],
  after: Coverage,
): ReadonlyMap<string, ObjectOutcome> {
  if (merge === undefined) {
    const rows = after.rows.flatMap((row) => [row, ...(row.declaredClaims ?? [])]);
    const kept = new Set([...head.input.objects.map(idOf), ...rows.map(({ key }) => keyId(key))]);
    const gone = base.input.objects.filter((one) => sides.head.complete && !kept.has(idOf(one)));
    return new Map(gone.map((one) => [idOf(one), removalOf(one.object)]));
  }
  if (targets?.[1].manifests.length !== 0) return merge.outcomes;
  // A directory stops being a target if it moves or becomes the base of overlays. Its data is then new in other targets.
  const nameOf = ({ key }: ObjectOutcome): string => `${key.kind} ${key.name}`;
  const others = all.flatMap((one) => [...(one.merge?.outcomes.values() ?? [])]);
  const added = new Set(others.filter(({ before }) => !before).map(nameOf));
  return new Map([...merge.outcomes].filter(([, one]) => one.deletion?.by || !added.has(nameOf(one))));
}

/** With `-n` or `-l`, the selected schedules lead to their data, and all schedules count as its backups. */
async function withOtherSchedules(
  { reconciliation: selected }: ComparedSide,
  input: ConfiguredSide,
): Promise<Partial<CoverageInput>> {
  const { reconciliation: all } = await decideUnfiltered(input);
  return {
    entries: new Map([...all.entries, ...selected.entries]),
    schedules: [...all.changeSet.schedules, ...selected.changeSet.schedules],
    follows: (schedule) => selected.entries.has(keyId(schedule)),
  };
}

/** Finds the data and backups that a change deletes or makes unreadable, and the data that loses its backup. */
export async function findCoverageChanges(
  all: readonly Sides[],
  schedules: readonly ScheduleDiff[],
  request: DiffRequest,
): Promise<DataChanges> {
  const { read, now, selection, guards } = request;
  const kinds = scheduleKinds(read);
  const gapOf = longestGapFinder(now);
  const settings = new Map(
    all.flatMap(({ base, head, inputs }) =>
      [base, head].map((side, index) => [side, inputs[index]?.request.read.settings]),
    ),
  );
  const widened = new Map<ComparedSide, Partial<CoverageInput>>();
  if (namespaceOf(request.options) !== undefined || request.options.selector !== undefined)
    for (const { base, head, inputs } of all) {
      widened.set(base, await withOtherSchedules(base, inputs[0]));
      widened.set(head, await withOtherSchedules(head, inputs[1]));
    }
  const rowsOf: RowReader = (side, objects, more) => ({
    objects,
    ...assessCoverage(
      {
        kinds,
        observed: observeManifests(objects, kinds),
        entries: side.reconciliation.entries,
        schedules: side.reconciliation.changeSet.schedules,
        startProblems: side.startProblems,
        settings: settings.get(side) ?? read.settings,
        unresolved: [],
        isLive: false,
        now,
        isSelected: (object) => isSelected(object, selection),
        ...widened.get(side),
        ...more,
      },
      gapOf,
    ),
  });
  const rowsOfSides = async (sides: Sides): Promise<Rows> => {
    const [{ source }] = sides.inputs;
    if (source.kind !== 'cluster')
      return sides.targets ? repositoryRows(sides, sides.targets, rowsOf) : fileRows(sides, request, rowsOf);
    // Reading the data of a cluster needs more permissions, so only these guards do it.
    return guards.some(({ name }) => ['unprotected', 'shortens-retention', 'left-behind'].includes(name))
      ? clusterRows(sides, source, request, rowsOf)
      : [NO_DATA, NO_DATA];
  };
  const changes: CoverageChange[] = [];
  const deletions: DeletedObject[] = [];
  const warnings: Diagnostic[] = [];
  for (const sides of all) {
    const [base, head] = await rowsOfSides(sides);
    const { merge, target } = sides;
    // A cluster's ConfigMaps are not read, and those of only one side would look like a change.
    const [old, fresh] = (sides.inputs[0].source.kind !== 'cluster' && sides.targets) || [];
    warnings.push(
      ...postgresFileWarnings(
        { ...base, manifests: old?.manifests },
        { ...head, manifests: fresh?.manifests },
      ),
    );
    const deleted = deletedObjects({
      outcomes: outcomesOf(sides, all, head),
      rows: base.rows.filter(({ isFollowed }) => !isFollowed),
      isSchedule: (key) => sides.head.reconciliation.entries.has(keyId(key)),
      placeOf: (object) => merge?.placeOf(object),
    });
    const changed = schedules.filter((one) => one.target === target);
    deletions.push(
      ...[...deleted, ...shortenedRetention(base, head, changed)].map((one) => ({ ...one, target })),
    );
    for (const one of coverageChanges(base, head))
      if (one.change !== 'new' || sides.base.complete) changes.push({ ...one, target: sides.target });
  }
  return { coverage: changes, deletions, warnings };
}
