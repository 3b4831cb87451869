/** Cleans up the namespaces whose lists of runs are too long to read before the due runs start. */

import type { Session } from '#app/load/session.ts';
import { type PassContext, runLaterPass } from './apply-pass.ts';
import { evaluate } from './tick.ts';
import type { AppliedPass, LaterPass } from './tick-result.ts';

/** The sweep reads only the swept namespaces, creates no runs and gets the unused delete budget. */
function sweepSession(
  session: Session,
  swept: ReadonlySet<string>,
  { report }: AppliedPass,
  isCancelled: () => boolean,
): Session {
  const { kinds, settings } = session;
  const drivers = session.drivers.filter(({ archives }) => archives !== undefined);
  const types = [...kinds.map(({ resource }) => resource), ...drivers.flatMap(({ orders }) => orders)];
  const namespaces = swept.has('') ? undefined : [...swept].sort();
  const deletes = [...report.schedules, ...report.retention]
    .flatMap(({ applied }) => applied)
    .filter(({ change, state }) => change.verb === 'delete' && state === 'done').length;
  const left = settings.maxDeletes !== undefined && {
    maxDeletes: Math.max(0, settings.maxDeletes - deletes),
  };
  const reads = { isCancelled, sweep: { types, namespaces } };
  return { ...session, drivers, reads, settings: { ...settings, maxCreates: 0, isSweep: true, ...left } };
}

/** Returns undefined if no sweep was postponed, or no time is left. A later tick then sweeps these namespaces. */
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
