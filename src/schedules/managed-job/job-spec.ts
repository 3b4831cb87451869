import type { Finding } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import {
  type FieldReader,
  invalidFieldFinding,
  readFlag,
  readNestedObject,
  readNumber,
  readNumbers,
  readObjectList,
  readString,
} from './reading.ts';
import { LARGEST_INT32 } from './resources.ts';

/** A rule of `spec.podFailurePolicy`. */
export interface FailureRule {
  readonly action: string;
  readonly exitCodes?: {
    readonly containerName: string | undefined;
    readonly operator: string;
    readonly values: readonly number[];
  };
  readonly conditions: readonly { readonly type: string; readonly status: string }[];
}

/** A rule of `spec.successPolicy`. */
export interface SuccessRule {
  readonly indexes: string | undefined;
  readonly count: number | undefined;
}

/** A Job's spec with the API defaults applied. */
export interface JobSpec {
  readonly parallelism: number;
  /** Undefined for a work queue Job. */
  readonly completions: number | undefined;
  readonly completionMode: string;
  readonly indexed: boolean;
  readonly backoffLimit: number;
  readonly backoffLimitPerIndex: number | undefined;
  readonly maxFailedIndexes: number | undefined;
  readonly activeDeadlineSeconds: number | undefined;
  readonly ttlSecondsAfterFinished: number | undefined;
  readonly suspended: boolean;
  /** A pod is replaced once it is Failed, not as soon as it is being deleted. */
  readonly replacesFailedOnly: boolean;
  readonly failureRules: readonly FailureRule[] | undefined;
  readonly successRules: readonly SuccessRule[];
  readonly manualSelector: boolean;
  readonly restartPolicy: string;
  readonly template: JsonObject;
}

const DEFAULT_BACKOFF_LIMIT = 6;

function readFailureRule(rule: FieldReader): FailureRule {
  const action = readString(rule, 'action') ?? '';
  const conditions = readObjectList(rule, 'onPodConditions').map((pattern) => ({
    type: readString(pattern, 'type') ?? '',
    // An empty status is defaulted, too.
    status: readString(pattern, 'status') || 'True',
  }));
  if (!isObject(rule.value.onExitCodes)) return { action, conditions };
  const codes = readNestedObject(rule, 'onExitCodes');
  const exitCodes = {
    containerName: readString(codes, 'containerName'),
    operator: readString(codes, 'operator') ?? '',
    values: readNumbers(codes, 'values'),
  };
  return { action, exitCodes, conditions };
}

function readCompletions(spec: FieldReader): Pick<JobSpec, 'completions' | 'parallelism'> {
  const completions = readNumber(spec, 'completions');
  const parallelism = readNumber(spec, 'parallelism');
  if (completions === undefined && parallelism === undefined) return { completions: 1, parallelism: 1 };
  return { completions, parallelism: parallelism ?? 1 };
}

/**
 * Parses a Job's spec and applies the API defaults.
 * @param problems collects invalid fields; the caller must not act on the spec if there are any
 */
export function readJobSpec(job: KubeObject, problems: Finding[]): JobSpec {
  const whole: FieldReader = { value: { spec: job.spec ?? null }, path: '', problems };
  const spec: FieldReader = { ...readNestedObject(whole, 'spec'), path: 'spec' };
  const template = readNestedObject(spec, 'template');
  const backoffLimitPerIndex = readNumber(spec, 'backoffLimitPerIndex');
  const completionMode = readString(spec, 'completionMode') ?? 'NonIndexed';
  const counts = readCompletions(spec);
  const hasFailurePolicy = isObject(spec.value.podFailurePolicy);
  const defaultLimit = backoffLimitPerIndex === undefined ? DEFAULT_BACKOFF_LIMIT : LARGEST_INT32;
  if (completionMode === 'Indexed' && counts.completions === undefined)
    problems.push(invalidFieldFinding('spec.completions', 'is required when the completion mode is Indexed'));
  return {
    ...counts,
    completionMode,
    indexed: completionMode === 'Indexed',
    backoffLimit: readNumber(spec, 'backoffLimit') ?? defaultLimit,
    backoffLimitPerIndex,
    maxFailedIndexes: readNumber(spec, 'maxFailedIndexes'),
    activeDeadlineSeconds: readNumber(spec, 'activeDeadlineSeconds'),
    ttlSecondsAfterFinished: readNumber(spec, 'ttlSecondsAfterFinished'),
    suspended: readFlag(spec, 'suspend') ?? false,
    replacesFailedOnly: hasFailurePolicy || readString(spec, 'podReplacementPolicy') === 'Failed',
    failureRules: hasFailurePolicy
      ? readObjectList(readNestedObject(spec, 'podFailurePolicy'), 'rules').map(readFailureRule)
      : undefined,
    successRules: readObjectList(readNestedObject(spec, 'successPolicy'), 'rules').map((rule) => ({
      indexes: readString(rule, 'succeededIndexes'),
      count: readNumber(rule, 'succeededCount'),
    })),
    manualSelector: readFlag(spec, 'manualSelector') ?? false,
    restartPolicy: readString(readNestedObject(template, 'spec'), 'restartPolicy') ?? '',
    template: template.value,
  };
}
