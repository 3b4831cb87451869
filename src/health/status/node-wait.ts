/**
 * Takes the wait for a node out of a Job's duration. In a cluster without nodes at night, a short job would otherwise seem
 * stuck on the first morning. Later, a hung one would seem to take its usual hours.
 */

import { createdAt, longestSuccessSeconds, startOfWork } from '#core/decide/stuck-run.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import type { Run } from '#core/run/phase.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { podsOfRun } from './causes.ts';
import type { Evidence } from './health.ts';
import type { RunSeries } from './run-series.ts';

/** A shorter wait fits into the slack that every run has. */
const LONG_WAIT_SECONDS = 1800;

/** Unfinished runs, and the seconds that a successful one takes. */
export interface TimedRuns {
  readonly runs: readonly Run[];
  readonly usual: number | undefined;
}

/** The kubelet sets a pod's start time when it accepts the pod. */
function secondsWithoutNode(pod: KubeObject): number {
  const accepted = timeOf(readTime(pod.status, 'startTime'));
  return accepted === undefined ? 0 : accepted - (createdAt(pod) ?? accepted);
}

/** Returns the same run if it did not wait for long, and undefined if no pod can tell. */
function afterWait(series: RunSeries, run: Run, evidence: Evidence): Run | undefined {
  const pods = run.object.kind === 'Job' ? podsOfRun(series, run, evidence) : undefined;
  const started = startOfWork(run);
  if (!pods?.length || started === undefined) return undefined;
  const seconds = Math.max(...pods.map(secondsWithoutNode));
  return seconds < LONG_WAIT_SECONDS ? run : { ...run, admittedAt: instant(started + seconds) };
}

/** Whether a run has outlasted the quickest success by so much that its pods are worth reading. */
export function mayHideHang(series: RunSeries, runs: readonly Run[], now: Instant): boolean {
  const durations = series.runs.flatMap((run) => longestSuccessSeconds([run]) ?? []);
  const limit = Math.min(...durations) + LONG_WAIT_SECONDS;
  return runs.some((run) => now - (startOfWork(run) ?? now) > limit);
}

/** If a run has waited for long, earlier ones may have too, so only successes with pods give the usual duration. */
export function withoutNodeWaits(series: RunSeries, timed: TimedRuns, evidence: Evidence): TimedRuns {
  const runs = timed.runs.map((run) => afterWait(series, run, evidence) ?? run);
  const successes = series.runs.filter(({ phase }) => phase === 'succeeded');
  // These lookups come before the test, because a caller collects all of them in one pass.
  const measured = successes.flatMap((run) => afterWait(series, run, evidence) ?? []);
  if (runs.every((run) => timed.runs.includes(run))) return timed;
  return { runs, usual: longestSuccessSeconds(measured) ?? timed.usual };
}
