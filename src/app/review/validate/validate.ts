/** The use case of `validate`. */

import { fromCollected, kindsNeededForCoverage } from '#app/health/next-run/coverage-objects.ts';
import {
  declaredNextRuns,
  mergeProblems,
  withStartDiagnostics,
} from '#app/health/next-run/declared-next-runs.ts';
import { schedulerOf } from '#app/health/next-run/read-scheduler.ts';
import { checkReferences } from '#app/health/next-run/reference-check.ts';
import { readSettings } from '#app/session/config/settings.ts';
import { templateErrors } from '#app/session/config/templated-body.ts';
import { withObsoleteAsErrors } from '#app/session/config/unknown-kind.ts';
import { exportFindings } from '#app/session/load/export-findings.ts';
import { sourceNotices } from '#app/session/load/installed-settings.ts';
import type { ManifestSource, RepositorySource } from '#app/session/load/manifest-source.ts';
import { readPolicies } from '#app/session/load/read-policies.ts';
import { foundIn } from '#app/session/load/releases.ts';
import { loadRepository, toSource } from '#app/session/load/repository.ts';
import { distinctDiagnostics } from '#app/session/load/repository-diagnostics.ts';
import { loadCall } from '#app/session/load/session.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import type { Ports } from '#app/session/ports.ts';
import { diagnosticError, distinctNotices, type UseCaseResult } from '#app/session/result.ts';
import { toDiagnosticDocument } from '#core/change/diagnostic-document.ts';
import type { DiagnosticDocument } from '#core/change/schema-parts.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import { knownTypes, scheduleKinds, typesOf } from '#core/kind/types-of.ts';
import {
  compareDiagnostics,
  type Diagnostic,
  type DiagnosticCode,
  diagnosticsByObject,
  isError,
  type Severity,
} from '#core/model/diagnostic.ts';
import { observedOf } from '#core/model/referents.ts';
import type { Unresolved } from '#core/model/unresolved.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { compareText, keyId, keyOf } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { isOfType, type ResourceType } from '#core/object/resource.ts';
import type { UnevaluatedRule } from '#kubernetes/admission/tally.ts';
import { admissionCheck } from './admission-findings.ts';
import { mergeNotesByCode, riskySettingNotes } from './advice.ts';
import { backupReferenceWarnings } from './backup-references.ts';
import {
  buildCheckContext,
  type CheckContext,
  checkObject,
  forecastEntryOf,
  kindOf,
} from './check-object.ts';
import { groupDeadlineWarnings } from './group-deadlines.ts';
import { renderedFindings, serverChecks } from './rendered-findings.ts';
import { successGapWarnings } from './success-gaps.ts';

export type ValidateOptions = CommonOptions &
  Optional<{
    /** Paths of additional admission policies and CRDs. */
    policies: readonly string[];
    /** Whether an unknown field is an error (`strict`) or a warning. */
    validate: 'strict' | 'warn';
  }>;

/** Counts the objects of an unknown kind. */
interface OtherKind {
  readonly apiVersion: string;
  readonly kind: string;
  readonly count: number;
}

interface Checked {
  readonly objects: number;
  readonly schedules: number;
  readonly others: readonly OtherKind[];
  readonly unresolved?: readonly Unresolved[];
  /** CRD rules and admission policies. */
  readonly rules: { readonly evaluated: number; readonly notEvaluated: readonly UnevaluatedRule[] };
  readonly diagnostics: readonly Diagnostic[];
}

function otherKinds(sources: readonly SourcedObject[], types: readonly ResourceType[]): readonly OtherKind[] {
  const counts = new Map<string, OtherKind>();
  for (const { object } of sources) {
    const { apiVersion, kind } = object;
    if (types.some((type) => isOfType(object, type))) continue;
    const id = `${apiVersion} ${kind}`;
    counts.set(id, { apiVersion, kind, count: (counts.get(id)?.count ?? 0) + 1 });
  }
  return [...counts].sort(([a], [b]) => compareText(a, b)).map(([, other]) => other);
}

export interface ValidateDocument extends Omit<Checked, 'diagnostics'> {
  readonly formatVersion: 1;
  readonly counts: Readonly<Record<`${Severity}s`, number>>;
  readonly diagnostics: readonly DiagnosticDocument[];
}

