import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { calendarWorld, march } from './world.ts';

/* Times are hours since 1 March. Slots are on the hour, and a tick is on the hour or half an hour late. */

interface Edit {
  /** The local hours of the spec, and of the `cron` annotation that replaces it unless it is empty. */
  readonly spec: readonly number[];
  readonly hours: readonly number[];
  readonly window: number | undefined;
  readonly frozenDay: number | undefined;
  /** Hours ahead of UTC. */
  readonly offset: number;
}

const hour = fc.integer({ min: 0, max: 23 });
const isExcluded = ({ window = 99, frozenDay, offset }: Edit, utc: number, at = utc + offset) =>
  (at % 24 >= window && at % 24 < window + 6) || Math.floor(at / 24) + 1 === frozenDay;
const isListed = ({ spec, hours, offset }: Edit, at: number) =>
  (hours.length > 0 ? hours : spec).includes((at + offset) % 24);
const isSlot = (edit: Edit, at: number) => isListed(edit, at) && !isExcluded(edit, at);
const isMoved = (edit: Edit, at: number) => !isListed(edit, at) && !isExcluded(edit, at);
const timeOf = (at: number) => formatInstant(instant(Date.parse(march('01 00:00')) / 1000 + at * 3600));

const NO_CALENDAR = { hours: [], window: undefined, frozenDay: undefined };
const FIRST: Edit = { ...NO_CALENDAR, spec: [3], offset: 0 };

const calendars: fc.Arbitrary<Edit> = fc
  .record({
    spec: fc.uniqueArray(hour, { minLength: 1, maxLength: 2 }),
    hours: fc.uniqueArray(hour, { maxLength: 2 }),
    window: fc.option(fc.integer({ min: 0, max: 18 }), { nil: undefined, freq: 2 }),
    frozenDay: fc.option(fc.integer({ min: 1, max: 5 }), { nil: undefined, freq: 2 }),
    offset: fc.constantFrom(0, 0, 0, 5),
  })
  .filter((edit) => Array.from({ length: 24 }, (_, at) => isSlot(edit, 240 + at)).includes(true));
const plain = calendars.map((edit) => ({ ...edit, ...NO_CALENDAR }));

/** Long gaps between the ticks are outages. */
const historiesOf = (edit: fc.Arbitrary<Edit>) =>
  fc.array(fc.record({ edit, gap: fc.constantFrom(0.5, 1, 2.5, 7, 11, 30) }), { minLength: 8, maxLength: 8 });

function partsOf({ spec, hours, window, frozenDay, offset }: Edit) {
  const exclusions = [
    window !== undefined && `* ${window}-${window + 5} * * *`,
    frozenDay && `2027-03-0${frozenDay}`,
  ];
  const keys = {
    cron: hours.map((at) => `0 ${at} * * *`).join('\n') || undefined,
    except: exclusions.filter(Boolean).join('\n') || undefined,
  };
  return { keys, schedule: `0 ${spec} * * *`, zone: offset === 0 ? 'UTC' : `Etc/GMT-${offset}` };
}

function firstSlotFrom(edit: Edit, from: number): number {
  let slot = Math.ceil(from);
  while (!isSlot(edit, slot)) slot += 1;
  return slot;
}

interface State {
  readonly kind: string;
  /** The first slot that the last tick left unhandled. Undefined if it kept no record. */
  readonly recorded: number | undefined;
  readonly last: number | undefined;
}

/** The past slot that starts because of a move. */
function movedSlot(edit: Edit, { kind, last }: State, removed: number, now: number): number | undefined {
  let past = Math.floor(now);
  while (past > (last ?? 0) && !isSlot(edit, past)) past -= 1;
  if (past <= (last ?? 0) || past >= removed) return undefined;
  if (kind === 'Plan') return isMoved(edit, removed) || (last && isMoved(edit, last)) ? past : undefined;
  const rivals = [past - (last ?? -Infinity), Math.abs(firstSlotFrom(edit, past + 1) - removed)];
  return isMoved(edit, removed) && removed - past < Math.min(...rivals) ? past : undefined;
}

/** The rule for one tick. */
function modelTick(edit: Edit, state: State, now: number) {
  const { kind, recorded, last = 0 } = state;
  const owed = recorded ?? firstSlotFrom({ ...edit, ...NO_CALENDAR }, last + 1);
  // A recorded slot that has passed stays owed, even if the edit has moved it.
  const isKept = recorded !== undefined && owed <= now && !isExcluded(edit, owed);
  const moved =
    !isKept && (recorded !== undefined || kind === 'Plan') ? movedSlot(edit, state, owed, now) : undefined;
  const oldest = isKept ? owed : (moved ?? firstSlotFrom(edit, Math.max(last + 1, Math.min(owed, now))));
  if (oldest > now || isExcluded(edit, now)) return { started: [], owed: oldest };
  let latest = Math.floor(now);
  while (latest > oldest && !isSlot(edit, latest)) latest -= 1;
  return { started: [latest], owed: firstSlotFrom(edit, latest + 1) };
}

test.each([
  ['CronJob', 'without', plain],
  ['CronJob', 'with and without', fc.oneof(calendars, calendars, plain)],
  ['Plan', 'without', plain],
  ['Plan', 'with and without', fc.oneof(calendars, calendars, plain)],
])(
  'after random edits and outages of a %s %s calendars, diff predicts the tick, which starts only owed and moved slots',
  async (kind, _calendars, edits) => {
    const outcomes = new Set<number>();
    const property = fc.asyncProperty(historiesOf(edits), async (history) => {
      const world = await calendarWorld({ kind, ...partsOf(FIRST) });
      let now = 0;
      let state: State = { kind, recorded: undefined, last: undefined };
      for (const { edit, gap } of history) {
        now += gap;
        const [unedited] = (await world.json(timeOf(now), 'plan')).schedules;
        const [changed] = (await world.diff(timeOf(now), partsOf(edit))).schedules;
        const { firesNow, noLongerFires, holds } = changed?.merge ?? {};
        const stillFires = unedited.verdict.code === 'fired' && !noLongerFires && !holds;
        const predicted = firesNow?.slot ?? (stillFires ? unedited.verdict.slot : undefined);

        world.apply(partsOf(edit), timeOf(now));
        const started = (await world.tick(timeOf(now))).map((slot = '') => march(slot));
        const expected = modelTick(edit, state, now);
        expect(started).toEqual(expected.started.map(timeOf));
        expect(started[0]).toBe(predicted);
        // A Plan without a calendar needs no record.
        const recorded = kind === 'Plan' && world.record() === undefined ? undefined : expected.owed;
        state = { kind, recorded, last: expected.started[0] ?? state.last };
        outcomes.add(started.length);
      }
    });
    await fc.assert(property, { numRuns: 4 * RANDOM_FACTOR, endOnFailure: true });
    expect([...outcomes].sort()).toEqual([0, 1]);
  },
  120_000 * RANDOM_FACTOR,
);
