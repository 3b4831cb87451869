import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import { hasNothingNew, idleCountLines } from './idle-text.ts';
import { viewOf } from './plan-text.ts';
import { orderCountsText } from './summary-text.ts';

/** Returns a one-line summary if the tick has no changes and nothing new to report. */
export function quietText(plan: Pick<Reconciliation, 'changeSet' | 'entries' | 'works'>): string | undefined {
  const { schedules, retention, works, now } = plan.changeSet;
  // Waiting and running orders were reported when they entered that state.
  if (works.some(({ changes }) => changes.length > 0)) return undefined;
  if (retention.length > 0 || !schedules.every(hasNothingNew)) return undefined;
  const orders = orderCountsText(plan.works.values());
  if (schedules.length === 0) return orders === undefined ? undefined : `Nothing to do for ${orders}.\n`;
  const idle = schedules.map((schedule) => ({ schedule, view: viewOf(plan, schedule, now) }));
  const [sums, ...more] = idleCountLines(idle);
  return `${[sums, ...(orders === undefined ? [] : [`${orders}.`]), ...more].join(' ')}\n`;
}
