/** The part of `diff` that validates the changed objects. */

import { checkReferences, type ReferenceCheck } from '#app/health/next-run/reference-check.ts';
import { buildCheckContext, checkObject, checkUpdate } from '#app/review/validate/check-object.ts';
import { groupDeadlineWarnings } from '#app/review/validate/group-deadlines.ts';
import { misspelledKindDiagnostic } from '#app/session/config/unknown-kind.ts';
import { readPolicies } from '#app/session/load/read-policies.ts';
import { isSelected } from '#app/session/load/select.ts';
import type { Tick } from '#app/tick/tick.ts';
import { predecessorsOf } from '#core/after/links.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { Driver } from '#core/kind/driver.ts';
import { knownTypes, typesOf } from '#core/kind/types-of.ts';
import {
  type Diagnostic,
  type DiagnosticCode,
  diagnosticsByObject,
  isError,
} from '#core/model/diagnostic.ts';
import { referentsOf } from '#core/model/referents.ts';
import { leavesOf, PLACEHOLDER_PREFIX, UNCERTAIN_TEXT } from '#core/model/unresolved.ts';
import { sameValue } from '#core/object/canonical.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { groupIdOf } from '#core/object/group.ts';
import { keyId } from '#core/object/key.ts';
import type { FieldPath, Json, JsonObject, SourcedObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { valueAt } from '#core/object/value-at.ts';
import { type ComparedSide, problemsNotIn } from '#review/diff/compare/lookup.ts';
import type { Trial } from '#review/repository/trials/trial.ts';
import { idOf } from './live-state.ts';
import type { TargetPair } from './merge-target.ts';
import type { DiffRequest } from './request.ts';
import type { ConfiguredSide } from './side-settings.ts';

/** An added or changed object, with its previous version. */
export interface ChangedObject {
  readonly source: SourcedObject;
  readonly old: SourcedObject | undefined;
}

function isSame({ object: a }: SourcedObject, { object: b }: SourcedObject): boolean {
  const { status: _status, metadata: metaA, ...restA } = a;
  const { status: _other, metadata: metaB, ...restB } = b;
  const declared = ({ labels, annotations, ownerReferences, finalizers }: typeof metaA): Json =>
    ({
      labels: labels ?? {},
      annotations: annotations ?? {},
      ownerReferences: ownerReferences ?? [],
      finalizers: finalizers ?? [],
    }) as unknown as Json;
  return sameValue(restA, restB) && sameValue(declared(metaA), declared(metaB));
}

/** The label selector applies to orders only. Namespaces apply to all namespaced objects. */
function isInScope({ object }: SourcedObject, { selection, ports }: DiffRequest): boolean {
  const { namespace } = object.metadata;
  const isOrder = ports.drivers.flatMap(({ orders }) => orders).some((type) => isOfType(object, type));
  const { namespaces, selector } = selection;
  return isSelected(object, {
    namespaces: namespace === undefined ? undefined : namespaces,
    selector: isOrder ? selector : undefined,
  });
}

/** The selected objects that the head adds or changes. */
export function addedOrChangedObjects(
  base: Pick<ComparedSide, 'sources'>,
  head: Pick<ComparedSide, 'sources'>,
  request: DiffRequest,
): readonly ChangedObject[] {
  const before = new Map(base.sources.map((source) => [idOf(source), source]));
  return head.sources.flatMap((source) => {
    const old = before.get(idOf(source));
    const isLeft = (old !== undefined && isSame(source, old)) || !isInScope(source, request);
    return isLeft ? [] : [{ source, old }];
  });
}

function identity({ code, object, path = [], what }: Diagnostic): string {
  return [code, object === undefined ? '' : keyId(object), path.join('.'), what].join('\n');
}

/** Validation findings replace the tick's, because a tick is lenient about objects that are already stored. */
function mergeFindings(
  reported: readonly Diagnostic[],
  found: readonly Diagnostic[],
  checked: readonly SourcedObject[],
): readonly Diagnostic[] {
  const ids = new Set(checked.map(idOf));
  const known = new Set(found.map(identity));
  const isDuplicate = (one: Diagnostic): boolean =>
    known.has(identity(one)) ||
    (one.code === 'InvalidMetadata' && one.object !== undefined && ids.has(keyId(one.object)));
  return [...reported.filter((one) => !isDuplicate(one)), ...found];
}

/** Validation applies even if another controller executes the objects. */
function enabledDrivers({ read, ports }: Pick<DiffRequest, 'read' | 'ports'>): readonly Driver[] {
  return ports.drivers.filter(({ id }) => read.config.modes[id] !== 'off');
}

/** Finds updates that the API would reject. */
function updateErrors(touched: readonly ChangedObject[], request: DiffRequest): readonly Diagnostic[] {
  const drivers = enabledDrivers(request);
  return touched.flatMap(({ source, old }) =>
    old === undefined ? [] : checkUpdate(old, source, { drivers }),
  );
}

/** The declared objects, and the schedules of the changed objects' namespaces that only the cluster has. */
function neighbours(
  touched: readonly ChangedObject[],
  { sources, reconciliation }: ComparedSide,
): readonly SourcedObject[] {
  const namespaces = new Set(touched.map(({ source }) => source.object.metadata.namespace));
  const live = decidedEntries(reconciliation).map(({ schedule: { object } }) => ({ object }));
  const all = [...sources, ...live].filter(({ object }) => namespaces.has(object.metadata.namespace));
  return distinctBy(all, idOf);
}

/** A change to one member can endanger the deadline of another, so this checks the whole group. */
function groupWarnings(
  touched: readonly ChangedObject[],
  near: readonly SourcedObject[],
  tick: Tick,
  { now }: DiffRequest,
): readonly Diagnostic[] {
  const groups = new Set(touched.flatMap(({ source }) => groupIdOf(source.object) ?? []));
  if (groups.size === 0) return [];
  const members = near.filter(({ object }) => groups.has(groupIdOf(object) ?? ''));
  const context = { kinds: tick.kinds, settings: tick.settings, referents: referentsOf(tick.observed), now };
  return groupDeadlineWarnings(members, context);
}

async function validateSide(
  checked: readonly SourcedObject[],
  side: ComparedSide,
  { observed, listed, settings, kinds }: Tick,
  { ports, read, now, options }: DiffRequest,
  references: ReferenceCheck = checkReferences({ objects: side.sources }, read),
): Promise<ComparedSide> {
  if (checked.length === 0) return side;
  const context = await buildCheckContext({
    settings,
    kinds,
    drivers: enabledDrivers({ read, ports }),
    registry: ports,
    forecastKinds: read.forecastKinds,
    now,
    observed,
    listed,
    objects: side.sources,
    checked,
    references,
    fieldValidation: options.validate,
  });
  const found = checked.flatMap((source) => checkObject(source, context));
  return { ...side, diagnostics: mergeFindings(side.diagnostics, found, checked) };
}

/** The unchanged followers of changed schedules. A predecessor's new time can put it after them, or near their deadline. */
function unchangedFollowers(
  near: readonly SourcedObject[],
  tick: Tick,
  touched: readonly ChangedObject[],
): ReadonlySet<string> {
  const changed = new Set(touched.map(({ source }) => idOf(source)));
  const followsChange = ({ object }: SourcedObject): boolean =>
    predecessorsOf([object], tick).some((predecessor) => changed.has(idOf(predecessor)));
  const ids = near.filter(followsChange).map(idOf);
  return new Set(ids.filter((id) => !changed.has(id)));
}

/** Adds the findings of `validate` for the changed objects and their followers to both sides. */
export async function withValidation(
  [base, head]: readonly [ComparedSide, ComparedSide],
  [before, after]: readonly [Tick, Tick],
  [baseInput, headInput]: readonly [ConfiguredSide, ConfiguredSide],
  touched: readonly ChangedObject[],
  request: DiffRequest,
): Promise<readonly [ComparedSide, ComparedSide]> {
  const [nearBase, nearHead] = [neighbours(touched, base), neighbours(touched, head)];
  const followers = unchangedFollowers(nearHead, after, touched);
  const isFollower = (source: SourcedObject): boolean =>
    followers.has(idOf(source)) && isInScope(source, request);
  const olds = [...touched.flatMap(({ old }) => old ?? []), ...nearBase.filter(isFollower)];
  const fresh = [...touched.map(({ source }) => source), ...nearHead.filter(isFollower)];
  const validated = await validateSide(fresh, head, after, request, headInput.references);
  const diagnostics = [
    ...validated.diagnostics,
    ...updateErrors(touched, request),
    ...groupWarnings(touched, nearHead, after, request),
  ];
  const former = await validateSide(olds, base, before, request, baseInput.references);
  const known = [...former.diagnostics, ...groupWarnings(touched, nearBase, before, request)];
  return [
    { ...former, diagnostics: known },
    { ...validated, diagnostics },
  ];
}

/** The findings that do not depend on other objects or on the name. */
const OWN_CODES: readonly DiagnosticCode[] = [
  'InvalidSchedule',
  'UnknownTimeZone',
  'NeverFires',
  'SecondsFieldFirst',
  'EveryMinute',
  'StepTooLarge',
  'HiddenEntry',
  'InvalidField',
  'UnknownField',
  'BrokenCommand',
  'DuplicateVariable',
];

/** An impossible date is left out, because it is a common default for a schedule that is off or started by hand. */
const TRIAL_CODES: readonly DiagnosticCode[] = [
  ...OWN_CODES.filter((code) => code !== 'NeverFires'),
  'InvalidMetadata',
  'NameTooLong',
];

/** Validates the known values of the changed schedules that cannot be compared. Returns the new problems. */
export async function unevaluatedProblems(
  [{ unevaluated: olds = [] }, { unevaluated: all = [] }]: TargetPair,
  head: ComparedSide,
  tick: Tick,
  request: DiffRequest,
): Promise<readonly Diagnostic[]> {
  const changed = addedOrChangedObjects({ sources: olds }, { sources: all }, request);
  const check = async (sources: readonly SourcedObject[]): Promise<readonly Diagnostic[]> => {
    const { diagnostics } = await validateSide(sources, { ...head, diagnostics: [] }, tick, request);
    return diagnostics.filter(
      ({ code, what }) => OWN_CODES.includes(code) && !what.includes(PLACEHOLDER_PREFIX),
    );
  };
  return problemsNotIn(
    await check(changed.map(({ source }) => source)),
    await check(changed.flatMap(({ old }) => old ?? [])),
  );
}

/** Whether the finding may come from a value that only the installer of the object supplies. */
function lacksValue({ path = [], what, severity }: Diagnostic, { object }: SourcedObject): boolean {
  if (what.includes(PLACEHOLDER_PREFIX)) return true;
  const value = valueAt(object as unknown as Json, path);
  const isEmpty = leavesOf(value ?? {}).every((leaf) => leaf.value === null || leaf.value === '');
  if (isEmpty && value !== undefined) return true;
  if (path.length > 0 && value === undefined) return isNull(object as unknown as Json, path);
  return severity === 'error' && typeof value === 'string' && UNCERTAIN_TEXT.test(value);
}

/** Whether the field, or one that contains it, is written without a value. */
function isNull(value: Json | undefined, [step, ...rest]: FieldPath): boolean {
  if (value === null) return true;
  return step !== undefined && typeof value === 'object' && isNull((value as JsonObject)[step], rest);
}

/** Validates the schedules of trials by themselves. Returns the problems that their old versions do not have. */
export async function trialProblems(
  trials: readonly Trial[],
  head: ComparedSide,
  tick: Tick,
  request: DiffRequest,
): Promise<readonly Diagnostic[]> {
  const types = knownTypes(request.read);
  const check = async (sources: readonly SourcedObject[]): Promise<readonly Diagnostic[]> => {
    const found: Diagnostic[] = [];
    for (const source of sources.filter((one) => isInScope(one, request))) {
      const wrongType = misspelledKindDiagnostic(source, types);
      if (wrongType?.severity === 'error' && !lacksValue(wrongType, source)) found.push(wrongType);
      const { diagnostics } = await validateSide([source], { ...head, diagnostics: [] }, tick, request);
      found.push(...diagnostics.filter((one) => TRIAL_CODES.includes(one.code) && !lacksValue(one, source)));
    }
    return found;
  };
  const problems: Diagnostic[] = [];
  for (const { before, after, isUnedited } of trials) {
    const found = problemsNotIn(await check(after), await check(before));
    problems.push(...found.filter((one) => isError(one) || !isUnedited));
  }
  return distinctBy(problems, identity);
}

/** Adds CRD rule and admission policy violations for the changed objects. Transition rules see the old object. */
export async function withRuleViolations(
  base: ComparedSide,
  head: ComparedSide,
  touched: readonly ChangedObject[],
  { ports, options, read }: DiffRequest,
): Promise<readonly [ComparedSide, ComparedSide, readonly Diagnostic[]]> {
  const given = await readPolicies(options.policies ?? [], ports.cwd);
  if (touched.length === 0) return [base, head, given.diagnostics];
  const { admissionCheck } = await import('#app/review/validate/admission-findings.ts');
  const types = typesOf(read.kinds, read.drivers);
  const admission = admissionCheck({ objects: head.sources, given: given.objects, types });
  const [reportedForBase, reportedForHead] = [
    diagnosticsByObject(base.diagnostics),
    diagnosticsByObject(head.diagnostics),
  ];
  const found = touched.flatMap(({ source, old }) => admission.check(source, reportedForHead, old));
  const known = touched.flatMap(({ old }) =>
    old === undefined ? [] : admission.checkStored(old, reportedForBase),
  );
  return [
    { ...base, diagnostics: [...base.diagnostics, ...known] },
    { ...head, diagnostics: [...head.diagnostics, ...found] },
    given.diagnostics,
  ];
}
