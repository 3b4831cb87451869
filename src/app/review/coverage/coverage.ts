/** The use case of `coverage`: which data has a backup. */

import {
  fromCollected,
  kindsNeededForCoverage,
  listCoverageObjects,
  listRuns,
  observeManifests,
  unreadableDataErrors,
  unreadableRecordNotes,
} from '#app/health/next-run/coverage-objects.ts';
import { declaredNextRuns, mergeProblems } from '#app/health/next-run/declared-next-runs.ts';
import { schedulerOf } from '#app/health/next-run/read-scheduler.ts';
import { checkReferences } from '#app/health/next-run/reference-check.ts';
import { type HealthReadResult, readHealth } from '#app/health/status/read-health.ts';
import { readSettings } from '#app/session/config/settings.ts';
import { withStoredHistory } from '#app/session/history/command-history.ts';
import { listTypes } from '#app/session/load/list.ts';
import type { RepositorySource } from '#app/session/load/manifest-source.ts';
import { renderRepositories, toSource } from '#app/session/load/repository.ts';
import { buildErrors, distinctDiagnostics } from '#app/session/load/repository-diagnostics.ts';
import { isSelected, type Selection } from '#app/session/load/select.ts';
import { resolveNow, type Session, type StoreRef, withSession } from '#app/session/load/session.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import type { Ports } from '#app/session/ports.ts';
import { distinctNotices, invalidOptions, type UseCaseResult } from '#app/session/result.ts';
import { scheduleOnlyTickOptions } from '#app/tick/select/find-schedule.ts';
import { type Evaluation, evaluate, type Tick } from '#app/tick/tick.ts';
import { OPERATOR_KINDS } from '#backups/database/operators/index.ts';
import { type AnyEntry, decidedEntries } from '#core/forecast/entries.ts';
import { dataTypesOf } from '#core/kind/backup-rules.ts';
import { keyFindings } from '#core/kind/key-findings.ts';
import { knownTypes } from '#core/kind/types-of.ts';
import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { type Observed, objectsOf } from '#core/model/observed.ts';
import { toUnresolved, type UnresolvedInput } from '#core/model/unresolved.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { DEPLOYMENT } from '#core/object/resource.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';
import type { Instant } from '#core/time/instant.ts';
import type { StartProblems } from '#health/next-run/next-run.ts';
import { CRON_JOB } from '#review/coverage/annotations.ts';
import { assessCoverage, schedulesOfData } from '#review/coverage/assess.ts';
import type { CoverageReport } from '#review/coverage/coverage.ts';
import { toCoverageDocument } from '#review/coverage/coverage-document.ts';
import type { CoverageDocument } from '#review/coverage/coverage-schema.ts';
import { WORKLOAD_TYPES } from '#review/coverage/inventory.ts';
import { whyUnread } from '#review/coverage/links.ts';
import { type GapMeter, longestGapFinder } from '#review/coverage/longest-gap.ts';
import { unevaluatedIn } from '#review/repository/unrendered/unevaluated.ts';
import type { RenderedObject } from '#review/repository/walk/rendered-object.ts';
import { namespacesToAssess, widenToNamedJobs } from './one-namespace.ts';
import { timetable } from './suggest/plans.ts';
import { readSuggestions, type TargetFacts } from './suggest/read.ts';

export type CoverageOptions = CommonOptions &
  Optional<{
    /** Adds a Plan for each database and claim that has no backup, or the reason why there is none. */
    suggest: boolean;
  }>;

export interface CoverageResult extends UseCaseResult<CoverageDocument>, CoverageReport {}

/** The objects of a rendered cluster or overlay, which are used instead of listing a store. */
interface Rendered extends TargetFacts {
  readonly objects: readonly SourcedObject[];
  readonly unresolved: readonly UnresolvedInput[];
  readonly gapOf: GapMeter;
}

function toResult(report: CoverageReport, diagnostics: readonly Diagnostic[]): CoverageResult {
  const failedReads = diagnostics.some(isError);
  const whole = { ...report, complete: report.complete && !failedReads && report.unresolved.length === 0 };
  const failure = report.rows.length === 0 ? 'failed' : 'partial';
  return {
    ...whole,
    status: failedReads ? failure : 'complete',
    failedReads,
    diagnostics,
    document: () => toCoverageDocument(whole),
  };
}

