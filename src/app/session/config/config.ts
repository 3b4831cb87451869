/** Parses the configuration file. */

import * as z from 'zod/mini';
import type { Registry } from '#app/session/ports.ts';
import { compareDiagnostics, type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject, Place } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { asObject, memberAt, valueAt } from '#core/object/value-at.ts';
import { configKeyOf } from '#core/text/config-key.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { parseDuration, unitAdvice } from '#core/time/duration.ts';
import { pathText } from '#kubernetes/api/issue.ts';
import { zodFindings } from '#kubernetes/api/zod-findings.ts';
import { parseData } from '#source/parse-data.ts';
import { configSchema, isDurationPattern, type MODES, type SettingProblem } from './config-schema.ts';
import { positionOfKey } from './key-place.ts';
import { type LabelPredicate, type LeaseName, readLeaseName, readSelector } from './parsers.ts';

/** The settings as the schema reads them. */
type File = z.infer<ReturnType<typeof configSchema>>;
/** The settings that need no conversion. */
type Verbatim = Pick<
  File,
  'events' | 'forecastKinds' | 'rejectedWrites' | 'notifications' | 'telemetry' | 'repository'
>;

export type ManagementMode = (typeof MODES)[number];
export type TelemetryOptions = NonNullable<File['telemetry']>;
/** A destination. It names the source of its URL, and never holds the URL. */
export type SinkSettings = NonNullable<NonNullable<File['notifications']>['sinks']>[number];

/** The parsed configuration. */
export interface Config extends Readonly<Verbatim> {
  /** The settings as written. */
  readonly data: JsonObject;
  /** About the durations that are left out, because they have no unit. */
  readonly warnings: readonly Diagnostic[];
  /** By kind or driver ID. */
  readonly modes: Readonly<Record<string, ManagementMode>>;
  /** By retention policy ID. */
  readonly retention: Readonly<Record<string, 'manage' | 'observe'>>;
  /** Starting deadlines in seconds, by the ID of a kind that has no deadline field. */
  readonly deadlines?: Readonly<Record<string, number>> | undefined;
  /** The kinds' own settings, by kind ID and name. */
  readonly kindDefaults?: Readonly<Record<string, Readonly<Record<string, string>>>> | undefined;
  /** Without duplicates. Undefined means all namespaces. */
  readonly namespaces?: readonly string[] | undefined;
  readonly selector?: LabelPredicate | undefined;
  /** Prevents concurrent ticks on a cluster. */
  readonly lease?: LeaseName | undefined;
  readonly timeZone?: string | undefined;
  readonly graceSeconds?: number | undefined;
  readonly dst?: 'safe' | undefined;
  readonly maxCreates?: number | undefined;
  readonly maxRunningBackups?: number | undefined;
  readonly maxCreatesPerLane?: number | undefined;
  readonly maxDeletes?: number | undefined;
  readonly cleanupTimeMs?: number | undefined;
  readonly healthTimeMs?: number | undefined;
  readonly retryBudgetMs?: number | undefined;
  readonly requestTimeoutMs?: number | undefined;
}

export type ReadConfig =
  | { readonly ok: true; readonly config: Config; readonly diagnostics: readonly Diagnostic[] }
  | { readonly ok: false; readonly diagnostics: readonly Diagnostic[] };

export const NO_CONFIG: Config = { data: {}, warnings: [], modes: {}, retention: {} };

function modesOf(registry: Registry, value: JsonObject): Config['modes'] {
  const modes: Record<string, ManagementMode> = {};
  for (const { id } of [...registry.kinds, ...registry.drivers]) {
    const mode = value[configKeyOf(id)];
    if (mode === 'manage' || mode === 'observe' || mode === 'off') modes[id] = mode;
  }
  return modes;
}

function retentionOf(registry: Registry, value: JsonObject): Config['retention'] {
  const modes: Record<string, 'manage' | 'observe'> = {};
  for (const { retention } of registry.kinds) {
    if (retention === undefined) continue;
    const mode = memberAt(value[configKeyOf(retention.id)], 'retention');
    if (mode === 'manage' || mode === 'observe') modes[retention.id] = mode;
  }
  return modes;
}

function kindDefaultsOf(registry: Registry, value: JsonObject): Config['kindDefaults'] {
  const defaults: Record<string, Record<string, string>> = {};
  for (const { id, deadlineSection = '', settings = {} } of registry.kinds) {
    const given = Object.entries(asObject(value[deadlineSection])).filter(([name]) => name in settings);
    if (given.length > 0) defaults[id] = Object.fromEntries(given.map(([name, one]) => [name, String(one)]));
  }
  return Object.keys(defaults).length === 0 ? undefined : defaults;
}

