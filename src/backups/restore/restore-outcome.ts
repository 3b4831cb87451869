/** What a restore has done to its target. The RestoreJob stores it as a condition, which every version of its CRD allows. */

import { orderPhase } from '#backups/api/order-phase.ts';
import { type ConditionDraft, conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { RESTORE_OUTCOMES, type RestoreOutcome, readPodReport } from '#kubernetes/pods/pod-report.ts';

const TYPE = 'Restored';
const CONDITIONS: Readonly<Record<RestoreOutcome, Omit<ConditionDraft, 'type'>>> = {
  restored: { status: 'True', reason: 'Restored', message: "the target has the Backup's data" },
  unchanged: { status: 'False', reason: 'Unchanged', message: 'the target has its previous data' },
  'partly-changed': { status: 'False', reason: 'PartlyChanged', message: 'the target may be partly changed' },
};

const DESTINATION = '; destination: ';

export function outcomeCondition(outcome: RestoreOutcome, destination: string | undefined): ConditionDraft {
  const { status, reason, message } = CONDITIONS[outcome];
  return { type: TYPE, status, reason, message: destination ? message + DESTINATION + destination : message };
}

/** The destination that the pod of a finished restore has resolved. */
export function recordedDestination({ status }: KubeObject): string | undefined {
  return textMember(conditionOf(status, TYPE), 'message')?.split(DESTINATION)[1];
}

/** Undefined until the RestoreJob has finished. A failed one is `restored` if its pod was killed after the load. */
export function restoreOutcomeOf(restoreJob: KubeObject): RestoreOutcome | undefined {
  const { status } = restoreJob;
  const phase = orderPhase(restoreJob);
  if (phase !== 'succeeded' && phase !== 'failed') return undefined;
  const reason = conditionOf(status, TYPE)?.reason;
  const stored = RESTORE_OUTCOMES.find((one) => CONDITIONS[one].reason === reason);
  if (stored !== undefined) return stored;
  if (phase === 'succeeded') return 'restored';
  if (textMember(status, 'startedAt') === undefined) return 'unchanged';
  return readPodReport(textMember(status, 'message') ?? '').isHarmless ? 'unchanged' : 'partly-changed';
}
