import type { ForecastSlot, ScheduleForecast } from '#core/forecast/forecast.ts';
import { compareKeys } from '#core/object/key.ts';
import { targetShortener } from '#core/text/target-name.ts';
import type { Instant } from '#core/time/instant.ts';
import { distanceText } from '#core/time/span-text.ts';
import type { Zone } from '#core/time/zone.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { localText, utcText, weekdayClockText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { type Column, rowsText, table } from '#render/text/table.ts';
import { incompleteLines, noneText, type UnreadOptions } from '#render/text/unread-text.ts';
import { fitLine } from '#render/text/wrap.ts';

interface Row {
  readonly schedule: ScheduleForecast;
  readonly slot: ForecastSlot;
}

const LOCAL: Column = { title: 'LOCAL', optional: 1 };
const IN: Column = { title: 'IN', optional: 2 };
const OBJECT: Column = { title: 'OBJECT', isName: true };
const TARGET: Column = { title: 'TARGET', isName: true };
const NOTE: Column = { title: 'NOTE', isReason: true };

function noteOf({ schedule, slot }: Row): string {
  const notes = [
    ...(schedule.suspended ? ['suspended'] : []),
    ...(slot.expressions ?? []).map(escapeText),
    ...(slot.until === undefined ? [] : ['determined once the object has a uid']),
    ...(slot.note === undefined ? [] : [escapeText(slot.note)]),
  ];
  return notes.join('; ');
}

/** Formats a slot, or its range if the exact time is unknown. The day is not repeated. */
function spanned({ slot, until }: ForecastSlot, text: (at: Instant) => string): string {
  const start = text(slot);
  if (until === undefined) return start;
  const [day = ''] = /^\w+ [\d-]+ /.exec(start) ?? [];
  return `${start} to ${text(until).replace(day, '')}`;
}

function localZone(schedule: Pick<ScheduleForecast, 'zone' | 'displayZone'>): Zone | undefined {
  const zone = schedule.displayZone ?? schedule.zone;
  return /^(Etc\/)?UTC$/.test(zone?.name ?? '') ? undefined : zone;
}

function timeCells(
  slot: ForecastSlot,
  zone: Zone | undefined,
  now: Instant,
  hasZones: boolean,
  { isFitted }: TextOptions,
): readonly string[] {
  const inUtc = (at: Instant): string => utcText(at).replace(/ UTC$/, '');
  const inZone = isFitted ? weekdayClockText : localText;
  const local = zone && `${spanned(slot, (at) => inZone(at, zone))} ${escapeText(zone.name)}`;
  return [spanned(slot, inUtc), ...(hasZones ? [local ?? '-'] : []), distanceText(slot.slot - now)];
}

function cells(
  row: Row,
  now: Instant,
  hasTargets: boolean,
  hasZones: boolean,
  options: TextOptions,
): readonly string[] {
  const { schedule, slot } = row;
  return [
    ...timeCells(slot, localZone(schedule), now, hasZones, options),
    objectText(schedule.key),
    ...(hasTargets ? [escapeText(schedule.target ?? '')] : []),
    noteOf(row),
  ];
}

/** Lists upcoming slots in time order, then the schedules that have none. */
export function nextSlotsText(
  schedules: readonly ScheduleForecast[],
  now: Instant,
  options: TextOptions & UnreadOptions,
): string {
  const hasTargets = new Set(schedules.map(({ target }) => target)).size > 1;
  const hasZones = schedules.some(localZone);
  const rows = schedules
    .map(targetShortener(schedules))
    .flatMap((schedule) => schedule.slots.map((slot): Row => ({ schedule, slot })))
    .sort((a, b) => a.slot.slot - b.slot.slot || compareKeys(a.schedule.key, b.schedule.key));
  // The zone that the user has asked for is never left out.
  const local = schedules.some(({ displayZone }) => displayZone) ? LOCAL.title : LOCAL;
  const head = ['UTC', ...(hasZones ? [local] : []), IN, OBJECT, ...(hasTargets ? [TARGET] : []), NOTE];
  const lines = rows.map((row) => cells(row, now, hasTargets, hasZones, options));
  if (options.rowsOnly) return rowsText(lines);
  if (schedules.length === 0) return `${noneText(options)}\n`;
  const listed = rows.length === 0 ? [] : table(head, lines, options);
  const none = schedules
    .filter(({ slots }) => slots.length === 0)
    .map(
      ({ key, why = '' }) =>
        `No next slot for ${objectText(key)}: ${escapeText(why)}${why.endsWith('?') ? '' : '.'}`,
    );
  const gap = listed.length > 0 && none.length > 0 ? [''] : [];
  const notes = [...none, ...incompleteLines(options)].map((line) => fitLine(line, options));
  return `${[...listed, ...gap, ...notes].join('\n')}\n`;
}

/** Lists the slots of an expression that belongs to no object. */
export function expressionSlotsText(
  slots: readonly ForecastSlot[],
  zone: Zone,
  now: Instant,
  options: TextOptions,
  words?: string,
): string {
  const local = localZone({ zone });
  const rows = slots.map((slot) => [
    ...timeCells(slot, local, now, !!local, options),
    escapeText(slot.note ?? ''),
  ]);
  if (options.rowsOnly) return rowsText(rows);
  if (rows.length === 0) return 'The expression has no next slot.\n';
  const head = ['UTC', ...(local ? ['LOCAL'] : []), IN, NOTE];
  const said = words === undefined ? [] : ['', fitLine(`${words} (${escapeText(zone.name)})`, options)];
  return `${[...table(head, rows, options), ...said].join('\n')}\n`;
}
