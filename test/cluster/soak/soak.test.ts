import { expect, test } from 'vitest';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { SEED } from '#test/support/seed.ts';
import { quarters, reportText } from './report.ts';
import { runSoak, type SoakOptions } from './soak.ts';

const SIZE = { schedules: 2000, minutely: 1, seconds: 600, edits: 12, outages: 0.02 };
/** The allowed growth from the first quarter to the last. A leak would exceed it by far. */
const FLAT = 1.25;

/** Simulated hours pass in minutes, so events must expire after a minute instead of an hour. */
const NEEDS = { eventLifetime: 60 };

describeOnServer(
  'soak test',
  () => {
    test(
      'ticks start exactly the expected runs despite kills and faults, without growth in memory or requests',
      async () => {
        const options: SoakOptions = { ...SIZE, seed: SEED };
        console.log(`soak with MINUTEHAND_SEED=${SEED}: ${JSON.stringify(SIZE)}`);
        const tally = await runSoak(await sharedServer(), options, (line) => console.log(line));
        console.log(reportText(tally));
        expect(tally.kills).toBeGreaterThan(0);
        expect(tally.repeated).toBe(0);
        expect(tally.faults.size).toBeGreaterThan(0);
        const [first, , , last] = quarters(tally.minutes);
        expect(last?.peak).toBeLessThan((first?.peak ?? 0) * FLAT);
        // A tick lists runs where slots are due, so only the quietest minutes are comparable.
        const reads = tally.minutes.map((minute) => minute.reads);
        const later = reads.splice(reads.length / 2);
        expect(Math.min(...later)).toBeLessThan(Math.min(...reads) * FLAT);
        expect(last?.writesPerRun).toBeLessThan((first?.writesPerRun ?? 0) * FLAT);
      },
      (SIZE.seconds + 3000) * 1000,
    );
  },
  NEEDS,
);
