/** Validates one object, or one update of it. */

import { judgeFinding, type ReferenceCheck } from '#app/health/next-run/reference-check.ts';
import { positionOfKey } from '#app/session/config/key-place.ts';
import type { TickSettings } from '#app/session/config/settings.ts';
import type { Registry } from '#app/session/ports.ts';
import { TEMPLATE_FIELDS } from '#backups/api/resources.ts';
import { timingFindings } from '#core/checks/timing-findings.ts';
import { compileSchedule } from '#core/decide/decide.ts';
import { type ForecastEntry, openForecastEntry } from '#core/forecast/forecast-entry.ts';
import type { Driver, FollowInput } from '#core/kind/driver.ts';
import { observedMemberNotes } from '#core/kind/group-annotation.ts';
import { keyFindings } from '#core/kind/key-findings.ts';
import type { BaseKind, Decision, Finding, Opened, ScheduleKind } from '#core/kind/kind.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import { typesOf } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type Observed, typeId } from '#core/model/observed.ts';
import { type Referents, referentsOf } from '#core/model/referents.ts';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { FieldPath, Json, KubeObject, SourcedObject } from '#core/object/object.ts';
import { groupOf, isOfType } from '#core/object/resource.ts';
import { valueAt } from '#core/object/value-at.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';
import { excludesEverything } from '#core/slot/calendar/excluded-time.ts';
import { neverFires } from '#core/slot/search.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import type { Instant } from '#core/time/instant.ts';
import { pathText } from '#kubernetes/api/issue.ts';
import { metadataFindings } from '#kubernetes/api/metadata-findings.ts';
import type { checkSchema } from '#kubernetes/api/openapi/check-schema.ts';
import { followerFindings } from './after-findings.ts';
import { hiddenEntryWarnings, lostRunWarnings } from './calendar-findings.ts';

export interface CheckContext extends Pick<TickSettings, 'settings' | 'kinds' | 'forecastKinds' | 'drivers'> {
  /** Includes the kinds and drivers that are turned off. */
  readonly registry: Registry;
  readonly checkSchema: SchemaCheck;
  /** The severity of unknown fields. By default only Kubernetes' own types are strict: a cluster may have a newer CRD. */
  readonly fieldValidation?: 'strict' | 'warn' | undefined;
  readonly now: Instant;
  readonly referents: Referents;
  readonly observed: Observed;
  /** The lists of schedules before any selection. Default: `observed`. */
  readonly listed?: Observed;
  /** All objects, including possible owners. */
  readonly objects: readonly SourcedObject[];
  readonly references: ReferenceCheck;
  /** The template language, if an object needs it. */
  readonly templates: Pick<FollowInput, 'render' | 'syntaxProblem'> | undefined;
}

type CheckRequest = Omit<CheckContext, 'checkSchema' | 'referents' | 'templates'> & {
  /** The objects to be checked. */
  readonly checked: readonly SourcedObject[];
};

/** Builds the context for `checkObject`, loading only the libraries that the objects need. */
export async function buildCheckContext({ checked, ...known }: CheckRequest): Promise<CheckContext> {
  const { drivers, observed } = known;
  return {
    ...known,
    checkSchema: await loadSchemaCheck(checked.map(({ object }) => object)),
    referents: referentsOf(observed),
    templates: hasDriverObjects(checked, drivers)
      ? await known.registry.drivers.find((driver) => driver.loadTemplates)?.loadTemplates?.()
      : undefined,
  };
}

/** RBAC names are path segments, so `system:node` is valid. */
const FREE_NAMES = 'rbac.authorization.k8s.io';

function ownMetadataFindings({ object }: SourcedObject, { kinds, drivers }: Registry): Finding[] {
  const type = typesOf(kinds, drivers).find((one) => isOfType(object, one));
  const found = metadataFindings(object.metadata, { namespaced: type?.namespaced ?? true });
  return groupOf(object.apiVersion) === FREE_NAMES ? found.filter(({ path }) => path[1] !== 'name') : found;
}

function unknownFields(
  { object }: SourcedObject,
  { knownFields, unknownFieldFix }: Pick<ScheduleKind, 'knownFields' | 'unknownFieldFix'>,
): Finding[] {
  return Object.entries(knownFields).flatMap(([holder, known]) => {
    const path = holder.split('.');
    const value = valueAt(object.spec === undefined ? {} : { spec: object.spec }, path);
    const fields = isObject(value) ? Object.keys(value) : [];
    const unknown = fields.filter((field) => !known.includes(field));
    return unknown.map((field) => {
      const finding = unknownField(object.kind, [...path, field], known);
      const fix = unknownFieldFix?.(object, finding.path);
      return fix ? { ...finding, fix } : finding;
    });
  });
}

