import { expect, test } from 'vitest';
import { chance, YEAR_PLAN, YEARS } from '#test/backups/support/years.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { nameOf } from './support/site.ts';
import { WatchedCluster } from './support/watched-site.ts';

// Ten weeks have two purges and the whole decline. data-loss/wiped-year.test.ts has a whole year of each application.
const CASES = YEARS.map((year, index) => ({ ...year, weeks: IS_LONG || index === 0 ? 53 : 10 }));

test.each(CASES)(
  '$weeks weeks of ticks for $name keep at most $most Backups, and chat hears of a wipe in its night',
  async (year) => {
    const site = new WatchedCluster({ ...YEAR_PLAN, ...year.annotations });
    const nights = 7 * year.weeks + Math.floor(30 * chance(CASES.indexOf(year)));
    let most = 0;
    for (let night = 0; night < nights; night++) {
      await site.night(year.dataOn(night));
      most = Math.max(most, site.bucket.size);
    }
    expect(most).toBeLessThanOrEqual(year.most);
    expect(site.verified.length).toBeGreaterThanOrEqual(year.weeks);
    const isAboutHalving = (text) => /is unknown: `the data shrank|recovered/.test(text);
    expect(site.messages.filter((text) => year.isQuiet || !isAboutHalving(text))).toEqual([]);

    const lastGood = nameOf(site.all('Backup').at(-1));
    const messages = await site.night({ ...site.data, size: site.data.size / 11 });
    expect(messages).toEqual([
      expect.stringMatching(`is failing: .*shrank .* after Backup ${lastGood}; .*accept-size`),
    ]);
  },
);
