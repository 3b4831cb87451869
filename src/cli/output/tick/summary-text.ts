import type { ChangeCounts, OrderCounts } from '#core/change/change-set.ts';
import type { OrderState } from '#core/kind/driver.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { countedState, isReported, type PlannedOrder } from '#core/reconcile/orders.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import { grouped, plural } from '#core/text/plural.ts';
import { incompleteText, noneText, type UnreadOptions } from '#render/text/unread-text.ts';
import { ORDER_STYLES, VERDICT_STYLES } from './verdict-text.ts';

/** Shows unfinished orders, and failed ones until they are deleted. */
function shownState({ work }: PlannedOrder): OrderState | undefined {
  const state = countedState(work, work.state);
  return state === 'failed' || isReported(work) ? state : undefined;
}

/** For example `2 jobs: 1 failed, 1 pending`. Undefined if there are none to show. */
export function stateCountsText(counts: Readonly<Partial<Record<string, number>>>): string | undefined {
  const shown = Object.entries(ORDER_STYLES)
    .map(([state, { isCounted }]) => ({ state, count: isCounted ? (counts[state] ?? 0) : 0 }))
    .filter(({ count }) => count > 0);
  if (shown.length === 0) return undefined;
  const all = shown.reduce((sum, { count }) => sum + count, 0);
  return `${plural(all, 'job')}: ${shown.map(({ state, count }) => `${grouped(count)} ${state}`).join(', ')}`;
}

export function orderCountsText(works: Iterable<PlannedOrder>): string | undefined {
  const counts: Partial<Record<OrderState, number>> = {};
  for (const work of works) {
    const state = shownState(work);
    if (state !== undefined) counts[state] = (counts[state] ?? 0) + 1;
  }
  return stateCountsText(counts);
}

/** `2 fired, 1 held, 3 waiting`. */
export function verdictCounts(verdicts: readonly Verdict[]): string {
  const groups = Map.groupBy(verdicts, ({ code }): string => code);
  const codes = Object.keys(VERDICT_STYLES).filter((code) => groups.has(code));
  return codes.map((code) => `${grouped(groups.get(code)?.length ?? 0)} ${code}`).join(', ');
}

/** For example `2 to create, 0 to delete, 1 status to write, 1 event to emit`. Undefined if there are no writes. */
function writesText(counts: ChangeCounts): string | undefined {
  const { works, creates, deletes, annotations = 0, statuses, events } = counts;
  const { releases = 0, ...more }: Partial<OrderCounts> = works ?? {};
  const created = creates + (more.creates ?? 0);
  const deleted = deletes + (more.deletes ?? 0);
  const written = statuses + (more.statuses ?? 0);
  const annotated = annotations + (more.annotations ?? 0);
  const eventCount = events + (more.events ?? 0);
  if (created + deleted + annotated + written + releases + eventCount === 0) return undefined;
  return [
    `${grouped(created)} to create`,
    `${grouped(deleted)} to delete`,
    ...(annotated === 0 ? [] : [`${grouped(annotated)} to annotate`]),
    `${plural(written, 'status', 'statuses')} to write`,
    ...(releases === 0 ? [] : [`${grouped(releases)} to release`]),
    `${plural(eventCount, 'event')} to emit`,
  ].join(', ');
}

/** Renders the totals of verdicts and changes. */
export function summaryText(
  { changeSet, works }: Pick<Reconciliation, 'changeSet' | 'works'>,
  options: UnreadOptions,
): string {
  const { schedules, retention, counts } = changeSet;
  const jobs = orderCountsText(works.values());
  if (schedules.length + retention.length + changeSet.works.length === 0 && jobs === undefined)
    return noneText(options);
  const sums = verdictCounts(schedules.map(({ verdict }) => verdict));
  const orders = jobs === undefined ? '' : ` ${jobs}.`;
  const verdicts = `${plural(schedules.length, 'schedule')}${sums === '' ? '' : ': '}${sums}.${orders}`;
  const writes = writesText(counts);
  const missing = incompleteText(options);
  const end = missing === undefined ? '' : `\n${missing}`;
  if (writes === undefined) return `${verdicts}\nNo changes.${end}`;
  const unchanged = schedules.filter(({ changes }) => changes.length === 0).length;
  const expiring = changeSet.works.filter(({ changes }) =>
    changes.some((one) => one.verb === 'annotate' && one.reason === 'Retention'),
  ).length;
  const data = expiring === 0 ? '' : `\nThis starts to delete the data of ${plural(expiring, 'Backup')}.`;
  return `${verdicts}\n${writes}; ${grouped(unchanged)} unchanged.${data}${end}`;
}