/** A K8up Schedule also runs checks and prunes, whose successes are not backups. */
function withBackupTriggers(entry: AnyEntry): AnyEntry {
  const wanted = entry.kind.backups?.trigger;
  if (entry.decision !== undefined || wanted === undefined) return entry;
  return { ...entry, triggers: entry.triggers.filter(({ name }) => name === wanted) };
}

async function backupHealth(evaluation: Evaluation): Promise<HealthReadResult> {
  const { tick, changeSet } = evaluation;
  const entries = new Map(
    [...tick.reconciliation.entries].map(([id, entry]) => [id, withBackupTriggers(entry)]),
  );
  const read = (session: Session): Promise<HealthReadResult> =>
    readHealth(session, { ...tick, reconciliation: { ...tick.reconciliation, entries } }, changeSet);
  const health = await read(evaluation);
  // Only the run history shows that a backup has succeeded despite a doubt.
  const hasDoubts = health.rows.some(({ reason }) => reason === 'NextRunUncertain');
  return hasDoubts ? read(await withStoredHistory(evaluation)) : health;
}

function annotationWarnings(
  observed: Observed,
  { selection, forecastKinds }: Session,
): readonly Diagnostic[] {
  return dataTypesOf(forecastKinds)
    .flatMap((type) => objectsOf(observed, type))
    .filter(({ object }) => isSelected(object, selection))
    .flatMap((source) => keyFindings(source.object).map((finding) => diagnosticOf(source, finding)));
}

function unrenderedFiles({
  input: { texts = [], objects },
  ...session
}: Session): readonly UnresolvedInput[] {
  return unevaluatedIn({ texts, objects }, knownTypes(session));
}

async function declaredProblems(session: Session, tick: Tick, rendered?: Rendered): Promise<StartProblems> {
  const { input, now, ports, installation } = session;
  const references = checkReferences(input, session);
  const ofRuns = await declaredNextRuns(decidedEntries(tick.reconciliation), {
    ...tick,
    now,
    references,
    drivers: ports.drivers,
    scheduler: schedulerOf(installation),
    objects: rendered?.objects ?? input.objects,
  });
  return mergeProblems(ofRuns, references.podProblems());
}

/** The coverage and the evaluation share these lists, and health needs the times of their edits. */
function listLiveSchedules(session: Session): Promise<Observed> {
  const types = session.origin === 'cluster' ? session.kinds.map(({ resource }) => resource) : [];
  return listTypes(session, types, () => ({ records: 'edits' }));
}

function onlySchedules(ids: ReadonlySet<string>): Selection {
  return { isIgnored: (schedule) => !ids.has(keyId(keyOf(schedule))) };
}

async function assessSession(
  session: Session,
  options: CoverageOptions,
  rendered?: Rendered,
  namespaces = namespacesToAssess(session),
): Promise<CoverageResult> {
  const { ports, store, now, forecastKinds: forecasts, selection } = session;
  const isLive = session.origin === 'cluster';
  const kinds = [...ports.kinds, ...forecasts];
  const known = await listLiveSchedules(session);
  const more = [CRON_JOB, ...(isLive ? [DEPLOYMENT] : WORKLOAD_TYPES)];
  const listed = rendered ? [] : await listCoverageObjects(store, kinds, known, more);
  const wider = namespaces && widenToNamedJobs(session, kinds, new Map(listed), namespaces);
  if (wider) return assessSession(session, options, rendered, wider);
  const runs = isLive ? await listRuns(store, kinds, new Map(listed)) : new Map();
  const manifests = rendered?.objects ?? session.input.objects;
  const observed = new Map([...observeManifests(manifests, kinds), ...listed, ...runs]);
  const unresolved = rendered?.unresolved ?? unrenderedFiles(session);
  const input = {
    kinds,
    observed,
    unresolved,
    isLive,
    isSelected: (one: KubeObject) => isSelected(one, selection),
  };
  // -n and -l select volumes and databases, whose backups may have other labels or namespaces.
  const evaluation = await evaluate(session, {
    ...scheduleOnlyTickOptions(session),
    reading: 'health',
    forecasts,
    reads: { ...session.reads, known },
    selection: isLive ? onlySchedules(schedulesOfData(input, now)) : {},
  });
  const { tick, changeSet } = evaluation;
  const health = isLive ? await backupHealth(evaluation) : undefined;
  const startProblems = health?.startProblems ?? (await declaredProblems(session, tick, rendered));
  const coverage = assessCoverage(
    {
      ...input,
      entries: tick.reconciliation.entries,
      schedules: changeSet.schedules,
      health: health?.rows,
      startProblems,
      now,
    },
    rendered?.gapOf,
  );
  const complete = (selection.namespaces ?? [undefined]).every((namespace) =>
    dataTypesOf(kinds).every((type) => whyUnread(observed, type, namespace) === undefined),
  );
  const unreadLists = tick.diagnostics.filter(({ code }) => code === 'ForecastUnreadable');
  // For a rendered repository, omit input problems: the rows already show those that affect backups.
  const inputProblems = rendered ? [] : session.input.diagnostics;
  const suggestions = options.suggest
    ? await readSuggestions(session, coverage.rows, input, manifests, rendered)
    : undefined;
  return toResult({ ...coverage, now, isLive, complete, suggestions }, [
    ...inputProblems,
    ...unreadLists,
    ...unreadableDataErrors(observed, kinds),
    ...(health?.diagnostics ?? []),
    ...unreadableRecordNotes(runs),
    ...annotationWarnings(observed, session),
  ]);
}

