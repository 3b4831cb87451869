import { describe, test } from 'vitest';
import { type Instant, instant, parseInstant } from '#core/time/instant.ts';
import { live } from './support/history.ts';
import type { Step } from './support/step.ts';
import type { Timetable } from './support/timetable.ts';

function at(text: string): Instant {
  return parseInstant(text) ?? instant(0);
}

/** The evening before each clock change, and its time zone. */
const NIGHTS: readonly (readonly [what: string, evening: string, zone: string])[] = [
  ['a skipped hour in Berlin', '2026-03-28T20:00:20Z', 'Europe/Berlin'],
  ['a repeated hour in Berlin', '2026-10-24T20:00:20Z', 'Europe/Berlin'],
  ['a skipped hour in New York', '2026-03-08T01:00:20Z', 'America/New_York'],
  ['a repeated hour in New York', '2026-11-01T01:00:20Z', 'America/New_York'],
  ['a skipped half hour on Lord Howe Island', '2026-10-03T10:00:20Z', 'Australia/Lord_Howe'],
  ['a repeated half hour on Lord Howe Island', '2026-04-04T10:00:20Z', 'Australia/Lord_Howe'],
  ['a skipped midnight in Santiago', '2026-09-05T22:00:20Z', 'America/Santiago'],
  ['a repeated hour before midnight in Santiago', '2026-04-04T22:00:20Z', 'America/Santiago'],
  ['a skipped midnight on a Friday in Cairo', '2026-04-23T18:00:20Z', 'Africa/Cairo'],
];

/** Fixed times near each clock change, and intervals that a change could disrupt. */
const EXPRESSIONS = [
  '30 2 * * *',
  '0 2 * * *',
  '30 1 * * *',
  '0 0 * * *',
  '15 0-3 * * *',
  '0 */2 * * *',
  '45 1 * * 0,6',
];

function timetables(zone: string): readonly Timetable[] {
  return EXPRESSIONS.flatMap((expression, index) =>
    (['CronJob', 'EtcdDefragPolicy'] as const).map(
      (kind): Timetable => ({
        kind,
        namespace: 'harbor',
        name: `night-${index}`,
        expression,
        zone,
        deadline: index % 2 === 0 ? undefined : 90,
        concurrency: 'Allow',
        suspend: false,
        limit: 1,
        failedLimit: 1,
        ttl: undefined,
      }),
    ),
  );
}

function quietSteps(count: number, advance: number): readonly Step[] {
  return Array.from({ length: count }, (_, dice) => ({
    advance,
    acts: [],
    dice,
    trouble: { trouble: 'none' },
  }));
}

describe('across a clock change', () => {
  test.each(NIGHTS)('every slot gets its run, with %s', async (_what, evening, zone) => {
    await live(timetables(zone), at(evening), quietSteps(300, 180));
  });

  test.each(NIGHTS)(
    'only the latest slot runs after a 12-hour outage, with %s',
    async (_what, evening, zone) => {
      await live(timetables(zone), at(evening), [
        ...quietSteps(3, 60),
        ...quietSteps(1, 12 * 3600),
        ...quietSteps(3, 60),
      ]);
    },
  );
});
