/** Builds the Job of an extra tick from the CronJob of the scheduled ones. */

import { isSuspended } from '#app/session/load/installation.ts';
import { takesArguments } from '#app/session/load/tick-arguments.ts';
import type { KubeObject } from '#core/object/object.ts';
import { asObject, itemsAt, memberAt, objectAt, scalarTextsAt, textMembers } from '#core/object/value-at.ts';
import { tickContainer } from '#kubernetes/api/tick-cron-job.ts';

export const EXTRA_TICK_LABELS = { 'app.kubernetes.io/component': 'extra-tick' };

/** The chart's values, for a CronJob that has none. No history limit deletes a Job without an owner. */
const DEADLINE_SECONDS = 110;
const MAX_TTL_SECONDS = 600;
/** Leaves room for the suffix, and for the index in the host name of a shard's pod. */
const MAX_PREFIX = 44;
/** Argo CD, Flux and `kubectl apply --prune` would take a Job with these keys for a part of the installation. */
const TRACKING_KEY =
  /^app\.kubernetes\.io\/instance$|^(argocd\.argoproj\.io|[a-z]+\.toolkit\.fluxcd\.io|applyset\.kubernetes\.io)\//;

/** Whether the CronJob runs real ticks. */
export function isActive(cronJob: KubeObject): boolean {
  return !isSuspended(cronJob) && cronJob.metadata.deletionTimestamp === undefined;
}

/** A wrapper script in `command` could drop the flag, and run a tick that counts as a scheduled one. */
export function supportsExtraTicks(cronJob: KubeObject): boolean {
  const tick = tickContainer(cronJob);
  return takesArguments(tick) && scalarTextsAt(tick, 'args').includes('reconcile');
}

function withoutTracking(entries: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(entries).filter(([key]) => !TRACKING_KEY.test(key)));
}

/** The name is the lock: two commands that see the same earlier Jobs choose the same one. */
function nextName({ metadata }: KubeObject, earlier: readonly KubeObject[]): string {
  const numbers = earlier.map((job) => Number(/-(\d+)$/.exec(job.metadata.name)?.[1] ?? 0));
  const prefix = metadata.name.slice(0, MAX_PREFIX).replace(/[.-]+$/, '');
  return `${prefix}-extra-${Math.max(0, ...numbers) + 1}`;
}

/**
 * The Job has no owner, so the CronJob's status and the monitoring rules do not count it.
 * @param earlier the Jobs of extra ticks in the CronJob's namespace
 */
export function extraJobOf(cronJob: KubeObject, earlier: readonly KubeObject[]): KubeObject {
  const jobTemplate = objectAt(cronJob.spec, 'jobTemplate');
  const spec = objectAt(jobTemplate, 'spec');
  const template = objectAt(spec, 'template');
  const tick = asObject(tickContainer(cronJob));
  const container = { ...tick, args: [...itemsAt(tick, 'args'), '--extra'] };
  // The tick's container is the first one.
  const containers = itemsAt(template, 'spec', 'containers').with(0, container);
  // The API server gives a Job without labels those of its pod, and a policy may require them.
  const own = textMembers(objectAt(jobTemplate, 'metadata', 'labels'));
  const labels = Object.keys(own).length > 0 ? own : textMembers(objectAt(template, 'metadata', 'labels'));
  const ttl = Number(memberAt(spec, 'ttlSecondsAfterFinished') ?? Infinity);
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: nextName(cronJob, earlier),
      namespace: cronJob.metadata.namespace ?? '',
      labels: { ...withoutTracking(labels), ...EXTRA_TICK_LABELS },
      annotations: withoutTracking(textMembers(objectAt(jobTemplate, 'metadata', 'annotations'))),
    },
    spec: {
      activeDeadlineSeconds: DEADLINE_SECONDS,
      ...spec,
      ttlSecondsAfterFinished: Math.min(ttl, MAX_TTL_SECONDS),
      template: { ...template, spec: { ...objectAt(template, 'spec'), containers } },
    },
  };
}
