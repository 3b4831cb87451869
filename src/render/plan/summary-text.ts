import type { ChangeCounts, OrderCounts } from '#core/change/change-set.ts';
import type { Verdict, VerdictCode } from '#core/model/verdict.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import { grouped, plural } from '#core/text/plural.ts';
import { incompleteText, noneText, type UnreadOptions } from '#render/text/unread-text.ts';
import { orderCountsText } from './order-counts-text.ts';

/** Verdicts that need attention come first. */
const ORDER: Readonly<Record<VerdictCode, number>> = {
  fired: 0,
  empty: 0.5,
  held: 1,
  deferred: 2,
  expired: 3,
  failed: 4,
  conflict: 5,
  invalid: 6,
  unreadable: 7,
  observed: 8,
  suspended: 9,
  deleting: 10,
  waiting: 11,
};

/** `2 fired, 1 held, 3 waiting`. */
export function verdictCounts(verdicts: readonly Verdict[]): string {
  const counts = new Map<VerdictCode, number>();
  for (const { code } of verdicts) counts.set(code, (counts.get(code) ?? 0) + 1);
  return [...counts]
    .sort(([a], [b]) => ORDER[a] - ORDER[b])
    .map(([code, count]) => `${grouped(count)} ${code}`)
    .join(', ');
}

/** For example `2 to create, 0 to delete, 1 status to write, 1 event to emit`. Undefined if there are no writes. */
function writesText({
  works,
  creates,
  deletes,
  annotations = 0,
  statuses,
  events,
}: ChangeCounts): string | undefined {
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
  const eventCount = orderCountsText(works.values());
  if (schedules.length + retention.length + changeSet.works.length === 0 && eventCount === undefined)
    return noneText(options);
  const sums = verdictCounts(schedules.map(({ verdict }) => verdict));
  const orders = eventCount === undefined ? '' : ` ${eventCount}.`;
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
