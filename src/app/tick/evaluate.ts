import { emptySelectionNotices } from '#app/load/select.ts';
import { assertConfigIsCertain, type Call, type Session, withSession } from '#app/load/session.ts';
import { diagnosticError, type ResultStatus, type UseCaseResult } from '#app/result.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { decideTick, type Tick, type TickRequest, unreachableDiagnostics, wholeChangeSet } from './tick.ts';

/** A session with the decision that a tick would make in it. */
export interface Evaluation extends Session {
  readonly tick: Tick;
  readonly changeSet: ChangeSet;
  readonly diagnostics: readonly Diagnostic[];
  readonly failedReads: boolean;
}

export type EvaluateOptions = Partial<TickRequest>;

/** Reads the store and decides. Throws if no list of a cluster can be read. */
export async function evaluate(session: Session, options: EvaluateOptions = {}): Promise<Evaluation> {
  const tick = await decideTick(session.store, { ...session, ...options });
  if (session.origin === 'cluster' && tick.unreachable)
    throw diagnosticError('Unavailable', unreachableDiagnostics(tick));
  // An unreachable cluster is reported first, because it also hides the configuration.
  assertConfigIsCertain(session);
  const changeSet = wholeChangeSet(tick, session.input);
  const failedReads = session.input.failedReads || tick.failedReads;
  return { ...session, tick, changeSet, diagnostics: changeSet.diagnostics, failedReads };
}

/** A failed read is fatal only if it leaves no schedule at all. */
export function resultStatusOfReads({
  changeSet,
  failedReads,
}: Pick<Evaluation, 'changeSet' | 'failedReads'>): ResultStatus {
  if (!failedReads) return 'complete';
  return changeSet.schedules.length === 0 ? 'failed' : 'partial';
}

export function noteEmptySelection({ selection, changeSet, tick, failedReads, notices }: Evaluation): void {
  if (!failedReads) notices.push(...emptySelectionNotices(selection, changeSet.schedules, tick.leftOut));
}

/**
 * Evaluates a tick, and keeps the store open while `use` runs.
 * @param narrow limits what is read
 */
export function withEvaluation<R extends UseCaseResult>(
  call: Call,
  use: (evaluation: Evaluation) => R | Promise<R>,
  narrow = async (session: Session): Promise<readonly [Session, EvaluateOptions?]> => [session],
): Promise<R> {
  return withSession(call, async (session) => {
    const evaluation = await evaluate(...(await narrow(session)));
    noteEmptySelection(evaluation);
    return { failedReads: evaluation.failedReads, ...(await use(evaluation)) };
  });
}
