import type { KeepRule } from '#core/kind/backup-rules.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseGoDuration } from '#core/time/duration.ts';
import { HOUR } from '#core/time/units.ts';
import { readPath } from '#schedules/operators/forecast/paths.ts';
import type { BackupSettings } from '#schedules/operators/forecast/record.ts';

type KeepPaths = NonNullable<BackupSettings['retention']>;

const LIMITS: Readonly<Record<keyof KeepPaths, keyof KeepRule>> = {
  latest: 'keepLatest',
  hourly: 'keepHourly',
  daily: 'keepDaily',
  weekly: 'keepWeekly',
  monthly: 'keepMonthly',
  yearly: 'keepAnnual',
  age: 'keepSeconds',
};
const HOURS: Readonly<Record<string, number>> = { h: 1, d: 24, w: 168, m: 730, y: 8760 };

/** Parses the ages of restic and Barman, such as `1y6m` and `4w`, in which `m` is a month. */
export function parseCalendarAge(text: string): number | undefined {
  if (!/^(?:\d+[hdwmy])+$/.test(text)) return undefined;
  const parts = [...text.matchAll(/(\d+)(\D)/g)];
  return parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (HOURS[unit] ?? 0) * HOUR, 0);
}

/**
 * Reads the limits that are set. A negative count has no limit, as in restic.
 * @returns undefined if a value is invalid or has a variable
 */
export function readKeepRule(
  object: KubeObject,
  paths: KeepPaths,
  parseAge = (text: string): number | undefined => parseGoDuration(text) ?? parseCalendarAge(text),
): KeepRule | undefined {
  const limits = Object.entries(LIMITS).flatMap(([name, limit]) => {
    const value = readPath(object, paths[name as keyof KeepPaths]);
    if (value === undefined) return [];
    const number = name === 'age' ? (parseAge(String(value)) ?? Number.NaN) : Number(value);
    return [[limit, number < 0 ? Number.POSITIVE_INFINITY : number] as const];
  });
  return limits.some(([, number]) => Number.isNaN(number)) ? undefined : Object.fromEntries(limits);
}

/** The paths of the counts from `hourly` to `yearly`. */
export function periodPaths(pathOf: (period: string) => string): KeepPaths {
  const periods = ['hourly', 'daily', 'weekly', 'monthly', 'yearly'];
  return Object.fromEntries(periods.map((period) => [period, pathOf(period)]));
}

/** Replaces a rule that sets no limit. */
export function orDefault(rule: KeepRule | undefined, fallback: KeepRule | undefined): KeepRule | undefined {
  return rule && Object.values(rule).every((limit) => limit === 0) ? fallback : rule;
}
