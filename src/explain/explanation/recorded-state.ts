import type { OrderPlan } from '#core/kind/driver.ts';
import { conditionOf } from '#core/object/condition.ts';
import { textMember } from '#core/object/value-at.ts';

export interface RecordedState {
  readonly phase: string;
  readonly reason: string;
  readonly message: string;
}

/** The status of an unfinished order that a tick would change. A forecast assumes that every write is accepted. */
export function recordedState({ source, steps, outcome }: OrderPlan): RecordedState | undefined {
  const { status } = source.object;
  const ready = conditionOf(status, 'Ready');
  const phase = textMember(status, 'phase');
  const reason = textMember(ready, 'reason');
  if (steps.length === 0 || outcome !== undefined || !phase || !reason) return undefined;
  return { phase, reason, message: textMember(ready, 'message') ?? '' };
}
