/** What a user knows about a schedule, and the slots that follow from it. Nothing here calls the product. */

import type { KubeObject } from '#core/object/object.ts';
import { memberObjects } from '#test/support/group-members.ts';

/** A history counts time in steps from its start. */
export interface Clock {
  readonly start: string;
  readonly stepSeconds: number;
  readonly zone: string;
}

export type Times =
  | { readonly form: 'minutes'; readonly period: number; readonly offset: number; readonly hours?: number[] }
  | { readonly form: 'daily'; readonly hour: number }
  | { readonly form: 'businessDay'; readonly hour: number; readonly nth: number }
  | { readonly form: 'everyDays'; readonly hour: number; readonly from: string; readonly days: number };

export interface Sketch {
  readonly name: string;
  /** Kubernetes runs a `native` CronJob. */
  readonly type: 'handedOver' | 'native' | 'plan';
  readonly times: Times;
  /** Local times, as `YYYY-MM-DDTHH:MM`. The end is not included. */
  readonly freeze?: readonly [string, string] | undefined;
  readonly holiday?: string | undefined;
  readonly paused?: boolean;
  /** It has the annotation `dst: clean`. */
  readonly isClean?: boolean;
  readonly group: string;
  readonly deadlineSeconds?: number | undefined;
  readonly historyLimit: number;
  /** The time to live of its Jobs. A Plan has none. */
  readonly ttlSeconds?: number | undefined;
  /** As in the annotation. */
  readonly after?: string | undefined;
}

const POD = { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'app:1' }] } };
const DAY_MS = 86_400_000;
const localTimes = new Map<string, string>();
const formats = new Map<string, Intl.DateTimeFormat>();

export function secondsAt({ start, stepSeconds }: Clock, step: number): number {
  return Date.parse(start) / 1000 + step * stepSeconds;
}

export function utcText(seconds: number): string {
  return new Date(seconds * 1000).toISOString().replace('.000', '');
}

/** The wall clock, as `YYYY-MM-DDTHH:MM`. */
export function localTime({ zone }: Clock, seconds: number): string {
  const key = `${zone} ${seconds}`;
  if (!formats.has(zone))
    formats.set(
      zone,
      new Intl.DateTimeFormat('sv', { timeZone: zone, dateStyle: 'short', timeStyle: 'short' }),
    );
  if (!localTimes.has(key))
    localTimes.set(
      key,
      formats
        .get(zone)
        .format(seconds * 1000)
        .replace(' ', 'T'),
    );
  return localTimes.get(key);
}

function businessDaysOf(month: string, holiday: string | undefined): string[] {
  const dates = Array.from(
    { length: 31 },
    (_, index) => new Date(Date.parse(`${month}-01`) + index * DAY_MS),
  );
  const weekdays = dates.filter((date) => date.getUTCDay() !== 0 && date.getUTCDay() !== 6);
  const texts = weekdays.map((date) => date.toISOString().slice(0, 10));
  return texts.filter((date) => date.startsWith(month) && date !== holiday);
}

/** Whether the wall clock has shown this time before. */
export function isSecondPass(clock: Clock, seconds: number): boolean {
  return [1800, 3600].some((shift) => localTime(clock, seconds - shift) === localTime(clock, seconds));
}

/** The local times whose slots fall on this instant. The safe rule adds those of a gap, and drops a second pass. */
function localTimesAt(clock: Clock, { type, times, isClean }: Sketch, seconds: number): string[] {
  const time = localTime(clock, seconds);
  if (type === 'native' || isClean || (times.form === 'minutes' && times.hours === undefined)) return [time];
  if (isSecondPass(clock, seconds)) return [];
  const [before, now] = [localTime(clock, seconds - 60), time].map((one) => Date.parse(`${one}Z`) / 1000);
  return Array.from({ length: (now - before) / 60 }, (_, index) => utcText(now - index * 60).slice(0, 16));
}

