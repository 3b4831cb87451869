import type { OrderFact, OrderPlan } from '#core/kind/driver.ts';
import { fact } from '#core/kind/order-parts.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { countWithNoun } from '#core/text/plural.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import type { PodCause } from '#kubernetes/pods/pod-cause.ts';
import type { JobEvaluation, Requeue } from './evaluation.ts';
import { type JobSpec, readJobSpec } from './job-spec.ts';
import { readBackoff } from './pods/backoff.ts';

export function causeFacts(cause: PodCause | undefined): readonly OrderFact[] {
  return [...fact('cause', causeText(cause?.cause)), ...fact('logs', cause?.logs)];
}

function numberIn(status: JsonObject, key: string): number {
  const value = status[key];
  return typeof value === 'number' ? value : 0;
}

function progressText({ completions, indexed }: JobSpec, status: JsonObject): string {
  const done = numberIn(status, 'succeeded');
  const what = indexed ? 'indexes' : 'completions';
  return completions === undefined ? `${done} succeeded (work queue)` : `${done} of ${completions} ${what}`;
}

function podsText(status: JsonObject): string {
  const [active, ready] = [numberIn(status, 'active'), numberIn(status, 'ready')];
  const [stopping, failed] = [numberIn(status, 'terminating'), numberIn(status, 'failed')];
  return `${active} active (${ready} ready), ${stopping} stopping, ${failed} failed`;
}

function limitsText(spec: JobSpec): string {
  const { backoffLimit, backoffLimitPerIndex, maxFailedIndexes, activeDeadlineSeconds } = spec;
  return [
    backoffLimitPerIndex === undefined
      ? `back-off limit ${backoffLimit}`
      : `${countWithNoun(backoffLimitPerIndex, 'retry', 'retries')} for each index`,
    ...(maxFailedIndexes === undefined
      ? []
      : [`at most ${countWithNoun(maxFailedIndexes, 'failed index', 'failed indexes')}`]),
    ...(activeDeadlineSeconds === undefined ? [] : [`${activeDeadlineSeconds} s from the start`]),
  ].join(', ');
}

function statusFacts(spec: JobSpec, status: JsonObject): readonly OrderFact[] {
  return [
    ...fact('done', progressText(spec, status)),
    ...fact('indexes', textMember(status, 'completedIndexes')),
    ...fact('failed indexes', textMember(status, 'failedIndexes')),
    ...fact('pods', podsText(status)),
    ...fact('limits', limitsText(spec)),
    ...fact('started', textMember(status, 'startTime')),
    ...fact('completed', textMember(status, 'completionTime')),
  ];
}

/** Summarises a Job from its status alone. */
export function recordedFacts(job: KubeObject): readonly OrderFact[] {
  return statusFacts(readJobSpec(job, []), isObject(job.status) ? job.status : {});
}

function timeOfWait(waits: readonly Requeue[], reason: Requeue['reason'], now: Instant): string | undefined {
  const wait = waits.find((one) => one.reason === reason);
  return wait === undefined ? undefined : formatInstant(instant(now + wait.seconds));
}

function createdNames({ steps }: JobEvaluation): readonly string[] {
  return steps.flatMap((step) =>
    step.verb === 'create' ? step.pods.map(({ metadata }) => metadata.name) : [],
  );
}

const MOST_NAMES = 3;

function namesText(names: readonly string[]): string {
  const more = names.length - MOST_NAMES;
  return more > 0 ? `${names.slice(0, MOST_NAMES).join(', ')} and ${more} more` : names.join(', ');
}

function seriesText(backoff: string | undefined): string {
  const { failures } = readBackoff(backoff);
  return failures > 0 ? ` after ${countWithNoun(failures, 'failure')} in a row` : '';
}

function nextPodText(
  job: KubeObject,
  spec: JobSpec,
  evaluation: JobEvaluation,
  now: Instant,
): string | undefined {
  const { state, status, waits, backoff } = evaluation;
  if (state === 'suspended') return 'none while spec.suspend is true';
  if (state !== 'active') return undefined;
  const names = createdNames(evaluation);
  if (names.length > 0) return `now: ${namesText(names)}`;
  if (job.metadata.deletionTimestamp !== undefined) return 'none: the Job is being deleted';
  if (spec.parallelism === 0) return 'none while spec.parallelism is 0';
  const delayed = timeOfWait(waits, 'backoff', now);
  if (delayed !== undefined) return `not before ${delayed}, the back-off${seriesText(backoff)}`;
  const stopping = numberIn(status, 'terminating');
  if (spec.replacesFailedOnly && stopping > 0)
    return `after ${countWithNoun(stopping, 'terminating pod')} failed`;
  const active = numberIn(status, 'active');
  const left = (spec.completions ?? 0) - numberIn(status, 'succeeded');
  if (spec.completions === undefined && numberIn(status, 'succeeded') > 0)
    return 'none: one pod has succeeded';
  if (spec.completions !== undefined && left <= active) return 'only if one of the active pods fails';
  return `when one of ${countWithNoun(active, 'active pod')} ends`;
}

function awaitsText(
  spec: JobSpec,
  { state, status, waits, steps }: JobEvaluation,
  now: Instant,
): string | undefined {
  const stopping = numberIn(status, 'terminating');
  const active = numberIn(status, 'active');
  const living = timeOfWait(waits, 'ttl', now);
  switch (state) {
    case 'finished':
      if (steps.some(({ verb }) => verb === 'deleteJob')) return 'deletion, because its TTL has expired';
      return living === undefined ? undefined : `the end of its time to live, ${living}`;
    case 'ending':
      return `${countWithNoun(active + stopping, 'pod')} to stop`;
    case 'suspended':
      return 'spec.suspend: false';
    case 'active':
      if (active > 0) return `the end of ${countWithNoun(active, 'active pod')}`;
      return spec.parallelism === 0 ? 'spec.parallelism above 0' : undefined;
    case 'skipped':
    case 'invalid':
    case 'unknownMode':
      return undefined;
  }
}

const RULES: Readonly<Record<string, string>> = {
  PodFailurePolicy: 'spec.podFailurePolicy',
  BackoffLimitExceeded: 'spec.backoffLimit',
  DeadlineExceeded: 'spec.activeDeadlineSeconds',
  MaxFailedIndexesExceeded: 'spec.maxFailedIndexes',
  FailedIndexes: 'spec.backoffLimitPerIndex',
  SuccessPolicy: 'spec.successPolicy',
  CompletionsReached: 'spec.completions',
};

function ruleText(reason: string): string {
  return RULES[reason] === undefined ? reason : `${RULES[reason]}, ${reason}`;
}

/** Summarises a Job after this pass, for `explain`. */
export function jobFacts(
  job: KubeObject,
  evaluation: JobEvaluation,
  { reason, detail = '' }: Pick<OrderPlan, 'reason' | 'detail'>,
  now: Instant,
): readonly OrderFact[] {
  const spec = readJobSpec(job, []);
  return [
    ...(reason === undefined ? [] : fact('decided by', `${ruleText(reason)}: ${detail}`)),
    ...statusFacts(spec, evaluation.status),
    ...fact('awaits', awaitsText(spec, evaluation, now)),
    ...fact('next pod', nextPodText(job, spec, evaluation, now)),
    ...fact('deadline', timeOfWait(evaluation.waits, 'deadline', now)),
  ];
}
