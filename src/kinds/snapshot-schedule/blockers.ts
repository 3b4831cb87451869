import type { Decision } from '#core/kind/kind.ts';
import type { BlockedTarget } from '#core/run/plan.ts';

/** Returns the reasons why some or all targets of a due slot cannot start. */
export function blockersOf(decision: Decision): readonly BlockedTarget[] {
  if (decision.state === 'blocked' || decision.state === 'taken' || decision.state === 'leaving')
    return decision.plan.blocked;
  if (decision.state !== 'fire') return [];
  return decision.unmet.flatMap((unmet) => (unmet.state === 'blocked' ? [unmet.blocker] : []));
}
