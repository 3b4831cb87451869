/** The use case of `diff`. */

import { withObsoleteAsErrors } from '#app/session/config/unknown-kind.ts';
import { comparedExportFindings } from '#app/session/load/export-findings.ts';
import { type Input, NO_INPUT, readInput } from '#app/session/load/input.ts';
import { NOT_DECLARED } from '#app/session/load/installation.ts';
import type { ManifestSource } from '#app/session/load/manifest-source.ts';
import { distinctDiagnostics } from '#app/session/load/repository-diagnostics.ts';
import type { Ports } from '#app/session/ports.ts';
import { MinutehandError, type UseCaseResult } from '#app/session/result.ts';
import type { Tick } from '#app/tick/tick.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { knownTypes, scheduleKinds, typesOf } from '#core/kind/types-of.ts';
import { compareDiagnostics, type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { sameValue } from '#core/object/canonical.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { EVENT, isOfType, type ResourceType } from '#core/object/resource.ts';
import { instant } from '#core/time/instant.ts';
import { WEEK } from '#core/time/units.ts';
import { compareSides } from '#review/diff/compare/compare.ts';
import type { DeletedObject } from '#review/diff/compare/data-loss/deleted-objects.ts';
import type { ComparedSide } from '#review/diff/compare/lookup.ts';
import { objectResults } from '#review/diff/compare/object-results.ts';
import { unresolvedChanges } from '#review/diff/compare/unresolved/unresolved-changes.ts';
import type { Diff, StatusBasis, Tripped } from '#review/diff/diff.ts';
import { toDiffDocument } from '#review/diff/documents/diff-document.ts';
import type { Acknowledgement } from '#review/diff/guards/acknowledgement.ts';
import { acceptedFindings, trippedGuards, withIncidentalNotes } from '#review/diff/guards/guard.ts';
import { withoutUntrackedValues } from '#review/diff/untracked-values.ts';
import { changedUnevaluatedInputs, type PlainManifests } from '#review/repository/unrendered/unevaluated.ts';
import type { ParseCache } from '#source/parse-cache.ts';
import { pathsOfSide, withAbsentPaths } from './absent-paths.ts';
import { affectedNamespaces } from './affected-namespaces.ts';
import { backupsOffWarnings } from './backups-off.ts';
import { readCommitTrailers } from './commit-trailers.ts';
import { findCoverageChanges } from './coverage-changes.ts';
import { decideTickForEachSide } from './decide-sides.ts';
import { encryptionWarnings } from './encryption-changes.ts';
import { idOf, withDefaultNamespaces } from './live-state.ts';
import { withNextRuns } from './next-run-changes.ts';
import {
  configurationNotices,
  guardNotices,
  nothingComparedNotices,
  unselectedManifestNotices,
} from './notices.ts';
import { withPlanRenameWarnings } from './renamed-plans.ts';
import { repositorySides, type TargetSides } from './repository-sides.ts';
import { type DiffOptions, type DiffRequest, loadDiffRequest } from './request.ts';
import { cancelledRestoreWarnings, overwrittenData } from './restore-changes.ts';
import { sameMeaning } from './same-meaning.ts';
import { hasFailedReads, revisionOf, type SideInput, type SideSource } from './side.ts';
import { type ConfiguredSide, configureSides } from './side-settings.ts';
import {
  addedOrChangedObjects,
  type ChangedObject,
  trialProblems,
  unevaluatedProblems,
  withRuleViolations,
  withValidation,
} from './validate-changes.ts';

export interface DiffResult extends UseCaseResult<ReturnType<typeof toDiffDocument>> {
  readonly comparison: Diff;
  readonly tripped: readonly Tripped[];
  /** Those of the options and of the commit trailers. */
  readonly acknowledgements: readonly Acknowledgement[];
  readonly base: DiffSide;
  readonly head: DiffSide;
}

interface DiffSide {
  readonly source: SideSource;
  readonly objects: readonly SourcedObject[];
}

interface DecidedTarget extends Pick<TargetSides, 'target' | 'targets' | 'merge'> {
  readonly base: ComparedSide;
  readonly head: ComparedSide;
  readonly inputs: readonly [ConfiguredSide, ConfiguredSide];
  readonly ticks: readonly Tick[];
  readonly policyErrors: readonly Diagnostic[];
  readonly overwrites: readonly DeletedObject[];
}

/** Compares the schedules of two sides. The status is `partial` if a guard trips or a read fails. */
export async function diff(
  ports: Ports,
  baseSource: SideSource,
  headSource: ManifestSource,
  options: DiffOptions,
): Promise<DiffResult> {
  const request = await loadDiffRequest(ports, baseSource, options);
  const { read, now, statuses } = request;
  const { windowSeconds = WEEK } = options;
  const types = typesOf(read.kinds, read.drivers);
  const repository =
    headSource.kind === 'repository' ? await repositorySides(baseSource, headSource, request) : undefined;
  const targets: DecidedTarget[] = [];
  for (const sides of repository?.sides ?? [{ base: baseSource, head: headSource }])
    targets.push(await decideTarget(sides, request));
  const ticks = targets.flatMap((one) => one.ticks);
  const base = { source: baseSource, objects: targets.flatMap(({ inputs }) => inputs[0].input.objects) };
  const head = { source: headSource, objects: targets.flatMap(({ inputs }) => inputs[1].input.objects) };
  const compared = compareSides({
    targets,
    hidesVersionBumps: repository !== undefined,
    lacksInstallation:
      repository !== undefined && targets.every(({ inputs }) => inputs[1].installation === NOT_DECLARED),
    kinds: scheduleKinds(read),
    types: types.filter((type) => type.group !== EVENT.group),
    window: { now, until: instant(now + windowSeconds) },
    basis: statuses ? 'recorded' : basisOf([...base.objects, ...head.objects], ticks, read.kinds),
    sameMeaning,
    unresolved:
      repository?.unresolved ??
      targets.flatMap(({ inputs }) => changedUnresolved(...inputs, knownTypes(read))),
  });
  const data = await findCoverageChanges(targets, compared.schedules, request);
  const backupsOff = targets.flatMap((one) => backupsOffWarnings(one, compared.referents));
  const overwritten = targets.flatMap(({ overwrites, target }) =>
    overwrites.map((one) => ({ ...one, target })),
  );
  const exports = comparedExportFindings(
    repository?.exports.base ?? targets.flatMap(({ inputs }) => inputs[0].input.exports ?? []),
    repository?.exports.head ?? targets.flatMap(({ inputs }) => inputs[1].input.exports ?? []),
  );
  const found = {
    ...compared,
    broken: [...compared.broken, ...exports.caused, ...data.warnings, ...backupsOff],
    totals: { ...compared.totals, invalid: compared.totals.invalid + exports.caused.filter(isError).length },
    schedules: withPlanRenameWarnings(compared.schedules, targets),
    coverage: data.coverage,
    deletions: [...data.deletions, ...overwritten],
    objects: targets.flatMap(({ merge, target }) => objectResults(merge?.outcomes.values() ?? [], target)),
    blocked: targets.flatMap(({ merge }) => merge?.blocked ?? []),
    incidental: targets.flatMap(({ merge }) => merge?.incidental ?? []),
  };
  const isTracked = repository?.isTracked;
  const { comparison, acknowledgements, warnings, ...guarded } = await applyGuards(
    withIncidentalNotes(isTracked ? withoutUntrackedValues(found, isTracked) : found, request.guards),
    baseSource,
    headSource,
    request,
  );
  const problems = targets.map((one) => readProblems(comparison, one.inputs, one.ticks, one.policyErrors));
  const diagnostics = distinctDiagnostics(problems.flatMap((one) => one.diagnostics));
  const failedReads =
    problems.some((one) => one.failedReads) || comparison.broken.some(({ code }) => code === 'InvalidConfig');
  // No acknowledgement makes up for a failed read.
  const tripped = guarded.tripped.map((one) => (failedReads ? { ...one, trailers: [] } : one));
  return {
    status: failedReads || tripped.length > 0 ? 'partial' : 'complete',
    diagnostics: [...read.configWarnings, ...diagnostics, ...exports.earlier, ...warnings],
    notices: [
      ...configurationNotices(targets.map(({ inputs }) => inputs[1])),
      ...(comparison.unresolved.length > 0 ? [] : nothingComparedNotices(request.selection, ticks)),
      ...(baseSource.kind === 'cluster' ? unselectedManifestNotices(request.selection, head.objects) : []),
      ...guardNotices(comparison, request.guards, acknowledgements),
    ],
    comparison,
    tripped,
    acknowledgements,
    base,
    head,
    document: () => toDiffDocument(comparison, tripped),
  };
}

/** Checks the guards. Warnings about trailers join the report if the check fails, because they may be the cause. */
async function applyGuards(
  found: Diff,
  base: SideSource,
  head: SideSource,
  request: DiffRequest,
): Promise<
  Pick<DiffResult, 'comparison' | 'tripped' | 'acknowledgements'> & {
    readonly warnings: readonly Diagnostic[];
  }
> {
  const { guards } = request;
  const trailers = await readCommitTrailers(base, head, request);
  const acknowledgements = [...(request.options.acknowledge ?? []), ...trailers.acknowledgements];
  const tripped = trippedGuards(guards, found, acknowledgements);
  const accepted = acceptedFindings(guards, found, trailers.acknowledgements);
  const isFailed = tripped.length > 0;
  const broken = isFailed ? [...found.broken, ...trailers.problems, ...trailers.gaps] : found.broken;
  const warnings = isFailed ? [] : trailers.problems;
  return { comparison: { ...found, accepted, broken }, tripped, acknowledgements, warnings };
}

/** The API server checks the form of annotations and labels, but not what they mean to Minutehand. */
function isRejection(one: Diagnostic): boolean {
  if (!isError(one) || ['NeverFires', 'UnknownField'].includes(one.code)) return false;
  const [root, field] = one.path ?? [];
  const isAboutKey = root === 'metadata' && (field === 'annotations' || field === 'labels');
  return !isAboutKey || ['InvalidMetadata', 'RuleBroken'].includes(one.code);
}

/** The built-in objects for which validation found an error that the API server raises too. */
function rejectedIds({ diagnostics }: ComparedSide, touched: readonly ChangedObject[]): ReadonlySet<string> {
  const changed = new Set(touched.map(({ source }) => idOf(source)));
  const errors = diagnostics.filter(isRejection);
  return new Set(
    errors
      .flatMap(({ object }) => (object?.group === 'batch' ? keyId(object) : []))
      .filter((id) => changed.has(id)),
  );
}

async function decideTarget(
  sides: Omit<TargetSides, 'head'> & { readonly head: ManifestSource },
  shared: DiffRequest,
): Promise<DecidedTarget> {
  const { merge } = sides;
  const manifests = await readSides(sides.base, sides.head, shared);
  const affected = affectedNamespaces(manifests, shared);
  const live = await shared.readLive(affected);
  const inputs = configureSides(...manifests, shared, live?.installation);
  const { request } = inputs[1];
  const [decidedBase, decidedHead, ticks] = await decideTickForEachSide(...inputs, live?.observed, affected);
  // The rules for updates do not apply to an object that is deleted first.
  const touched = addedOrChangedObjects(decidedBase, decidedHead, request).map((one) =>
    merge?.outcomes.get(idOf(one.source))?.deletion?.isCertain ? { ...one, old: undefined } : one,
  );
  const checked = await withValidation([decidedBase, decidedHead], ticks, inputs, touched, request);
  const [base, head, policyErrors] = await withRuleViolations(...checked, touched, request);
  const rejected = rejectedIds(head, touched);
  const corrected = merge && rejected.size > 0 && { merge: merge.rejecting(rejected) };
  const more =
    merge && sides.targets ? await unevaluatedProblems(sides.targets, head, ticks[1], request) : [];
  const tried = await trialProblems(sides.trials ?? [], head, ticks[1], request);
  const restores = { base, head, merge, live: live?.observed };
  const overwrites = overwrittenData(restores, ticks[1].observed, request.selection);
  const warnings = [...encryptionWarnings(base, head, ticks), ...cancelledRestoreWarnings(restores)];
  const diagnostics = [...head.diagnostics, ...more, ...tried, ...warnings, ...(sides.problems ?? [])];
  const [before, after] = await withNextRuns(
    [base, { ...head, diagnostics }],
    inputs,
    ticks,
    sides.targets,
    affected,
  );
  return { ...sides, ...corrected, base: before, head: after, inputs, ticks, policyErrors, overwrites };
}

async function readSides(
  baseSource: SideSource,
  headSource: ManifestSource,
  { ports, read, state, options }: DiffRequest,
): Promise<readonly [SideInput, SideInput]> {
  const cache: ParseCache = new Map();
  const readSide = async (source: SideSource, mayBeAbsent: boolean): Promise<SideInput> => {
    if (source.kind === 'cluster') return { source, input: NO_INPUT };
    const input = await readInput(ports, source, read, {
      ...options,
      state,
      mayBeAbsent,
      keepsTexts: true,
      cache,
      checksOtherKinds: true,
    });
    const diagnostics = withObsoleteAsErrors(input.diagnostics);
    return { source, input: withDefaultNamespaces({ ...input, diagnostics }, knownTypes(read)) };
  };
  // The change may have deleted a path that the base revision has.
  const samePaths =
    revisionOf(baseSource) !== undefined && sameValue(pathsOfSide(baseSource), pathsOfSide(headSource));
  const [base, head] = withAbsentPaths(
    await readSide(baseSource, false),
    await readSide(headSource, samePaths),
  );
  const unread = [base, head].filter((side) => isUnread(side, side === base ? head : base));
  if (unread.length === 0) return [base, head];
  throw new UnreadableSidesError(unread);
}

export class UnreadableSidesError extends MinutehandError {
  readonly sources: readonly SideSource[];

  constructor(sides: readonly SideInput[]) {
    super('InvalidInput', undefined, distinct(sides.flatMap(({ input }) => input.diagnostics)));
    this.sources = sides.map(({ source }) => source);
  }
}

/** Whether the manifests themselves include statuses or runs. */
function basisOf(
  sources: readonly SourcedObject[],
  decided: readonly Tick[],
  kinds: readonly ScheduleKind[],
): StatusBasis {
  const hasStatus = ({ object }: SourcedObject): boolean =>
    Object.keys(object.status ?? {}).length > 0 && kinds.some(({ resource }) => isOfType(object, resource));
  const hasRuns = ({ reconciliation }: Tick): boolean =>
    decidedEntries(reconciliation).some(({ runs }) => runs.length > 0);
  return sources.some(hasStatus) || decided.some(hasRuns) ? 'declared' : 'assumed';
}

function changedUnresolved(
  base: SideInput,
  head: SideInput,
  types: readonly ResourceType[],
): Diff['unresolved'] {
  const plain = ({ input: { texts = [], objects } }: SideInput): PlainManifests => ({ texts, objects });
  const [before, after] = changedUnevaluatedInputs(plain(base), plain(head), types);
  return unresolvedChanges(base.source.kind === 'cluster' ? undefined : before, after);
}

/** Comparing with a completely unreadable side would show every object as added or removed. */
function isUnread(side: SideInput, other: SideInput): boolean {
  return side.source.kind !== 'rendered' && hasFailedReads(side, other) && side.input.objects.length === 0;
}

function distinct(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return distinctBy(diagnostics, (one) => `${one.code} ${one.what}`);
}

/** Collects the read errors of both sides, without duplicates. */
function readProblems(
  comparison: Diff,
  inputs: readonly [SideInput, SideInput],
  decided: readonly Tick[],
  policyErrors: readonly Diagnostic[],
): Pick<Input, 'diagnostics' | 'failedReads'> {
  const [base, head] = inputs;
  // `validate` reports the warnings that a repository had before the change.
  const old = new Set(base.source.kind === 'rendered' ? base.input.diagnostics.map(({ what }) => what) : []);
  // The head repeats a build error that remains, and one that the change repairs is listed as unresolved.
  const reported = base.source.kind === 'rendered' ? [head] : inputs;
  const loose = [
    ...policyErrors,
    ...reported.flatMap(({ input }) => input.diagnostics).filter((one) => isError(one) || !old.has(one.what)),
    ...decided.flatMap(({ diagnostics, reconciliation }) => [
      ...diagnostics,
      ...reconciliation.changeSet.diagnostics,
    ]),
  ].filter(({ object, severity }) => object === undefined && severity !== 'note');
  const skipped = head.input.diagnostics.filter(({ code }) => code === 'FileSkipped');
  // Without recorded statuses, a list is only unreadable because of a manifest.
  const needsLists = comparison.basis === 'recorded' || comparison.schedules.length > 0;
  const failedReads =
    policyErrors.some(isError) ||
    (base.source.kind !== 'rendered' && hasFailedReads(base, head)) ||
    hasFailedReads(head, base) ||
    (needsLists && decided.some((tick) => tick.failedReads));
  return {
    diagnostics: [...distinct(loose), ...skipped].toSorted(compareDiagnostics),
    failedReads,
  };
}
