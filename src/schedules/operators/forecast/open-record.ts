import type {
  ForecastKind,
  ForecastSchedule,
  RunRecord,
  RunSource,
  Trigger,
} from '#core/kind/forecast-kind.ts';
import type { Finding, OpenContext } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import type { TimingSource } from '#core/model/timing-source.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import { parseGoDuration } from '#core/time/duration.ts';
import { type Instant, latestOf } from '#core/time/instant.ts';
import { CRON_JOB_TIMER } from '#kubernetes/api/cron-job-timer.ts';
import { backupRulesOf } from '#schedules/operators/references/declaration.ts';
import { TRANSLATORS } from './dialects.ts';
import { fieldFindings } from './field-types.ts';
import { newRunSource, podSelector } from './open-runs.ts';
import {
  describeMatch,
  type FieldAtPath,
  fieldsAt,
  matchesAnyTest,
  matchMessage,
  readPath,
  timeAt,
} from './paths.ts';
import type { ForecastRecord, RecordSettings, RunSettings } from './record.ts';

type OpenRecord = ForecastRecord & { readonly sources: readonly (readonly [RunSettings, RunSource])[] };
type Expression = ForecastRecord['expressions'][number];

/** Returns how many seconds late the rule lets a run start, or 0 if it does not apply. */
function allowance(object: KubeObject, rule: ForecastRecord['onEdit'] = false): number {
  if (rule === false) return 0;
  const { if: required, unless, within } = rule === true ? {} : rule;
  if (readPath(object, unless) || (required !== undefined && !readPath(object, required))) return 0;
  return within === undefined ? Number.POSITIVE_INFINITY : Number(readPath(object, within)) || 0;
}

function catchUpOf(record: ForecastRecord, object: KubeObject): NonNullable<ForecastSchedule['catchUp']> {
  const { usesCronJob = false, onEdit = usesCronJob, onResume = usesCronJob } = record;
  const unless = typeof onEdit === 'object' ? onEdit.unless : undefined;
  return {
    edit: allowance(object, onEdit),
    resume: allowance(object, onResume),
    timer: usesCronJob ? CRON_JOB_TIMER : undefined,
    prevention: unless && `${unless}: true`,
  };
}

function readProgress(object: KubeObject, status: NonNullable<Expression['status']>): RunRecord {
  const { handled = [], started, succeeded, active } = status;
  const countAt = (path: string | undefined): number => Number(readPath(object, path) ?? 0);
  return {
    anchor: latestOf([...handled, started, succeeded].map((path) => timeAt(object, path))),
    recordsStarts: (started ?? active) !== undefined,
    recordsSuccess: succeeded !== undefined,
    lastSuccess: timeAt(object, succeeded),
    started: timeAt(object, started),
    lastSeconds: parseGoDuration(String(readPath(object, status.duration))),
    totals: { succeeded: countAt(status.successes), failed: countAt(status.failures) },
    pods: podSelector(status.pods, object),
    active: readPath(object, active) ? { since: timeAt(object, active) } : undefined,
  };
}

/** Converts a value of the wrong type to text, so that the cron parser reports it. */
function asText({ value }: FieldAtPath): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function readTriggers(
  record: OpenRecord,
  expression: Expression,
  object: KubeObject,
  now: Instant,
): Trigger[] {
  const [zone] = (expression.zone ?? []).flatMap((path) => fieldsAt(object, path));
  const progress = expression.status && readProgress(object, expression.status);
  const [, runs] =
    record.sources.find(
      ([{ expression: name, when }]) =>
        (name ?? expression.name) === expression.name && (when === undefined || matchesAnyTest(object, when)),
    ) ?? [];
  const { uid, creationTimestamp } = object.metadata;
  return fieldsAt(object, expression.cron).map((field) => {
    const written = asText(field);
    const { seconds, shiftsGap, ...translated } = TRANSLATORS[record.dialect ?? 'robfig3'](written);
    const timing: TimingSource = {
      ...translated,
      expressionPath: field.path,
      zone: zone === undefined ? (record.timeZone ?? 'UTC') : asText(zone),
      zonePath: (zone ?? field).path,
      every: progress?.anchor ?? timeOf(readTimeValue(creationTimestamp)) ?? now,
      ...(uid === undefined ? {} : { seed: uid }),
    };
    return {
      name: expression.name ?? field.path.slice(1).join('.'),
      written,
      timing,
      seconds,
      shiftsGap,
      progress,
      runs,
    };
  });
}

function missingExpression({ expressions }: ForecastRecord): Finding {
  const paths = expressions.map(({ cron }) => cron).join(' or ');
  const what = `no cron expression found at ${paths}`;
  return {
    code: 'InvalidField',
    severity: 'error',
    path: ['spec'],
    what,
    fix: 'add the field, or check its spelling',
  };
}

function openRecord(record: OpenRecord, stored: KubeObject, context: OpenContext): ForecastSchedule {
  const object = record.withDefaults?.(stored) ?? stored;
  const triggers = record.expressions.flatMap((one) => readTriggers(record, one, object, context.now));
  const schedule: ForecastSchedule = {
    object,
    triggers,
    suspended: matchesAnyTest(object, record.suspend),
    suspendedBecause: describeMatch(
      object,
      record.suspend?.filter(({ is }) => is !== true),
    ),
    stopped: !matchesAnyTest(
      object,
      record.suspend?.filter(({ path }) => !path.startsWith('status.')),
    ),
    findings: [
      ...(record.required && triggers.length === 0 ? [missingExpression(record)] : []),
      ...fieldFindings(object, record.fields),
    ],
    runsOnCreate: allowance(object, record.onCreate) > 0,
    catchUp: catchUpOf(record, object),
    failure: matchMessage(object, record.failed, record.message),
    warning: matchMessage(object, record.warnings, record.message),
    error: matchMessage(object, record.errors, record.message),
  };
  return record.refine?.(schedule, context) ?? schedule;
}

function timingFieldsOf({ expressions, suspend = [] }: ForecastRecord): readonly string[] {
  const paths = [
    ...expressions.flatMap(({ cron, zone = [] }) => [cron, ...zone]),
    ...suspend.map(({ path }) => path),
  ];
  return paths.flatMap((path) => /^spec\.([^.[]+)/.exec(path)?.[1] ?? []);
}

export function resourceOf({
  group,
  version,
  kind,
  plural,
  namespaced = true,
}: ForecastRecord): ResourceType {
  return { group, version, kind, plural, singular: kind.toLowerCase(), shortNames: [], namespaced };
}

/** Builds the enabled kinds. A configured entry overrides the settings of the record with its group and kind. */
export function forecastKindsOf(
  builtIn: readonly ForecastRecord[],
  configured: readonly RecordSettings[] = [],
): readonly ForecastKind[] {
  const records = new Map(builtIn.map((record) => [typeId(record), record]));
  // The configuration schema guarantees that a new kind has the required settings.
  for (const entry of configured)
    records.set(typeId(entry), { ...records.get(typeId(entry)), ...entry } as ForecastRecord);
  return [...records.values()]
    .filter(({ enabled }) => enabled !== false)
    .map((record) => ({
      ...record,
      sources: (record.runs ?? []).map((one) => [one, newRunSource(record, one)] as const),
    }))
    .map((record) => ({
      id: `${record.plural}.${record.group}`,
      resource: resourceOf(record),
      operator: record.operator ?? `the operator of ${record.group}`,
      timingFields: timingFieldsOf(record),
      backups: record.backups && backupRulesOf(record, record.backups),
      open: (object, context) => openRecord(record, object, context),
    }));
}
