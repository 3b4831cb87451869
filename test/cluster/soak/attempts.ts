import { setTimeout as sleep } from 'node:timers/promises';
import type { Instant } from '#core/time/instant.ts';
import { startTick, type TickEnd, type Ticker } from '#test/cluster/support/tick-process.ts';
import { type FaultProxy, type FaultRule, faults, type ProxiedRequest } from '#test/support/fault-proxy.ts';
import { median } from '#tools/bench/section.ts';
import type { SeededRandom } from './dice.ts';
import { randomFaults } from './disturbance.ts';
import { count, type Minute, type SoakStats } from './report.ts';

/** Everything needed to start ticks and inject faults. */
export interface SoakContext {
  readonly ticker: Ticker;
  readonly proxy: FaultProxy;
  readonly chances: SeededRandom;
  readonly tally: SoakStats;
}

/** The maximum number of fault-free ticks needed to complete one minute. */
const MOST_REPEATS = 5;
/** The assumed duration of a tick until one has been measured. */
const FIRST_GUESS_MS = 1500;
const FIRST_GUESS_WRITES = 20;

const NUMBERS = { none: 1, one: 5, two: 4, three: 2 } as const;
const COUNTS = { none: 0, one: 1, two: 2, three: 3 } as const;
const WAYS = { killed: 8, faulty: 4, 'two at once': 2 } as const;

/** When to kill a process: after some milliseconds, or at its nth write. */
type Death = { readonly after: number } | { readonly atWrite: number };

function lately({ tally }: SoakContext, of: (minute: Minute) => number, guess: number): number {
  const some = tally.minutes.slice(-9).map(of);
  return some.length === 0 ? guess : median(some);
}

/** Picks a random moment during a tick or shortly after its end. */
function someTime(stage: SoakContext): Death {
  const typical = lately(stage, ({ milliseconds }) => milliseconds, FIRST_GUESS_MS);
  return { after: stage.chances.below(Math.ceil(typical * 1.1)) };
}

/** Half of the kills happen at a write, because start-up takes most of a short tick's time. */
function someDeath(stage: SoakContext): Death {
  if (stage.chances.chance(0.5)) return someTime(stage);
  const typical = lately(stage, ({ writes }) => writes, FIRST_GUESS_WRITES);
  return { atWrite: 1 + stage.chances.below(Math.ceil(typical)) };
}

/** A rule that injects no fault, but calls `act` at the nth write. */
function atWrite(write: number, act: () => void): FaultRule {
  const when = (request: ProxiedRequest): boolean => {
    if (request.write === write) act();
    return false;
  };
  return { when, fault: faults.hang };
}

interface SlotOutcome {
  readonly death?: Death | undefined;
  /** The fault rules from now on. Default: keep the current ones. */
  readonly rules?: readonly FaultRule[];
}

/** Runs one tick process to its end. */
async function runTick(stage: SoakContext, now: Instant, { death, rules }: SlotOutcome): Promise<TickEnd> {
  const { tally, proxy } = stage;
  const tick = startTick(stage.ticker, now);
  tally.ticks += 1;
  const over = new AbortController();
  if (death !== undefined && 'after' in death)
    sleep(death.after, undefined, { signal: over.signal }).then(tick.kill, () => {});
  const watching = death !== undefined && 'atWrite' in death ? [atWrite(death.atWrite, tick.kill)] : [];
  if (rules !== undefined) proxy.set([...watching, ...rules]);
  const end = await tick.ended;
  over.abort();
  if (end.code === undefined) tally.kills += 1;
  count(tally.codes, end.code === undefined ? 'by SIGKILL' : `with ${end.code}`);
  return end;
}

async function twoTicks(stage: SoakContext, now: Instant): Promise<void> {
  const { chances, tally } = stage;
  const areKilled = chances.chance(0.5);
  const { rules, met } = randomFaults(chances, chances.pick([0, 0.02]), areKilled);
  const death = (): Death | undefined => (areKilled ? someTime(stage) : undefined);
  tally.doubles += 1;
  const first = runTick(stage, now, { death: death(), rules });
  await sleep(chances.below(300));
  await Promise.all([first, runTick(stage, now, { death: death() })]);
  for (const [name, times] of met) count(tally.faults, name, times);
}

async function oneTick(stage: SoakContext, now: Instant, isKilled: boolean): Promise<void> {
  const { chances, tally } = stage;
  const death = isKilled ? someDeath(stage) : undefined;
  const probability = isKilled ? chances.pick([0, 0, 0.02]) : chances.pick([0.005, 0.02, 0.1]);
  const { rules, met } = randomFaults(chances, probability, death !== undefined && 'after' in death);
  await runTick(stage, now, { death, rules });
  for (const [name, times] of met) count(tally.faults, name, times);
}

async function disturbedTick(stage: SoakContext, now: Instant): Promise<void> {
  const way = stage.chances.weighed(WAYS);
  await (way === 'two at once' ? twoTicks(stage, now) : oneTick(stage, now, way === 'killed'));
}

/** Runs ticks for one minute with kills and faults. */
export async function tickWithFaults(stage: SoakContext, now: Instant): Promise<void> {
  const number = COUNTS[stage.chances.weighed(NUMBERS)];
  for (let tick = 0; tick < number; tick++) await disturbedTick(stage, now);
}

/** Repeats fault-free ticks for the same minute until one reports that all is done. */
export async function tickUntilDone(
  stage: SoakContext,
  now: Instant,
): Promise<{ readonly end: TickEnd; readonly reads: number }> {
  const { proxy, tally } = stage;
  for (let repeat = 0; ; repeat++) {
    await proxy.idle();
    const end = await runTick(stage, now, { rules: [] });
    if (end.code === 0) return { end, reads: proxy.requests().filter(({ write }) => write === 0).length };
    tally.repeated += 1;
    if (repeat === MOST_REPEATS)
      throw new Error(`an undisturbed tick ended with ${end.code}:\n${end.stderr}${end.stdout.slice(-3000)}`);
  }
}
