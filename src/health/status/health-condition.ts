/** The condition that shows a schedule's health to kubectl and Argo CD. */

import { ownedStatus } from '#core/kind/writer.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import { isObject } from '#core/object/canonical.ts';
import { type ConditionDraft, conditionOf, withCondition } from '#core/object/condition.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { Instant } from '#core/time/instant.ts';
import { withoutAges } from '#core/time/span-text.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { type HealthState, isUnhealthy, type ScheduleHealth } from './health.ts';

/** Flux waits for `Ready`, `Reconciling` and `Stalled`, so the type must be none of them. */
const TYPE = 'Healthy';
const MAX_MESSAGE = 1000;

function statusOf(state: HealthState): ConditionDraft['status'] {
  if (state === 'healthy') return 'True';
  return isUnhealthy(state) ? 'False' : 'Unknown';
}

/** Leaves out the container's log, because more users can read a status than a log. */
export function healthCondition(health: ScheduleHealth, { metadata }: KubeObject): ConditionDraft {
  const { state, reason, message, cause } = health;
  const text = [state, withoutAges(message), causeText(cause)].filter(Boolean).join(': ');
  return omitUndefined({
    type: TYPE,
    status: statusOf(state),
    reason,
    message: maskText(text, newMask()).slice(0, MAX_MESSAGE).toWellFormed(),
    observedGeneration: metadata.generation,
  });
}

/**
 * Returns all status fields that Minutehand owns, with the condition set or removed. An apply must repeat them, or it
 * would delete them.
 * @returns undefined if the object already has that state
 */
export function statusWithHealth(
  object: KubeObject,
  wanted: ConditionDraft | undefined,
  now: Instant,
): JsonObject | undefined {
  const stored = conditionOf(object.status, TYPE);
  if (wanted !== undefined) {
    const isSame = Object.entries(wanted).every(([field, value]) => stored?.[field] === value);
    if (isSame) return undefined;
    const owned = ownedStatus(object);
    return { ...owned, conditions: withCondition(owned, wanted, now) };
  }
  if (stored === undefined) return undefined;
  const { conditions, ...others } = ownedStatus(object);
  if (!Array.isArray(conditions) || !conditions.includes(stored)) return undefined;
  const kept = conditions.filter((one) => !isObject(one) || one.type !== TYPE);
  // An empty list stays, because the API server rejects an apply that removes the last field of the status.
  return { ...others, conditions: kept };
}
