import { grouped, plural } from '#core/text/plural.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import type { PodSpan } from '#explain/simulation/orders/kept-spans.ts';
import { type OrderSummary, orderTotals } from '#explain/simulation/orders/order-recorder.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';

/** Maximum chart rows per Job. */
const MAX_ROWS = 20;
const LONGEST_LABEL = 30;
/** Width reserved for pod results after the chart. */
const RESULTS_WIDTH = 26;
const FEWEST_CELLS = 10;
/** Possible scales, in seconds per character. */
const STEPS = [1, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 28_800, 43_200, 86_400];

const MARKS: Readonly<Record<PodSpan['end'], string>> = {
  succeeded: '✓',
  failed: '✗',
  stopped: '■',
  running: '▶',
};

/** All attempts of one completion index, or a single pod. */
interface Row {
  readonly label: string;
  readonly spans: readonly PodSpan[];
}

interface Scale {
  readonly from: Instant;
  readonly until: Instant;
  readonly step: number;
  readonly cells: number;
}

function rowsOf(spans: readonly PodSpan[]): readonly Row[] {
  const places = Map.groupBy(spans, ({ place, name }) => String(place ?? name));
  const rows = [...places].map(([label, own]) => ({ label, spans: own }));
  const placeOf = ({ spans: [first] }: Row): number => first?.place ?? 0;
  return rows.sort((a, b) => placeOf(a) - placeOf(b));
}

function scaleOf(spans: readonly PodSpan[], end: Instant, most: number): Scale {
  const from = instant(Math.min(...spans.map((span) => span.from)));
  const until = instant(Math.max(...spans.map((span) => span.until ?? end)));
  const length = Math.max(1, until - from);
  const step = STEPS.find((one) => length / one < most) ?? Math.ceil(length / (most - 1));
  return { from, until, step, cells: Math.floor(length / step) + 1 };
}

function drawn({ spans }: Row, { from, until, step, cells }: Scale): string {
  const line: string[] = Array.from({ length: cells }, () => ' ');
  const cellOf = (at: Instant): number => Math.min(cells - 1, Math.floor((at - from) / step));
  for (const span of spans) {
    const last = cellOf(span.until ?? until);
    for (let cell = cellOf(span.from); cell < last; cell++) if (line[cell] === ' ') line[cell] = '━';
    line[last] = MARKS[span.end];
  }
  return line.join('');
}

function howEnded({ end, exitCode, disrupted }: PodSpan): string {
  if (end !== 'failed') return end;
  if (disrupted === true) return 'disrupted';
  return exitCode === undefined ? end : `exit ${exitCode}`;
}

function endWord(span: PodSpan): string {
  const { restarts } = span;
  const word = howEnded(span);
  return restarts === 0 ? word : `${word} after ${plural(restarts, 'restart')}`;
}

/** `2 × exit 42, succeeded` */
function endsText({ spans }: Row): string {
  const groups: { readonly word: string; count: number }[] = [];
  for (const word of spans.map(endWord)) {
    const last = groups.at(-1);
    if (last?.word === word) last.count += 1;
    else groups.push({ word, count: 1 });
  }
  return groups.map(({ word, count }) => (count === 1 ? word : `${count} × ${word}`)).join(', ');
}

function labelOf({ label }: Row): string {
  const safe = escapeText(label);
  return safe.length > LONGEST_LABEL ? `…${safe.slice(1 - LONGEST_LABEL)}` : safe;
}

/** Counts the pods and indexes that the chart omits. */
function leftLines({ parts, places }: OrderSummary, rows: number, drawn: number): readonly string[] {
  const left = parts.started - drawn;
  if (left === 0) return [];
  const pods = plural(left, 'pod');
  const indexes = (places ?? rows) - rows;
  const what = indexes === 0 ? `${pods} more` : `${plural(indexes, 'index', 'indexes')} more (${pods})`;
  return [`${what}, not shown`];
}

/** Charts a Job's pods over time, with one row per index or, if it is not indexed, per pod. */
export function podChartLines(
  order: OrderSummary,
  { width, until, palette }: TextOptions & { readonly until: Instant },
): readonly string[] {
  const rows = rowsOf(order.spans).slice(0, MAX_ROWS);
  if (rows.length === 0) return leftLines(order, 0, 0);
  const shown = rows.flatMap((row) => row.spans);
  const labels = rows.reduce((widest, row) => Math.max(widest, labelOf(row).length), 0);
  const scale = scaleOf(shown, until, Math.max(FEWEST_CELLS, width - labels - RESULTS_WIDTH));
  return [
    palette.faint(`from ${utcText(scale.from)}, ${spanText(scale.step)} per character`),
    ...rows.map((row) => {
      const line = drawn(row, scale).padEnd(scale.cells);
      return `${labelOf(row).padStart(labels)} ${line}  ${endsText(row)}`;
    }),
    ...leftLines(order, rows.length, shown.length),
  ];
}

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
