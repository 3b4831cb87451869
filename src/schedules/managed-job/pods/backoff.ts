import { isObject } from '#core/object/canonical.ts';
import type { Json } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { textMember } from '#core/object/value-at.ts';
import { formatInstant, type Instant, latestOf } from '#core/time/instant.ts';
import { allIndexFailures, ceilingInstant, finishTime, type Pod } from './pod.ts';

/**
 * Consecutive failures since the last success. Kubernetes keeps this in memory; Minutehand stores it in an
 * annotation on the Job.
 */
export interface Backoff {
  readonly failures: number;
  readonly lastFailure: Instant | undefined;
  /**
   * Uids of ignored failures that already count for the backoff and still have the finalizer. The status does
   * not list them.
   */
  readonly ignored: readonly string[];
}

const FIRST_DELAY_SECONDS = 10;
const LONGEST_DELAY_SECONDS = 600;

export const NO_FAILURES: Backoff = { failures: 0, lastFailure: undefined, ignored: [] };

/** Parses the backoff annotation. An invalid value resets the backoff, so a pod may start early. */
export function readBackoff(text: string | undefined): Backoff {
  const value = text === undefined ? undefined : parseJson(text);
  if (!isObject(value)) return NO_FAILURES;
  const { failures, ignored } = value;
  const lastFailure = ceilingInstant(textMember(value, 'lastFailureTime'));
  const uids = Array.isArray(ignored) ? ignored.filter((uid: Json) => typeof uid === 'string') : [];
  const isSeries = Number.isSafeInteger(failures) && Number(failures) > 0 && lastFailure !== undefined;
  return isSeries
    ? { failures: Number(failures), lastFailure, ignored: uids }
    : { ...NO_FAILURES, ignored: uids };
}

/** Returns undefined if there is no backoff to store. */
export function backoffText({ failures, lastFailure, ignored }: Backoff): string | undefined {
  if (failures === 0 && ignored.length === 0) return undefined;
  return JSON.stringify({
    failures,
    ...(lastFailure === undefined ? {} : { lastFailureTime: formatInstant(lastFailure) }),
    ...(ignored.length === 0 ? {} : { ignored }),
  });
}

/** Adds newly finished pods to the backoff. A success resets it, and only later failures count. */
export function updatedBackoff(before: Backoff, succeeded: readonly Pod[], failed: readonly Pod[]): Backoff {
  const failures = failed.map(finishTime);
  const { ignored } = before;
  const success = latestOf(succeeded.map(finishTime));
  if (success === undefined) {
    if (failures.length === 0) return before;
    return { failures: before.failures + failures.length, lastFailure: latestOf(failures), ignored };
  }
  const since = failures.filter((time) => time > success);
  return { failures: since.length, lastFailure: latestOf(since), ignored };
}

/** Returns the remaining backoff in seconds, or 0. */
function remaining(failures: number, lastFailure: Instant | undefined, now: Instant): number {
  if (failures === 0 || lastFailure === undefined) return 0;
  const delay = Math.min(FIRST_DELAY_SECONDS * 2 ** (failures - 1), LONGEST_DELAY_SECONDS);
  return Math.max(0, delay - (now - lastFailure));
}

export function remainingDelay({ failures, lastFailure }: Backoff, now: Instant): number {
  return remaining(failures, lastFailure, now);
}

/** Returns the remaining backoff of one index, from its last failed pod. */
export function remainingIndexDelay(lastFailed: Pod | undefined, now: Instant): number {
  if (lastFailed === undefined) return 0;
  return remaining(allIndexFailures(lastFailed) + 1, finishTime(lastFailed), now);
}
