import type { Live } from '#core/kind/driver.ts';
import type { Settings } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { NO_LIVE_READS } from '#core/reconcile/orders.ts';
import { type Reconciliation, reconcile } from '#core/reconcile/reconcile.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { MANAGED_JOBS } from '#schedules/managed-job/index.ts';

const START = Date.parse('2026-11-30T12:00:00Z') / 1000;
const NOW = instant(START + 600);
const SETTINGS: Settings = {
  graceSeconds: 90,
  defaultTimeZone: 'UTC',
  writers: { 'managed-jobs': 'manage' },
  retention: {},
};

export interface JobWorld {
  readonly jobs: readonly KubeObject[];
  readonly pods: readonly KubeObject[];
}

/** `running`: the pods need no action. `over`: all pods have finished and must be counted. */
export type PodState = 'running' | 'over';

function job(index: number, pods: number): KubeObject {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: `job-${index}`,
      namespace: `team-${index % 40}`,
      uid: `uid-${index}`,
      resourceVersion: '1',
    },
    spec: {
      managedBy: 'minutehand.dev/job',
      completionMode: 'Indexed',
      completions: 2 * pods,
      parallelism: pods,
      template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox:1.37' }] } },
    },
    status: {
      active: pods,
      ready: pods,
      startTime: formatInstant(instant(START)),
      terminating: 0,
      uncountedTerminatedPods: {},
    },
  };
}

function statusOf(moment: PodState): JsonObject {
  if (moment === 'running')
    return { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }], containerStatuses: [] };
  const terminated = { exitCode: 0, finishedAt: formatInstant(instant(START + 60)) };
  return {
    phase: 'Succeeded',
    containerStatuses: [{ name: 'main', restartCount: 0, state: { terminated } }],
  };
}

function podOf(
  { metadata: { name, namespace = '', uid = '' } }: KubeObject,
  index: number,
  moment: PodState,
): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${name}-${index}-abcde`,
      namespace,
      uid: `${uid}-${index}`,
      resourceVersion: '1',
      creationTimestamp: formatInstant(instant(START)),
      labels: { 'minutehand.dev/managed-job': 'true' },
      annotations: {
        'batch.kubernetes.io/job-completion-index': `${index}`,
        'minutehand.dev/owner-uid': uid,
      },
      ownerReferences: [{ apiVersion: 'batch/v1', kind: 'Job', name, uid, controller: true }],
      finalizers: ['batch.kubernetes.io/job-tracking'],
    },
    spec: { nodeName: 'node-1', containers: [{ name: 'main', image: 'busybox:1.37' }] },
    status: statusOf(moment),
  };
}

export function jobWorldText(jobs: number, pods: number, moment: PodState): string {
  const all = Array.from({ length: jobs }, (_, index) => job(index, pods));
  const world: JobWorld = {
    jobs: all,
    pods: all.flatMap((one) => Array.from({ length: pods }, (_, index) => podOf(one, index, moment))),
  };
  return JSON.stringify(world);
}

/** Reconciles freshly parsed Jobs and pods. */
export function decideJobs({ jobs, pods }: JobWorld): Reconciliation {
  const observed = new Map([
    [typeId(JOB), { state: 'read', objects: jobs.map((object) => ({ object })) } as const],
  ]);
  const live: Live = { ...NO_LIVE_READS, labelled: () => ({ state: 'read', objects: pods }) };
  return reconcile({ observed, kinds: [], drivers: [MANAGED_JOBS], settings: SETTINGS, now: NOW, live });
}

/** How many pods would be counted. */
export function countReleases({ changeSet }: Reconciliation): number {
  return changeSet.counts.works?.releases ?? 0;
}
