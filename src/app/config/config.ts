import type * as z from 'zod/mini';
import type { Optional } from '#app/options.ts';
import type { Registry } from '#app/ports.ts';
import { positionOfKey } from '#app/validate/key-place.ts';
import { compareDiagnostics, type Diagnostic } from '#core/model/diagnostic.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject, Place } from '#core/object/object.ts';
import { configKeyOf } from '#core/text/field-of.ts';
import { parseDuration } from '#core/time/duration.ts';
import type { RecordSettings } from '#operators/forecast/record.ts';
import { parseData } from '#source/parse-data.ts';
import type { ChartRelease } from '#source/repository/charts/chart-release.ts';
import { type ConfigFinding, configFindings } from './config-findings.ts';
import { configSchema } from './config-schema.ts';
import type { NotificationSettings, RejectedWriteMode } from './notifications.ts';
import { type LabelPredicate, type LeaseName, readLeaseName, readSelector } from './parsers.ts';
import type { TelemetryOptions } from './telemetry.ts';

/** `manage` acts on objects, `observe` only forecasts, and `off` does not read them. */
export type ManagementMode = 'manage' | 'observe' | 'off';

/** The parsed configuration. */
export interface Config {
  /** The settings as written. */
  readonly data: JsonObject;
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
  readonly forecastKinds?: readonly RecordSettings[] | undefined;
  readonly timeZone?: string | undefined;
  readonly graceSeconds?: number | undefined;
  readonly dst?: 'safe' | undefined;
  readonly events?: 'on' | 'off' | undefined;
  readonly maxCreates?: number | undefined;
  readonly maxCreatesPerLane?: number | undefined;
  readonly maxDeletes?: number | undefined;
  readonly cleanupTimeMs?: number | undefined;
  readonly healthTimeMs?: number | undefined;
  readonly rejectedWrites?: RejectedWriteMode | undefined;
  readonly notifications?: NotificationSettings | undefined;
  readonly retryBudgetMs?: number | undefined;
  readonly requestTimeoutMs?: number | undefined;
  readonly repository?:
    | Optional<
        Record<'entries' | 'urls' | 'revisions' | 'apiVersions', readonly string[]> & {
          kubeVersion: string;
          charts: readonly ChartRelease[];
        }
      >
    | undefined;
  readonly telemetry?: (TelemetryOptions & Optional<{ tenantHistory: boolean }>) | undefined;
}

export type ReadConfig =
  | { readonly ok: true; readonly config: Config; readonly diagnostics: readonly Diagnostic[] }
  | { readonly ok: false; readonly diagnostics: readonly Diagnostic[] };

export const NO_CONFIG: Config = { data: {}, modes: {}, retention: {} };

type File = z.infer<ReturnType<typeof configSchema>>;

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
    const section = value[configKeyOf(retention.id)];
    const mode = isObject(section) ? section['retention'] : undefined;
    if (mode === 'manage' || mode === 'observe') modes[retention.id] = mode;
  }
  return modes;
}

function kindDefaultsOf(registry: Registry, value: JsonObject): Config['kindDefaults'] {
  const entries = registry.kinds.flatMap(({ id, deadlineSection = '', settings = {} }) => {
    const section = value[deadlineSection];
    const given = Object.entries(isObject(section) ? section : {}).filter(([name]) => name in settings);
    return given.length === 0
      ? []
      : [[id, Object.fromEntries(given.map(([name, one]) => [name, String(one)]))]];
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

function deadlinesOf(registry: Registry, value: JsonObject): Config['deadlines'] {
  const deadlines: Record<string, number> = {};
  for (const { id, deadlineSection } of registry.kinds) {
    const section = deadlineSection === undefined ? undefined : value[deadlineSection];
    const seconds = isObject(section) ? section['startingDeadlineSeconds'] : undefined;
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
    return [{ code: 'InvalidConfig', severity: 'error', path, what, fix, atKey: false }];
  });
}

function secondsOf(duration: string | undefined): number | undefined {
  return duration === undefined ? undefined : parseDuration(duration);
}

function millisecondsOf(duration: string | undefined): number | undefined {
  const seconds = secondsOf(duration);
  return seconds === undefined ? undefined : seconds * 1000;
}

function configOf(
  registry: Registry,
  value: JsonObject,
  { namespaces, selector, lease, ...file }: File,
): Config {
  const { defaults = {}, budgets: { cleanupTime, healthTime, ...budgets } = {}, retries = {} } = file;
  return {
    data: value,
    modes: modesOf(registry, value),
    retention: retentionOf(registry, value),
    deadlines: deadlinesOf(registry, value),
    kindDefaults: kindDefaultsOf(registry, value),
    namespaces: namespaces === undefined ? undefined : [...new Set(namespaces)],
    selector: selector === undefined ? undefined : readSelector(selector),
    events: file.events,
    forecastKinds: file.forecastKinds,
    lease: lease === undefined ? undefined : readLeaseName(lease),
    timeZone: defaults.timeZone,
    graceSeconds: secondsOf(defaults.grace),
    dst: defaults.dst,
    ...budgets,
    cleanupTimeMs: millisecondsOf(cleanupTime),
    healthTimeMs: millisecondsOf(healthTime),
    rejectedWrites: file.rejectedWrites,
    notifications: file.notifications,
    retryBudgetMs: millisecondsOf(retries.budget),
    requestTimeoutMs: millisecondsOf(retries.timeout),
    telemetry: file.telemetry,
    repository: file.repository,
  };
}

function notAMapping(place: Place): Diagnostic {
  const fix = 'use key-value settings, such as cronJob: manage';
  return {
    code: 'InvalidConfig',
    severity: 'error',
    place,
    what: 'the configuration must be a mapping',
    fix,
  };
}

function readData(registry: Registry, value: JsonObject): Config | readonly ConfigFinding[] {
  const schema = configSchema(registry);
  const parsed = schema.safeParse(value);
  if (!parsed.success) return configFindings(schema, parsed.error.issues, value);
  const config = configOf(registry, value, parsed.data);
  const idle = idleRetention(registry, config);
  return idle.length > 0 ? idle : config;
}

function isFindings(read: Config | readonly ConfigFinding[]): read is readonly ConfigFinding[] {
  return Array.isArray(read);
}

/** Validates configuration data, and locates each error in the source. */
export function readConfigData(
  registry: Registry,
  value: JsonObject,
  placeOf: (path: FieldPath) => Place,
): ReadConfig {
  const read = readData(registry, value);
  if (!isFindings(read)) return { ok: true, config: read, diagnostics: [] };
  const located = read.map(({ atKey, ...finding }): Diagnostic => {
    const place = atKey ? positionOfKey(placeOf, finding.path) : placeOf(finding.path);
    return { ...finding, place };
  });
  return { ok: false, diagnostics: located.sort(compareDiagnostics) };
}

export function parseConfig(registry: Registry, file: string, text: string): ReadConfig {
  const { value: data, placeOf, diagnostics } = parseData(file, text);
  const value: Json = data ?? {};
  if (!isObject(value)) return { ok: false, diagnostics: [...diagnostics, notAMapping(placeOf([]))] };
  if (diagnostics.some(({ severity }) => severity === 'error')) return { ok: false, diagnostics };
  const read = readConfigData(registry, value, placeOf);
  return { ...read, diagnostics: [...diagnostics, ...read.diagnostics] };
}