/** A chart that neither Flux nor Argo CD installs is rendered for the namespace `default`. */
function hasAssumedNamespace({ lacksNamespace, key, parent, document }: RenderedObject): boolean {
  const isOfLoneChart = parent === undefined && /(^|\/)templates\//.test(document.file ?? '');
  return lacksNamespace || (isOfLoneChart && key.namespace === 'default');
}

/** Assesses each cluster or overlay by itself, and lists them together. */
async function assessRepository(
  ports: Ports,
  source: RepositorySource,
  options: CoverageOptions,
): Promise<CoverageResult> {
  const settings = await readSettings(ports, options, 'manifests');
  const collect = [
    ...kindsNeededForCoverage([...ports.kinds, ...settings.forecastKinds]),
    ...(options.suggest ? OPERATOR_KINDS : []),
  ];
  const [repository] = await renderRepositories(ports, source, { ...settings, collect }, options);
  const { targets = [], unreached = [], isOpenEnded = false } = repository ?? {};
  const now: Instant = resolveNow(ports, options);
  const shared = { gapOf: longestGapFinder(now), timetable: timetable() };
  const results: (readonly [string, CoverageResult])[] = [];
  for (const target of targets) {
    const store = { kind: 'directory', manifests: toSource(target, [], true) } as const;
    const call = { ports, ref: store, options: { ...options, now: new Date(now * 1000) } };
    const rendered = {
      objects: target.collected().map(fromCollected),
      unresolved: target.unresolved,
      withoutNamespace: target.manifests.filter(hasAssumedNamespace).map(({ key }) => key),
      ...shared,
    };
    results.push([
      target.name,
      await withSession(call, (session) => assessSession(session, options, rendered)),
    ]);
  }
  const joined = <T>(pick: (result: CoverageResult) => readonly T[]): T[] =>
    results.flatMap(([target, result]) =>
      pick(result).map((one) => (targets.length > 1 ? { ...one, target } : one)),
    );
  const report = {
    rows: joined(({ rows }) => rows),
    missingSources: joined(({ missingSources }) => missingSources),
    unresolved: [
      ...joined(({ unresolved }) => unresolved),
      ...(isOpenEnded ? unreached.map(toUnresolved) : []),
    ],
    suggestions: options.suggest ? joined(({ suggestions = [] }) => suggestions) : undefined,
    complete: results.every(([, { complete }]) => complete),
  };
  const notes = report.unresolved.map(
    ({ file, line, message }): Diagnostic => ({
      code: 'Unresolved',
      severity: 'note',
      place: { file, line, column: 1 },
      what: message,
    }),
  );
  const result = toResult(
    { ...report, now, isLive: false },
    distinctDiagnostics([
      ...targets.flatMap(({ unresolved }) => buildErrors(unresolved)),
      ...results.flatMap(([, { diagnostics }]) => diagnostics),
      ...(options.verbose ? notes : []),
    ]),
  );
  return {
    ...result,
    notices: distinctNotices([
      ...results.map(([, one]) => one).filter(({ rows }) => rows.length > 0),
      result,
    ]),
  };
}

/** Lists the claims, claim templates and databases with their backups, worst first. */
export async function coverage(
  ports: Ports,
  store: StoreRef,
  options: CoverageOptions,
): Promise<CoverageResult> {
  if (store.kind === 'capture')
    throw invalidOptions('a capture does not include all data: use manifests or a cluster');
  if (store.kind === 'directory' && store.manifests.kind === 'repository')
    return assessRepository(ports, store.manifests, options);
  return withSession({ ports, ref: store, options }, (session) => assessSession(session, options));
}
