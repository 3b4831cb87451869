import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { calendarWorld, march } from './world.ts';

/* Times are hours since 1 March. Slots are on the hour, and a tick is on the hour or half an hour late. */

interface Edit {
  /** The hours of the `cron` annotation. Without any, the spec's 03:00 applies. */
  readonly hours: readonly number[];
  readonly window: number | undefined;
  readonly frozenDay: number | undefined;
}

const hour = fc.integer({ min: 0, max: 23 });
const hoursOf = ({ hours }: Edit) => (hours.length > 0 ? hours : [3]);
const isExcluded = ({ window = 99, frozenDay }: Edit, at: number) =>
  (at % 24 >= window && at % 24 < window + 6) || Math.floor(at / 24) + 1 === frozenDay;
const isSlot = (edit: Edit, at: number) => hoursOf(edit).includes(at % 24) && !isExcluded(edit, at);
const timeOf = (at: number) => formatInstant(instant(Date.parse(march('01 00:00')) / 1000 + at * 3600));

const edits: fc.Arbitrary<Edit> = fc
  .record({
    hours: fc.uniqueArray(hour, { maxLength: 3 }),
    window: fc.option(fc.integer({ min: 0, max: 18 }), { nil: undefined, freq: 2 }),
    frozenDay: fc.option(fc.integer({ min: 1, max: 5 }), { nil: undefined, freq: 2 }),
  })
  .filter((edit) => hoursOf(edit).some((at) => isSlot(edit, 240 + at)));

/** Long gaps between the ticks are outages. */
const steps = fc.array(fc.record({ edit: edits, gap: fc.constantFrom(0.5, 1, 2.5, 7, 30) }), {
  minLength: 8,
  maxLength: 8,
});

function keysOf({ hours, window, frozenDay }: Edit) {
  const exclusions = [
    window !== undefined && `* ${window}-${window + 5} * * *`,
    frozenDay && `2027-03-0${frozenDay}`,
  ];
  return {
    cron: hours.map((at) => `0 ${at} * * *`).join('\n') || undefined,
    except: exclusions.filter(Boolean).join('\n') || undefined,
  };
}

function firstSlotFrom(edit: Edit, from: number): number {
  let slot = Math.ceil(from);
  while (!isSlot(edit, slot)) slot += 1;
  return slot;
}

/** The rule for one tick, given the first slot that the tick before it left unhandled. */
function modelTick(
  edit: Edit,
  { owed, hasRecord }: { owed: number; hasRecord: boolean },
  now: number,
): { started: number[]; owed: number } {
  // A recorded slot that has passed stays owed, even if the edit has moved it.
  const isKept = hasRecord && owed <= now && !isExcluded(edit, owed);
  const oldest = isKept ? owed : firstSlotFrom(edit, Math.min(owed, now));
  if (oldest > now || isExcluded(edit, now)) return { started: [], owed: oldest };
  let latest = Math.floor(now);
  while (latest > oldest && !isSlot(edit, latest)) latest -= 1;
  return { started: [latest], owed: firstSlotFrom(edit, latest + 1) };
}

test.each(['CronJob', 'Plan'])(
  'after random edits and outages of a %s, diff predicts the tick, which starts only slots that were owed',
  async (kind) => {
    const outcomes = new Set<number>();
    const property = fc.property(steps, async (history) => {
      const world = await calendarWorld({ kind });
      let now = 0;
      let owed = 3;
      for (const { edit, gap } of history) {
        now += gap;
        const keys = keysOf(edit);
        const [unedited] = (await world.json(timeOf(now), 'plan')).schedules;
        const [changed] = (await world.diff(timeOf(now), { keys })).schedules;
        const { firesNow, noLongerFires, holds } = changed?.merge ?? {};
        const stillFires = unedited.verdict.code === 'fired' && !noLongerFires && !holds;
        const predicted = firesNow?.slot ?? (stillFires ? unedited.verdict.slot : undefined);

        const hasRecord = world.record() !== undefined;
        world.apply({ keys });
        const started = (await world.tick(timeOf(now))).map((slot = '') => march(slot));
        const expected = modelTick(edit, { owed, hasRecord }, now);
        expect(started).toEqual(expected.started.map(timeOf));
        expect(started[0]).toBe(predicted);
        owed = expected.owed;
        outcomes.add(started.length);
      }
    });
    await fc.assert(property, { numRuns: 5 * RANDOM_FACTOR, endOnFailure: true });
    expect([...outcomes].sort()).toEqual([0, 1]);
  },
  120_000 * RANDOM_FACTOR,
);