function resultOf({ diagnostics, ...checked }: Checked) {
  const count = (severity: Severity): number => diagnostics.filter((one) => one.severity === severity).length;
  const document: ValidateDocument = {
    formatVersion: 1,
    ...checked,
    counts: { errors: count('error'), warnings: count('warning'), notes: count('note') },
    diagnostics: diagnostics.map(toDiagnosticDocument),
  };
  return {
    status: count('error') > 0 ? 'partial' : 'complete',
    diagnostics,
    document: () => document,
  } as const;
}

export interface ValidateResult extends UseCaseResult<ValidateDocument> {
  readonly objects: readonly SourcedObject[];
  readonly configWarnings: readonly Diagnostic[];
}

function shownAdvice(notes: readonly Diagnostic[], { verbose }: ValidateOptions): readonly Diagnostic[] {
  return verbose ? notes : mergeNotesByCode(notes.toSorted(compareDiagnostics));
}

/** Checks each cluster or overlay by itself. */
async function validateRepository(
  ports: Ports,
  source: RepositorySource,
  options: ValidateOptions,
): Promise<ValidateResult> {
  const settings = await readSettings(ports, options, 'manifests');
  const kinds = scheduleKinds(settings);
  const collect = kindsNeededForCoverage(kinds);
  const repository = await loadRepository(ports, source, { ...settings, collect }, options);
  const results: ValidateResult[] = [];
  const advice: Diagnostic[] = [];
  const checks = await serverChecks(options.validate);
  const deferAdvice = (notes: readonly Diagnostic[]): [] => {
    advice.push(...notes);
    return [];
  };
  for (const target of repository.targets) {
    const rendered = toSource(target, results.length === 0 ? repository.diagnostics : [], true);
    const collected = target.collected().map(fromCollected);
    results.push(await validateManifests(ports, rendered, options, deferAdvice, collected));
  }
  const documents = results.map((result) => result.document());
  const objects = results.flatMap((result) => result.objects);
  const diagnostics = distinctDiagnostics([
    ...results.flatMap((result) => result.diagnostics),
    ...repository.targets.flatMap((target) => renderedFindings(target, checks)),
    ...exportFindings(repository.exports),
    ...shownAdvice(advice, options),
  ]).sort(compareDiagnostics);
  const notEvaluated = documents.flatMap(({ rules }) => rules.notEvaluated);
  const result = resultOf({
    objects: objects.length,
    schedules: documents.reduce((sum, { schedules }) => sum + schedules, 0),
    others: otherKinds(objects, knownTypes(settings)),
    rules: {
      evaluated: Math.max(...documents.map(({ rules }) => rules.evaluated)),
      notEvaluated: distinctBy(notEvaluated, (rule) => JSON.stringify(rule)),
    },
    unresolved: repository.unresolved,
    diagnostics,
  });
  return { ...result, objects, notices: distinctNotices(results), configWarnings: settings.configWarnings };
}

/** A tick only warns, so that nothing stops. */
function withUnitRequired(one: Diagnostic): Diagnostic {
  return one.code === 'MissingUnit' ? { ...one, severity: 'error' } : one;
}

const SKIPPED_INPUT: ReadonlySet<DiagnosticCode> = new Set(['FileSkipped', 'FoldersPassed', 'Unresolved']);

/** Keeps `--strict` from passing input of which nothing was read. Empty input still passes. */
function withSkippedInputAsWarnings(result: ValidateResult): ValidateResult {
  if (result.objects.length > 0 || result.status === 'partial') return result;
  const { formatVersion: _version, counts: _counts, ...checked } = result.document();
  const diagnostics = result.diagnostics.map(
    (one): Diagnostic =>
      one.severity === 'note' && SKIPPED_INPUT.has(one.code) ? { ...one, severity: 'warning' } : one,
  );
  return { ...result, ...resultOf({ ...checked, diagnostics: diagnostics.sort(compareDiagnostics) }) };
}

/** Checks manifests offline. The status is `partial` if there is an error. */
export async function validate(
  ports: Ports,
  source: ManifestSource,
  options: ValidateOptions,
): Promise<ValidateResult> {
  const result =
    source.kind === 'repository'
      ? await validateRepository(ports, source, options)
      : await validateManifests(ports, source, options, (notes) => shownAdvice(notes, options));
  const errors = result.configWarnings.map(withUnitRequired).filter(isError);
  if (errors.length > 0) throw diagnosticError('InvalidConfig', errors);
  return withSkippedInputAsWarnings(result);
}

