import { plural } from '#core/text/plural.ts';
import { spanText } from '#core/time/span-text.ts';
import type { ScheduleHistory, TestRecord } from '#health/history/records.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { hanging } from '#render/text/wrap.ts';

/** A quarter of weekly tests. */
const SHOWN_RECORDS = 14;

function testText({
  backup,
  result,
  first,
  completedAt,
  count,
  seconds,
  restoreSeconds,
}: TestRecord): string {
  const outcome = result.toLowerCase();
  const name = escapeText(backup);
  if (count > 1)
    return `${utcText(first)} to ${utcText(completedAt)}  ${plural(count, 'test')} ${outcome}, the last of ${name}`;
  const duration =
    restoreSeconds === undefined
      ? ` after ${spanText(seconds)}`
      : `, restored in ${spanText(restoreSeconds)}`;
  return `${utcText(completedAt)}  ${name} ${outcome}${duration}`;
}

/** Lists the recorded restore tests, newest first. */
export function testHistoryText(
  history: ScheduleHistory | undefined,
  isWhole: boolean,
  options: TextOptions,
): readonly string[] {
  const tests = history?.tests ?? [];
  if (tests.length === 0) return [];
  const shown = isWhole ? tests : tests.slice(-SHOWN_RECORDS);
  const lines = shown
    .toReversed()
    .flatMap((test) => [
      `    ${testText(test)}`,
      ...(test.message ? [hanging('        ', maskedText(test.message), options.width)] : []),
    ]);
  const more = shown.length < tests.length ? ['    --history lists the earlier tests'] : [];
  return [[options.palette.strong('Restore tests'), ...lines, ...more, ''].join('\n')];
}
