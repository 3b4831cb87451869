import { listed, plural } from '#core/text/plural.ts';
import { spanText } from '#core/time/span-text.ts';
import type { SlotBand, SlotCount, SlotMark, TimelineMark } from '#explain/timeline/marks.ts';
import type { SlotCode } from '#explain/timeline/slots.ts';
import type { Timeline, TimelineRow } from '#explain/timeline/timeline.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { clockText, momentText } from '#render/text/moment-text.ts';
import { SUSPENDED_SLOTS } from './row-text.ts';
import { mostImportantStyle, SLOT_STYLES, type SlotStyle, slotStyleOf } from './slot-styles.ts';

export function styleOfMark(piece: TimelineMark): SlotStyle {
  return piece.shape === 'band' ? mostImportantStyle(piece.counts.map(slotStyleOf)) : slotStyleOf(piece);
}

export function usedSlotStyles({ rows }: Timeline): readonly SlotStyle[] {
  const used = new Set(rows.flatMap(({ days }) => days.flat()).map((piece) => styleOfMark(piece).id));
  return SLOT_STYLES.filter(({ id }) => used.has(id));
}

/** The legend entry for bars, if there are any. */
export function barLegendText({ rows }: Timeline): string | undefined {
  const isThere = rows.some(({ days }) => days.flat().some(({ shape }) => shape === 'band'));
  return isThere ? 'a bar with a number: that many slots' : undefined;
}

function runsText({ code, runs = [], phase }: SlotMark): readonly string[] {
  if (runs.length === 0) return [];
  const names = listed(runs.map(escapeText));
  const word = runs.length === 1 ? 'run' : 'runs';
  if (code === 'ran' && phase !== undefined) return [`${word} ${names} (${phase})`];
  if (code === 'held') return [`by ${names}`];
  return [code === 'fired' ? `it would start ${word} ${names}` : `${word} ${names}`];
}

function pauseDetail(codes: readonly { readonly code: SlotCode }[], row: TimelineRow): readonly string[] {
  const text = SUSPENDED_SLOTS[row.suspendedSlots];
  return text && codes.some(({ code }) => code === 'suspended') ? [text] : [];
}

function markDetail(mark: SlotMark, row: TimelineRow): readonly string[] {
  const { slot, until, by, base, note, told, cause } = mark;
  const { zone } = row;
  return [
    ...pauseDetail([mark], row),
    ...(until === undefined
      ? []
      : [`some time up to ${momentText(until, zone)}, determined once the object has a uid`]),
    ...runsText(mark),
    ...(cause === undefined ? [] : [maskedText(cause)]),
    ...(by === undefined ? [] : [`by ${momentText(by, zone)}`]),
    ...(base === undefined ? [] : [`base ${clockText(base, zone)} and ${spanText(slot - base)} of jitter`]),
    ...(told === undefined ? [] : [escapeText(`${told.reason}: ${told.note}`)]),
    ...(note === undefined ? [] : [escapeText(note)]),
  ];
}

/** Slots look the same whether or not their runs still exist. */
function countsText(counts: readonly SlotCount[]): string {
  return [...Map.groupBy(counts, slotStyleOf)]
    .map(([{ label }, alike]) => `${alike.reduce((sum, { count }) => sum + count, 0)} ${label}`)
    .join(', ');
}

function bandDetail({ count, step, counts, provisional }: SlotBand, row: TimelineRow): readonly string[] {
  const every = step === undefined ? '' : `, every ${spanText(step)}`;
  return [
    `${plural(count, 'slot')}${every}`,
    ...(counts.length > 1 ? [countsText(counts)] : []),
    ...pauseDetail(counts, row),
    ...(provisional ? ['determined once the object has a uid'] : []),
  ];
}

/** Returns escaped details other than the time and outcome. */
export function markDetailText(piece: TimelineMark, row: TimelineRow): string {
  if (piece.shape === 'rest') return '';
  return (piece.shape === 'mark' ? markDetail(piece, row) : bandDetail(piece, row)).join('; ');
}