function unknownField(kind: string, path: readonly string[], known: readonly string[]): Finding {
  const nearest = nearestName(path.at(-1) ?? '', known);
  return {
    code: 'UnknownField',
    severity: 'warning',
    path,
    what: `${pathText(path)} is not a field of ${kind}`,
    why: 'the API server drops it, so it has no effect',
    ...(nearest === undefined ? {} : { fix: `use ${nearest}`, resembles: nearest }),
  };
}

/** Checks the expression and time zone, even if the schedule is suspended or has other errors. */
function timingProblems(opened: Opened, { rules }: ScheduleKind, now: Instant): readonly Finding[] {
  const timing = opened.state === 'open' ? opened.schedule.timing : opened.timing;
  if (timing === undefined) return [];
  const compiled = compileSchedule({ timing });
  if (!compiled.ok) {
    const problem = timingFindings({ timing }, { state: 'badTiming', problem: compiled.problem });
    // An unknown zone hides errors in the expression, so check it again in UTC.
    const again =
      compiled.problem.code === 'UnknownTimeZone' &&
      timing.zonePath !== (timing.calendar?.specPath ?? timing.expressionPath)
        ? compileSchedule({ timing: { ...timing, zone: 'UTC' } })
        : undefined;
    if (again === undefined || again.ok) return problem;
    return [...problem, ...timingFindings({ timing }, { state: 'badTiming', problem: again.problem })];
  }
  const decision: Decision =
    neverFires(compiled.timing) || excludesEverything(compiled.timing, now)
      ? { state: 'never', timing: compiled.timing }
      : { state: 'waiting', timing: compiled.timing, next: undefined };
  const found = timingFindings({ timing }, decision);
  // A suspended schedule with an impossible date is a common way to allow manual runs only.
  const isManualOnly =
    neverFires(compiled.timing) &&
    opened.state === 'open' &&
    opened.schedule.suspended &&
    rules.suspendHides.includes('InvalidSchedule');
  return isManualOnly ? found.map((finding) => ({ ...finding, severity: 'warning' })) : found;
}

function kindFindings(source: SourcedObject, kind: ScheduleKind, context: CheckContext): readonly Finding[] {
  const opened = openSchedule(kind, source, context);
  const found = opened.state === 'open' ? opened.schedule.findings : opened.findings;
  // The general metadata check already reports these.
  const own = found.filter(({ code }) => code !== 'InvalidMetadata');
  const absent = opened.state === 'open' ? opened.schedule.absent() : [];
  const mistakes = kind.mistakes?.(source.object) ?? [];
  const notes = observedMemberNotes(kind, source.object, context.settings);
  return [
    ...own,
    ...absent,
    ...timingProblems(opened, kind, context.now),
    ...(opened.state === 'open' ? lostRunWarnings(opened.schedule, context.now) : []),
    ...(kind.rules.hasCalendars ? hiddenEntryWarnings(source.object) : []),
    ...unknownFields(source, kind),
    ...mistakes,
    ...(opened.state === 'open' ? followerFindings(kind, opened.schedule, context) : []),
    ...notes,
  ];
}

/** Checks an object that schedules refer to. */
function referentFindings(source: SourcedObject, { kinds }: CheckContext): readonly Finding[] {
  const { object } = source;
  const referent = kinds
    .flatMap(({ referents }) => referents)
    .find(({ resource }) => isOfType(object, resource));
  return referent === undefined ? [] : [...referent.check(object), ...unknownFields(source, referent)];
}

/** Checks an order, or an object that orders refer to. */
function driverFindings(source: SourcedObject, context: CheckContext): readonly Finding[] {
  const { object } = source;
  const { drivers, templates, ...rest } = context;
  return drivers.flatMap((driver) => {
    const type = [...driver.orders, ...driver.types].find((one) => isOfType(object, one));
    if (type === undefined) return [];
    const knownFields = driver.knownFields[typeId(type)] ?? {};
    return [
      ...driver.check(object),
      ...(templates === undefined ? [] : driver.follow(object, { ...rest, ...templates })),
      ...unknownFields(source, { knownFields }),
    ];
  });
}

/** Whether any object has a type that a driver uses. */
function hasDriverObjects(sources: readonly SourcedObject[], drivers: readonly Driver[]): boolean {
  const types = drivers.flatMap(({ orders, types: others }) => [...orders, ...others]);
  return sources.some(({ object }) => types.some((type) => isOfType(object, type)));
}

/** Evaluates an object of a forecast-only kind, in any API version. */
export function forecastEntryOf(source: SourcedObject, context: CheckContext): ForecastEntry | undefined {
  const id = typeId(keyOf(source.object));
  const kind = context.forecastKinds.find(({ resource }) => typeId(resource) === id);
  return kind && openForecastEntry(kind, source, context);
}

export function kindOf<Kind extends BaseKind>(
  { object }: SourcedObject,
  kinds: readonly Kind[],
): Kind | undefined {
  return kinds.find(({ resource }) => isOfType(object, resource));
}

