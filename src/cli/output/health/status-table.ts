import { verificationText } from '#core/kind/restore-evidence.ts';
import { keyId } from '#core/object/key.ts';
import { muteText } from '#core/object/mute.ts';
import { withInstallCommand } from '#core/text/install-advice.ts';
import { plural } from '#core/text/plural.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { distanceText, spanText } from '#core/time/span-text.ts';
import { SLOT_OUTCOMES } from '#health/history/records.ts';
import { summarize } from '#health/history/summary.ts';
import { freezeText } from '#health/status/freeze.ts';
import {
  allWarnings,
  countHealth,
  furtherWarnings,
  type HealthState,
  isUnhealthy,
  type ScheduleHealth,
} from '#health/status/health.ts';
import type { HealthReport } from '#health/status/status-document.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { codeBlock, codeSpan } from '#render/markdown/code.ts';
import { escapeMarkdown } from '#render/markdown/escape-markdown.ts';
import { table as markdownTable } from '#render/markdown/table.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { escapedLogLines, quotedLogLines } from '#render/text/log-lines.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { ColorRole, TextOptions } from '#render/text/palette.ts';
import { type Column, rowsText, table } from '#render/text/table.ts';
import { fitCommand, fitLine, hanging } from '#render/text/wrap.ts';
import { historyStateText, OUTCOME_SYMBOLS, outcomeName, successRateText } from './history-text.ts';

export const HEALTH_COLORS: Readonly<Record<HealthState, ColorRole>> = {
  invalid: 'bad',
  stuck: 'bad',
  overdue: 'bad',
  failing: 'bad',
  unknown: 'faint',
  suspended: 'faint',
  healthy: 'good',
};

export const HEALTH_COLUMNS = [
  'Health',
  'Schedule',
  'Last success (UTC)',
  'Failures',
  'Active',
  'Next',
  'Reason',
];

/** The cells are safe for a terminal. Markup needs its own escaping. */
export function healthCells(row: ScheduleHealth, now: Instant, isBrief = false): readonly string[] {
  const { lastSuccess, activeRun, next, verification } = row;
  const muted = muteText(row.metadata, now);
  const remarks = [
    ...(row.state === 'healthy' ? [] : [row.message]),
    ...(row.freeze ? [freezeText(row.freeze)] : []),
    ...(muted ? [muted] : []),
    ...furtherWarnings({ ...row, warnings: allWarnings(row) }).map((one) => `warning: ${one}`),
    ...(verification?.result === 'Passed' && !(isBrief && isUnhealthy(row.state))
      ? [
          `restore test ${verificationText(isBrief ? { ...verification, restoreSeconds: undefined } : verification, now)}`,
        ]
      : []),
  ];
  const date = (at: Instant): string =>
    isBrief ? '' : `${formatInstant(at).slice(0, 16).replace('T', ' ')}, `;
  const activeFor = activeRun?.since === undefined ? 'yes' : spanText(now - activeRun.since);
  return [
    row.state,
    objectText(row.key),
    lastSuccess === undefined ? '-' : date(lastSuccess) + distanceText(lastSuccess - now),
    `${row.consecutiveFailures ?? '-'}${row.isFailureCountLowerBound ? '+' : ''}`,
    activeRun === undefined ? '-' : activeFor,
    next === undefined ? '-' : distanceText(next - now),
    maskedText(remarks.join('; ')),
  ];
}

const HISTORY_COLUMNS = ['Recent', 'Success', 'Usual'];

function historyCells({ history }: ScheduleHealth): readonly string[] {
  const summary = summarize(history);
  return [
    summary?.slots.map(({ outcome }) => OUTCOME_SYMBOLS[outcome]).join('') || '-',
    (summary && successRateText(summary)) ?? '-',
    summary?.usualSeconds === undefined ? '-' : spanText(summary.usualSeconds),
  ];
}

/** Adds the cron expression before the reason, and the run history if any schedule has one. */
function statusTable({ rows, now, expressions }: HealthReport, isBrief = false) {
  const hasHistory = rows.some(({ history }) => history);
  const widened = (cells: readonly string[], cron: string, history: readonly string[]) =>
    cells.toSpliced(-1, 0, cron, ...(hasHistory ? history : []));
  return {
    columns: widened(HEALTH_COLUMNS, 'Cron', HISTORY_COLUMNS),
    cells: rows.map((row) =>
      widened(
        healthCells(row, now, isBrief),
        escapeText(expressions?.get(keyId(row.key)) || '-'),
        historyCells(row),
      ),
    ),
  };
}

const UNRECORDED =
  "No run history is recorded, so only the runs that still exist count. To record one, set the chart's value health.enabled.";

