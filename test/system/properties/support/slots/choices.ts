/** The random parts of a history. Everything follows from its seed. */

import * as fc from 'fast-check';
import { type Clock, localTime, referenceOf, type Sketch, secondsAt, type Times } from './sketch.ts';

/** Each starts an hour before a clock change. */
const NIGHTS: readonly Clock[] = [
  { start: '2027-03-28T00:00:00Z', stepSeconds: 60, zone: 'Europe/Berlin' },
  { start: '2027-10-31T00:00:00Z', stepSeconds: 60, zone: 'Europe/Berlin' },
  { start: '2027-03-14T06:00:00Z', stepSeconds: 60, zone: 'America/New_York' },
  { start: '2027-11-07T05:00:00Z', stepSeconds: 60, zone: 'America/New_York' },
  { start: '2027-09-05T03:00:00Z', stepSeconds: 60, zone: 'America/Santiago' },
  { start: '2027-04-04T02:00:00Z', stepSeconds: 60, zone: 'America/Santiago' },
  { start: '2027-10-02T14:30:00Z', stepSeconds: 60, zone: 'Australia/Lord_Howe' },
  { start: '2027-04-03T14:00:00Z', stepSeconds: 60, zone: 'Australia/Lord_Howe' },
];
/** Forty days around the end of a month. */
const WEEKS: Clock = { start: '2027-03-15T00:00:00Z', stepSeconds: 8 * 3600, zone: 'Etc/UTC' };

export type Choices = Awaited<ReturnType<typeof choicesOf>>;

export async function choicesOf(seed: number) {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 2000 });
  const below = (limit: number): number => numbers.pop() % limit;
  const pick = <T>(...items: T[]): T => items[below(items.length)];
  const percent = (share: number): boolean => below(100) < share;
  const clock = percent(30) ? WEEKS : pick(...NIGHTS);
  const hasDays = clock.stepSeconds > 60;
  const localAt = (step: number): string => localTime(clock, secondsAt(clock, step));

  function times(type: Sketch['type']): Times {
    if (!hasDays) {
      const first = Number(localAt(0).slice(11, 13));
      const hours = pick(undefined, [0, 1], [1, 2], [0, 1, 2])?.map((later) => (first + later) % 24);
      return { form: 'minutes', period: pick(10, 20, 30), offset: pick(0, 0, 5), hours };
    }
    const hour = pick(0, 8, 16);
    const daily: Times = { form: 'daily', hour };
    if (type === 'native') return daily;
    const businessDay: Times = { form: 'businessDay', hour, nth: pick(-3, -1, 1, 4) };
    return pick(daily, businessDay, { form: 'everyDays', hour, from: '2027-03-01', days: pick(2, 3, 7) });
  }

  /** Exclusions that begin within 30 steps. A freeze ends later on the wall clock, even in the repeated hour. */
  function exclusions(step: number): Pick<Sketch, 'freeze' | 'holiday'> {
    const from = step + below(30);
    const [first, second] = [localAt(from), localAt(from + 5 + below(35))].sort();
    const holiday = hasDays && percent(50) ? localAt(step + below(30)).slice(0, 10) : undefined;
    // Half an hour across Lord Howe's change ends at its start, and an empty range is invalid.
    return { freeze: percent(70) && first !== second ? [first, second] : undefined, holiday };
  }

  function sketch(name: string, earlier: readonly Sketch[]): Sketch {
    const type =
      earlier.length === 0
        ? pick('handedOver', 'native', 'plan')
        : pick('handedOver', 'handedOver', 'handedOver', 'plan');
    const ttlSeconds = type === 'plan' ? undefined : pick(undefined, undefined, 0, 2 * clock.stepSeconds);
    const common = { name, type, times: times(type), historyLimit: pick(0, 0, 1, 3), ttlSeconds, group: '' };
    if (type === 'native') return common;
    const managed = {
      ...common,
      isClean: percent(20),
      group: pick('', 'db'),
      ...(percent(40) && exclusions(below(60))),
    };
    if (type === 'plan') return managed;
    const deadlineSeconds = pick(undefined, undefined, 3 * clock.stepSeconds, 15 * clock.stepSeconds);
    const after = earlier.length > 0 && percent(60) ? referenceOf(pick(...earlier)) : undefined;
    return { ...managed, deadlineSeconds, after };
  }

  const sketches: Sketch[] = [];
  for (const name of ['a', 'b', 'c', 'd']) sketches.push(sketch(name, sketches));
  return { clock, sketches, below, pick, percent, times, exclusions };
}
