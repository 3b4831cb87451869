import { forecast } from '#core/forecast/forecast.ts';
import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { type CompiledTrigger, plainTriggerExpression } from '#core/forecast/triggers.ts';
import { keyOf } from '#core/object/key.ts';
import type { Instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { EXPLAINED_SLOTS } from '#explain/explanation/explanation.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { momentText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { NO_WORDS, type ScheduleWords } from '#render/text/schedule-words.ts';

function triggerLines(trigger: CompiledTrigger, words: ScheduleWords): string[] {
  const { written, timing, compiled, progress, seconds, range } = trigger;
  const said = words.get(plainTriggerExpression(trigger));
  const time = (at: Instant | undefined): string =>
    at === undefined ? 'not recorded' : momentText(at, compiled.zone);
  const meaning = `${compiled.resolved}${seconds === undefined ? '' : ` at second ${seconds.join(',')}`}`;
  return [
    '',
    `${escapeText(timing.expressionPath.join('.'))}: ${escapeText(written)}`,
    ...(meaning === written || range !== undefined ? [] : [`  Read as:        ${escapeText(meaning)}`]),
    ...(said === undefined ? [] : [`  In words:       ${said}`]),
    `  Time zone:      ${escapeText(compiled.zone.name)}`,
    ...(timing.jitterSeconds ? [`  Jitter:         up to ${spanText(timing.jitterSeconds)}`] : []),
    `  Handled until:  ${time(progress?.anchor)}`,
    ...(progress?.recordsSuccess ? [`  Last success:   ${time(progress.lastSuccess)}`] : []),
  ];
}

function catchUpText(seconds = 0, when = 'at once'): string {
  if (seconds === 0) return 'waits for the next slot';
  return `runs a missed slot ${when}${Number.isFinite(seconds) ? `, if it is less than ${spanText(seconds)} old` : ''}`;
}

/** Explains a forecast-only schedule. */
export function externalText(
  external: ForecastEntry,
  now: Instant,
  { palette }: TextOptions,
  words = NO_WORDS,
): string {
  const { kind, schedule, triggers } = external;
  const zone = triggers[0]?.compiled.zone;
  const slots = forecast(triggers, now, EXPLAINED_SLOTS).map(({ slot, until, expressions = [], note }) => {
    const time = momentText(slot, zone) + (until === undefined ? '' : ` to ${momentText(until, zone)}`);
    return `  ${time}  ${escapeText(expressions.concat(note ?? []).join('; '))}`.trimEnd();
  });
  return [
    `${palette.strong(objectText(keyOf(schedule.object)))} is run by ${escapeText(kind.operator)}. Minutehand only forecasts it.`,
    ...triggers.flatMap((trigger) => triggerLines(trigger, words)),
    '',
    `When created:  ${schedule.runsOnCreate ? 'runs at once' : catchUpText()}`,
    `When edited:   ${catchUpText(schedule.catchUp?.edit, schedule.catchUp?.timer && 'when the CronJob controller next wakes')}`,
    `When resumed:  ${catchUpText(schedule.catchUp?.resume)}`,
    '',
    schedule.suspended ? 'The schedule is suspended. Next slots if it is resumed:' : 'Next slots:',
    ...(slots.length === 0 ? ['  none'] : slots),
    '',
  ].join('\n');
}