/** Explains the symbols that the table shows, and the state of the history. */
function historyNotes(
  { rows, history, isWhole, installer }: HealthReport,
  hasSymbols = true,
): readonly string[] {
  const shown = new Set(
    rows.flatMap((row) => summarize(row.history)?.slots.map(({ outcome }) => outcome) ?? []),
  );
  const legend = SLOT_OUTCOMES.filter((one) => shown.has(one)).map(
    (one) => `${OUTCOME_SYMBOLS[one]} ${outcomeName(one)}`,
  );
  const lacksRuns = rows.some(({ isFailureCountLowerBound }) => isFailureCountLowerBound);
  const isUnrecorded = isWhole && rows.length > 0 && (history?.state ?? 'missing') === 'missing';
  const unrecorded = withInstallCommand(UNRECORDED, installer);
  const state = isUnrecorded ? unrecorded : historyStateText(history, lacksRuns);
  return [
    ...(legend.length === 0 || !hasSymbols ? [] : [`Recent slots, oldest first: ${legend.join(', ')}.`]),
    ...(state ? [maskedText(state)] : []),
  ];
}

/** Safe for a terminal. */
export function escapedCauseAndLogs({
  cause,
  logs,
}: ScheduleHealth): Record<'cause' | 'logs', string | undefined> {
  return { cause: cause && maskedText(causeText(cause)), logs: logs && escapeText(logs) };
}

export function healthSummary({ rows, complete }: Omit<HealthReport, 'now'>): string {
  const counts = Object.entries(countHealth(rows)).flatMap(([state, count]) =>
    count > 0 ? `${count} ${state}` : [],
  );
  const summary =
    rows.length === 0 ? 'No schedules found.' : `${plural(rows.length, 'schedule')}: ${counts.join(', ')}.`;
  return complete ? summary : `${summary} Some input could not be read, so schedules may be missing.`;
}

const FITTING: Readonly<Record<string, Partial<Column>>> = {
  Schedule: { isName: true },
  'Last success (UTC)': { title: 'Last success' },
  Failures: { optional: 1 },
  Active: { optional: 3 },
  Next: { optional: 2 },
  Cron: { isWide: true },
  Recent: { optional: 4 },
  Success: { isWide: true },
  Usual: { isWide: true },
  Reason: { isReason: true },
};

export function statusText(report: HealthReport, options: TextOptions): string {
  const { palette, width, rowsOnly, isFitted } = options;
  const { rows } = report;
  if (rowsOnly) return rowsText(statusTable(report).cells);
  const { columns: titles, cells } = statusTable(report, isFitted);
  const columns = titles.map((title) => ({ title, ...(isFitted && FITTING[title]) }));
  const [head = '', ...lines] = table(columns, cells, options);
  const colored = rows.flatMap((row, index) => {
    const { cause, logs } = escapedCauseAndLogs(row);
    return [
      lines[index]?.replace(row.state, palette[HEALTH_COLORS[row.state]](row.state)),
      ...(cause ? [hanging('    cause: ', cause, width)] : []),
      ...quotedLogLines(row.logTail, '    cause: '.length, width),
      ...(logs ? [fitCommand('    logs:  ', logs, options)] : []),
    ];
  });
  return [
    ...(rows.length === 0 ? [] : [head, ...colored, '']),
    fitLine(healthSummary(report), options),
    ...historyNotes(report, head.includes('RECENT')).map((note) => palette.faint(fitLine(note, options))),
    '',
  ].join('\n');
}

/** A list item with the end of the log as a code block, or nothing. */
function logBlock({ logTail }: ScheduleHealth): readonly string[] {
  const lines = escapedLogLines(logTail);
  if (lines.length === 0) return [];
  return ['  - End of the log:\n', codeBlock(lines.join('\n'), 'text').replace(/^(?=.)/gm, '    ')];
}

export function statusMarkdown(report: HealthReport): string {
  const { columns, cells } = statusTable(report);
  const rows = report.rows.map((row, index) => {
    const [state = '', ...rest] = (cells[index] ?? []).map((cell) =>
      cell === '-' ? cell : escapeMarkdown(cell),
    );
    return [isUnhealthy(row.state) ? `**${state}**` : state, ...rest];
  });
  const head = columns.map((title) => ({ title }));
  const body = rows.length === 0 ? '' : `\n${markdownTable(head, rows)}`;
  const causes = report.rows.flatMap((row) => {
    const { cause, logs } = escapedCauseAndLogs(row);
    const lines = [
      ...(cause ? [`  - Cause: ${codeSpan(cause)}\n`] : []),
      ...logBlock(row),
      ...(logs ? [`  - Logs: ${codeSpan(logs)}\n`] : []),
    ];
    return lines.length === 0 ? [] : `- ${escapeMarkdown(objectText(row.key))}\n${lines.join('')}`;
  });
  const list = causes.length === 0 ? '' : `\n#### Causes\n\n${causes.join('')}`;
  const notes = historyNotes(report).map((note) => `\n${escapeMarkdown(note)}\n`);
  return `### Schedule health at ${utcText(report.now)}\n\n${healthSummary(report)}\n${body}${notes.join('')}${list}`;
}
