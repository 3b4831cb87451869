import { CHANGE_STATES } from '#core/change/applied.ts';
import { isIntendedWait } from '#core/decide/intended-wait.ts';
import { ORDER_STATES } from '#core/kind/driver.ts';
import type { Lag } from '#core/model/lag.ts';
import { REQUEST_VERBS, RESPONSE_CLASSES, type Requests } from '#core/model/requests.ts';
import { VERDICT_CODES } from '#core/model/verdict.ts';
import { summarize } from '#health/history/summary.ts';
import type { ScheduleHealth } from '#health/status/health.ts';
import {
  isTickCompleted,
  type SinkReport,
  TICK_PHASES,
  type TickDurations,
  type TickOutcome,
  type TickRecord,
} from '#health/telemetry/tick-record.ts';
import {
  CHANGE_VERBS,
  changeTable,
  countExpiredSlots,
  finalVerdicts,
  orderTable,
  type Table,
  verdictTable,
} from '#health/telemetry/tick-totals.ts';
import { HEALTH_METRICS, METRICS, type MetricDefinition } from './definitions.ts';

/** One series. Label values are in the order of the metric's label names. */
export interface MetricSample {
  readonly labels: readonly string[];
  readonly value: number;
}

export interface MetricFamily {
  readonly definition: MetricDefinition;
  readonly samples: readonly MetricSample[];
}

function single(definition: MetricDefinition, value: number): MetricFamily {
  return { definition, samples: [{ labels: [], value }] };
}

/** Emits every label combination, including zeros, because receivers keep the last value of an omitted series. */
function table<Row extends string, Column extends string>(
  definition: MetricDefinition,
  rows: readonly Row[],
  columns: readonly Column[],
  counts: Table<Row, Column>,
): MetricFamily {
  const samples = rows.flatMap((row) =>
    columns.map((column) => ({ labels: [row, column], value: counts.get(row)?.get(column) ?? 0 })),
  );
  return { definition, samples };
}

function durationFamily(durations: TickDurations): MetricFamily {
  const samples = [...TICK_PHASES, 'total' as const].map((phase) => ({
    labels: [phase],
    value: durations[phase] / 1000,
  }));
  return { definition: METRICS.duration, samples };
}

function outcomeFamilies(outcome: TickOutcome): readonly MetricFamily[] {
  const verdicts = finalVerdicts(outcome);
  const expired = countExpiredSlots(verdicts);
  const waiting = verdicts.filter(({ verdict }) => isIntendedWait(verdict));
  const { kinds, orderKinds } = outcome;
  return [
    table(METRICS.schedules, kinds, VERDICT_CODES, verdictTable(verdicts)),
    {
      definition: METRICS.slotsExpired,
      samples: kinds.map((kind) => ({ labels: [kind], value: expired.get(kind) ?? 0 })),
    },
    {
      definition: METRICS.intendedWaits,
      samples: kinds.map((kind) => ({
        labels: [kind],
        value: waiting.filter((one) => one.kind === kind).length,
      })),
    },
    table(METRICS.orders, orderKinds, ORDER_STATES, orderTable(outcome)),
    table(METRICS.changes, CHANGE_VERBS, CHANGE_STATES, changeTable(outcome)),
  ];
}

function healthFamilies(rows: readonly ScheduleHealth[]): readonly MetricFamily[] {
  const subjects = rows.map(({ key }) => [key.group, key.kind, key.namespace, key.name]);
  const family = (
    definition: MetricDefinition,
    read: (row: ScheduleHealth, index: number) => number | undefined,
    last?: string,
  ): MetricFamily => ({
    definition,
    samples: rows.flatMap((row, index) => {
      const value = read(row, index);
      if (value === undefined) return [];
      const labels = subjects[index] ?? [];
      return {
        labels: definition.labels.length > labels.length ? [...labels, last ?? row.state] : labels,
        value,
      };
    }),
  });
  const summaries = rows.map(({ history }) => summarize(history));
  const recent = (['failed', 'missed', 'skipped', 'unknown'] as const).flatMap((outcome) => {
    const count = (_: unknown, index: number) =>
      summaries[index]?.slots.filter((one) => one.outcome === outcome).length || undefined;
    return family(HEALTH_METRICS.recentSlots, count, outcome).samples;
  });
  return [
    family(HEALTH_METRICS.state, () => 1),
    family(HEALTH_METRICS.lastSuccess, (row) => row.lastSuccess),
    family(HEALTH_METRICS.failures, (row) => row.consecutiveFailures),
    family(HEALTH_METRICS.successRate, (_, index) => summaries[index]?.successRate),
    family(HEALTH_METRICS.usualDuration, (_, index) => summaries[index]?.usualSeconds),
    { definition: HEALTH_METRICS.recentSlots, samples: recent },
    family(
      HEALTH_METRICS.verified,
      ({ verification }) => verification && Number(verification.result === 'Passed'),
    ),
    family(HEALTH_METRICS.verifiedAt, (row) => row.verification?.completedAt),
    family(HEALTH_METRICS.restoreDuration, (row) => row.verification?.restoreSeconds),
  ];
}

function notificationFamilies({ healthComplete, notifications = [] }: TickRecord): readonly MetricFamily[] {
  const family = (definition: MetricDefinition, read: (sink: SinkReport) => number): MetricFamily => ({
    definition,
    samples: notifications.map((sink) => ({ labels: [sink.name], value: read(sink) })),
  });
  return [
    ...(healthComplete === undefined ? [] : [single(HEALTH_METRICS.complete, Number(healthComplete))]),
    family(HEALTH_METRICS.sinkUp, ({ failing }) => Number(!failing)),
    family(HEALTH_METRICS.pending, ({ pending }) => pending),
  ];
}

function requestFamilies({ sent, retries }: Requests): readonly MetricFamily[] {
  const counts = new Map(REQUEST_VERBS.map((verb) => [verb, new Map(Object.entries(sent[verb]))]));
  return [table(METRICS.requests, REQUEST_VERBS, RESPONSE_CLASSES, counts), single(METRICS.retries, retries)];
}

/** There is no lag before the first completed tick. */
function lagFamilies(now: number, { lastCompleted, missedMinutes }: Lag): readonly MetricFamily[] {
  const lag = lastCompleted === undefined ? [] : [single(METRICS.lag, Math.max(0, now - lastCompleted))];
  return [...lag, single(METRICS.missedMinutes, missedMinutes)];
}

/**
 * Returns a tick's metrics, omitting those that a failed tick did not measure.
 * @param at the end of the tick in Unix seconds
 */
export function tickMetrics(record: TickRecord, at: number): readonly MetricFamily[] {
  const { exitCode, now, outcome, durations, requests, lag } = record;
  const families = [
    ...(isTickCompleted(record) ? [single(METRICS.lastCompleted, at)] : []),
    durationFamily(durations),
    ...(now === undefined || lag === undefined ? [] : lagFamilies(now, lag)),
    single(METRICS.exitCode, exitCode),
    ...(outcome === undefined ? [] : outcomeFamilies(outcome)),
    ...(requests === undefined ? [] : requestFamilies(requests)),
    ...healthFamilies(record.health ?? []),
    ...notificationFamilies(record),
  ];
  return families.filter(({ samples }) => samples.length > 0);
}
