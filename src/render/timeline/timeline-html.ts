import type { Timeline } from '#analysis/timeline/timeline.ts';
import { encodeEntities, escapeMarkup } from '#render/text/escape-markup.ts';
import { isUtc, localText, utcText } from '#render/text/moment-text.ts';
import { incompleteText, noneText, type UnreadOptions } from '#render/text/unread-text.ts';
import { calendarTable } from './calendar-table.ts';
import { dayRangeText } from './day-text.ts';
import { healthSectionHtml } from './health-section.ts';
import { busiestMinutesTable, heatMapLegend, heatMapTable } from './heat-table.ts';
import { barLegendText, usedSlotStyles } from './mark-text.ts';
import PAGE from './page/compiled.json' with { type: 'json' };
import { pageData, scriptSafeJson } from './page-data.ts';
import { pageHead } from './page-head.ts';
import { countsText } from './row-text.ts';
import { busiestMinuteSentence } from './starts-text.ts';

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
