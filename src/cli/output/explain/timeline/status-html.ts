import {
  historyStateText,
  OUTCOME_SYMBOLS,
  outcomeName,
  outcomeText,
  slotRangeText,
  successRateText,
} from '#cli/output/health/history-text.ts';
import { escapedCauseAndLogs, HEALTH_COLORS } from '#cli/output/health/status-table.ts';
import { verificationText } from '#core/kind/restore-evidence.ts';
import { keyId } from '#core/object/key.ts';
import { plural } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
import { distanceText, spanText } from '#core/time/span-text.ts';
import { SLOT_OUTCOMES, type SlotOutcome, type SlotRecord } from '#health/history/records.ts';
import { summarize } from '#health/history/summary.ts';
import { countHealth, furtherWarnings, isUnhealthy, type ScheduleHealth } from '#health/status/health.ts';
import type { HealthReport } from '#health/status/status-document.ts';
import { encodeEntities, escapeMarkup } from '#render/text/escape-markup.ts';
import { escapedLogLines } from '#render/text/log-lines.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import { healthBadge } from './health-section.ts';
import { pageHead } from './page-head.ts';

const TONES = {
  succeeded: 'good',
  failed: 'bad',
  running: 'accent',
  missed: 'bad',
  skipped: 'quiet',
  unknown: 'quiet',
} as const;

function safe(text: string): string {
  return encodeEntities(maskedText(text));
}

function mark(outcome: SlotOutcome, label: string): string {
  return `<span class="mark tone-${TONES[outcome]}" role="img" title="${label}">${OUTCOME_SYMBOLS[outcome]}</span>`;
}

function slotMark(record: SlotRecord): string {
  const cause = record.cause ? `: ${safe(record.cause)}` : '';
  return mark(record.outcome, `${slotRangeText(record)}, ${outcomeText(record)}${cause}`);
}

function field(label: string, html: string): string {
  return `<div><dt>${label}</dt><dd>${html || '<span class="muted">–</span>'}</dd></div>`;
}

function moment(at: Instant | undefined, now: Instant): string {
  return at === undefined ? '' : `<span title="${utcText(at)}">${distanceText(at - now)}</span>`;
}

function details(row: ScheduleHealth, now: Instant): readonly string[] {
  const { reason, message, since, verification } = row;
  const { cause, logs } = escapedCauseAndLogs(row);
  const lines = escapedLogLines(row.logTail).map(encodeEntities);
  const began = since === undefined ? '' : ` <span class="muted date">since ${utcText(since)}</span>`;
  const isObvious = reason === 'Succeeded' || reason === 'Suspended';
  const test =
    verification &&
    `${verificationText(verification, now)} <span class="muted">· Backup ${escapeMarkup(verification.backup)}</span>`;
  return [
    ...(isObvious ? [] : [field('Status', `${safe(message)}${began && ','}${began}`)]),
    ...(cause === undefined ? [] : [field('Cause', `<samp>${encodeEntities(cause)}</samp>`)]),
    ...(lines.length === 0 ? [] : [field('End of the log', `<samp>${lines.join('<br>')}</samp>`)]),
    ...(logs === undefined ? [] : [field('Logs', `<code>${encodeEntities(logs)}</code>`)]),
    ...furtherWarnings(row).map((one) => field('Warning', `<span class="warning">${safe(one)}</span>`)),
    ...(test === undefined ? [] : [field('Restore test', test)]),
  ];
}

function schedule(row: ScheduleHealth, now: Instant, cron = ''): string {
  const { key } = row;
  const summary = summarize(row.history);
  const usual = summary?.usualSeconds;
  const facts = [
    field('Recent slots', summary?.slots.map(slotMark).join('') ?? ''),
    field('Success rate', (summary && successRateText(summary)) ?? ''),
    field('Usual time', usual === undefined ? '' : spanText(usual)),
    field('Last success', moment(row.lastSuccess, now)),
    field('Next', moment(row.next, now)),
  ];
  const name = escapeMarkup(key.namespace === '' ? key.name : `${key.namespace}/${key.name}`);
  const more = details(row, now).join('');
  return `<li>${healthBadge(row)}
<h2><span class="kind">${escapeMarkup(key.kind + (cron && ` · ${cron}`))}</span> ${name}</h2>
<dl class="facts">${facts.join('')}</dl>
${more && `<dl class="details">${more}</dl>`}</li>`;
}

/** Renders a self-contained page without scripts. */
export function statusHtml({ rows, now, complete, history, source, expressions }: HealthReport): string {
  const unhealthy = rows.filter(({ state }) => isUnhealthy(state)).length;
  const summary =
    rows.length === 0 ? 'No schedules found' : `${unhealthy} of ${plural(rows.length, 'schedule')} unhealthy`;
  const totals = countHealth(rows);
  const counts = [...new Set(rows.map(({ state }) => state))].map(
    (state) => `<li class="health-${HEALTH_COLORS[state]}"><b>${totals[state]}</b> ${state}</li>`,
  );
  const incomplete =
    '<p class="warning incomplete" role="alert">This report is incomplete. Some input could not be read, so schedules may be missing. See the error output of the command.</p>';
  const legend = SLOT_OUTCOMES.map(
    (one) => `<span>${mark(one, outcomeName(one))} ${outcomeName(one)}</span>`,
  );
  const note = historyStateText(history);
  return `${pageHead(`Schedule health: ${summary}${complete ? '' : ' (incomplete)'}`)}
<body class="status">
<header>
<h1>Schedule health</h1>
<p class="muted">${summary}${source ? ` in ${safe(source)}` : ''}, as of <span class="date">${utcText(now)}</span>.</p>
</header>
<main>
${complete ? '' : incomplete}${note ? `<p class="muted">${safe(note)}</p>` : ''}
<ul id="counts" aria-label="Schedules by health">${counts.join('')}</ul>
<ol id="schedules" class="frame" aria-label="Schedules, worst first">${rows.map((row) => schedule(row, now, expressions?.get(keyId(row.key)))).join('\n')}</ol>
</main>
<footer>Slots are shown oldest first: ${legend.join(' ')}</footer>
</body>
</html>
`;
}
