/** Compares retention rules by the backups that they keep, so that a rule can be written in another way. */

import type { KeepRule } from '#core/kind/backup-rules.ts';
import type { GfsRule } from '#core/run/gfs.ts';
import { plural } from '#core/text/plural.ts';
import { spanText } from '#core/time/span-text.ts';
import { HOUR } from '#core/time/units.ts';

type PeriodLimit = Exclude<keyof GfsRule, 'keepLatest'>;

interface Period {
  readonly seconds: number;
  readonly unit: string;
  readonly name: string;
}

const PERIODS: Readonly<Record<PeriodLimit, Period>> = {
  keepHourly: { seconds: HOUR, unit: 'hour', name: 'hourly' },
  keepDaily: { seconds: 24 * HOUR, unit: 'day', name: 'daily' },
  keepWeekly: { seconds: 168 * HOUR, unit: 'week', name: 'weekly' },
  keepMonthly: { seconds: 730 * HOUR, unit: 'month', name: 'monthly' },
  keepAnnual: { seconds: 8760 * HOUR, unit: 'year', name: 'yearly' },
};
const PERIOD_LIMITS = Object.keys(PERIODS) as readonly PeriodLimit[];

/** A rule keeps one backup for each `step` seconds, back to the age `span`. */
interface Tier {
  readonly step: number;
  readonly span: number;
}

/** The newest backup is always kept. A period without a backup does not count towards a limit. */
function tiersOf(rule: KeepRule, gap: number): readonly Tier[] {
  // Jitter, clock changes and long months stretch the gap a little.
  const period = Object.values(PERIODS).find(({ seconds }) => gap >= seconds && gap < seconds * 1.1);
  const interval = period?.seconds ?? gap;
  return [
    { step: interval, span: rule.keepSeconds ?? 0 },
    { step: interval, span: interval * (rule.keepLatest || 1) },
    ...PERIOD_LIMITS.map((limit) => {
      const step = Math.max(PERIODS[limit].seconds, interval);
      return { step, span: step * (rule[limit] ?? 0) };
    }),
  ];
}

/** How far back the tiers keep at least one backup for each step. */
function reachOf(tiers: readonly Tier[], step: number): number {
  return Math.max(...tiers.map((tier) => (tier.step <= step ? tier.span : 0)));
}

function lossText(step: number, before: number, after: number): string | [] {
  const period = Object.values(PERIODS).find(({ seconds }) => seconds === step);
  const count = Math.floor((before - after) / step);
  if (!(count > 0)) return [];
  if (count === Number.POSITIVE_INFINITY)
    return `${period?.name ?? ''} Backups older than ${spanText(after)}`.trim();
  return period ? `${plural(count, period.unit)} of ${period.name} Backups` : plural(count, 'recent Backup');
}

/**
 * Lists the backups that only the old rule keeps, such as `11 months of monthly Backups`.
 * @param gap the time between two backups, if it is known
 * @param newGap that time after the change. More frequent backups use up a count sooner.
 */
export function retentionLosses(
  before: KeepRule,
  after: KeepRule,
  gap = HOUR,
  newGap = gap,
): readonly string[] {
  const [old, fresh] = [tiersOf(before, gap), tiersOf(after, newGap * 1.5 <= gap ? newGap : gap)];
  if (before.keepSeconds === Number.POSITIVE_INFINITY) {
    const reach = reachOf(fresh, Number.POSITIVE_INFINITY);
    return reach < before.keepSeconds ? [`all Backups older than ${spanText(reach)}`] : [];
  }
  const steps = [...new Set(old.map(({ step }) => step))];
  return steps.flatMap((step) => {
    const own = old.filter((tier) => tier.step === step);
    const [from, to] = [reachOf(own, step), reachOf(fresh, step)];
    const isByAge = from === before.keepSeconds && to === after.keepSeconds && to < from;
    return isByAge ? `${spanText(from - to)} of Backups` : lossText(step, from, to);
  });
}
