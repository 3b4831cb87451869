import { type CalendarDay, secondOfDay } from '#analysis/timeline/days.ts';
import type { SlotBand, TimelineMark } from '#analysis/timeline/marks.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import { styleOfMark } from './mark-text.ts';
import { mostImportantStyle, type SlotStyle } from './slot-styles.ts';

/** One character position in a text timeline. */
export interface DayCell {
  readonly looks: readonly SlotStyle[];
  readonly count: number;
  /** The cell is within the range of a slot whose exact time is unknown. */
  readonly ranged: boolean;
}

const DAY = 86_400;
const NOTHING: DayCell = { looks: [], count: 0, ranged: false };
/** An outcome above this weight is shown as its letter, even if its cell has other slots. */
const ORDINARY = 2;

/** Spreads a band's slots evenly over its duration, which is exact for regular schedules. */
function bandSlots({ slot, last, count }: SlotBand): readonly Instant[] {
  const gap = count > 1 ? (last - slot) / (count - 1) : 0;
  return [...Array(count).keys()].map((index) => instant(slot + Math.round(index * gap)));
}

/** Divides a schedule's day into `width` cells of equal local time. */
export function dayCells(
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
export function cellText({ looks, count, ranged }: DayCell): {
  readonly character: string;
  readonly tone: SlotStyle['tone'];
} {
  if (count === 0) return { character: '·', tone: 'faint' };
  const { letter, tone, weight } = mostImportantStyle(looks);
  if (ranged) return { character: '~', tone };
  if (count === 1 || weight > ORDINARY) return { character: letter, tone };
  return { character: count > 9 ? '#' : String(count), tone };
}
