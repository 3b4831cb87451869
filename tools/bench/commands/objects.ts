/** The CronJobs and Jobs of the section `commands`. */

import { asHandedOver } from '#core/kind/handover.ts';
import { AFTER_ANNOTATION, GROUP_ANNOTATION } from '#core/object/annotations.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { asObject, valueAt } from '#core/object/value-at.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { DAY, HOUR, MINUTE, WEEK } from '#core/time/units.ts';
import { cronJob as cronJobKind } from '#schedules/cron-job/index.ts';

export interface Size {
  readonly namespaces: number;
  /** In each namespace. */
  readonly cronJobs: number;
  /** In each namespace. */
  readonly plans: number;
  /** Of each Plan. */
  readonly backups: number;
}

const NAMESPACE = { namespaces: 1, cronJobs: 30, plans: 3, backups: 90 };

export const SIZES = {
  small: { namespaces: 1, cronJobs: 3, plans: 1, backups: 7 },
  /** The first namespace of the larger sizes. On files, it is only its first CronJob. */
  alone: NAMESPACE,
  usual: { ...NAMESPACE, namespaces: 10 },
  large: { ...NAMESPACE, namespaces: 100 },
} as const satisfies Record<string, Size>;

export type SizeName = keyof typeof SIZES;

const RUN_SECONDS = 20;
const KEPT_JOBS = 3;

interface Rhythm {
  readonly cron: string;
  readonly period: number;
  /** The seconds from the epoch to the first slot. */
  readonly offset: number;
}

/** Half are daily, a fifth hourly, and a tenth each run every five minutes, every 15 minutes and weekly. */
function rhythmOf(index: number): Rhythm {
  const hour = (index * 7) % 24;
  const atHour = hour * HOUR + 30 * MINUTE;
  const place = index % 10;
  if (place === 1) return { cron: '*/5 * * * *', period: 5 * MINUTE, offset: 0 };
  if (place === 3) return { cron: '*/15 * * * *', period: 15 * MINUTE, offset: 0 };
  if (place === 2 || place === 5) return { cron: '0 * * * *', period: HOUR, offset: 0 };
  // The epoch was a Thursday.
  if (place === 7) return { cron: `30 ${hour} * * 4`, period: WEEK, offset: atHour };
  return { cron: `30 ${hour} * * *`, period: DAY, offset: atHour };
}

function labelsOf(name: string): Record<string, string> {
  return {
    'app.kubernetes.io/name': name,
    'app.kubernetes.io/instance': 'shop',
    'app.kubernetes.io/version': '4.2.0',
    'app.kubernetes.io/managed-by': 'Helm',
    'helm.sh/chart': 'shop-1.8.3',
  };
}

function jobSpecOf(name: string): JsonObject {
  const container = {
    name: 'main',
    image: 'registry.example/shop:4.2.0',
    args: ['run', name],
    env: Array.from({ length: 11 }, (_, index) => ({ name: `SETTING_${index}`, value: `${name}-${index}` })),
    resources: { requests: { cpu: '100m', memory: '128Mi' }, limits: { memory: '512Mi' } },
    securityContext: { allowPrivilegeEscalation: false, runAsNonRoot: true },
  };
  const spec = { restartPolicy: 'Never', containers: [container] };
  return { backoffLimit: 2, template: { metadata: { labels: labelsOf(name) }, spec } };
}

/** A CronJob as a Helm chart would write it. The first of each namespace is daily. */
export function cronJobManifest(namespace: string, index: number): KubeObject {
  const name = `job-${index}`;
  const jobTemplate = { spec: jobSpecOf(name) };
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name, namespace, labels: labelsOf(name) },
    spec: { schedule: rhythmOf(index).cron, timeZone: 'Etc/UTC', concurrencyPolicy: 'Forbid', jobTemplate },
  };
}

/** Two followers, and a group of two. */
const LINKS: Readonly<Record<string, Record<string, string>>> = {
  'job-10': { [AFTER_ANNOTATION]: 'cronjob/job-6' },
  'job-20': { [AFTER_ANNOTATION]: 'cronjob/job-8' },
  'job-16': { [GROUP_ANNOTATION]: 'reports' },
  'job-26': { [GROUP_ANNOTATION]: 'reports' },
};

/** Hands over the CronJobs that wait for others. */
export function withLinks(cronJob: KubeObject): KubeObject {
  const annotations = LINKS[cronJob.metadata.name];
  if (annotations === undefined) return cronJob;
  return asHandedOver(cronJobKind, { ...cronJob, metadata: { ...cronJob.metadata, annotations } });
}

function timeText(seconds: number): string {
  return formatInstant(instant(seconds));
}

function endOf(slot: number, fails: boolean): JsonObject {
  const at = timeText(slot + RUN_SECONDS);
  const reason = fails ? 'BackoffLimitExceeded' : 'CompletionsReached';
  const types = fails ? ['FailureTarget', 'Failed'] : ['SuccessCriteriaMet', 'Complete'];
  const conditions = types.map((type) => ({ type, status: 'True', reason, lastTransitionTime: at }));
  return fails ? { failed: 3, conditions } : { succeeded: 1, completionTime: at, conditions };
}

function jobOf(owner: KubeObject, slot: number, status: JsonObject): KubeObject {
  const { name, namespace = '', labels = {} } = owner.metadata;
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: `${name}-${slot / MINUTE}`,
      namespace,
      uid: `${owner.metadata.uid}-${slot}`,
      labels,
      creationTimestamp: timeText(slot),
      annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': timeText(slot) },
      ownerReferences: [controllerReference(owner)],
    },
    spec: asObject(valueAt(owner.spec, ['jobTemplate', 'spec'])),
    status: { startTime: timeText(slot), ...status },
  };
}

export interface LiveCronJob {
  readonly cronJob: KubeObject;
  readonly jobs: readonly KubeObject[];
}

/** The CronJobs of a namespace and their Jobs, as Kubernetes has left them at `now`. The last run of 2% has failed. */
export function liveCronJobs(place: number, count: number, now: number): readonly LiveCronJob[] {
  return Array.from({ length: count }, (_, index): LiveCronJob => {
    const manifest = cronJobManifest(`team-${place}`, index);
    const uid = `cron-job-${place}-${index}`;
    const creationTimestamp = timeText(Math.floor(now / WEEK - KEPT_JOBS - 1) * WEEK);
    const owner = { ...manifest, metadata: { ...manifest.metadata, uid, creationTimestamp } };
    const { period, offset } = rhythmOf(index);
    const last = now - ((now - offset) % period);
    const isActive = now < last + RUN_SECONDS;
    const fails = (place * count + index) % 50 === 4;
    const jobs = Array.from({ length: KEPT_JOBS }, (_, age) => {
      const slot = last - age * period;
      return jobOf(owner, slot, age === 0 && isActive ? { active: 1 } : endOf(slot, age === 0 && fails));
    });
    const active = jobs
      .slice(0, 1)
      .map(({ apiVersion, kind, metadata: { name, namespace = '', uid = '' } }) => ({
        apiVersion,
        kind,
        name,
        namespace,
        uid,
      }));
    const lastSuccess = (isActive || fails ? last - period : last) + RUN_SECONDS;
    const status = {
      lastScheduleTime: timeText(last),
      lastSuccessfulTime: timeText(lastSuccess),
      ...(isActive && { active }),
    };
    return { cronJob: { ...owner, status }, jobs };
  });
}