/** A variable in a forecast-only schedule is substituted later, unless the repository is already rendered. */
function allowPlaceholder(finding: Diagnostic, source: SourcedObject, context: CheckContext): Diagnostic {
  if (finding.code !== 'TemplateSyntax') return finding;
  const isForecast = forecastEntryOf(source, context)?.findings.some(
    ({ path }) => path.join() === finding.path?.join(),
  );
  return isForecast
    ? { ...finding, severity: 'note', what: `${finding.what}, so it was not checked` }
    : finding;
}

/** @param selectAdvice returns the notes to include in the result */
async function validateManifests(
  ports: Ports,
  source: Exclude<ManifestSource, RepositorySource>,
  options: ValidateOptions,
  selectAdvice: (notes: readonly Diagnostic[]) => readonly Diagnostic[],
  collected: readonly SourcedObject[] = [],
): Promise<ValidateResult> {
  const inputOptions = { ...options, checksOtherKinds: true };
  const ref = { kind: 'directory', manifests: source } as const;
  const loaded = await loadCall({ ports, ref, options: inputOptions });
  const { settings, kinds, forecastKinds, configWarnings, input } = loaded;
  // A declared installation cannot turn off a check.
  const { drivers } = loaded.hasConfig ? loaded : ports;
  const { objects } = input;
  const types = typesOf(kinds, drivers);
  const context = await buildCheckContext({
    registry: ports,
    forecastKinds,
    kinds,
    drivers,
    settings,
    now: loaded.now,
    // A repository keeps the applications that Plans refer to apart from the objects to check.
    observed: new Map([...observedOf(collected), ...observedOf(objects)]),
    objects,
    checked: objects,
    references: checkReferences(input, { kinds, forecastKinds, drivers }),
    fieldValidation: options.validate,
  });
  const findings = objects.flatMap((object) =>
    checkObject(object, context).map((one) =>
      source.kind === 'rendered' ? one : allowPlaceholder(one, object, context),
    ),
  );
  const policies = await readPolicies(options.policies ?? [], ports.cwd);
  const admission = admissionCheck({ objects, given: policies.objects, types });
  const reported = diagnosticsByObject(findings);
  const invalid = new Set(findings.filter(isError).flatMap(({ object }) => (object ? keyId(object) : [])));
  const valid = objects.filter(({ object }) => !invalid.has(keyId(keyOf(object))));
  const schedules = objects.flatMap((object) => {
    const kind = kindOf(object, kinds);
    const opened = kind && openSchedule(kind, object, context);
    return kind && opened?.state === 'open' ? { kind, schedule: opened.schedule } : [];
  });
  const scheduler = schedulerOf(loaded.installation);
  const problems = await declaredNextRuns(schedules, {
    ...context,
    scheduler,
    objects: [...objects, ...collected],
  });
  const diagnostics = [
    ...withObsoleteAsErrors(input.diagnostics),
    ...input.installations.flatMap(({ errors }) => errors),
    ...exportFindings(input.exports),
    ...(await templateErrors(ports, loaded.config)),
    ...policies.diagnostics,
    ...withStartDiagnostics(
      findings.map(withUnitRequired),
      mergeProblems(problems, context.references.podProblems()),
      objects,
    ),
    ...objects.flatMap((object) => admission.check(object, reported)),
    ...admission.unbound,
    ...groupDeadlineWarnings(objects, context),
    ...successGapWarnings(objects, context),
    ...backupReferenceWarnings(context.references),
    ...selectAdvice(valid.flatMap((object) => riskySettingNotes(object, context))),
  ].sort(compareDiagnostics);
  const result = resultOf({
    objects: objects.length,
    schedules: objects.filter(
      (object) => (kindOf(object, kinds) ?? forecastEntryOf(object, context)?.verdict) !== undefined,
    ).length,
    others: otherKinds(objects, knownTypes(context)),
    rules: { evaluated: admission.tally.count(), notEvaluated: admission.tally.openRules() },
    diagnostics,
  });
  const notices =
    loaded.hasConfig || foundIn(loaded.installation).length === 0
      ? []
      : sourceNotices(loaded.installation, 'all', loaded.options.verbose);
  return { ...result, notices, objects, configWarnings };
}