export function matchesLocalTime({ times, holiday }: Sketch, time: string): boolean {
  const [date, hourText, minuteText] = time.split(/[T:]/);
  const [hour, minute] = [Number(hourText), Number(minuteText)];
  if (times.form === 'minutes')
    return minute % times.period === times.offset && (times.hours?.includes(hour) ?? true);
  if (hour !== times.hour || minute !== 0) return false;
  if (times.form === 'daily') return true;
  if (times.form === 'businessDay')
    return businessDaysOf(date.slice(0, 7), holiday).at(times.nth > 0 ? times.nth - 1 : times.nth) === date;
  const days = (Date.parse(date) - Date.parse(times.from)) / DAY_MS;
  return days >= 0 && days % times.days === 0;
}

/** Whether the expression matches, regardless of exclusions. */
export function matches(clock: Clock, sketch: Sketch, seconds: number): boolean {
  return localTimesAt(clock, sketch, seconds).some((time) => matchesLocalTime(sketch, time));
}

function excludesLocalTime({ freeze, holiday }: Sketch, time: string): boolean {
  return time.slice(0, 10) === holiday || (freeze !== undefined && time >= freeze[0] && time < freeze[1]);
}

export function isExcluded(clock: Clock, sketch: Sketch, seconds: number): boolean {
  return excludesLocalTime(sketch, localTime(clock, seconds));
}

export function isSlot(clock: Clock, sketch: Sketch, seconds: number): boolean {
  const isWanted = (time: string): boolean =>
    matchesLocalTime(sketch, time) && !excludesLocalTime(sketch, time);
  return localTimesAt(clock, sketch, seconds).some(isWanted) && !isExcluded(clock, sketch, seconds);
}

function expressionOf(times: Times): string {
  switch (times.form) {
    case 'minutes':
      return `${times.offset}-59/${times.period} ${times.hours ?? '*'} * * *`;
    case 'daily':
      return `0 ${times.hour} * * *`;
    case 'businessDay':
      return `0 ${times.hour} B#${times.nth} * *`;
    case 'everyDays':
      return `0 ${times.hour} ${times.from}/${times.days} * *`;
  }
}

export function referenceOf({ type, name }: Sketch): string {
  return `${type === 'plan' ? 'plan' : 'cronjob'}/${name}`;
}

function annotationsOf({
  type,
  times,
  freeze,
  holiday,
  paused,
  isClean,
  after,
}: Sketch): Record<string, string> {
  const except = [freeze?.join('..'), holiday].filter(Boolean).join('\n');
  return {
    ...(type !== 'native' && { cron: expressionOf(times) }),
    ...(except && { except }),
    ...(paused && { suspend: 'true' }),
    ...(isClean && { dst: 'clean' }),
    ...(after && { after }),
  };
}

export function manifestOf(clock: Clock, sketch: Sketch): KubeObject {
  const { name, type, times, group, deadlineSeconds, historyLimit, ttlSeconds } = sketch;
  const isPlan = type === 'plan';
  const expression = type === 'native' ? expressionOf(times) : '0 12 1 1 *';
  const cronJobSpec = {
    timeZone: clock.zone,
    successfulJobsHistoryLimit: historyLimit,
    failedJobsHistoryLimit: historyLimit,
    ...(ttlSeconds !== undefined && {
      jobTemplate: { spec: { ttlSecondsAfterFinished: ttlSeconds, template: POD } },
    }),
    ...(deadlineSeconds && { startingDeadlineSeconds: deadlineSeconds }),
  };
  const member = {
    name,
    cron: isPlan ? `CRON_TZ=${clock.zone} ${expression}` : expression,
    plan: isPlan,
    native: type === 'native',
    group,
    spec: isPlan ? {} : cronJobSpec,
    annotations: annotationsOf(sketch),
  };
  const [object] = memberObjects([member]);
  return { ...object, metadata: { ...object.metadata, creationTimestamp: clock.start } };
}
