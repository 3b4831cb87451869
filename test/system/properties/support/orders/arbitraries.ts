import * as fc from 'fast-check';
import { someStart } from '#test/system/properties/support/snapshot/grown-world.ts';
import { someSchedules } from '#test/system/properties/support/timetable.ts';
import type { OrderHistory } from './history.ts';
import { CLASSES } from './objects.ts';
import { someClass, someStep } from './step.ts';

/** Plans mixed with CronJobs, because both lead to Jobs. */
const KINDS = ['Plan', 'Plan', 'Plan', 'CronJob'] as const;

const someBeginning = fc.record({
  timetables: someSchedules(2, 5, KINDS),
  classes: fc.record(Object.fromEntries(CLASSES.map((name) => [name, someClass]))),
});

/** @param rests one in this many histories ends with an idle period */
export function someOrderHistory(
  troubled: boolean,
  ticks: number,
  rests: number,
): fc.Arbitrary<OrderHistory> {
  return fc.record({
    beginning: someBeginning,
    deadline: fc.constantFrom(undefined, undefined, 30, 300, 3600),
    start: someStart,
    steps: fc.array(someStep(troubled), { minLength: ticks, maxLength: ticks }),
    rests: fc.nat({ max: rests - 1 }).map((die) => die === 0),
  });
}
