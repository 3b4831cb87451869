import { ours } from './contestants.ts';
import { SCENARIOS, schedules } from './schedules.ts';
import { threadMilliseconds } from './section.ts';

/*
 * Prints the milliseconds of one pass over the schedules of the scenario in the argument. This is a separate
 * process, so that the time zone tables are cold. The code is warmed up on other zones first.
 */

const TIMED = new Set(Object.values(SCENARIOS).flat());
const OTHERS = Intl.supportedValuesOf('timeZone')
  .filter((zone) => !TIMED.has(zone))
  .slice(0, 200);

function pass(list: readonly { readonly expression: string; readonly zone: string }[]): void {
  for (const schedule of list) ours.answer(schedule);
}

for (let turn = 0; turn < 8; turn++) pass(schedules(10_000, OTHERS));
const list = schedules(10_000, SCENARIOS[process.argv[2] ?? 'UTC'] ?? []);
const start = threadMilliseconds();
pass(list);
console.log(threadMilliseconds() - start);
