import { keyText } from '#core/object/key.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { Simulation } from '#explain/simulation/simulate.ts';
import type { MissedSlots } from '#explain/simulation/tally.ts';

/** The outcome of one schedule, in the form in which the simulation and real ticks are compared. */
export interface ScheduleSummary {
  readonly starts: readonly string[];
  readonly missed: readonly string[];
  readonly pending: string;
  readonly runs: number;
  readonly replaced: number;
  readonly heldSeconds: number;
  readonly ends: number;
}

export function startText(slot: Instant, at: Instant): string {
  return `${formatInstant(slot)} at ${formatInstant(at)}`;
}

export function missedText({ fate, first, last, count, settledAt, by }: MissedSlots): string {
  const range = count === 1 ? formatInstant(first) : `${formatInstant(first)}..${formatInstant(last)}`;
  const settled = settledAt === undefined ? '' : ` at ${formatInstant(settledAt)}`;
  return `${fate} ${range} (${count})${settled}${by === undefined ? '' : ` by ${formatInstant(by)}`}`;
}

export function summarizeSimulation({ schedules }: Simulation): Readonly<Record<string, ScheduleSummary>> {
  return Object.fromEntries(
    schedules.map(({ key, account }) => {
      const { started, missed, pending, runs, replaced, held, successes, failures } = account;
      const shown: ScheduleSummary = {
        starts: started.map(({ slot, at }) => startText(slot, at)),
        missed: missed.map(missedText),
        pending: pending === undefined ? '' : missedText(pending),
        runs,
        replaced,
        heldSeconds: held.seconds,
        ends: successes.count + failures,
      };
      return [keyText(key), shown];
    }),
  );
}
