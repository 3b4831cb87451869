/**
 * The sweep is a late pass of a tick that only deletes. It cleans up the namespaces whose lists of runs are too long
 * to read before the due runs start.
 */

import type { Session } from '#app/load/session.ts';
import { type PassContext, runLaterPass } from './apply-pass.ts';
import { evaluate } from './tick.ts';
import type { AppliedPass, LaterPass } from './tick-result.ts';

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
  // Only a driver that stores results, such as Backups, has something to sweep.
  const drivers = session.drivers.filter(({ archives }) => archives !== undefined);
  const types = [...kinds.map(({ resource }) => resource), ...drivers.flatMap(({ orders }) => orders)];
  // The empty name stands for all namespaces.
  const isClusterWide = swept.has('');
  const namespaces = isClusterWide ? undefined : [...swept].sort();
  const { maxDeletes } = settings;
  const unusedBudget =
    maxDeletes === undefined ? {} : { maxDeletes: Math.max(0, maxDeletes - countDeletes(mainPass)) };
  const reads = { isCancelled, sweep: { types, namespaces } };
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
    const swept = await evaluate(sweepSession(session, namespaces, mainPass, limits.isOutOfTime), request);
    return limits.isOutOfTime() ? undefined : swept;
  });
}
