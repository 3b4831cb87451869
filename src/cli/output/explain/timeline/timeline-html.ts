import { plural } from '#core/text/plural.ts';
import type { CalendarDay } from '#explain/timeline/days.ts';
import { minuteText } from '#explain/timeline/document.ts';
import type { TimelineMark } from '#explain/timeline/marks.ts';
import type { StartPeak } from '#explain/timeline/starts.ts';
import type { Timeline, TimelineRow } from '#explain/timeline/timeline.ts';
import { encodeEntities, escapeMarkup } from '#render/text/escape-markup.ts';
import { isUtc, localText, utcText } from '#render/text/moment-text.ts';
import { incompleteText, noneText, type UnreadOptions } from '#render/text/unread-text.ts';
import { dayParts, dayRangeText, dayText } from './day-text.ts';
import { healthBadge, healthSectionHtml } from './health-section.ts';
import { barLegendText, usedSlotStyles } from './mark-text.ts';
import PAGE from './page/compiled.json' with { type: 'json' };
import { pageData, scriptSafeJson } from './page-data.ts';
import { pageHead } from './page-head.ts';
import { countsText, namespacedNameText, noSlotReasonText, scheduleNotes, timingText } from './row-text.ts';
import { busiestMinuteSentence, HEAT_MAP_LEVELS, heatLevel, peakDay, peakSchedules } from './starts-text.ts';

function dayHead(day: CalendarDay, today: number): string {
  const { date, weekday, day: number, month } = dayParts(day);
  const mark = day.number === today ? ' class="today" aria-current="date"' : '';
  return `<th scope="col"${mark}><time datetime="${date}"><b>${weekday}</b> ${number} ${month}</time></th>`;
}

function rowHead(row: TimelineRow): string {
  const { key, health } = row;
  const badges = ` ${health.state === 'unknown' && health.reason !== 'Unreadable' ? '' : healthBadge(health)}`;
  const timing = timingText(row);
  const when = timing === '' ? '' : `<span class="when">${encodeEntities(timing)}</span>`;
  const notes = row.why === undefined ? row.notes : [];
  const shownItems = notes.map((text) => `<span class="note">${escapeMarkup(text)}</span>`);
  return (
    `<th scope="row"><span class="kind">${escapeMarkup(key.kind)}</span> ` +
    `<span class="name">${encodeEntities(namespacedNameText(key)).replace('/', '/<wbr>')}</span>${badges}${when}${shownItems.join('')}</th>`
  );
}

