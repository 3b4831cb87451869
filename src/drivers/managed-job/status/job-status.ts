import type { Finding } from '#core/kind/kind.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { timeOf } from '#core/object/time-field.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import {
  type FieldReader,
  readNestedObject,
  readNumber,
  readObjectList,
  readString,
  readStrings,
  readTimestamp,
} from '#drivers/managed-job/reading.ts';

/** A time with its original text, because reformatting it would change the status. */
export interface Timestamp {
  readonly at: Instant;
  readonly text: string;
}

/** Pods that are finished and not in the counters yet, by their uids. */
export interface UncountedPods {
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
  const at = timeOf(field);
  return field.state === 'read' && at !== undefined ? { at, text: field.text } : undefined;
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

function optional(key: string, value: string | number | undefined): JsonObject {
  return value === undefined || value === 0 || value === '' ? {} : { [key]: value };
}

function listMember(key: string, uids: readonly string[]): JsonObject {
  return uids.length === 0 ? {} : { [key]: uids };
}

/** Serialises as the API server does: zero counters are omitted, except `ready` and `terminating`. */
export function statusJson(status: JobStatus): JsonObject {
  const { conditions, failedIndexes, ready, terminating, uncounted } = status;
  return {
    ...optional('active', status.active),
    ...optional('completedIndexes', status.completedIndexes),
    ...optional('completionTime', status.completionTime?.text),
    ...(conditions.length === 0 ? {} : { conditions }),
    ...optional('failed', status.failed),
    ...(failedIndexes === undefined ? {} : { failedIndexes }),
    ready,
    ...optional('startTime', status.startTime?.text),
    ...optional('succeeded', status.succeeded),
    terminating,
    uncountedTerminatedPods: {
      ...listMember('failed', uncounted.failed),
      ...listMember('succeeded', uncounted.succeeded),
    },
  };
}

/** Subtracts pods that could not be created, for example because of a quota, from `status.active`. */
export function withoutUncreatedPods(status: JsonObject, missing: number): JsonObject {
  const { active, ...others } = status;
  const left = (typeof active === 'number' ? active : 0) - missing;
  return left > 0 ? { ...others, active: left } : others;
}
