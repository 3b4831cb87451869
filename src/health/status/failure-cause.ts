/** Explains a failed run. If its pod has left no error, the pod of the current run usually shows the same problem. */

import type { Run } from '#core/run/phase.ts';
import { joinCauses, withLead } from '#kubernetes/pods/cause.ts';
import { namesDeadline, namesOnlyLimits } from '#kubernetes/pods/limit-causes.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';
import { type CauseAndLogs, explainRun, inspectRun } from './causes.ts';
import { hasNote, withGonePod, withUnreadPods } from './gone-pod.ts';
import type { Evidence, HealthContext } from './health.ts';
import type { RunSeries } from './run-series.ts';

/** The cause that an earlier tick has stored, if it is whole and a second look at the pods could add nothing. */
export function recordedFailure(
  { recorded, recordedLog }: Run,
  evidence: Evidence,
): CauseAndLogs | undefined {
  if (!evidence.trustsHistory || !recorded?.hasFailed || recorded.cause?.includes('…')) return undefined;
  const cause = parseCause(recorded.cause);
  const lacksLog = evidence.logTail !== undefined && recordedLog === undefined;
  const mayLearnMore = !hasNote(cause) && (lacksLog || namesOnlyLimits(cause));
  return mayLearnMore ? undefined : { cause, logTail: recordedLog, isFromHistory: true };
}

export function explainFailure(
  series: RunSeries,
  failed: Run,
  active: readonly Run[],
  context: HealthContext,
): CauseAndLogs {
  const { evidence } = context;
  const recorded = active.length === 0 ? recordedFailure(failed, evidence) : undefined;
  if (recorded !== undefined) return recorded;
  const found = explainRun(series, failed, evidence);
  const noted = withGonePod(found, series, failed, context);
  const own = withUnreadPods(noted, series, failed, context);
  if (found.logTail?.lines.length || !namesOnlyLimits(found.cause)) return own;
  const causes = active.flatMap((run) => inspectRun(series, run, evidence).cause ?? []);
  const live = causes.findLast(({ state }) => state !== 'lingering');
  if (live === undefined) return own;
  // The deadline may be too short, and the current pod may have a passing problem.
  const earlier = namesDeadline(own.cause) ? own.cause : undefined;
  const cause = joinCauses(
    withLead('in the current run, ', live.cause),
    earlier && withLead('in the failed run, ', earlier),
  );
  return { cause, logs: live.logs, logTail: live.logTail };
}