function deadlinesOf(registry: Registry, value: JsonObject): Config['deadlines'] {
  const deadlines: Record<string, number> = {};
  for (const { id, deadlineSection = '' } of registry.kinds) {
    const seconds = memberAt(value[deadlineSection], 'startingDeadlineSeconds');
    if (typeof seconds === 'number') deadlines[id] = seconds;
  }
  return Object.keys(deadlines).length === 0 ? undefined : deadlines;
}

/** Rejects managed retention for a kind that is off, where it would silently do nothing. */
function idleRetention(registry: Registry, { modes, retention }: Config): readonly ConfigFinding[] {
  return registry.kinds.flatMap((kind): ConfigFinding[] => {
    const id = kind.retention?.id;
    if (id === undefined || retention[id] !== 'manage' || modes[kind.id] !== 'off') return [];
    const path = [configKeyOf(id), 'retention'];
    const what = `${path.join('.')} is "manage", but ${configKeyOf(kind.id)} is off`;
    const fix = `remove it, or set ${configKeyOf(kind.id)}: observe`;
    return [{ path, what, fix }];
  });
}

function secondsOf(duration: string | undefined): number | undefined {
  return duration === undefined ? undefined : parseDuration(duration);
}

function millisecondsOf(duration: string | undefined): number | undefined {
  const seconds = secondsOf(duration);
  return seconds === undefined ? undefined : seconds * 1000;
}

function configOf(registry: Registry, value: JsonObject, file: File): Config {
  const { namespaces, selector, lease, defaults = {}, retries = {} } = file;
  const { events, forecastKinds, rejectedWrites, notifications, telemetry, repository } = file;
  const { cleanupTime, healthTime, ...budgets } = file.budgets ?? {};
  return {
    ...{ events, forecastKinds, rejectedWrites, notifications, telemetry, repository },
    data: value,
    warnings: [],
    modes: modesOf(registry, value),
    retention: retentionOf(registry, value),
    deadlines: deadlinesOf(registry, value),
    kindDefaults: kindDefaultsOf(registry, value),
    namespaces: namespaces && [...new Set(namespaces)],
    selector: selector === undefined ? undefined : readSelector(selector),
    lease: lease === undefined ? undefined : readLeaseName(lease),
    timeZone: defaults.timeZone,
    graceSeconds: secondsOf(defaults.grace),
    dst: defaults.dst,
    ...budgets,
    cleanupTimeMs: millisecondsOf(cleanupTime),
    healthTimeMs: millisecondsOf(healthTime),
    retryBudgetMs: millisecondsOf(retries.budget),
    requestTimeoutMs: millisecondsOf(retries.timeout),
  };
}

interface ConfigFinding {
  readonly path: FieldPath;
  readonly what: string;
  readonly fix?: string | undefined;
  /** Points to the key instead of its value. */
  readonly atKey?: true;
}

function schemaAt(schema: z.core.$ZodType | undefined, path: FieldPath): z.core.$ZodType | undefined {
  if (schema instanceof z.ZodMiniArray) return schemaAt(schema._zod.def.element, path.slice(1));
  if (schema instanceof z.ZodMiniOptional || schema instanceof z.ZodMiniExactOptional)
    return schemaAt(schema._zod.def.innerType, path);
  const [key, ...rest] = path;
  if (key === undefined) return schema;
  return schema instanceof z.ZodMiniObject ? schemaAt(schema.shape[key], rest) : undefined;
}

/** The setting names that are valid at `path`. */
function settingsAt(schema: z.core.$ZodType, path: FieldPath): readonly string[] {
  const section = schemaAt(schema, path);
  return section instanceof z.ZodMiniObject ? Object.keys(section.shape) : [];
}

/** The warning for an invalid setting, if it is a duration that only lacks its unit. */
function missingUnit(schema: z.core.$ZodType, value: Json, path: FieldPath): Diagnostic | undefined {
  const setting = schemaAt(schema, path);
  const fix = unitAdvice(valueAt(value, path));
  if (!setting || !fix || !isDurationPattern(z.globalRegistry.get(setting)?.['pattern'])) return undefined;
  const what = `${pathText(path)} has no unit`;
  return { code: 'MissingUnit', severity: 'warning', path, what, why: 'ticks ignore it', fix };
}

