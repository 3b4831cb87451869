/** Evaluates a tick for a command that reports on schedules or changes them. */

import type { Installation } from '#app/session/load/installation.ts';
import { chooseInstallation } from '#app/session/load/releases.ts';
import { type Call, type Session, useInstallation, withSession } from '#app/session/load/session.ts';
import type { UseCaseResult } from '#app/session/result.ts';
import { allObjects, listingOf, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { afterText } from '#core/object/after.ts';
import { canJoinGroup, groupIdOf } from '#core/object/group.ts';

import { evaluateForNamespace } from './one-namespace.ts';
import { type EvaluateOptions, type Evaluation, noteEmptySelection, type SkippedSchedules } from './tick.ts';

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

const EVERY_SCHEDULE: SkippedSchedules = { has: () => true };

/** Reads again with the kinds that `narrow` has left out, if the call is about a schedule that may wait for them. */
async function evaluateNarrowed(session: Session, narrow: Narrow): Promise<Evaluation> {
  const [narrowed, options] = await narrow(session);
  const shownKinds = options?.kinds ?? narrowed.kinds;
  const kinds = session.kinds.filter((kind) => shownKinds.includes(kind) || canJoinGroup(kind.resource));
  if (kinds.every((kind) => shownKinds.includes(kind))) return evaluateForNamespace(narrowed, options);
  const { focus } = narrowed;
  const mayWait = (observed: Observed): boolean =>
    shownKinds
      .flatMap(({ resource }) => objectsOf(observed, resource))
      .some(
        ({ object }) =>
          (groupIdOf(object) ?? afterText(object)) && (!focus || object.metadata.name === focus),
      );
  const skip = (observed: Observed): SkippedSchedules => (mayWait(observed) ? EVERY_SCHEDULE : new Set());
  const first = await evaluateForNamespace(narrowed, { ...options, skip });
  const { observed, listed } = first.tick;
  if (!mayWait(observed)) return first;
  const known = new Map(shownKinds.map(({ resource }) => [typeId(resource), listingOf(listed, resource)]));
  const reads = { ...narrowed.reads, ...options?.reads, known };
  return evaluateForNamespace(narrowed, { ...options, kinds, shownKinds, reads });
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
