import { formatInstant, type Instant } from '#core/time/instant.ts';
import { isObject } from './canonical.ts';
import type { Json, JsonObject } from './object.ts';
import { textMember } from './value-at.ts';

export interface ConditionDraft {
  readonly type: string;
  readonly status: 'True' | 'False' | 'Unknown';
  readonly reason: string;
  readonly message: string;
  readonly observedGeneration?: number;
}

/** The API server's limit for metav1.Condition messages. */
const MAX_MESSAGE = 32_768;

export function conditionOf(status: Json | undefined, type: string): JsonObject | undefined {
  const conditions = isObject(status) ? status.conditions : undefined;
  if (!Array.isArray(conditions)) return undefined;
  return conditions.find((one): one is JsonObject => isObject(one) && one.type === type);
}

export function isConditionTrue(status: Json | undefined, type: string): boolean {
  return conditionOf(status, type)?.status === 'True';
}

/**
 * Replaces one condition and returns the whole list. Other operators' CRDs declare the list atomic, so an
 * apply must include the other entries. `lastTransitionTime` changes only with `status`.
 */
export function withCondition(status: Json | undefined, draft: ConditionDraft, now: Instant): Json[] {
  const list = isObject(status) && Array.isArray(status.conditions) ? status.conditions : [];
  const before = conditionOf(status, draft.type);
  const kept = before?.status === draft.status ? textMember(before, 'lastTransitionTime') : undefined;
  const entry: JsonObject = {
    lastTransitionTime: kept ?? formatInstant(now),
    message: draft.message.slice(0, MAX_MESSAGE),
    ...(draft.observedGeneration === undefined ? {} : { observedGeneration: draft.observedGeneration }),
    reason: draft.reason,
    status: draft.status,
    type: draft.type,
  };
  if (before === undefined) return [...list, entry];
  return list.map((item) => (item === before ? entry : item));
}