function without(value: Json, [key, ...rest]: FieldPath): Json {
  if (Array.isArray(value)) return value.map((item: Json, at) => (at === key ? without(item, rest) : item));
  const { [String(key)]: member = null, ...others } = asObject(value);
  return rest.length === 0 ? others : { ...asObject(value), [String(key)]: without(member, rest) };
}

function pathOf({ path }: z.core.$ZodIssue): FieldPath {
  return path.map((key) => (typeof key === 'symbol' ? String(key) : key));
}

/** An unknown setting is an error, because the user would assume that it takes effect. */
function unknownSetting(path: FieldPath, known: readonly string[]): ConfigFinding {
  const nearest = nearestName(String(path.at(-1) ?? ''), known);
  const fix = nearest === undefined ? `use one of ${known.join(', ')}` : `did you mean "${nearest}"?`;
  return { path, what: `unknown setting "${pathText(path)}"`, fix, atKey: true };
}

function configFindings(schema: z.core.$ZodType, issue: z.core.$ZodIssue, value: Json): ConfigFinding[] {
  const path = pathOf(issue);
  if (issue.code === 'custom') {
    const { what = '', fix }: Partial<SettingProblem> = issue.params ?? {};
    return [{ path, what: `${pathText(path)}${what}`, fix }];
  }
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map((key) => unknownSetting([...path, key], settingsAt(schema, path)));
  const [reported] = zodFindings([issue], value, []);
  if (reported === undefined) return [];
  const isSection = issue.code === 'invalid_type' && issue.expected === 'object';
  const known = `valid settings under ${pathText(path)}: ${settingsAt(schema, path).join(', ')}`;
  return [{ path, what: reported.what, fix: isSection ? known : reported.fix }];
}

let built: (Registry & { readonly schema: ReturnType<typeof configSchema> }) | undefined;

/** Building the schema takes longer than deciding a small tick, and a process can read many configurations. */
function schemaFor({ kinds, drivers, forecastRecords }: Registry): ReturnType<typeof configSchema> {
  if (built?.kinds !== kinds || built.drivers !== drivers || built.forecastRecords !== forecastRecords) {
    const registry = { kinds, drivers, forecastRecords };
    built = { ...registry, schema: configSchema(registry) };
  }
  return built.schema;
}

/** Validates configuration data, and locates each error in the source. */
export function readConfigData(
  registry: Registry,
  value: JsonObject,
  placeOf: (path: FieldPath) => Place,
): ReadConfig {
  const schema = schemaFor(registry);
  const { data, error } = schema.safeParse(value);
  // A duration without a unit must not stop the ticks.
  for (const path of error?.issues.map(pathOf) ?? []) {
    const warning = missingUnit(schema, value, path);
    if (warning === undefined) continue;
    const read = readConfigData(registry, asObject(without(value, path)), placeOf);
    if (!read.ok) return read;
    const warnings = [{ ...warning, place: placeOf(path) }, ...read.config.warnings];
    return { ...read, config: { ...read.config, warnings } };
  }
  const config = data && configOf(registry, value, data);
  const findings = config
    ? idleRetention(registry, config)
    : (error?.issues ?? []).flatMap((issue) => configFindings(schema, issue, value));
  if (config && findings.length === 0) return { ok: true, config, diagnostics: [] };
  const located = findings.map(({ path, what, fix, atKey }): Diagnostic => {
    const place = atKey ? positionOfKey(placeOf, path) : placeOf(path);
    return omitUndefined({ code: 'InvalidConfig', severity: 'error', path, what, fix, place });
  });
  return { ok: false, diagnostics: located.sort(compareDiagnostics) };
}

const NOT_A_MAPPING: Diagnostic = {
  code: 'InvalidConfig',
  severity: 'error',
  what: 'the configuration must be a mapping',
  fix: 'use key-value settings, such as cronJob: manage',
};

export function parseConfig(registry: Registry, file: string, text: string): ReadConfig {
  const { value: data, placeOf, diagnostics } = parseData(file, text);
  const value: Json = data ?? {};
  if (!isObject(value))
    return { ok: false, diagnostics: [...diagnostics, { ...NOT_A_MAPPING, place: placeOf([]) }] };
  if (diagnostics.some(isError)) return { ok: false, diagnostics };
  const read = readConfigData(registry, value, placeOf);
  return { ...read, diagnostics: [...diagnostics, ...read.diagnostics] };
}
