import { NONE_IN_WINDOW } from '#core/forecast/forecast.ts';
import { keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { hasZonePrefix } from '#core/slot/prefix.ts';
import { plural } from '#core/text/plural.ts';
import type { Timeline, TimelineRow } from '#explain/timeline/timeline.ts';
import { escapeText } from '#render/text/escape-text.ts';

/** `harbor/nightly`, safe to print. */
export function namespacedNameText(key: ObjectKey): string {
  return escapeText(keyText(key).slice(key.kind.length + 1));
}

/** `3 schedules, 20 slots` */
export function countsText({ rows }: Timeline): string {
  const count = rows.reduce((sum, row) => sum + row.count, 0);
  return `${plural(rows.length, 'schedule')}, ${plural(count, 'slot')}`;
}

const MAX_ENTRIES = 6;

/** A calendar can list a hundred holidays, which would push the other rows off the page. */
function shortened(expression: string): string {
  const [lines, except] = expression.split(' except ');
  const entries = except?.split('; ') ?? [];
  if (entries.length <= MAX_ENTRIES) return expression;
  return `${lines} except ${entries.slice(0, MAX_ENTRIES).join('; ')} and ${entries.length - MAX_ENTRIES} more`;
}

/** For example `0 3 * * * Europe/Berlin`, or only the zone if the expression is unknown. The result is escaped. */
export function timingText({ expression: whole, zone }: TimelineRow): string {
  const expression = whole && shortened(whole);
  const parts =
    expression !== undefined && hasZonePrefix(expression) ? [expression] : [expression, zone?.name];
  return parts.flatMap((part) => (part === undefined ? [] : [escapeText(part)])).join(' ');
}

/** Describes how slots are handled while suspended. Empty if the kind cannot be suspended. */
export const SUSPENDED_SLOTS = {
  consumed: 'slots that pass while suspended do not run later',
  owed: 'the latest missed slot runs on resume',
  none: '',
};

/** Returns escaped notes that apply to the whole schedule. */
export function scheduleNotes(row: TimelineRow): readonly string[] {
  return [
    ...(row.suspended ? [['suspended', SUSPENDED_SLOTS[row.suspendedSlots]].filter(Boolean).join(': ')] : []),
    ...row.notes.map(escapeText),
  ];
}

/** Why a schedule has no slot in the window, safe to print. */
export function noSlotReasonText({ why = '', verdict }: TimelineRow): string {
  const escaped = escapeText(why);
  if (verdict === 'invalid') return why === 'invalid' ? 'invalid' : `invalid: ${escaped}`;
  if (verdict === 'unreadable') return why === 'unreadable' ? 'unreadable' : `unreadable: ${escaped}`;
  return why === NONE_IN_WINDOW ? 'no slot in this window' : escaped;
}
