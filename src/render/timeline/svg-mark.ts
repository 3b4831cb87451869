import { type CalendarDay, secondOfDay } from '#analysis/timeline/days.ts';
import type { SlotBand, TimelineMark } from '#analysis/timeline/marks.ts';
import type { Timeline, TimelineRow } from '#analysis/timeline/timeline.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { encodeEntities } from '#render/text/escape-markup.ts';
import { momentText } from '#render/text/moment-text.ts';
import { markDetailText, styleOfMark } from './mark-text.ts';
import type { SlotStyle } from './slot-styles.ts';

const DAY = 86_400;
const HIGH = 14;

/** The bounds of one day in a row. `y` is the vertical centre. */
export interface DayBox {
  readonly day: CalendarDay;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

function at(box: DayBox, second: number): number {
  return Math.round((box.x + (second * box.width) / DAY) * 10) / 10;
}

function ends(until: Instant, { day }: DayBox, { zone }: Timeline): number {
  return until >= day.end ? DAY : secondOfDay(zone, until);
}

/** The text for tooltips and screen readers. */
function titleOf(piece: TimelineMark, row: TimelineRow): string {
  if (piece.shape === 'rest') return '';
  const last = piece.shape === 'band' ? ` to ${momentText(piece.last, row.zone)}` : '';
  const detail = markDetailText(piece, row);
  const text = `${momentText(piece.slot, row.zone)}${last}: ${styleOfMark(piece).label}`;
  return `<title>${encodeEntities(detail === '' ? text : `${text}; ${detail}`)}</title>`;
}

function isHollow({ id }: SlotStyle): boolean {
  return id === 'foretold' || id === 'observed' || id === 'suspended' || id === 'settled';
}

/** A lettered circle, or a square for warnings and a diamond for errors. */
export function markShape(look: SlotStyle, x: number, y: number): string {
  const { id, tone, symbol } = look;
  const hollow = isHollow(look);
  const kind = hollow ? `mark hollow look-${id} tone-${tone}` : `mark tone-${tone}`;
  const text = `<text class="letter${hollow ? ` on-hollow tone-${tone}` : ''}" x="${x}" y="${y + 3.5}">${symbol}</text>`;
  const shape =
    tone === 'bad'
      ? `<path class="${kind}" d="M${x - 8} ${y}l8 -8l8 8l-8 8z"/>`
      : tone === 'warning'
        ? `<rect class="${kind}" x="${x - 7}" y="${y - 7}" width="14" height="14" rx="2"/>`
        : `<circle class="${kind}" cx="${x}" cy="${y}" r="6"/>`;
  return id === 'foretold' ? shape : shape + text;
}

function bar(kind: string, from: number, to: number, y: number): string {
  return `<rect class="${kind}" x="${from}" y="${y - HIGH / 2}" width="${Math.max(4, Math.round((to - from) * 10) / 10)}" height="${HIGH}" rx="3"/>`;
}

export function markSvg(piece: TimelineMark, row: TimelineRow, box: DayBox, timeline: Timeline): string {
  const look = styleOfMark(piece);
  const { zone } = timeline;
  if (piece.shape === 'rest') return bar('range', box.x, at(box, ends(piece.until, box, timeline)), box.y);
  const from = at(box, secondOfDay(zone, piece.slot));
  const title = titleOf(piece, row);
  if (piece.shape === 'mark') {
    const shape =
      piece.until === undefined
        ? markShape(look, from, box.y)
        : bar('range', from, at(box, ends(piece.until, box, timeline)), box.y);
    return `<g data-slot="${formatInstant(piece.slot)}">${title}${shape}</g>`;
  }
  return `<g data-slot="${formatInstant(piece.slot)}">${title}${bandShape(piece, look, [from, at(box, ends(piece.last, box, timeline))], box.y)}</g>`;
}

/** Draws a bar with the number of slots, and their symbol if it fits. */
function bandShape(
  { count, provisional }: SlotBand,
  look: SlotStyle,
  [from, end]: readonly [from: number, end: number],
  y: number,
): string {
  const { id, tone, symbol } = look;
  const to = Math.max(from + 18, end);
  const hollow = id !== 'foretold' && isHollow(look);
  const kind = provisional ? 'range' : hollow ? `mark hollow look-${id} tone-${tone}` : `mark tone-${tone}`;
  const ink = provisional || hollow ? `letter on-hollow tone-${tone}` : 'letter';
  const text = id === 'foretold' || to - from < 36 ? String(count) : `${symbol} ${count}`;
  const middle = Math.round((from + to) * 5) / 10;
  return `${bar(kind, from, to, y)}<text class="${ink}" x="${middle}" y="${y + 3.5}">${text}</text>`;
}
