import {
  historyStateText,
  outcomeText,
  slotRangeText,
  successRateText,
} from '#cli/output/health/history-text.ts';
import { labelled } from '#cli/output/tick/schedule-text.ts';
import { spanText } from '#core/time/span-text.ts';
import { isAlike, joined } from '#health/history/compact.ts';
import { allRecords } from '#health/history/history-document.ts';
import type { HistoryState, ScheduleHistory } from '#health/history/records.ts';
import { summarize } from '#health/history/summary.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { quotedLogLines } from '#render/text/log-lines.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { hanging } from '#render/text/wrap.ts';

/** This many records are listed one by one, which is over a week of a daily schedule. */
const SINGLE_RECORDS = 10;

type Records = ReturnType<typeof allRecords>;

/** Joins older neighbours that have the same outcome and cause. */
function abridged(records: Records): Records {
  const lines: Records[number][] = [];
  for (const [index, record] of records.entries()) {
    const before = index < records.length - SINGLE_RECORDS ? lines.at(-1) : undefined;
    if (before?.series === record.series && isAlike(before, record))
      lines[lines.length - 1] = { ...joined(before, record), series: record.series };
    else lines.push(record);
  }
  return lines;
}

/** Lists the recorded slots, newest first. @param isWhole lists each record on its own line */
export function slotHistoryText(
  history: ScheduleHistory | undefined,
  state: HistoryState | undefined,
  isWhole: boolean,
  options: TextOptions,
): readonly string[] {
  const summary = summarize(history);
  const problem = historyStateText(state, isWhole);
  const records = history ? allRecords(history) : [];
  if (records.length === 0 && problem === undefined) return [];
  const [rate, usual] = [summary && successRateText(summary), summary?.usualSeconds];
  const lines = (isWhole ? records : abridged(records)).toReversed().flatMap((record) => {
    const series = record.series && `${escapeText(record.series)}: `;
    // The health section says why an unfinished run is stuck.
    const cause = isWhole || record.outcome !== 'running' ? record.cause : undefined;
    return [
      `    ${slotRangeText(record)}  ${series}${outcomeText(record)}`,
      ...(cause ? [hanging('        ', maskedText(cause), options.width)] : []),
      ...quotedLogLines(record.logTail, 8, options.width),
    ];
  });
  const section = [
    options.palette.strong('History'),
    ...(problem ? [hanging('    ', maskedText(problem), options.width)] : []),
    ...(summary && rate
      ? [labelled('success rate', `${rate} since ${utcText(summary.since)}`, options)]
      : []),
    ...(usual === undefined ? [] : [labelled('usual time', spanText(usual), options)]),
    ...lines,
    '',
  ];
  return [section.join('\n')];
}
