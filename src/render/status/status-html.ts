import { countHealth, isUnhealthy, type RecentRun, type ScheduleHealth } from '#analysis/health/health.ts';
import type { HealthReport } from '#analysis/health/status-document.ts';
import { verificationText } from '#core/kind/restore-evidence.ts';
import { plural } from '#core/text/plural.ts';
import { distanceText, spanText } from '#core/text/span-text.ts';
import type { Instant } from '#core/time/instant.ts';
import { encodeEntities, escapeMarkup } from '#render/text/escape-markup.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import { healthBadge } from '#render/timeline/health-section.ts';
import { pageHead } from '#render/timeline/page-head.ts';
import { escapedCauseAndLogs, HEALTH_COLORS } from './status-table.ts';

const MAX_RUNS = 10;
const MARKS = { succeeded: ['good', '✓'], failed: ['bad', '✕'], active: ['accent', '…'] } as const;

function safe(text: string): string {
  return encodeEntities(maskedText(text));
}

function mark(outcome: RecentRun['outcome'], label: string): string {
  const [tone, symbol] = MARKS[outcome];
  return `<span class="mark tone-${tone}" role="img" title="${label}">${symbol}</span>`;
}

function runMark({ name, outcome, startedAt, finishedAt }: RecentRun): string {
  const started = startedAt === undefined ? '' : `, started ${utcText(startedAt)}`;
  const took = startedAt && finishedAt ? `, took ${spanText(Math.max(0, finishedAt - startedAt))}` : '';
  return mark(outcome, escapeMarkup(`${name}: ${outcome}${started}${took}`));
}

function field(label: string, html: string): string {
  return `<div><dt>${label}</dt><dd>${html || '<span class="muted">–</span>'}</dd></div>`;
}

function moment(at: Instant | undefined, now: Instant): string {
  return at === undefined ? '' : `<span title="${utcText(at)}">${distanceText(at - now)}</span>`;
}

function details(row: ScheduleHealth, now: Instant): readonly string[] {
  const { reason, message, since, verification, warnings = [] } = row;
  const { cause, logs } = escapedCauseAndLogs(row);
  const began = since === undefined ? '' : ` <span class="muted date">since ${utcText(since)}</span>`;
  const isObvious = reason === 'Succeeded' || reason === 'Suspended';
  return [
    ...(isObvious ? [] : [field('Status', `${safe(message)}${began && ','}${began}`)]),
    ...(cause === undefined ? [] : [field('Cause', `<samp>${encodeEntities(cause)}</samp>`)]),
    ...(logs === undefined ? [] : [field('Logs', `<code>${encodeEntities(logs)}</code>`)]),
    ...warnings.map((one) => field('Warning', `<span class="warning">${safe(one)}</span>`)),
    ...(verification === undefined
      ? []
      : [
          field(
            'Restore test',
            `${verificationText(verification, now)} <span class="muted">· Backup ${escapeMarkup(verification.backup)}</span>`,
          ),
        ]),
  ];
}

function schedule(row: ScheduleHealth, now: Instant): string {
  const { key, recentRuns = [] } = row;
  const name = escapeMarkup(key.namespace === '' ? key.name : `${key.namespace}/${key.name}`);
  const more = details(row, now).join('');
  return `<li>${healthBadge(row)}
<h2><span class="kind">${escapeMarkup(key.kind)}</span> ${name}</h2>
<dl class="facts">${field('Recent runs', recentRuns.slice(-MAX_RUNS).map(runMark).join(''))}${field('Last success', moment(row.lastSuccess, now))}${field('Next', moment(row.next, now))}</dl>
${more && `<dl class="details">${more}</dl>`}</li>`;
}

/** Renders a self-contained page without scripts. */
export function statusHtml({ rows, now, complete }: HealthReport): string {
  const unhealthy = rows.filter(({ state }) => isUnhealthy(state)).length;
  const summary =
    rows.length === 0 ? 'No schedules found' : `${unhealthy} of ${plural(rows.length, 'schedule')} unhealthy`;
  const totals = countHealth(rows);
  const counts = [...new Set(rows.map(({ state }) => state))].map(
    (state) => `<li class="health-${HEALTH_COLORS[state]}"><b>${totals[state]}</b> ${state}</li>`,
  );
  const incomplete =
    '<p class="warning incomplete" role="alert">This report is incomplete. Some input could not be read, so schedules may be missing. See the error output of the command.</p>';
  const legend = (['succeeded', 'failed', 'active'] as const).map((one) => `${mark(one, one)} ${one}`);
  return `${pageHead(`Schedule health: ${summary}${complete ? '' : ' (incomplete)'}`)}
<body class="status">
<header>
<h1>Schedule health</h1>
<p class="muted">${summary}, as of <span class="date">${utcText(now)}</span>.</p>
</header>
<main>
${complete ? '' : incomplete}
<ul id="counts" aria-label="Schedules by health">${counts.join('')}</ul>
<ol id="schedules" class="frame" aria-label="Schedules, worst first">${rows.map((row) => schedule(row, now)).join('\n')}</ol>
</main>
<footer>Runs are shown oldest first: ${legend.join(' ')}</footer>
</body>
</html>
`;
}
