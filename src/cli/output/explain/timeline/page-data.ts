import { type Instant, instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { offsetAt, transitionsBetween, type Zone } from '#core/time/zone.ts';
import type { SlotMark, TimelineMark } from '#explain/timeline/marks.ts';
import type { Timeline, TimelineRow } from '#explain/timeline/timeline.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { escapeJson, escapeUnits } from '#render/text/json.ts';
import { markDetailText, styleOfMark } from './mark-text.ts';
import { SLOT_STYLES } from './slot-styles.ts';

/*
 * A compact slot for the page's script: [time, look, text index or -1, range end, band size, jitter]. Times
 * are seconds after the window's start. A band size of 0 continues a range from an earlier day. Unused values
 * are null, or omitted at the end.
 */

type PieceData = readonly (number | null)[];

export interface ZoneData {
  readonly name: string;
  /** UTC offsets in seconds, each with its start time. */
  readonly offsets: readonly (readonly [from: number, offset: number])[];
}

export interface PageData {
  /** Seconds since 1970. */
  readonly from: number;
  readonly now: number;
  /** The first entry is the calendar's zone. */
  readonly zones: readonly ZoneData[];
  readonly looks: readonly (readonly [id: string, symbol: string, label: string, tone: string])[];
  readonly texts: readonly string[];
  readonly days: readonly (readonly [from: number, end: number])[];
  readonly rows: readonly { readonly zone: number; readonly days: readonly (readonly PieceData[])[] }[];
  /** Per minute of the day: the peak starts, the time of the peak and the total starts. */
  readonly minutes: readonly (readonly [minute: number, most: number, at: number, total: number])[];
}

/** Gives each value the index of its first use. */
function indexer<T>(values: T[]): (value: T) => number {
  const known = new Map<T, number>();
  return (value) => {
    const before = known.get(value);
    if (before !== undefined) return before;
    known.set(value, values.length);
    values.push(value);
    return values.length - 1;
  };
}

function zoneData(zone: Zone, { from, end }: Timeline): ZoneData {
  const start = instant(from - DAY);
  const changes = transitionsBetween(zone, start, instant(end + DAY));
  return {
    name: escapeText(zone.name),
    offsets: [[-DAY, offsetAt(zone, start)], ...changes.map(({ at, after }) => [at - from, after] as const)],
  };
}

function withoutBase({ base: _base, ...mark }: SlotMark): SlotMark {
  return mark;
}

function markEnd({ slot, until, base }: SlotMark, text: number, since: (at: Instant) => number): PieceData {
  if (until !== undefined) return [text, since(until)];
  if (base !== undefined) return [text, null, null, slot - base];
  return text < 0 ? [] : [text];
}

export function pageData(timeline: Timeline): PageData {
  const { from, now, days, rows, starts } = timeline;
  const texts: string[] = [];
  const zones: Zone[] = [];
  const textIndex = indexer(texts);
  const zoneIndex = indexer(zones);
  zoneIndex(timeline.zone);
  const since = (at: Instant): number => at - from;
  const lookIndex = new Map(SLOT_STYLES.map((look, index) => [look.id, index]));
  const textOf = (piece: TimelineMark, row: TimelineRow): number => {
    // Jitter is stored as a number, because a distinct string per slot would bloat the page.
    const detail = markDetailText(piece.shape === 'mark' ? withoutBase(piece) : piece, row);
    return detail === '' ? -1 : textIndex(detail);
  };
  const toPiece = (piece: TimelineMark, row: TimelineRow, day: Instant): PieceData => {
    const look = lookIndex.get(styleOfMark(piece).id) ?? 0;
    const text = textOf(piece, row);
    switch (piece.shape) {
      case 'mark':
        return [since(piece.slot), look, ...markEnd(piece, text, since)];
      case 'band':
        return [since(piece.slot), look, text, since(piece.last), piece.count];
      case 'rest':
        return [since(day), look, -1, since(piece.until), 0];
    }
  };
  const rowData = rows.map((row) => ({
    zone: row.zone === undefined ? 0 : zoneIndex(row.zone),
    days: row.days.map((pieces, index) =>
      pieces.map((piece) => toPiece(piece, row, days[index]?.from ?? from)),
    ),
  }));
  return {
    from,
    now: since(now),
    zones: zones.map((zone) => zoneData(zone, timeline)),
    looks: SLOT_STYLES.map(({ id, symbol, label, tone }) => [id, symbol, label, tone]),
    texts,
    days: days.map((day) => [since(day.from), since(day.end)]),
    rows: rowData,
    minutes: starts.minutes.flatMap((minute, index) =>
      minute === undefined ? [] : [[index, minute.most, since(minute.at), minute.total] as const],
    ),
  };
}

/** Escapes JSON so that it cannot close a script element or open a comment. */
export function scriptSafeJson(value: unknown): string {
  return escapeJson(JSON.stringify(value)).replace(/[<>&]/g, escapeUnits);
}
