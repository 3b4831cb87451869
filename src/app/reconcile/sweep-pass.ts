/**
 * The sweep is the last pass of a tick, and deletes old runs and Backups. If a namespace has very many of them, the
 * main pass does not read them all, because that would delay the due runs. About once an hour, it hands such a
 * namespace to the sweep instead. run-tick.ts calls `sweep` after the due runs have started.
 */

import type { Session } from '#app/session/load/session.ts';
import { evaluate } from '#app/tick/tick.ts';
import type { AppliedPass, LaterPass } from '#app/tick/tick-result.ts';
import { type PassContext, runLaterPass } from './apply-pass.ts';

function countDeletes({ report }: AppliedPass): number {
  const changes = [...report.schedules, ...report.retention].flatMap(({ applied }) => applied);
  return changes.filter(({ change, state }) => change.verb === 'delete' && state === 'done').length;
}

/** The sweep reads only the swept namespaces, creates no runs and gets the unused delete budget. */
function sweepSession(
  session: Session,
  swept: ReadonlySet<string>,
  mainPass: AppliedPass,
  isCancelled: () => boolean,
): Session {
  const { kinds, settings } = session;
  // `archives` has the types in which a driver stores its results, such as Backups. Other drivers have nothing to sweep.
  const drivers = session.drivers.filter(({ archives }) => archives !== undefined);
  const scheduleTypes = kinds.map(({ resource }) => resource);
  const orderTypes = drivers.flatMap(({ orders }) => orders);
  // The empty name stands for all namespaces.
  const isClusterWide = swept.has('');
  const namespaces = isClusterWide ? undefined : [...swept].sort();
  // The schedules and orders are listed only in these namespaces. The lists of other types are not limited here.
  const reads = { isCancelled, sweep: { types: [...scheduleTypes, ...orderTypes], namespaces } };
  const { maxDeletes } = settings;
  const unusedBudget =
    maxDeletes === undefined ? {} : { maxDeletes: Math.max(0, maxDeletes - countDeletes(mainPass)) };
  return {
    ...session,
    drivers,
    reads,
    settings: { ...settings, maxCreates: 0, isSweep: true, ...unusedBudget },
  };
}

/**
 * Sweeps the namespaces that the main pass has left out. Returns undefined if there are none, or if no time is left,
 * in which case a later tick sweeps them.
 */
export async function sweep(
  context: PassContext,
  session: Session,
  namespaces: ReadonlySet<string>,
  mainPass: AppliedPass,
): Promise<LaterPass | undefined> {
  const { request, limits } = context;
  if (namespaces.size === 0 || limits.isStopped() || limits.isOutOfTime()) return undefined;
  return runLaterPass(context, async () => {
    const decided = await evaluate(sweepSession(session, namespaces, mainPass, limits.isOutOfTime), request);
    // If the time has run out meanwhile, the decision is discarded. No time is left for its deletes, and a list that
    // was cancelled would be reported as unreadable.
    return limits.isOutOfTime() ? undefined : decided;
  });
}