function slotCountOfMark(piece: TimelineMark): number {
  if (piece.shape === 'rest') return 0;
  return piece.shape === 'band' ? piece.count : 1;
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

function calendarTable({ rows, days, zone, now }: Timeline): string {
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

function twoDigits(value: number): string {
  return String(value).padStart(2, '0');
}

function range(length: number): readonly number[] {
  return [...Array(length).keys()];
}

/** Starts per minute of the day: a row for each hour, a column for each minute. */
function heatMapTable({ starts, zone }: Timeline): string {
  const head = range(60).map((minute) => `<th scope="col"><span>${twoDigits(minute)}</span></th>`);
  const lines = range(24).map((hour) => {
    const cells = range(60).map((minute) => {
      const found = starts.minutes[hour * 60 + minute];
      return found === undefined
        ? '<td>'
        : `<td class="h${heatLevel(found.most, starts.most)}"><span>${found.most}</span>`;
    });
    return `<tr><th scope="row">${twoDigits(hour)}</th>${cells.join('')}`;
  });
  return `<table id="heat">
<caption>The most starts in each minute of the day, in ${escapeMarkup(zone.name)}; hours down, minutes across</caption>
<thead><tr><td></td>${head.join('')}</tr></thead>
<tbody>
${lines.join('\n')}
</tbody>
</table>`;
}

/** The heat map's legend. */
function heatMapLegend({ starts }: Timeline): string {
  if (starts.most === 0) return '';
  const levels = range(HEAT_MAP_LEVELS).map((index) => `<i class="h${index + 1}"></i>`);
  return `<p class="scale" aria-hidden="true">1 ${levels.join('')} ${starts.most}</p>`;
}

function peakRow(peak: StartPeak, timeline: Timeline): string {
  return (
    `<tr><th scope="row">${minuteText(peak.minute)}</th><td class="number">${peak.most}</td>` +
    `<td>${encodeEntities(peakDay(peak, timeline))}</td><td class="number">${peak.total}</td>` +
    `<td class="objects">${encodeEntities(peakSchedules(peak))}</td></tr>`
  );
}

function busiestMinutesTable(timeline: Timeline): string {
  const { peaks } = timeline.starts;
  if (peaks.length === 0) return '';
  return `<table id="peaks">
<caption>The ${peaks.length === 1 ? 'busiest minute' : plural(peaks.length, 'busiest minute')} of the day</caption>
<thead><tr><th scope="col">Minute</th><th scope="col">Most at once</th><th scope="col">First on</th><th scope="col">On all days</th><th scope="col">Schedules</th></tr></thead>
<tbody>
${peaks.map((peak) => peakRow(peak, timeline)).join('\n')}
</tbody>
</table>`;
}

const DATE = /\w{3} \d{4}-\d\d-\d\d(?: \d\d:\d\d)?/g;

function facts(timeline: Timeline, options: UnreadOptions): string {
  const { rows, zone, now } = timeline;
  const local = isUtc(zone) ? utcText(now) : `${localText(now, zone)} ${zone.name}`;
  const sentences = [`${countsText(timeline)}.`, busiestMinuteSentence(timeline), `As of ${local}.`];
  const missing = rows.length === 0 ? noneText(options) : incompleteText(options);
  const warning = missing === undefined ? '' : `\n<p class="warning">${missing}</p>`;
  const text = escapeMarkup(sentences.join(' '));
  return `<p>${text.replace(DATE, '<span class="date">$&</span>')}</p>${warning}`;
}

function legend(timeline: Timeline): string {
  const items = usedSlotStyles(timeline).map(({ id, symbol, label, tone }) => {
    return `<li><span class="mark look-${id} tone-${tone}" aria-hidden="true">${symbol}</span>${encodeEntities(label)}</li>`;
  });
  const isRanged = timeline.rows.some(({ days }) => days.flat().some((piece) => 'until' in piece));
  const range = '<li><span class="mark range" aria-hidden="true"></span>some time in this range</li>';
  const bars = barLegendText(timeline);
  const more = [...(isRanged ? [range] : []), ...(bars === undefined ? [] : [`<li>${bars}</li>`])];
  return `<ul id="legend" aria-label="What the marks mean">${items.join('')}${more.join('')}</ul>`;
}

/** Renders a self-contained HTML page. */
export function timelineHtml(timeline: Timeline, options: UnreadOptions = {}): string {
  const title = `Timeline: ${dayRangeText(timeline.days)}`;
  return `${pageHead(title, PAGE.script.hash)}
<body>
<a class="skip" href="#calendar-title">Skip to the calendar</a>
<header>
<h1>${title}</h1>
<button type="button" id="theme" class="control" data-scripted hidden>Dark theme</button>
${facts(timeline, options)}
</header>
<main>
${healthSectionHtml(timeline, options)}
<section aria-labelledby="calendar-title">
<h2 id="calendar-title" tabindex="-1">Calendar</h2>
<noscript><p>Without scripts the calendar shows how many slots each day has.</p></noscript>
<p class="hint" data-scripted hidden>Hover over a slot to see its time and outcome, or use Tab and the arrow keys. Page Up and Page Down move by one day.</p>
<div class="bar" data-scripted hidden><label>Filter <input type="search" id="filter" class="control" autocomplete="off" spellcheck="false"></label><span id="found" class="muted" role="status"></span></div>
${legend(timeline)}
<div class="frame tall" role="region" aria-label="Calendar, scrolls" tabindex="0">
${calendarTable(timeline)}
</div>
</section>
<section aria-labelledby="heat-title">
<h2 id="heat-title">Starts per minute of the day</h2>
<p class="hint">${escapeMarkup(busiestMinuteSentence(timeline))}</p>
<div class="frame" role="region" aria-label="Starts per minute, scrolls" tabindex="0">
${heatMapTable(timeline)}
</div>
${heatMapLegend(timeline)}
${busiestMinutesTable(timeline)}
</section>
</main>
<footer>Times are in ${escapeMarkup(timeline.zone.name)} unless another zone is shown. This file loads no external resources.</footer>
<div id="tip" aria-hidden="true" hidden></div>
<p id="status" class="unseen" role="status" aria-live="polite"></p>
<script type="application/json" id="data">${scriptSafeJson(pageData(timeline))}</script>
<script>${PAGE.script.text}</script>
</body>
</html>
`;
}
