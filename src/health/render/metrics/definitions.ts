/** All metrics are gauges for the last tick. A short-lived process has no counters, so do not use `rate()`. */
export interface MetricDefinition {
  /** The Prometheus name. */
  readonly name: string;
  /** The OpenTelemetry name. Together with the unit, it translates to `name`. */
  readonly dotted: string;
  /** A UCUM unit. Units in braces are not part of the Prometheus name. */
  readonly unit: string;
  readonly help: string;
  readonly labels: readonly string[];
}

function metric(dotted: string, unit: string, labels: readonly string[], help: string): MetricDefinition {
  const suffix = unit === 's' ? '_seconds' : '';
  const whole = `minutehand.${dotted}`;
  return { name: whole.replaceAll('.', '_') + suffix, dotted: whole, unit, help, labels };
}

/** There are no per-schedule metrics, because each schedule's status has that data. */
export const METRICS = {
  lastCompleted: metric(
    'tick.last_completed_timestamp',
    's',
    [],
    'Unix time at which the last tick completed (exit code 0 or 3).',
  ),
  duration: metric(
    'tick.duration',
    's',
    ['phase'],
    'Duration of the tick by phase: read, decide, apply, total.',
  ),
  lag: metric('tick.lag', 's', [], 'Time between the last completed tick and this one.'),
  missedMinutes: metric(
    'tick.missed_minutes',
    '{minute}',
    [],
    'Whole minutes without a completed tick before this one.',
  ),
  exitCode: metric('tick.exit_code', '{code}', [], 'The exit code of the tick.'),
  schedules: metric('schedules', '{schedule}', ['kind', 'verdict'], 'Number of schedules by verdict.'),
  slotsExpired: metric(
    'slots_expired',
    '{slot}',
    ['kind'],
    'Due slots that were skipped because their deadline had passed.',
  ),
  intendedWaits: metric(
    'intended_waits',
    '{schedule}',
    ['kind'],
    'Held schedules that wait for their concurrency group or for the end of an exclusion.',
  ),
  orders: metric(
    'orders',
    '{order}',
    ['kind', 'state'],
    'Number of BackupJobs, RestoreJobs, Backups and managed Jobs by state after the tick.',
  ),
  changes: metric('changes', '{change}', ['verb', 'outcome'], 'Number of writes by outcome.'),
  requests: metric(
    'requests',
    '{request}',
    ['verb', 'code'],
    'Requests to the API server by method and status class; the class is none if there was no response.',
  ),
  retries: metric('retries', '{request}', [], 'Number of retried requests.'),
} as const satisfies Readonly<Record<string, MetricDefinition>>;

/** Prometheus names, for alert rules and dashboards. */
export const METRIC_NAMES: readonly string[] = Object.values(METRICS).map(({ name }) => name);

const SCHEDULE_LABELS = ['group', 'kind', 'namespace', 'name'];

/** Optional, because they have one series per schedule. */
export const HEALTH_METRICS = {
  state: metric(
    'health.state',
    '{schedule}',
    [...SCHEDULE_LABELS, 'health'],
    'Health of a schedule. Always 1.',
  ),
  lastSuccess: metric(
    'health.last_success_timestamp',
    's',
    SCHEDULE_LABELS,
    'Unix time of the last successful run.',
  ),
  failures: metric(
    'health.consecutive_failures',
    '{run}',
    SCHEDULE_LABELS,
    'Failed runs since the last success.',
  ),
  successRate: metric(
    'health.success_ratio',
    '{slot}',
    SCHEDULE_LABELS,
    'Share of successes among the recorded slots that succeeded, failed or were missed.',
  ),
  usualDuration: metric(
    'health.usual_duration',
    's',
    SCHEDULE_LABELS,
    'Median duration of the last 20 recorded successes.',
  ),
  recentSlots: metric(
    'health.recent_slots',
    '{slot}',
    [...SCHEDULE_LABELS, 'outcome'],
    'Slots and manual runs among the last ten that failed, were missed or skipped, or were not observed.',
  ),
  verified: metric(
    'health.verification_passed',
    '{test}',
    SCHEDULE_LABELS,
    '1 if the last restore test passed, 0 if it failed.',
  ),
  verifiedAt: metric(
    'health.verification_timestamp',
    's',
    SCHEDULE_LABELS,
    'Unix time of the last restore test.',
  ),
  restoreDuration: metric(
    'health.verification_restore_duration',
    's',
    SCHEDULE_LABELS,
    'Duration of the restore in the last restore test.',
  ),
  complete: metric('health.complete', '{read}', [], '1 if the tick could read all health, 0 if not.'),
  sinkUp: metric('notification.sink_up', '{sink}', ['sink'], '0 if the sink failed in this tick, 1 if not.'),
  pending: metric('notification.pending', '{alert}', ['sink'], 'Alerts that the sink has yet to accept.'),
} as const;
