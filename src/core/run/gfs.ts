import { compareText } from '#core/object/key.ts';
import { monthOfDay } from '#core/time/civil.ts';
import type { Instant } from '#core/time/instant.ts';
import { DAY, HOUR } from '#core/time/units.ts';

/** The number of runs or periods to keep per bucket. Defaults to 0. */
export interface GfsRule {
  readonly keepLatest?: number;
  readonly keepHourly?: number;
  readonly keepDaily?: number;
  readonly keepWeekly?: number;
  readonly keepMonthly?: number;
  readonly keepAnnual?: number;
}

export interface GfsItem {
  /** Unique among the items. */
  readonly id: string;
  readonly endedAt: Instant;
}

export type GfsBucket = 'latest' | 'hourly' | 'daily' | 'weekly' | 'monthly' | 'annual';

interface Bucket {
  readonly name: GfsBucket;
  readonly limit: keyof GfsRule;
  /** Items in the same period compete. The value never increases from newer to older items. */
  readonly periodOf: (item: GfsItem, index: number) => number;
}

function dayOf(item: GfsItem): number {
  return Math.floor(item.endedAt / DAY);
}

const BUCKETS: readonly Bucket[] = [
  { name: 'latest', limit: 'keepLatest', periodOf: (_item, index) => -index },
  { name: 'hourly', limit: 'keepHourly', periodOf: (item) => Math.floor(item.endedAt / HOUR) },
  { name: 'daily', limit: 'keepDaily', periodOf: dayOf },
  // Weeks start on Monday, and day -3 was a Monday.
  { name: 'weekly', limit: 'keepWeekly', periodOf: (item) => Math.floor((dayOf(item) + 3) / 7) },
  { name: 'monthly', limit: 'keepMonthly', periodOf: (item) => monthOfDay(dayOf(item)) },
  { name: 'annual', limit: 'keepAnnual', periodOf: (item) => Math.floor(monthOfDay(dayOf(item)) / 12) },
];

/** Whether the rule keeps no items. Such a rule would prune everything, so it is invalid. */
export function keepsNothing(rule: GfsRule): boolean {
  return BUCKETS.every(({ limit }) => (rule[limit] ?? 0) <= 0);
}

/**
 * Grandfather-father-son retention: each bucket keeps the newest item of each of its latest UTC periods.
 * @returns the kept items, newest first, with the buckets that keep them
 */
export function keptByGfs(
  rule: GfsRule,
  items: readonly GfsItem[],
): ReadonlyMap<string, readonly GfsBucket[]> {
  const newestFirst = [...items].sort((a, b) => b.endedAt - a.endedAt || compareText(a.id, b.id));
  const open = BUCKETS.map((bucket) => ({ bucket, left: rule[bucket.limit] ?? 0, period: Number.NaN }));
  const kept = new Map<string, readonly GfsBucket[]>();
  for (const [index, item] of newestFirst.entries()) {
    const keeping: GfsBucket[] = [];
    for (const state of open) {
      if (state.left <= 0) continue;
      const period = state.bucket.periodOf(item, index);
      if (period === state.period) continue;
      state.period = period;
      state.left -= 1;
      keeping.push(state.bucket.name);
    }
    if (keeping.length > 0) kept.set(item.id, keeping);
  }
  return kept;
}
