import { type OrderSummary, orderTotals } from '#analysis/simulation/orders/order-recorder.ts';
import { grouped, plural } from '#core/text/plural.ts';
import { spanText } from '#core/text/span-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { podChartLines } from './pod-chart.ts';

/** Maximum Jobs shown individually. */
const MAX_ORDERS = 10;

function countText({ parts, restarts, waits }: Pick<OrderSummary, 'parts' | 'restarts' | 'waits'>): string {
  const { started, succeeded, failed, stopped, running } = parts;
  return [
    `${plural(started, 'pod')} started`,
    `${grouped(succeeded)} succeeded`,
    `${grouped(failed)} failed`,
    ...(stopped === 0 ? [] : [`${grouped(stopped)} stopped`]),
    ...(running === 0 ? [] : [`${grouped(running)} still running`]),
    ...(restarts === 0 ? [] : [plural(restarts, 'restart')]),
    ...(waits.count === 0
      ? []
      : [`back-off ${plural(waits.count, 'time')}, ${spanText(waits.seconds)} in total`]),
  ].join(', ');
}

function totalLine(orders: readonly OrderSummary[]): string {
  const totals = orderTotals(orders);
  const ends = [
    `${grouped(totals.succeeded)} succeeded`,
    `${grouped(totals.failed)} failed`,
    ...(totals.deleted === 0 ? [] : [`${grouped(totals.deleted)} deleted before finishing`]),
    ...(totals.notOver === 0 ? [] : [`${grouped(totals.notOver)} unfinished`]),
  ];
  return `${plural(totals.orders, 'managed Job')}: ${ends.join(', ')}; ${countText(totals)}`;
}

function headLine(order: OrderSummary, { palette }: TextOptions): string {
  const { key, state, outcome, reason, detail, decidedAt, endedAt, deletedAt } = order;
  const word = outcome ?? state;
  const tone = word === 'succeeded' ? palette.good : word === 'failed' ? palette.bad : palette.warning;
  const why = reason === undefined ? '' : ` (${escapeText(reason)})`;
  const decided = decidedAt === undefined || decidedAt === endedAt ? '' : `, decided ${utcText(decidedAt)}`;
  const over = outcome === undefined ? deletedAt : endedAt;
  const ended = over === undefined ? '' : ` ${utcText(over)}`;
  const deleted = outcome === undefined || deletedAt === undefined ? '' : `, deleted ${utcText(deletedAt)}`;
  const because = detail === undefined ? '' : `: ${escapeText(detail)}`;
  return `${objectText(key)}  ${tone(word)}${ended}${why}${decided}${deleted}${because}`;
}

/** Selects standalone Jobs, then failed Jobs, in order of appearance. */
function ordersToShow(orders: readonly OrderSummary[]): readonly OrderSummary[] {
  const rank = ({ schedule, outcome }: OrderSummary): number =>
    schedule === undefined ? 0 : outcome === 'failed' ? 1 : 2;
  const first = new Set([...orders].sort((a, b) => rank(a) - rank(b)).slice(0, MAX_ORDERS));
  return orders.filter((order) => first.has(order));
}

/** Renders the results of managed Jobs, with charts of their pods. */
export function simulatedOrderLines(
  orders: readonly OrderSummary[],
  options: TextOptions & Pick<{ until: OrderSummary['seen'] }, 'until'>,
): readonly string[] {
  if (orders.length === 0) return [];
  const shown = ordersToShow(orders);
  const left = orders.length - shown.length;
  return [
    totalLine(orders),
    ...shown.flatMap((order) => [
      '',
      headLine(order, options),
      `  ${countText(order)}`,
      ...podChartLines(order, options).map((line) => `  ${line}`),
    ]),
    ...(left === 0
      ? []
      : ['', `${plural(left, 'Job')} not shown: name a Job or its schedule, or use -o json.`]),
  ];
}
