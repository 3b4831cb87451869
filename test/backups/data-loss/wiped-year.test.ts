import { describe, expect, test } from 'vitest';
import { PASSED, Series } from '#test/backups/support/series.ts';
import { chance, YEAR_PLAN, YEARS } from '#test/backups/support/years.ts';

describe.each(YEARS)('a year of $name', (year) => {
  test.each([
    ['stays empty', 0],
    ['refills', 0.02],
  ])(
    'that is wiped on a random night and %s keeps both sides of the loss, and few others',
    (_title, growth) => {
      const series = new Series({ ...YEAR_PLAN, ...year.annotations });
      const wipe = 10 + Math.floor(250 * chance(YEARS.indexOf(year)));
      const taken = [];
      let most = 0;
      for (let night = 0; night < 365; night++) {
        const { size, databases = ['main'] } = year.dataOn(night);
        const share = night < wipe ? 1 : Math.min(1, 0.005 + growth * (night - wipe));
        series.nights(1, {
          size: Math.round(size * share),
          contents: { databases },
          ...(night % 7 === 0 && PASSED),
        });
        taken.push(series.backups.at(-1));
        most = Math.max(most, series.expire().backups.length);
      }
      expect(series.backups).toEqual(expect.arrayContaining([taken[wipe - 1], taken[wipe]]));
      expect(most).toBeLessThanOrEqual(Math.max(40, year.most));
    },
  );
});
