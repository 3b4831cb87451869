import { type Instant, instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { DAY } from '#core/time/units.ts';
import type { Zone } from '#core/time/zone.ts';
import { type CalendarDay, secondOfDay } from '#explain/timeline/days.ts';
import { minuteText } from '#explain/timeline/document.ts';
import type { SlotBand, TimelineMark } from '#explain/timeline/marks.ts';
import type { Timeline, TimelineRow } from '#explain/timeline/timeline.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { ColorRole, TextOptions } from '#render/text/palette.ts';
import { incompleteLines, noneText, type UnreadOptions } from '#render/text/unread-text.ts';
import { hanging, wrap } from '#render/text/wrap.ts';
import { dayParts, dayRangeText } from './day-text.ts';
import { styleOfMark, usedSlotStyles } from './mark-text.ts';
import { countsText, noSlotReasonText } from './row-text.ts';
import { isSuspended, mostImportantStyle, type SlotStyle } from './slot-styles.ts';
import { busiestMinuteSentence, peakText } from './starts-text.ts';

/** One character position in a text timeline. */
interface DayCell {
  readonly looks: readonly SlotStyle[];
  readonly count: number;
  /** The cell is within the range of a slot whose exact time is unknown. */
  readonly ranged: boolean;
}

const NOTHING: DayCell = { looks: [], count: 0, ranged: false };
/** An outcome above this weight is shown as its letter, even if its cell has other slots. */
const ORDINARY = 1;

/** Spreads a band's slots evenly over its duration, which is exact for regular schedules. */
function bandSlots({ slot, last, count }: SlotBand): readonly Instant[] {
  const gap = count > 1 ? (last - slot) / (count - 1) : 0;
  return [...Array(count).keys()].map((index) => instant(slot + Math.round(index * gap)));
}

/** Divides a schedule's day into `width` cells of equal local time. */
function dayCells(
  pieces: readonly TimelineMark[],
  { from, end }: CalendarDay,
  { zone, width }: { readonly zone: Zone; readonly width: number },
): readonly DayCell[] {
  const cells: DayCell[] = Array.from({ length: width }, () => NOTHING);
  const placeOf = (at: Instant): number =>
    Math.min(width - 1, Math.floor((secondOfDay(zone, at) * width) / DAY));
  const put = (index: number, look: SlotStyle, ranged: boolean): void => {
    const { looks, count, ranged: was } = cells[index] ?? NOTHING;
    cells[index] = { looks: [...looks, look], count: count + 1, ranged: was || ranged };
  };
  const fill = (start: Instant, until: Instant, look: SlotStyle): void => {
    const last = until >= end ? width - 1 : placeOf(until);
    for (let index = placeOf(start); index <= last; index += 1) put(index, look, true);
  };
  for (const piece of pieces) {
    const look = styleOfMark(piece);
    switch (piece.shape) {
      case 'mark':
        if (piece.until === undefined) put(placeOf(piece.slot), look, false);
        else fill(piece.slot, piece.until, look);
        break;
      case 'band':
        if (piece.provisional) fill(piece.slot, piece.last, look);
        else for (const slot of bandSlots(piece)) put(placeOf(slot), look, false);
        break;
      case 'rest':
        fill(from, piece.until, look);
        break;
    }
  }
  return cells;
}

/** Returns an outcome letter, a slot count, `#` for ten or more, or `~` within a range. */
function cellText({ looks, count, ranged }: DayCell): { character: string; tone: ColorRole } {
  if (count === 0) return { character: '·', tone: 'faint' };
  const style = mostImportantStyle(looks);
  const { letter, tone, weight } = style;
  if (ranged && !isSuspended(style)) return { character: '~', tone };
  if (count === 1 || weight > ORDINARY) return { character: letter, tone };
  return { character: count > 9 ? '#' : String(count), tone };
}

const HOURS = 24;
/** The share of the line width used for names. */
const NAME_PART = 0.36;
/** Width of the label before the hours. */
const LABEL = 6;
const BARS = '▁▂▃▄▅▆▇█';

interface Layout extends TextOptions {
  /** Width of the name column. */
  readonly name: number;
  /** Width of a day. */
  readonly day: number;
  /** The separator between days. */
  readonly gap: string;
}

/** Chooses a day width at which each character covers whole hours. */
function even(most: number): number {
  return [24, 12, 8, 6, 4, 3, 2].find((count) => count <= most) ?? 1;
}

function layoutOf({ rows, days }: Timeline, { palette, width }: TextOptions): Layout {
  const longest = rows.reduce((most, { key }) => Math.max(most, objectText(key).length), 8);
  const name = Math.min(longest, Math.floor(width * NAME_PART));
  const available = Math.max(days.length, width - name - 2);
  const apart = Math.floor((available + 1) / Math.max(1, days.length)) - 1;
  const together = Math.floor(available / Math.max(1, days.length));
  return apart >= 2
    ? { palette, width, name, day: even(apart), gap: ' ' }
    : { palette, width, name, day: even(together), gap: '' };
}

function dayHead(day: CalendarDay, width: number): string {
  const { weekday, day: number, month } = dayParts(day);
  const forms = [`${weekday} ${number} ${month}`, `${weekday} ${number}`, String(number), weekday];
  const fitting = forms.find((form) => form.length <= width) ?? weekday.slice(0, width);
  return fitting.padEnd(width);
}

function headLines({ days, zone, now }: Timeline, { palette, name, day, gap }: Layout): readonly string[] {
  const blank = ' '.repeat(name + 2);
  const head = days.map((one) => dayHead(one, day)).join(gap);
  const index = days.findIndex(({ from, end }) => now >= from && now < end);
  const lines = [palette.faint(`${'SCHEDULE'.padEnd(name)}  ${head}`.trimEnd())];
  if (index < 0) return lines;
  const place = index * (day + gap.length) + Math.floor((secondOfDay(zone, now) * day) / DAY);
  return [...lines, `${blank}${' '.repeat(place)}${palette.bad('▼')} now`];
}

function cellsText(row: TimelineRow, { days, zone }: Timeline, { palette, day, gap }: Layout): string {
  return days
    .map((one, index) =>
      dayCells(row.days[index] ?? [], one, { zone, width: day })
        .map(cellText)
        .map(({ character, tone }) => palette[tone](character))
        .join(''),
    )
    .join(gap);
}

function rowLines(row: TimelineRow, timeline: Timeline, layout: Layout): readonly string[] {
  const { palette, name, width } = layout;
  const shown = objectText(row.key);
  // A long name gets its own line instead of being truncated.
  const alone = shown.length > name ? [shown] : [];
  const label = `${(alone.length > 0 ? '' : shown).padEnd(name)}  `;
  if (row.why !== undefined) {
    const text = `${row.suspended ? 'suspended; ' : ''}${noSlotReasonText(row)}`;
    return [...alone, ...hanging(label, text, width).split('\n').map(palette.faint)];
  }
  return [...alone, `${label}${cellsText(row, timeline, layout)}`];
}

function legend(timeline: Timeline, { palette, width, day }: Layout): readonly string[] {
  const { rows, days } = timeline;
  const words = usedSlotStyles(timeline).map(({ letter, label }) => `${letter} = ${label}`);
  const isRanged = rows.some((row) =>
    row.days
      .flat()
      .some(
        (piece) => piece.shape === 'mark' && piece.until !== undefined && !isSuspended(styleOfMark(piece)),
      ),
  );
  const more = [
    '2 to 9 = that many slots',
    '# = ten or more',
    ...(isRanged ? ['~ = one slot, some time in this range'] : []),
    '· = none',
  ];
  const scale = `Each character stands for ${spanText(DAY / day)} of a schedule:`;
  const rule = 'If slots overlap, the most important letter is shown.';
  if (days.length === 0 || words.length === 0) return [];
  return ['', ...wrap(`${scale} ${[...words, ...more].join('; ')}. ${rule}`, width).map(palette.faint)];
}

/** The most starts in one minute of each hour of the day. */
function hourLines({ starts }: Timeline, { palette, width }: Layout): readonly string[] {
  if (starts.most === 0) return [];
  const hours = [...Array(HOURS).keys()].map((hour) => ({
    hour,
    most: starts.minutes
      .slice(hour * 60, hour * 60 + 60)
      .reduce((most, minute) => Math.max(most, minute?.most ?? 0), 0),
  }));
  const cell = Math.max(2, String(starts.most).length);
  const fitting = Math.floor((width - LABEL) / (cell + 1));
  const size = [HOURS, HOURS / 2, HOURS / 4].find((count) => count <= fitting) ?? 1;
  const line = (label: string, texts: readonly string[]): string =>
    `${label.padEnd(LABEL)}${texts.map((text) => text.padStart(cell)).join(' ')}`.trimEnd();
  const bar = (most: number): string =>
    most === 0 ? '' : (BARS[Math.ceil((most * BARS.length) / starts.most) - 1] ?? '');
  return [...Array(HOURS / size).keys()].flatMap((part) => {
    const shown = hours.slice(part * size, part * size + size);
    const numbers = shown.map(({ hour }) => String(hour));
    const bars = shown.map(({ most }) => bar(most));
    const counts = shown.map(({ most }) => (most === 0 ? '·' : String(most)));
    return [palette.faint(line('hour', numbers)), palette.accent(line('', bars)), line('most', counts)];
  });
}

function peakLines(timeline: Timeline, { width }: Layout): readonly string[] {
  const lines = timeline.starts.peaks.map((peak) =>
    hanging(`${minuteText(peak.minute)}  `, peakText(peak, timeline), width),
  );
  return lines.length === 0
    ? []
    : ['', `${lines.length === 1 ? 'The busiest minute' : 'The busiest minutes'} of the day:`, ...lines];
}

function noteLines({ rows }: Timeline, { width }: Layout): readonly string[] {
  return rows.flatMap(({ key, notes }) =>
    notes.map((note) => hanging('', `${objectText(key)}: ${escapeText(note)}`, width)),
  );
}

function section(title: string, lines: readonly string[], { palette }: Layout): readonly string[] {
  return lines.length === 0 ? [] : ['', palette.strong(title), ...lines];
}

/** Renders a text calendar, followed by the busiest minutes. */
export function timelineText(timeline: Timeline, options: TextOptions & UnreadOptions): string {
  const { rows, days, zone } = timeline;
  if (rows.length === 0) return `${noneText(options)}\n`;
  const layout = layoutOf(timeline, options);
  const title = `${dayRangeText(days)}, ${escapeText(zone.name)}: ${countsText(timeline)}`;
  const starts = [
    ...hourLines(timeline, layout),
    ...wrap(busiestMinuteSentence(timeline), layout.width),
    ...peakLines(timeline, layout),
  ];
  return `${[
    ...wrap(title, layout.width).map(options.palette.strong),
    '',
    ...headLines(timeline, layout),
    ...rows.flatMap((row) => rowLines(row, timeline, layout)),
    ...legend(timeline, layout),
    ...section('Starts: the most in any one minute of each hour of the day', starts, layout),
    ...section('Clock changes', noteLines(timeline, layout), layout),
    ...incompleteLines(options),
  ].join('\n')}\n`;
}
