import { sameValue } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import type { JobStep } from './evaluation.ts';
import type { JobPass } from './pass.ts';
import { type Backoff, backoffText } from './pods/backoff.ts';
import type { PodAdjustments } from './pods/manage-pods.ts';
import type { Pod } from './pods/pod.ts';
import { type JobStatus, statusJson } from './status/job-status.ts';
import type { NextStatus } from './status/next-status.ts';

/** Slow start: batches double from one pod, so that few creates are attempted if all fail. */
function batches(pods: readonly KubeObject[]): readonly JobStep[] {
  const steps: JobStep[] = [];
  for (let at = 0, size = 1; at < pods.length; at += size, size *= 2)
    steps.push({ verb: 'create', pods: pods.slice(at, at + size) });
  return steps;
}

function release({ object }: Pod): JobStep {
  return { verb: 'release', pod: object };
}

function remove({ object }: Pod): JobStep {
  return { verb: 'delete', pod: object };
}

/** Removes the finalizers first, so that these pods are not counted. */
function removal(pods: readonly Pod[]): readonly JobStep[] {
  return [...pods.filter(({ tracked }) => tracked).map(release), ...pods.map(remove)];
}

interface Written {
  readonly status: JsonObject;
  readonly backoff: string | undefined;
}

function written(status: JobStatus, backoff: Backoff): Written {
  return { status: statusJson(status), backoff: backoffText(backoff) };
}

function change(from: Written, to: Written): readonly JobStep[] {
  return sameValue(from, to) ? [] : [{ verb: 'status', ...to }];
}

interface StepsInput {
  readonly pass: JobPass;
  readonly managed: PodAdjustments;
  /** Pods deleted because the Job's outcome is decided. */
  readonly stopped: readonly Pod[];
  /** Pods whose finalizer can be removed. */
  readonly releases: readonly Pod[];
  readonly next: NextStatus;
}

/**
 * Orders the writes so that a crash after any of them is safe. The outcome is recorded before pods are
 * stopped, because stopped pods look like failures and could change it.
 */
export function stepsOf({ pass, managed, stopped, releases, next }: StepsInput): readonly JobStep[] {
  const read: Written = {
    status: statusJson(pass.status),
    backoff: backoffText(pass.backoff),
  };
  const last = written(next.after, next.backoffAfter);
  // One status write is enough if no finalizer is removed.
  const first = releases.length === 0 ? last : written(next.before, next.backoffBefore);
  return [
    ...batches(managed.creates),
    ...removal(managed.removals),
    ...change(read, first),
    ...stopped.map(remove),
    ...releases.map(release),
    ...change(first, last),
  ];
}
