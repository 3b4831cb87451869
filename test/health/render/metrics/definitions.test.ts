import { describe, expect, test } from 'vitest';
import { METRIC_NAMES, METRICS } from '#health/render/metrics/definitions.ts';

/** Returns the name that Prometheus derives from the name and unit of an OTLP gauge. */
function translated(dotted: string, unit: string): string {
  const known: Readonly<Record<string, string>> = { s: '_seconds', '1': '_ratio' };
  const suffix = /^\{.*\}$/.test(unit) ? '' : known[unit];
  if (suffix === undefined) throw new Error(`no unit ${unit} is known here`);
  return dotted.replaceAll(/[^\w]/g, '_') + suffix;
}

describe('metric names', () => {
  test.each(Object.values(METRICS))(
    'the OpenTelemetry name translates to $name in Prometheus',
    ({ name, dotted, unit }) => {
      expect(translated(dotted, unit)).toBe(name);
    },
  );

  test('match the released list that alerts depend on', () => {
    expect(METRIC_NAMES).toEqual([
      'minutehand_tick_last_completed_timestamp_seconds',
      'minutehand_tick_duration_seconds',
      'minutehand_tick_lag_seconds',
      'minutehand_tick_missed_minutes',
      'minutehand_tick_exit_code',
      'minutehand_schedules',
      'minutehand_slots_expired',
      'minutehand_intended_waits',
      'minutehand_orders',
      'minutehand_changes',
      'minutehand_requests',
      'minutehand_retries',
    ]);
  });

  test('have no counter or histogram suffix, since all are gauges', () => {
    expect(METRIC_NAMES.filter((name) => /_(total|count|sum|bucket|created|info)$/.test(name))).toEqual([]);
  });
});