/** Points to the key of an unknown field instead of its value. */
function located(source: SourcedObject, finding: Finding): Diagnostic {
  const diagnostic = diagnosticOf(source, finding);
  const isAboutKey = finding.code === 'UnknownField' || finding.code === 'UnknownKey';
  if (!isAboutKey || source.placeOf === undefined) return diagnostic;
  return { ...diagnostic, place: positionOfKey(source.placeOf, finding.path) };
}

/** Finds updates to a driver's object that the API would reject. */
export function checkUpdate(
  old: SourcedObject,
  source: SourcedObject,
  { drivers }: Pick<CheckContext, 'drivers'>,
): readonly Diagnostic[] {
  const concerned = drivers.filter((driver) => hasDriverObjects([source], [driver]));
  const found = concerned.flatMap((driver) => driver.checkChange(old.object, source.object));
  return found.map((finding) => located(source, finding));
}

function applyFieldValidation(finding: Finding, { fieldValidation }: CheckContext): Finding {
  if (finding.code !== 'UnknownField' || fieldValidation === undefined) return finding;
  return { ...finding, severity: fieldValidation === 'strict' ? 'error' : 'warning' };
}

/** Values that are not in the repository, such as variables from a Secret, are rendered as placeholders. */
function isAboutUnknownValue({ object }: SourcedObject, { path }: Finding): boolean {
  const value = valueAt(object as unknown as Json, path);
  return typeof value === 'string' && value.includes(PLACEHOLDER_PREFIX);
}

/** Checks an object's metadata, and the rules of its kind if the kind is known. */
export function checkObject(source: SourcedObject, context: CheckContext): readonly Diagnostic[] {
  const kind = kindOf(source, context.kinds);
  const own =
    kind === undefined
      ? [
          ...referentFindings(source, context),
          ...driverFindings(source, context),
          ...(forecastEntryOf(source, context)?.findings ?? []),
        ]
      : kindFindings(source, kind, context);
  const metadata = ownMetadataFindings(source, context.registry);
  const found = [...metadata, ...own, ...keyFindings(source.object, own)];
  const isSupported = kind !== undefined || hasDriverObjects([source], context.drivers);
  const bySchema = isSupported ? context.checkSchema(source.object, found) : [];
  return [...found, ...bySchema]
    .filter((finding) => !isAboutUnknownValue(source, finding))
    .map((finding) => judgeFinding(finding, source.object, context.references))
    .map((finding) => located(source, applyFieldValidation(finding, context)));
}

/** The OpenAPI types that each kind contains, with their paths. */
const TYPED_PARTS = new Map<string, readonly (readonly [type: string, ...path: string[]])[]>([
  ['CronJob', [['CronJob']]],
  ['Job', [['Job']]],
  [
    'JobBackupStrategy',
    Object.values(TEMPLATE_FIELDS).map((field) => ['PodTemplateSpec', 'spec', field] as const),
  ],
]);

/** Returns the schema's findings for an object of a supported kind, without those that `found` already covers. */
type SchemaCheck = (object: KubeObject, found: readonly Finding[]) => readonly Finding[];

function startsWith(path: FieldPath, prefix: FieldPath): boolean {
  return prefix.every((key, index) => path[index] === key);
}

/** Flux's `${VARIABLE}` and a strategy's `{{ expression }}` are replaced before the server sees the value. */
function isPlaceholder(value: Json | undefined): boolean {
  return typeof value === 'string' && /^\S*(?:\$\{|\{[{%]|ENC\[)/.test(value);
}

function schemaFindings(
  check: typeof checkSchema,
  object: KubeObject,
  found: readonly Finding[],
): readonly Finding[] {
  // SOPS removes its own key when it decrypts a manifest.
  const manifest = Object.fromEntries(Object.entries(object).filter(([key]) => key !== 'sops')) as Json;
  const isCovered = (path: FieldPath): boolean =>
    found.some((one) => one.severity === 'error' && startsWith(one.path, path));
  return (
    (TYPED_PARTS.get(object.kind) ?? [])
      .flatMap(([type, ...path]) => check(manifest, path, type))
      // A strategy's `$json` stands for a value of any type.
      .filter(({ path }) => [path, path.slice(0, -1)].every((one) => !valueAt(manifest, [...one, '$json'])))
      .filter(
        ({ code, path }) =>
          code === 'UnknownField' || !(isCovered(path) || isPlaceholder(valueAt(manifest, path))),
      )
  );
}

/** Loads the schema only if one of the objects needs it. */
async function loadSchemaCheck(objects: readonly KubeObject[]): Promise<SchemaCheck> {
  if (!objects.some(({ kind }) => TYPED_PARTS.has(kind))) return () => [];
  const { checkSchema: check } = await import('#kubernetes/api/openapi/check-schema.ts');
  return (object, found) => schemaFindings(check, object, found);
}
