import { formatInstant, type Instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { type CalendarDay, secondOfDay } from '#explain/timeline/days.ts';
import { minuteText } from '#explain/timeline/document.ts';
import type { SlotBand, TimelineMark } from '#explain/timeline/marks.ts';
import type { Timeline, TimelineRow } from '#explain/timeline/timeline.ts';
import { encodeEntities, escapeMarkup } from '#render/text/escape-markup.ts';
import { momentText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import { incompleteText, noneText, type UnreadOptions } from '#render/text/unread-text.ts';
import { wrap } from '#render/text/wrap.ts';
import { dayParts, dayRangeText } from './day-text.ts';
import { barLegendText, markDetailText, styleOfMark, usedSlotStyles } from './mark-text.ts';
import { countsText, noSlotReasonText, scheduleNotes, timingText } from './row-text.ts';
import { isHollow, isUpcoming, type SlotStyle } from './slot-styles.ts';
import { busiestMinuteSentence, heatLevel, peakText } from './starts-text.ts';
import { SVG_STYLE } from './svg-style.ts';

const HIGH = 14;

/** The bounds of one day in a row. `y` is the vertical centre. */
export interface DayBox {
  readonly day: CalendarDay;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

function at(box: Pick<DayBox, 'x' | 'width'>, second: number): number {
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

/** A lettered circle, or a square for warnings and a diamond for errors. */
function markShape(look: SlotStyle, x: number, y: number): string {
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
  return isUpcoming(look) ? shape : shape + text;
}

function bar(kind: string, from: number, to: number, y: number): string {
  return `<rect class="${kind}" x="${from}" y="${y - HIGH / 2}" width="${Math.max(4, Math.round((to - from) * 10) / 10)}" height="${HIGH}" rx="3"/>`;
}

function markSvg(piece: TimelineMark, row: TimelineRow, box: DayBox, timeline: Timeline): string {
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
  const hollow = !isUpcoming(look) && isHollow(look);
  const kind = provisional ? 'range' : hollow ? `mark hollow look-${id} tone-${tone}` : `mark tone-${tone}`;
  const ink = provisional || hollow ? `letter on-hollow tone-${tone}` : 'letter';
  const text = isUpcoming(look) || to - from < 36 ? String(count) : `${symbol} ${count}`;
  const middle = Math.round((from + to) * 5) / 10;
  return `${bar(kind, from, to, y)}<text class="${ink}" x="${middle}" y="${y + 3.5}">${text}</text>`;
}

const MARGIN = 24;
const NAMES = 300;
const CALENDAR = { least: 572, most: 1000, perDay: 143 };
const LINE = 15;
const HEAT_ROW = 11;

/** The width of the name column in characters, and a generous width of one character. */
const NAME_CHARACTERS = 46;
const CHARACTER = 7;

/** A short window gives a narrower image, whose text stays readable in a page. */
function calendarWidth({ days }: Timeline): number {
  return Math.min(CALENDAR.most, Math.max(CALENDAR.least, days.length * CALENDAR.perDay));
}

function rightEdge(timeline: Timeline): number {
  return MARGIN + NAMES + calendarWidth(timeline);
}

function charactersIn(width: number): number {
  return Math.floor(width / CHARACTER);
}

/** An SVG fragment and its bottom coordinate. */
interface Block {
  readonly text: string;
  readonly bottom: number;
}

function pieces(word: string, size: number): readonly string[] {
  const characters = [...word];
  return [...Array(Math.max(1, Math.ceil(characters.length / size))).keys()].map((index) =>
    characters.slice(index * size, index * size + size).join(''),
  );
}

/** Wraps text, splitting words that are longer than a line. */
function chunks(text: string, size: number): readonly string[] {
  return wrap(text, size).flatMap((line) => pieces(line, size));
}

function textLines(lines: readonly string[], kind: string, x: number, y: number): string {
  const element = (line: string, index: number): string =>
    `<text class="${kind}" x="${x}" y="${y + index * LINE}">${encodeEntities(line)}</text>`;
  return lines.map(element).join('');
}

function dayBoxes(timeline: Timeline): readonly Omit<DayBox, 'y'>[] {
  const { days } = timeline;
  const width = calendarWidth(timeline) / Math.max(1, days.length);
  return days.map((day, index) => ({
    day,
    x: Math.round((MARGIN + NAMES + index * width) * 10) / 10,
    width,
  }));
}

function head(timeline: Timeline, y: number): string {
  return dayBoxes(timeline)
    .map(({ day, x, width }) => {
      const { weekday, day: number, month } = dayParts(day);
      const lines = width > 70 ? `${weekday} ${number} ${month}` : String(number);
      return `<text class="head" x="${x + 4}" y="${y}">${lines}</text>`;
    })
    .join('');
}

function rowBlock(row: TimelineRow, timeline: Timeline, top: number): Block {
  const names = chunks(objectText(row.key), NAME_CHARACTERS);
  const below = [timingText(row), ...(row.why === undefined ? scheduleNotes(row) : [])]
    .filter((text) => text !== '')
    .flatMap((text) => chunks(text, NAME_CHARACTERS + 6));
  const lines =
    row.why === undefined
      ? []
      : chunks(
          [noSlotReasonText(row), ...scheduleNotes(row)].join('; '),
          charactersIn(calendarWidth(timeline)),
        );
  const height = Math.max(names.length + below.length, lines.length) * LINE + 8;
  const y = top + height / 2;
  const drawn = dayBoxes(timeline).flatMap((box, index) =>
    (row.days[index] ?? []).map((piece) => markSvg(piece, row, { ...box, y }, timeline)),
  );
  const text = [
    '<g>',
    `<line class="line" x1="${MARGIN}" x2="${rightEdge(timeline)}" y1="${top}" y2="${top}"/>`,
    textLines(names, '', MARGIN, top + LINE),
    textLines(below, 'muted small', MARGIN, top + LINE * (names.length + 1)),
    textLines(lines, 'muted', MARGIN + NAMES + 4, top + LINE),
    ...drawn,
    '</g>',
  ].join('');
  return { text, bottom: top + height };
}

/** Draws the day separators and the marker for the current time. */
function grid(timeline: Timeline, top: number, bottom: number): string {
  const { now, zone } = timeline;
  const lines = dayBoxes(timeline).map(({ day, x, width }) => {
    const edge = `<line class="line" x1="${x}" x2="${x}" y1="${top}" y2="${bottom}"/>`;
    if (now < day.from || now >= day.end) return edge;
    const place = at({ x, width }, secondOfDay(zone, now));
    return `${edge}<line class="now" x1="${place}" x2="${place}" y1="${top}" y2="${bottom}"><title>now</title></line>`;
  });
  return lines.join('');
}

function legend(timeline: Timeline, top: number): Block {
  const entries: { label: string; look?: SlotStyle }[] = usedSlotStyles(timeline).map((look) => ({
    label: look.label,
    look,
  }));
  const bars = barLegendText(timeline);
  if (bars !== undefined) entries.push({ label: bars });
  const items: string[] = [];
  let x = MARGIN;
  let y = top + 20;
  for (const { label, look } of entries) {
    const width = 40 + label.length * 6.5;
    if (x + width > rightEdge(timeline)) {
      x = MARGIN;
      y += 20;
    }
    if (look) items.push(markShape(look, x + 8, y - 4));
    items.push(textLines([label], '', look ? x + 20 : x, y));
    x += width;
  }
  return { text: items.join(''), bottom: items.length === 0 ? top : y + 12 };
}

/** Starts per minute of the day: hours down, minutes across. */
function heat(timeline: Timeline, top: number): Block {
  const { starts } = timeline;
  const width = calendarWidth(timeline) / 60;
  const cells = [...Array(24).keys()].flatMap((hour) => {
    const y = top + 44 + hour * HEAT_ROW;
    const label = `<text class="muted small" x="${MARGIN}" y="${y + 9}">${minuteText(hour * 60)}</text>`;
    const minutes = [...Array(60).keys()].map((minute) => {
      const minuteOfDay = hour * 60 + minute;
      const found = starts.minutes[minuteOfDay];
      const x = Math.round((MARGIN + 50 + minute * width) * 10) / 10;
      const level = found === undefined ? 0 : heatLevel(found.most, starts.most);
      const size = `x="${x}" y="${y}" width="${Math.round(width * 10) / 10 - 1}" height="${HEAT_ROW - 1}"`;
      return found === undefined
        ? `<rect class="h0" ${size}/>`
        : `<rect class="h${level}" ${size}><title>${minuteText(minuteOfDay)}: at most ${found.most} at once, ${found.total} across all days</title></rect>`;
    });
    return [label, ...minutes];
  });
  const lines = [
    busiestMinuteSentence(timeline),
    ...starts.peaks.map((peak) => `${minuteText(peak.minute)}: ${peakText(peak, timeline)}`),
  ].flatMap((line) => chunks(line, charactersIn(rightEdge(timeline))));
  const below = top + 44 + 24 * HEAT_ROW + 20;
  const title = `<text class="head" x="${MARGIN}" y="${top + 30}">Starts per minute of the day: hours down, minutes across; the stronger the colour the more, ${starts.most} at most</text>`;
  return {
    text: `<g>${title}${cells.join('')}${textLines(lines, '', MARGIN, below)}</g>`,
    bottom: below + lines.length * LINE,
  };
}

/** Renders a self-contained SVG image. */
export function timelineSvg(timeline: Timeline, options: UnreadOptions = {}): string {
  const { rows, days, zone } = timeline;
  const title = `Timeline: ${dayRangeText(days)}, ${zone.name}`;
  const missing = rows.length === 0 ? noneText(options) : incompleteText(options);
  const lines = `${countsText(timeline)}. ${busiestMinuteSentence(timeline)}`;
  const description = missing === undefined ? lines : `${lines} ${missing}`;
  const width = rightEdge(timeline) + MARGIN;
  const summary = chunks(description, charactersIn(rightEdge(timeline)));
  const top = 77 + summary.length * LINE;
  const blocks: Block[] = [];
  let bottom = top;
  for (const row of rows) {
    const block = rowBlock(row, timeline, bottom);
    blocks.push(block);
    bottom = block.bottom;
  }
  const marks = legend(timeline, bottom + 4);
  const starts = heat(timeline, marks.bottom);
  const height = Math.ceil(starts.bottom + MARGIN);
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img" aria-labelledby="title description">
<title id="title">${escapeMarkup(title)}</title>
<desc id="description">${escapeMarkup(description)}</desc>
<style>${SVG_STYLE}</style>
<rect class="page" width="${width}" height="${height}"/>
<text class="title" x="${MARGIN}" y="36">${escapeMarkup(title)}</text>
${textLines(summary, 'muted', MARGIN, 56)}
${head(timeline, top - 8)}
${grid(timeline, top, bottom)}
${blocks.map(({ text }) => text).join('\n')}
${marks.text}
${starts.text}
</svg>
`;
}
