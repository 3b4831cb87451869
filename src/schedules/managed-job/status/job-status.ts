import type { Finding } from '#core/kind/kind.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { omitUndefined, unlessEmpty } from '#core/object/omit-undefined.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import {
  type FieldReader,
  readNestedObject,
  readNumber,
  readObjectList,
  readString,
  readStrings,
  readTimestamp,
} from '#schedules/managed-job/reading.ts';

/** A time with its original text, because reformatting it would change the status. */
interface Timestamp {
  readonly at: Instant;
  readonly text: string;
}

/** Pods that are finished and not in the counters yet, by their uids. */
interface UncountedPods {
  readonly succeeded: readonly string[];
  readonly failed: readonly string[];
}

/** `status` of a Job: every field that its controller owns. */
export interface JobStatus {
  readonly active: number;
  readonly ready: number;
  readonly terminating: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly completedIndexes: string;
  readonly failedIndexes: string | undefined;
  readonly uncounted: UncountedPods;
  readonly startTime: Timestamp | undefined;
  readonly completionTime: Timestamp | undefined;
  readonly conditions: readonly JsonObject[];
}

export function timestampOf(at: Instant): Timestamp {
  return { at, text: formatInstant(at) };
}

function readTimeField(status: FieldReader, key: string): Timestamp | undefined {
  const field = readTimestamp(status, key);
  return field.state === 'read' ? { at: field.at, text: field.text } : undefined;
}

/** An unquoted `status: true` is invalid. */
function readCondition(condition: FieldReader): JsonObject {
  readString(condition, 'type');
  readString(condition, 'status');
  return condition.value;
}

/**
 * Parses a Job's status.
 * @param problems collects invalid fields; treating them as absent would decrease the counters
 */
export function readJobStatus(job: KubeObject, problems: Finding[]): JobStatus {
  const whole: FieldReader = { value: { status: job.status ?? null }, path: '', problems };
  const status: FieldReader = { ...readNestedObject(whole, 'status'), path: 'status' };
  const uncounted = readNestedObject(status, 'uncountedTerminatedPods');
  return {
    active: readNumber(status, 'active') ?? 0,
    ready: readNumber(status, 'ready') ?? 0,
    terminating: readNumber(status, 'terminating') ?? 0,
    succeeded: readNumber(status, 'succeeded') ?? 0,
    failed: readNumber(status, 'failed') ?? 0,
    completedIndexes: readString(status, 'completedIndexes') ?? '',
    failedIndexes: readString(status, 'failedIndexes'),
    uncounted: {
      succeeded: readStrings(uncounted, 'succeeded'),
      failed: readStrings(uncounted, 'failed'),
    },
    startTime: readTimeField(status, 'startTime'),
    completionTime: readTimeField(status, 'completionTime'),
    conditions: readObjectList(status, 'conditions').map(readCondition),
  };
}

/** Serialises as the API server does: zero counters are omitted, except `ready` and `terminating`. */
export function statusJson(status: JobStatus): JsonObject {
  const { failed, succeeded } = status.uncounted;
  return omitUndefined({
    active: status.active || undefined,
    completedIndexes: status.completedIndexes || undefined,
    completionTime: status.completionTime?.text,
    conditions: unlessEmpty(status.conditions),
    failed: status.failed || undefined,
    failedIndexes: status.failedIndexes,
    ready: status.ready,
    startTime: status.startTime?.text,
    succeeded: status.succeeded || undefined,
    terminating: status.terminating,
    uncountedTerminatedPods: omitUndefined({
      failed: unlessEmpty(failed),
      succeeded: unlessEmpty(succeeded),
    }),
  });
}

/** Subtracts pods that could not be created, for example because of a quota, from `status.active`. */
export function withoutUncreatedPods(status: JsonObject, missing: number): JsonObject {
  const { active, ...others } = status;
  const left = (typeof active === 'number' ? active : 0) - missing;
  return left > 0 ? { ...others, active: left } : others;
}
