import { HEALTH_METRICS, METRIC_NAMES } from '#health/render/metrics/definitions.ts';
import { readYaml, ruleGroups } from './files.ts';

/** The CronJob metrics that kube-state-metrics exports without configuration. */
export const CRON_JOB_METRICS: readonly string[] = [
  'kube_cronjob_annotations',
  'kube_cronjob_created',
  'kube_cronjob_info',
  'kube_cronjob_spec_suspend',
  'kube_cronjob_status_last_schedule_time',
  'kube_cronjob_status_last_successful_time',
];

const OF_PROMETHEUS = ['ALERTS'];

export interface MetricEntry {
  readonly name: string;
  readonly labelsFromPath?: Readonly<Record<string, readonly string[]>>;
  readonly each: Readonly<
    Record<
      'gauge' | 'info' | 'stateSet',
      | {
          readonly path: readonly string[];
          readonly valueFrom?: readonly string[];
          readonly labelsFromPath?: Readonly<Record<string, readonly string[]>>;
        }
      | undefined
    >
  > & { readonly type: string };
}

export interface ResourceEntry {
  readonly groupVersionKind: { readonly group: string; readonly version: string; readonly kind: string };
  readonly metricNamePrefix: string;
  readonly commonLabels: Readonly<Record<string, string>>;
  readonly labelsFromPath: Readonly<Record<string, readonly string[]>>;
  readonly metrics: readonly MetricEntry[];
}

/** The resources in the kube-state-metrics configuration. */
export function resourceEntries(): readonly ResourceEntry[] {
  const file = readYaml('kube-state-metrics.yaml') as { spec: { resources: readonly ResourceEntry[] } };
  return file.spec.resources;
}

/** The names of the metrics that are read from objects. */
export function objectMetricNames(): readonly string[] {
  const all = resourceEntries().flatMap(({ metricNamePrefix, metrics }) =>
    metrics.map(({ name }) => `${metricNamePrefix}_${name}`),
  );
  return [...new Set(all)];
}

/** Every metric name that the example exports, pushes or records. */
export function knownNames(): ReadonlySet<string> {
  const recorded = ruleGroups().flatMap(({ rules }) => rules.flatMap(({ record }) => record ?? []));
  return new Set([
    ...objectMetricNames(),
    ...METRIC_NAMES,
    ...Object.values(HEALTH_METRICS).map(({ name }) => name),
    ...CRON_JOB_METRICS,
    ...OF_PROMETHEUS,
    ...recorded,
  ]);
}

const GROUPING = /\b(?:by|without)\s*\([^)]*\)/g;
const NO_NAMES =
  /"(?:[^"\\]|\\.)*"|\{[^}]*\}|\[[^\]]*\]|\b(?:on|ignoring|group_left|group_right)\s*(?:\([^)]*\))?|\boffset\s+\w+|\b(?:and|or|unless|bool)\b/g;

/** The metric names in a query. */
export function metricNamesIn(expr: string): readonly string[] {
  // An operator before a bracket must not look like a function.
  const left = expr.replaceAll(NO_NAMES, ' , ').replaceAll(GROUPING, ' ');
  return [...left.matchAll(/\b([A-Za-z_][\w:]*)\b(?!\s*\()/g)].map(([, name = '']) => name);
}
