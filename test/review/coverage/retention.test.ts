import { expect, test } from 'vitest';
import { KEEP_ALL, type KeepRule } from '#core/kind/backup-rules.ts';
import { retentionLosses } from '#review/coverage/retention.ts';

const HOUR = 3600;
const DAY = 24 * HOUR;

test.each<[KeepRule, KeepRule, number, readonly string[]]>([
  [
    { keepDaily: 7, keepMonthly: 12 },
    { keepLatest: 1 },
    DAY,
    ['6 days of daily Backups', '11 months of monthly Backups'],
  ],
  [{ keepDaily: 7 }, { keepWeekly: 8 }, DAY, ['6 days of daily Backups']],
  [{ keepLatest: 8 }, { keepLatest: 6 }, 6 * HOUR, ['2 recent Backups']],
  [{ keepHourly: 24, keepDaily: 7 }, { keepDaily: 30 }, HOUR, ['23 hours of hourly Backups']],
  [{ keepSeconds: 30 * DAY }, { keepSeconds: 7 * DAY }, DAY, ['23 d of Backups']],
  [KEEP_ALL, { keepDaily: 7, keepWeekly: 4 }, DAY, ['all Backups older than 28 d']],
  [{ keepDaily: Number.POSITIVE_INFINITY }, { keepDaily: 7 }, DAY, ['daily Backups older than 7 d']],
  [{ keepLatest: 7 }, { keepDaily: 7 }, DAY, []],
  [{ keepLatest: 30 }, { keepSeconds: 30 * DAY }, 25 * HOUR, []],
  [{ keepDaily: 7, keepWeekly: 4 }, { keepDaily: 30 }, DAY, []],
  [{ keepMonthly: 1 }, { keepLatest: 1 }, DAY, []],
  [{ keepDaily: 7 }, KEEP_ALL, DAY, []],
  [KEEP_ALL, KEEP_ALL, DAY, []],
])('a change from %j to %j, with a backup every %i s, loses %j', (before, after, gap, losses) => {
  expect(retentionLosses(before, after, gap)).toEqual(losses);
});

test.each<[KeepRule, number, number, readonly string[]]>([
  [{ keepLatest: 7 }, DAY, HOUR, ['6 days of daily Backups']],
  [{ keepLatest: 1 }, DAY, HOUR, []],
  [{ keepDaily: 7 }, DAY, HOUR, []],
  [{ keepSeconds: 7 * DAY }, DAY, HOUR, []],
  [{ keepLatest: 24 }, HOUR, DAY, []],
  [{ keepLatest: 100 }, 6.5 * HOUR, 6 * HOUR, []],
])('with %j, a backup every %i s and then every %i s loses %j', (rule, gap, newGap, losses) => {
  expect(retentionLosses(rule, rule, gap, newGap)).toEqual(losses);
});
