import type { CalendarDay } from '#analysis/timeline/days.ts';
import type { Timeline, TimelineRow } from '#analysis/timeline/timeline.ts';
import { encodeEntities, escapeMarkup } from '#render/text/escape-markup.ts';
import { dayParts, dayText } from './day-text.ts';
import { healthBadge } from './health-section.ts';
import { slotCountOfMark } from './mark-text.ts';
import { namespacedNameText, noSlotReasonText, scheduleNotes, timingText } from './row-text.ts';

function dayHead(day: CalendarDay, today: number): string {
  const { date, weekday, day: number, month } = dayParts(day);
  const mark = day.number === today ? ' class="today" aria-current="date"' : '';
  return `<th scope="col"${mark}><time datetime="${date}"><b>${weekday}</b> ${number} ${month}</time></th>`;
}

function badge(word: string): string {
  return ` <span class="badge">${word}</span>`;
}

function rowHead(row: TimelineRow): string {
  const { key, health, observed } = row;
  const badges = ` ${health.state === 'unknown' && health.reason !== 'Unreadable' ? '' : healthBadge(health)}${observed ? badge('observed') : ''}`;
  const timing = timingText(row);
  const when = timing === '' ? '' : `<span class="when">${encodeEntities(timing)}</span>`;
  const notes = row.why === undefined ? row.notes : [];
  const shownItems = notes.map((text) => `<span class="note">${escapeMarkup(text)}</span>`);
  return (
    `<th scope="row"><span class="kind">${escapeMarkup(key.kind)}</span> ` +
    `<span class="name">${encodeEntities(namespacedNameText(key)).replace('/', '/<wbr>')}</span>${badges}${when}${shownItems.join('')}</th>`
  );
}

/** Cells contain slot counts. The page's script draws the marks. */
function cells(row: TimelineRow): string {
  if (row.why !== undefined) {
    const text = [noSlotReasonText(row), ...scheduleNotes(row)].map(encodeEntities).join('; ');
    return `<td class="why" colspan="${row.days.length}">${text}</td>`;
  }
  return row.days
    .map((pieces) => {
      const count = pieces.reduce((sum, piece) => sum + slotCountOfMark(piece), 0);
      return count === 0 ? '<td>' : `<td>${count}`;
    })
    .join('');
}

export function calendarTable({ rows, days, zone, now }: Timeline): string {
  const today = days.find(({ from, end }) => now >= from && now < end)?.number ?? Number.NaN;
  const head = days.map((day) => dayHead(day, today)).join('');
  const lines = rows.map((row) => `<tr>${rowHead(row)}${cells(row)}`).join('\n');
  const first = days[0];
  const caption =
    first === undefined
      ? 'Slots of each schedule'
      : `Slots of each schedule by day, in ${escapeMarkup(zone.name)}, from ${dayText(first)}`;
  return `<table id="calendar">
<caption>${caption}</caption>
<thead><tr><th scope="col">Schedule</th>${head}</tr></thead>
<tbody>
${lines}
</tbody>
</table>`;
}
