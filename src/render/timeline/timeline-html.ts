import type { Timeline } from '#analysis/timeline/timeline.ts';
import { escapeMarkup, markup } from '#render/text/escape-markup.ts';
import { isUtc, localText, utcText } from '#render/text/moment-text.ts';
import { noneText, partText, type UnreadOptions } from '#render/text/unread-text.ts';
import { calendarTable } from './calendar-table.ts';
import { daysText } from './day-text.ts';
import { healthSection } from './health-section.ts';
import { heatScale, heatTable, peakTable } from './heat-table.ts';
import PAGE from './page/compiled.json' with { type: 'json' };
import { inertJson, pageData } from './page-data.ts';
import { pageHead } from './page-head.ts';
import { barsText, usedLooks } from './piece-text.ts';
import { countsText } from './row-text.ts';
import { startsSentence } from './starts-text.ts';

const DATE = /\w{3} \d{4}-\d\d-\d\d(?: \d\d:\d\d)?/g;

function facts(timeline: Timeline, options: UnreadOptions): string {
  const { rows, zone, now } = timeline;
  const local = isUtc(zone) ? utcText(now) : `${localText(now, zone)} ${zone.name}`;
  const sentences = [`${countsText(timeline)}.`, startsSentence(timeline), `As of ${local}.`];
  const missing = rows.length === 0 ? noneText(options) : partText(options);
  const warning = missing === undefined ? '' : `\n<p class="warning">${missing}</p>`;
  const text = escapeMarkup(sentences.join(' '));
  return `<p>${text.replace(DATE, '<span class="date">$&</span>')}</p>${warning}`;
}

function legend(timeline: Timeline): string {
  const items = usedLooks(timeline).map(({ id, symbol, label, tone }) => {
    return `<li><span class="mark look-${id} tone-${tone}" aria-hidden="true">${symbol}</span>${markup(label)}</li>`;
  });
  const isRanged = timeline.rows.some(({ days }) => days.flat().some((piece) => 'until' in piece));
  const range = '<li><span class="mark range" aria-hidden="true"></span>some time in this range</li>';
  const bars = barsText(timeline);
  const more = [...(isRanged ? [range] : []), ...(bars === undefined ? [] : [`<li>${bars}</li>`])];
  return `<ul id="legend" aria-label="What the marks mean">${items.join('')}${more.join('')}</ul>`;
}

/** Renders a self-contained HTML page. */
export function timelineHtml(timeline: Timeline, options: UnreadOptions = {}): string {
  const title = `Timeline: ${daysText(timeline.days)}`;
  return `${pageHead(title, PAGE.script.hash)}
<body>
<a class="skip" href="#calendar-title">Skip to the calendar</a>
<header>
<h1>${title}</h1>
<button type="button" id="theme" class="control" data-scripted hidden>Dark theme</button>
${facts(timeline, options)}
</header>
<main>
${healthSection(timeline, options)}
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
<p class="hint">${escapeMarkup(startsSentence(timeline))}</p>
<div class="frame" role="region" aria-label="Starts per minute, scrolls" tabindex="0">
${heatTable(timeline)}
</div>
${heatScale(timeline)}
${peakTable(timeline)}
</section>
</main>
<footer>Times are in ${escapeMarkup(timeline.zone.name)} unless another zone is shown. This file loads no external resources.</footer>
<div id="tip" aria-hidden="true" hidden></div>
<p id="status" class="unseen" role="status" aria-live="polite"></p>
<script type="application/json" id="data">${inertJson(pageData(timeline))}</script>
<script>${PAGE.script.text}</script>
</body>
</html>
`;
}
