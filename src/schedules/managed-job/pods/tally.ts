import { isIgnored, matchFailurePolicy } from '#schedules/managed-job/failure-policy.ts';
import { isCountablePod, isFailedPod, isNew, type JobPass } from '#schedules/managed-job/pass.ts';
import { type Backoff, NO_FAILURES, updatedBackoff } from './backoff.ts';
import {
  hasIndex,
  type Intervals,
  intervalsOf,
  NO_INDEXES,
  parseIntervals,
  sizeOf,
  union,
} from './intervals.ts';
import { allIndexFailures, finishTime, indexFailures, type Pod } from './pod.ts';

/** The status counters plus the pods that have finished since. */
export interface Tally {
  readonly succeeded: number;
  readonly failed: number;
  /** Completed indexes, without and with the newly finished pods. */
  readonly recordedIndexes: Intervals;
  readonly completedIndexes: Intervals;
  /** Undefined without backoffLimitPerIndex. */
  readonly failedIndexes: Intervals | undefined;
  /** The last failed pod of each index. It keeps its finalizer until a replacement has inherited its failure count. */
  readonly kept: ReadonlyMap<number, Pod>;
  readonly backoff: Backoff;
}

/** The valid indexes of pods that are not counted yet. */
function indexesOf(pass: JobPass, pods: readonly Pod[]): Intervals {
  const usable = pods.filter((pod) => pod.tracked && isCountablePod(pass, pod));
  return intervalsOf(usable.flatMap(({ index }) => (index === undefined ? [] : [index])));
}

/** Whether this failure is final for the pod's index. */
function endsIndex({ spec }: JobPass, pod: Pod): boolean {
  const action = matchFailurePolicy(spec.failureRules, pod)?.action;
  if (action === 'FailIndex') return true;
  return action !== 'Ignore' && indexFailures(pod) >= (spec.backoffLimitPerIndex ?? 0);
}

/** The API server rejects a status in which an index is both completed and failed. */
function without(intervals: Intervals, others: Intervals): Intervals {
  if (others.length === 0) return intervals;
  const indexes: number[] = [];
  for (const { first, last } of intervals)
    for (let index = first; index <= last; index++) if (!hasIndex(others, index)) indexes.push(index);
  return intervalsOf(indexes);
}

function isLater(pod: Pod, than: Pod): boolean {
  return allIndexFailures(than) <= allIndexFailures(pod) && finishTime(pod) >= finishTime(than);
}

function keptPods(pass: JobPass, over: Intervals): ReadonlyMap<number, Pod> {
  const kept = new Map<number, Pod>();
  const active = new Set(pass.active.map(({ index }) => index));
  for (const pod of pass.pods) {
    const { index } = pod;
    if (!pod.tracked || index === undefined || !isCountablePod(pass, pod) || !isFailedPod(pass, pod))
      continue;
    if (active.has(index) || hasIndex(over, index)) continue;
    const before = kept.get(index);
    if (before === undefined || isLater(pod, before)) kept.set(index, pod);
  }
  return kept;
}

type IndexTally = Pick<Tally, 'recordedIndexes' | 'completedIndexes' | 'failedIndexes' | 'kept'>;

const NOT_INDEXED: IndexTally = {
  recordedIndexes: NO_INDEXES,
  completedIndexes: NO_INDEXES,
  failedIndexes: undefined,
  kept: new Map(),
};

function tallyIndexes(pass: JobPass): IndexTally {
  const { spec, status, pods, uncountedFailed } = pass;
  if (!spec.indexed) return NOT_INDEXED;
  const completions = spec.completions ?? 0;
  const recorded = parseIntervals(status.completedIndexes, completions);
  const successes = pods.filter(({ phase, uid }) => phase === 'Succeeded' && !uncountedFailed.has(uid));
  const done = indexesOf(pass, successes);
  if (spec.backoffLimitPerIndex === undefined)
    return { ...NOT_INDEXED, recordedIndexes: recorded, completedIndexes: union(recorded, done) };
  const failedBefore = parseIntervals(status.failedIndexes ?? '', completions);
  const completed = union(recorded, without(done, failedBefore));
  const ended = indexesOf(
    pass,
    // A pod in uncountedTerminatedPods was already evaluated when it was added.
    pods.filter((pod) => !uncountedFailed.has(pod.uid) && isFailedPod(pass, pod) && endsIndex(pass, pod)),
  );
  const failed = union(failedBefore, without(ended, completed));
  return {
    recordedIndexes: recorded,
    completedIndexes: completed,
    failedIndexes: failed,
    kept: keptPods(pass, union(completed, failed)),
  };
}

/** Ensures that a pod counts for the backoff only once, even after a crash. */
function countsForBackoff(pass: JobPass, tally: Pick<Tally, 'recordedIndexes'>, pod: Pod): boolean {
  const { spec, backoff } = pass;
  if (!isNew(pass, pod) || !isCountablePod(pass, pod) || backoff.ignored.includes(pod.uid)) return false;
  const isRecorded =
    spec.indexed && pod.phase === 'Succeeded' && hasIndex(tally.recordedIndexes, pod.index ?? 0);
  return !isRecorded;
}

/** Adds these pods to the Job's backoff. With backoffLimitPerIndex there is no Job-wide backoff. */
export function backoffWith(
  pass: JobPass,
  tally: Pick<Tally, 'recordedIndexes'>,
  pods: readonly Pod[],
): Backoff {
  const { spec, backoff } = pass;
  if (spec.backoffLimitPerIndex !== undefined) return NO_FAILURES;
  const fresh = pods.filter((pod) => countsForBackoff(pass, tally, pod));
  return updatedBackoff(
    backoff,
    fresh.filter(({ phase }) => phase === 'Succeeded'),
    fresh.filter((pod) => isFailedPod(pass, pod)),
  );
}

export function tallyOf(pass: JobPass): Tally {
  const { spec, status, pods, uncountedSucceeded, uncountedFailed } = pass;
  const indexes = tallyIndexes(pass);
  const fresh = pods.filter((pod) => isNew(pass, pod) && isCountablePod(pass, pod));
  const successes = fresh.filter(({ phase }) => phase === 'Succeeded');
  const failures = fresh.filter((pod) => isFailedPod(pass, pod) && !isIgnored(spec.failureRules, pod));
  return {
    ...indexes,
    succeeded: spec.indexed
      ? sizeOf(indexes.completedIndexes)
      : status.succeeded + successes.length + uncountedSucceeded.size,
    failed: status.failed + failures.length + uncountedFailed.size,
    backoff: backoffWith(pass, indexes, pods),
  };
}
