import { isIgnored } from '#schedules/managed-job/failure-policy.ts';
import { isCountablePod, isFailedPod, type JobPass } from '#schedules/managed-job/pass.ts';
import { MAX_PODS_PER_PASS } from '#schedules/managed-job/resources.ts';
import type { JobStatus } from '#schedules/managed-job/status/job-status.ts';
import type { JobOutcome } from '#schedules/managed-job/verdict.ts';
import type { Backoff } from './backoff.ts';
import { formatIntervals, hasIndex } from './intervals.ts';
import type { Pod } from './pod.ts';
import { backoffWith, type Tally } from './tally.ts';

type Counters = Pick<JobStatus, 'succeeded' | 'failed' | 'completedIndexes' | 'failedIndexes' | 'uncounted'>;

/** The counters and backoff, either before or after finalizers are removed. */
export interface CountersAndBackoff {
  readonly counters: Counters;
  readonly backoff: Backoff;
}

/**
 * Counting is crash-safe: record the uids, remove the finalizers, then increment the counters. Any later pass
 * counts a recorded pod that has no finalizer.
 */
export interface PodCountResult {
  readonly before: CountersAndBackoff;
  readonly releases: readonly Pod[];
  readonly after: CountersAndBackoff;
  /** The per-pass limit was reached; the next pass counts the rest. */
  readonly isFull: boolean;
}

type Entry = 'index' | 'succeeded' | 'failed' | 'ignored' | 'nothing';

interface CountInput {
  readonly pass: JobPass;
  readonly tally: Tally;
  readonly verdict: JobOutcome | undefined;
  /** Removed in this pass, with their finalizers. */
  readonly removals: readonly Pod[];
}

/** When the Job fails, its unfinished pods count as failed. */
function countsAsFailed({ pass, verdict }: CountInput, pod: Pod): boolean {
  return verdict?.ending === 'failure' || isFailedPod(pass, pod);
}

function entryOf(input: CountInput, pod: Pod): Entry {
  const { pass, tally } = input;
  if (pass.uncountedFailed.has(pod.uid)) return 'nothing';
  if (pod.phase === 'Succeeded') {
    if (!pass.spec.indexed) return pass.uncountedSucceeded.has(pod.uid) ? 'nothing' : 'succeeded';
    const isNewIndex = isCountablePod(pass, pod) && !hasIndex(tally.recordedIndexes, pod.index ?? 0);
    return isNewIndex ? 'index' : 'nothing';
  }
  if (!countsAsFailed(input, pod) || !isCountablePod(pass, pod)) return 'nothing';
  return isIgnored(pass.spec.failureRules, pod) ? 'ignored' : 'failed';
}

/** A failed pod whose index will be retried keeps its finalizer until it is replaced. */
function isReleasable({ pass, tally, verdict }: CountInput, pod: Pod): boolean {
  if (pass.deleting || verdict !== undefined || pod.phase === 'Succeeded') return true;
  if (!isFailedPod(pass, pod)) return false;
  return pod.index === undefined || tally.kept.get(pod.index)?.uid !== pod.uid;
}

/** Sorts the pods of an Indexed Job by index, so that successes are recorded in that order. */
function inIndexOrder({ spec }: JobPass, pods: readonly Pod[]): readonly Pod[] {
  return spec.indexed ? [...pods].sort((a, b) => (a.index ?? -1) - (b.index ?? -1)) : pods;
}

interface Lists {
  readonly entries: ReadonlyMap<Pod, Entry>;
  readonly isFull: boolean;
}

function listPods(input: CountInput, tracked: readonly Pod[], waiting: number): Lists {
  const entries = new Map<Pod, Entry>();
  let listed = waiting;
  for (const pod of inIndexOrder(input.pass, tracked)) {
    if (!isReleasable(input, pod)) continue;
    const entry = entryOf(input, pod);
    entries.set(pod, entry);
    if (entry === 'index' || entry === 'succeeded' || entry === 'failed') listed++;
    if (listed >= MAX_PODS_PER_PASS) return { entries, isFull: true };
  }
  return { entries, isFull: false };
}

/** Moves pods without a finalizer from uncountedTerminatedPods to the counters. */
function countReleased(counters: Counters, tracked: ReadonlySet<string>, indexed: boolean): Counters {
  const { uncounted } = counters;
  const succeeded = uncounted.succeeded.filter((uid) => tracked.has(uid));
  const failed = uncounted.failed.filter((uid) => tracked.has(uid));
  const newSuccesses = indexed ? 0 : uncounted.succeeded.length - succeeded.length;
  return {
    ...counters,
    succeeded: counters.succeeded + newSuccesses,
    failed: counters.failed + uncounted.failed.length - failed.length,
    uncounted: { succeeded, failed },
  };
}

function recordedCounters({ spec, status }: JobPass, tally: Tally): Counters {
  const { indexed } = spec;
  return {
    succeeded: indexed ? tally.succeeded : status.succeeded,
    failed: status.failed,
    completedIndexes: indexed ? formatIntervals(tally.completedIndexes) : '',
    failedIndexes: tally.failedIndexes === undefined ? undefined : formatIntervals(tally.failedIndexes),
    uncounted: status.uncounted,
  };
}

function uidsOf({ entries }: Lists, wanted: Entry): readonly string[] {
  return [...entries].filter(([, entry]) => entry === wanted).map(([{ uid }]) => uid);
}

/** Adds the newly recorded pods to the backoff, unless the Job's outcome is decided. */
function nextBackoff(
  { pass, tally, verdict }: CountInput,
  lists: Lists,
  tracked: ReadonlySet<string>,
): Backoff {
  if (verdict !== undefined) return pass.backoff;
  const series = backoffWith(pass, tally, [...lists.entries.keys()]);
  if (pass.spec.backoffLimitPerIndex !== undefined) return series;
  const before = pass.backoff.ignored.filter((uid) => tracked.has(uid));
  return { ...series, ignored: [...new Set([...before, ...uidsOf(lists, 'ignored')])] };
}

export function countPods(input: CountInput): PodCountResult {
  const { pass, tally, removals } = input;
  const { indexed } = pass.spec;
  const removed = new Set(removals);
  const tracked = pass.pods.filter((pod) => pod.tracked && !removed.has(pod));
  const uids = new Set(tracked.map(({ uid }) => uid));
  const start = countReleased(recordedCounters(pass, tally), uids, indexed);
  const { uncounted } = start;
  const lists = listPods(input, tracked, uncounted.succeeded.length + uncounted.failed.length);
  const releases = [...lists.entries.keys()];
  const listed: Counters = {
    ...start,
    uncounted: {
      succeeded: [...uncounted.succeeded, ...uidsOf(lists, 'succeeded')],
      failed: [...uncounted.failed, ...uidsOf(lists, 'failed')],
    },
  };
  const series = nextBackoff(input, lists, uids);
  for (const { uid } of releases) uids.delete(uid);
  return {
    before: { counters: listed, backoff: series },
    releases,
    after: {
      counters: countReleased(listed, uids, indexed),
      backoff: { ...series, ignored: series.ignored.filter((uid) => uids.has(uid)) },
    },
    isFull: lists.isFull,
  };
}
