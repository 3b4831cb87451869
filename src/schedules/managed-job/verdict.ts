import { textMember } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import { matchFailurePolicy } from './failure-policy.ts';
import type { SuccessRule } from './job-spec.ts';
import { conditionOfType, hasJobCondition, isFailedPod, type JobPass } from './pass.ts';
import { type Intervals, intersectionSize, parseIntervals, sizeOf } from './pods/intervals.ts';
import { restartCount, statusList } from './pods/pod.ts';
import type { Tally } from './pods/tally.ts';

function isMet({ indexes, count }: SuccessRule, completed: Intervals, completions: number): boolean {
  if (indexes === undefined) return count !== undefined && sizeOf(completed) >= count;
  const listed = parseIntervals(indexes, completions);
  if (listed.length === 0) return false;
  const done = intersectionSize(listed, completed);
  return done === sizeOf(listed) || (count !== undefined && done >= count);
}

/** Returns the index of the first successPolicy rule that is met. At least one completed index is required. */
function metSuccessRule(
  rules: readonly SuccessRule[],
  completed: Intervals,
  completions: number,
): number | undefined {
  if (completed.length === 0) return undefined;
  const position = rules.findIndex((rule) => isMet(rule, completed, completions));
  return position < 0 ? undefined : position;
}

export interface JobOutcome {
  readonly ending: 'success' | 'failure';
  readonly reason: string;
  readonly message: string;
  /** The status already has this outcome. */
  readonly recorded: boolean;
}

function failure(reason: string, message: string): JobOutcome {
  return { ending: 'failure', reason, message, recorded: false };
}

function success(reason: string, message: string): JobOutcome {
  return { ending: 'success', reason, message, recorded: false };
}

function recordedVerdict({ status }: JobPass): JobOutcome | undefined {
  for (const [type, ending] of [
    ['SuccessCriteriaMet', 'success'],
    ['FailureTarget', 'failure'],
  ] as const) {
    if (!hasJobCondition(status, type)) continue;
    const condition = conditionOfType(status, type);
    const reason = textMember(condition, 'reason') ?? '';
    return { ending, reason, message: textMember(condition, 'message') ?? '', recorded: true };
  }
  return undefined;
}

/** Applies the FailJob rules of podFailurePolicy, including to pods that were already counted. */
function failJob(pass: JobPass): JobOutcome | undefined {
  const { failureRules } = pass.spec;
  if (failureRules === undefined) return undefined;
  for (const pod of pass.pods) {
    const match = isFailedPod(pass, pod) ? matchFailurePolicy(failureRules, pod) : undefined;
    if (match?.action === 'FailJob') return failure('PodFailurePolicy', match.message);
  }
  return undefined;
}

/** With restartPolicy OnFailure, the Job fails when container restarts, sidecars included, reach backoffLimit. */
function hasTooManyRestarts({ spec, pods }: JobPass): boolean {
  if (spec.restartPolicy !== 'OnFailure') return false;
  const restarts = pods
    .filter(({ phase }) => phase === 'Running' || phase === 'Pending')
    .flatMap((pod) => [...statusList(pod, 'initContainerStatuses'), ...statusList(pod, 'containerStatuses')]);
  const sum = restartCount(restarts, (a, b) => a + b);
  return spec.backoffLimit === 0 ? sum > 0 : sum >= spec.backoffLimit;
}

function backoffLimit(pass: JobPass, tally: Tally): JobOutcome | undefined {
  if (tally.failed <= pass.spec.backoffLimit && !hasTooManyRestarts(pass)) return undefined;
  return failure('BackoffLimitExceeded', 'Job has reached the specified backoff limit');
}

/** Whether the Job is being resumed, which restarts its deadline. */
export function isResuming({ spec, status }: JobPass): boolean {
  return !spec.suspended && hasJobCondition(status, 'Suspended');
}

/** The start of the active period, or undefined while the Job is suspended. */
function activeSince(pass: JobPass): Instant | undefined {
  if (pass.spec.suspended) return undefined;
  return isResuming(pass) ? pass.now : (pass.status.startTime?.at ?? pass.now);
}

/** Returns the seconds until activeDeadlineSeconds expires, or undefined if no deadline is running. */
export function secondsToDeadline(pass: JobPass): number | undefined {
  const { activeDeadlineSeconds } = pass.spec;
  const since = activeSince(pass);
  if (activeDeadlineSeconds === undefined || since === undefined) return undefined;
  return activeDeadlineSeconds - (pass.now - since);
}

function deadline(pass: JobPass): JobOutcome | undefined {
  if ((secondsToDeadline(pass) ?? 1) > 0) return undefined;
  return failure('DeadlineExceeded', 'Job was active longer than specified deadline');
}

function failedIndexes({ spec }: JobPass, tally: Tally): JobOutcome | undefined {
  if (tally.failedIndexes === undefined) return undefined;
  const failed = sizeOf(tally.failedIndexes);
  if (spec.maxFailedIndexes !== undefined && failed > spec.maxFailedIndexes) {
    const message = 'Job has exceeded the specified maximal number of failed indexes';
    return failure('MaxFailedIndexesExceeded', message);
  }
  if (failed === 0 || failed + tally.succeeded < (spec.completions ?? 0)) return undefined;
  return failure('FailedIndexes', 'Job has failed indexes');
}

function successPolicy({ spec }: JobPass, tally: Tally): JobOutcome | undefined {
  if (!spec.indexed) return undefined;
  const rule = metSuccessRule(spec.successRules, tally.completedIndexes, spec.completions ?? 0);
  return rule === undefined ? undefined : success('SuccessPolicy', `Matched rules at index ${rule}`);
}

/** The first matching rule decides, in the built-in controller's order. */
export function verdictOf(pass: JobPass, tally: Tally): JobOutcome | undefined {
  return (
    recordedVerdict(pass) ??
    failJob(pass) ??
    backoffLimit(pass, tally) ??
    deadline(pass) ??
    failedIndexes(pass, tally) ??
    successPolicy(pass, tally)
  );
}

/** Returns a success if enough pods have succeeded and none is active. Call it after adjusting the number of pods. */
export function completion({ spec }: JobPass, { succeeded }: Tally, active: number): JobOutcome | undefined {
  const wanted = spec.completions ?? 1;
  if (succeeded < wanted || active > 0) return undefined;
  return success('CompletionsReached', 'Reached expected number of succeeded pods');
}
