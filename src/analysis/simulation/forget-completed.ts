import type { Entry } from '#core/decide/settle.ts';
import type { Schedule, Settings } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import type { SimState } from './state.ts';

/** Run names have minute precision, so a slot within a minute can still collide with this run. */
const MINUTE = 60;

function isNoLongerNeeded({ schedule }: Entry, run: Run, { maxDeletes }: Settings): boolean {
  return (
    isFinished(run) &&
    !run.terminating &&
    run.slot !== undefined &&
    run.slot <= schedule.anchor - MINUTE &&
    // A run that will be pruned later matters only if there is a delete budget.
    (maxDeletes === undefined || (run.removeAt === undefined && !isLimited(schedule, run)))
  );
}

function isLimited({ history }: Schedule, { phase }: Run): boolean {
  return history.some(({ phases }) => phases.some((one) => one === phase));
}

/**
 * Drops finished, recorded runs that no decision needs, so that long histories do not slow every tick.
 * Managed Jobs are kept, because their deletion time is reported.
 */
export function dropCompletedRuns(
  { cluster: world, input, orders }: Pick<SimState, 'cluster' | 'input' | 'orders'>,
  entry: Entry,
): void {
  const { kind, schedule, runs } = entry;
  const spent = runs.filter(
    (run) => isNoLongerNeeded(entry, run, input.settings) && orders?.simulates(run.object) !== true,
  );
  if (spent.length === 0) return;
  const isJudged = schedule.judged(runs);
  for (const run of spent) if (isJudged(run)) world.forget(run.object, typeId(kind.run));
}
