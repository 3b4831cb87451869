/** Evaluates a tick for a command that reports on schedules or changes them. */

import type { Installation } from '#app/session/load/installation.ts';
import { chooseInstallation } from '#app/session/load/releases.ts';
import { type Call, type Session, useInstallation, withSession } from '#app/session/load/session.ts';
import type { UseCaseResult } from '#app/session/result.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import { allObjects } from '#core/model/observed.ts';
import { canJoinGroup } from '#core/object/group.ts';

import { evaluateForNamespace } from './one-namespace.ts';
import { type EvaluateOptions, type Evaluation, noteEmptySelection } from './tick.ts';

/** Among several installations, the only one that covers the namespaces of the objects that the call names. */
function releaseInFocus({ installation, hasConfig, focus, tick }: Evaluation): Installation | undefined {
  if (hasConfig || installation.state !== 'several' || installation.doubt) return undefined;
  const named = allObjects(tick.observed).filter(({ object }) => object.metadata.name === focus);
  const chosen = new Set(
    named.map(({ object }) => chooseInstallation(installation.releases, object.metadata.namespace)),
  );
  const [only] = chosen;
  return chosen.size === 1 && only?.state === 'found' ? only : undefined;
}

type Narrow = (session: Session) => Promise<readonly [Session, EvaluateOptions?]>;

/** Reads again with the kinds that `narrow` has left out, if the call is about a schedule that may wait for them. */
async function evaluateNarrowed(session: Session, narrow: Narrow): Promise<Evaluation> {
  const [narrowed, options] = await narrow(session);
  const evaluation = await evaluateForNamespace(narrowed, options);
  const { tick, focus } = evaluation;
  const kinds = session.kinds.filter((kind) => tick.kinds.includes(kind) || canJoinGroup(kind.resource));
  if (kinds.every((kind) => tick.kinds.includes(kind))) return evaluation;
  const linked = decidedEntries(tick.reconciliation).filter(({ group, predecessor }) => group ?? predecessor);
  const mayWait = linked.some(({ schedule }) => !focus || schedule.object.metadata.name === focus);
  return mayWait ? evaluateForNamespace(narrowed, { ...options, kinds }) : evaluation;
}

/**
 * Evaluates a tick, and keeps the store open while `use` runs.
 * @param narrow limits what is read
 */
export function withEvaluation<R extends UseCaseResult>(
  call: Call,
  use: (evaluation: Evaluation) => R | Promise<R>,
  narrow: Narrow = async (session) => [session],
): Promise<R> {
  return withSession(call, async (session) => {
    const whole = await evaluateNarrowed(session, narrow);
    const release = releaseInFocus(whole);
    const evaluation = release ? await evaluateNarrowed(useInstallation(session, release), narrow) : whole;
    noteEmptySelection(evaluation);
    return { failedReads: evaluation.failedReads, ...(await use(evaluation)) };
  });
}
