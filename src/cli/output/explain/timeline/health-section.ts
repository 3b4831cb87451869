import {
  HEALTH_COLORS,
  HEALTH_COLUMNS,
  healthCells,
  healthSummary,
} from '#cli/output/health/status-table.ts';
import type { Timeline } from '#explain/timeline/timeline.ts';
import { worstFirst } from '#health/status/assess.ts';
import { isUnhealthy, type ScheduleHealth } from '#health/status/health.ts';
import { encodeEntities } from '#render/text/escape-markup.ts';
import type { UnreadOptions } from '#render/text/unread-text.ts';

const MAX_ROWS = 50;

export function healthBadge({ state }: ScheduleHealth): string {
  return `<span class="badge health-${HEALTH_COLORS[state]}">${state}</span>`;
}

/** Renders the health totals and a table of unhealthy schedules, as the `status` command shows them. */
export function healthSectionHtml({ rows, now }: Timeline, { failedReads }: UnreadOptions): string {
  if (rows.length === 0) return '';
  const all = worstFirst(rows.map(({ health }) => health));
  const unhealthy = all.filter(({ state }) => isUnhealthy(state));
  const lines = unhealthy.slice(0, MAX_ROWS).map((row) => {
    const cells = healthCells(row, now)
      .slice(1)
      .map((cell) => `<td>${encodeEntities(cell)}</td>`);
    return `<tr><td>${healthBadge(row)}</td>${cells.join('')}</tr>`;
  });
  const more = unhealthy.length > MAX_ROWS ? `: the first ${MAX_ROWS}; minutehand status lists all` : '';
  const table = `<div class="frame tall" role="region" aria-label="Unhealthy schedules, scrolls" tabindex="0"><table id="health">
<caption>Unhealthy schedules${more}</caption>
<thead><tr>${HEALTH_COLUMNS.map((title) => `<th scope="col">${title}</th>`).join('')}</tr></thead>
<tbody>${lines.join('\n')}</tbody>
</table></div>`;
  return `<section aria-labelledby="health-title">
<h2 id="health-title">Health</h2>
<p>${healthSummary({ rows: all, complete: !failedReads })}</p>
${lines.length === 0 ? '' : table}
</section>`;
}
