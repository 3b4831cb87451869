/** Six queue tables beside four steady ones. When all queues drain, that looks like a loss beside the previous Backup. */

import { describe, expect, test } from 'vitest';
import { withRows } from '#test/backups/support/row-counts.ts';
import { Series } from '#test/backups/support/series.ts';
import { seededRandom } from '#test/cluster/soak/dice.ts';
import { IS_LONG } from '#test/support/test-length.ts';

const HOUR = 3600;
/** The first drain has no floor yet, so the Backups around it stay until it is accepted. */
const KEPT_FOR_FIRST_DRAIN = 4;

function isOfficeHour(time: number): boolean {
  const date = new Date(time * 1000);
  return date.getUTCDay() % 6 !== 0 && date.getUTCHours() >= 8 && date.getUTCHours() < 18;
}

const alertsOf = (series: Series) => series.findings().filter(({ severity }) => severity === 'warning');

const PATTERNS = {
  'at random': (_, random) => random.below(2) === 0,
  'outside office hours': (time) => !isOfficeHour(time),
};

describe.each([
  // A backup at 17:00 sees full queues on five days of the week.
  { title: 'daily', hours: 24, days: 365, retention: 'daily=2', most: 2 },
  { title: 'daily', hours: 24, days: 365, retention: 'daily=7,weekly=4,monthly=12', most: 23 },
  { title: 'hourly', hours: 1, days: IS_LONG ? 365 : 21, retention: 'latest=2', most: 2 },
  { title: 'hourly', hours: 1, days: IS_LONG ? 365 : 21, retention: 'latest=6,daily=7,monthly=12', most: 25 },
])('$days days of $title Backups with $retention', ({ hours, days, retention, most }) => {
  test.each(Object.entries(PATTERNS))(
    'stay quiet after the first week if the queues drain %s, and a loss at the end is caught',
    (_, isDrained) => {
      const random = seededRandom(1);
      const series = new Series({ retention }).setTime('2027-03-01T17:00:00Z');
      const start = series.now;
      const take = (counts: number[]) =>
        series.add(`db-${series.now / 60}`, withRows({ app: counts })).expire();
      for (let hour = 0; hour < days * 24; hour += hours) {
        series.now = start + hour * HOUR;
        const steady = [12, 90, 400, 5000].map((rows) => rows + Math.floor(hour / 100));
        const queues = Array.from({ length: 6 }, () =>
          isDrained(series.now, random) ? 0 : 1 + random.below(500),
        );
        take([...steady, ...queues]);
        if (hour >= 7 * 24) expect(alertsOf(series), series.time).toEqual([]);
      }
      expect(series.backups.length).toBeLessThanOrEqual(most + KEPT_FOR_FIRST_DRAIN);
      const floors = JSON.parse(series.backups.at(-1).metadata.annotations['minutehand.dev/floors']);
      expect(floors.length).toBeLessThanOrEqual(9);

      series.now += hours * HOUR;
      expect(alertsOf(take([]))).toMatchObject([{ code: 'BackupShrank' }]);
    },
    600_000,
  );
});
