import type { JobPass } from './pass.ts';
import { countPods, type PodCountResult } from './pods/count-pods.ts';
import { managePods, type PodAdjustments } from './pods/manage-pods.ts';
import type { Pod } from './pods/pod.ts';
import { tallyOf } from './pods/tally.ts';
import { completion, type JobOutcome, verdictOf } from './verdict.ts';

/** The decisions of one pass for a Job and its pods. */
export interface PassDecisions {
  readonly managed: PodAdjustments;
  /** Pods deleted because the Job's outcome is decided. They keep the finalizer until they are counted. */
  readonly stopped: readonly Pod[];
  readonly verdict: JobOutcome | undefined;
  readonly count: PodCountResult;
  /** Pod counts after this pass. */
  readonly active: number;
  readonly ready: number;
  readonly terminating: number;
}

const UNMANAGED: PodAdjustments = { removals: [], creates: [] };

function countReady(pods: readonly Pod[]): number {
  return pods.filter(({ ready }) => ready).length;
}

/**
 * Adds the pods' error to a failure message. A deadline or too many restarts deletes the pods, which hold the only
 * record.
 */
function withCause(
  { spec }: JobPass,
  verdict: JobOutcome | undefined,
  findCause: (() => string | undefined) | undefined,
): JobOutcome | undefined {
  const isLost = verdict?.reason === 'DeadlineExceeded' || spec.restartPolicy === 'OnFailure';
  if (verdict?.ending !== 'failure' || verdict.recorded || !isLost) return verdict;
  const cause = findCause?.();
  return cause === undefined ? verdict : { ...verdict, message: `${verdict.message}: ${cause}` };
}

/** Tallies the pods, decides the outcome, adjusts the number of pods and counts the finished ones. */
export function decidePass(pass: JobPass, findCause?: () => string | undefined): PassDecisions {
  const tally = tallyOf(pass);
  const decided = withCause(pass, verdictOf(pass, tally), findCause);
  const managed = decided === undefined ? managePods(pass, tally) : UNMANAGED;
  const stopped = decided === undefined || pass.deleting ? [] : pass.active;
  const gone = [...managed.removals, ...stopped];
  const active = pass.active.length - gone.length + managed.creates.length;
  const verdict = decided ?? completion(pass, tally, active);
  return {
    managed,
    stopped,
    verdict,
    count: countPods({ pass, tally, verdict, removals: managed.removals }),
    active,
    ready: countReady(pass.active) - countReady(gone),
    terminating: pass.terminating.length + gone.length,
  };
}
