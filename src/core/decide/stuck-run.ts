import type { EventDraft, Finding, Settled, SettleInput } from '#core/kind/kind.ts';
import { MAX_DURATION_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import { memberAt } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import { firstAfter } from '#core/slot/search.ts';
import { withoutLowerBound } from '#core/slot/timing.ts';
import { parseDuration } from '#core/time/duration.ts';
import { type Instant, later } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { HOUR } from '#core/time/units.ts';

/** How long a run may be pending, terminating or past its schedule's next slot. */
export const STUCK_SECONDS = HOUR;

/** A short run may take this much longer than three times its predecessors. */
const SLACK_SECONDS = 1800;

export interface StuckRun {
  readonly run: Run;
  readonly reason: 'RunPending' | 'RunTerminating' | 'RunTooLong';
  readonly since: Instant;
  readonly message: string;
}

export function createdAt({ metadata }: KubeObject): Instant | undefined {
  return timeOf(readTimeValue(metadata.creationTimestamp));
}

export function startOfRun({ object, slot, startedAt }: Run): Instant | undefined {
  return startedAt ?? later(createdAt(object), slot);
}

/** Like `startOfRun`, but after any wait for a queue or a prerequisite. */
export function startOfWork(run: Run): Instant | undefined {
  return run.admittedAt ?? startOfRun(run);
}

/** Returns the duration in seconds of the longest successful run, if any. */
export function longestSuccessSeconds(runs: readonly Run[]): number | undefined {
  const durations = runs.flatMap((run) =>
    run.phase === 'succeeded' && run.finishedAt !== undefined
      ? run.finishedAt - (startOfWork(run) ?? run.finishedAt)
      : [],
  );
  return durations.length === 0 ? undefined : durations.reduce((a, b) => Math.max(a, b), 0);
}

interface Expectation {
  /** The schedule, which may declare how long its runs take. */
  readonly object: KubeObject;
  /** The seconds that earlier runs took. */
  readonly usual: number | undefined;
  readonly next: (after: Instant) => Instant | undefined;
}

/** The age at which a run that started at `since` has taken too long. */
function allowedSeconds({ object, usual, next }: Expectation, since: Instant, isQueued: boolean): number {
  const declared = parseDuration(object.metadata.annotations?.[MAX_DURATION_ANNOTATION] ?? '');
  const overrun = Math.max((next(since) ?? Infinity) - since + STUCK_SECONDS, 2 * (usual ?? 0));
  return (
    declared || (usual === undefined || isQueued ? overrun : Math.min(overrun, 3 * usual + SLACK_SECONDS))
  );
}

/** Every order waits a moment for its driver. */
const MENTIONED_WAIT_SECONDS = 300;

/** A span that leaves out a wait says so. */
function originText(run: Run, since: Instant): string {
  return since === run.admittedAt && since - (startOfRun(run) ?? since) > MENTIONED_WAIT_SECONDS
    ? ' after its wait'
    : '';
}

/** Returns the unfinished run among `candidates` that has been stuck the longest. */
export function findStuckRun(
  candidates: readonly Run[],
  expected: Expectation,
  now: Instant,
): StuckRun | undefined {
  const check = (run: Run): StuckRun[] => {
    const { kind, metadata, spec } = run.object;
    const deleted = timeOf(readTimeValue(metadata.deletionTimestamp));
    const since = deleted ?? startOfWork(run);
    if (since === undefined) return [];
    const name = run.object === expected.object ? 'a run' : `${kind} ${metadata.name}`;
    const stuck = (limit: number, reason: StuckRun['reason'], state: string): StuckRun[] =>
      now - since > limit
        ? [
            {
              run,
              reason,
              since,
              message: `${name} has been ${state} for ${spanText(now - since)}${originText(run, since)}`,
            },
          ]
        : [];
    if (deleted !== undefined) return stuck(STUCK_SECONDS, 'RunTerminating', 'terminating');
    // Only the driver can tell whether its queue moves.
    if (run.queued !== undefined) return [];
    // A parked run waits in its repository's queue, and a suspended Job in that of a batch scheduler.
    const isQueued = run.parked || memberAt(spec, 'suspend') === true;
    if (run.phase === 'pending' && !isQueued) return stuck(STUCK_SECONDS, 'RunPending', 'pending');
    return stuck(allowedSeconds(expected, since, isQueued), 'RunTooLong', 'unfinished');
  };
  return candidates.flatMap(check).sort((a, b) => a.since - b.since)[0];
}

/** Adds a warning and an event if a stuck run holds the due slot. */
export function warnIfStuck(
  settled: Settled,
  object: KubeObject,
  { decision, runs, now }: SettleInput,
): Settled {
  if (decision.state !== 'held') return settled;
  const next = (after: Instant) => firstAfter(withoutLowerBound(decision.timing), after);
  const stuck = findStuckRun(decision.by, { object, usual: longestSuccessSeconds(runs), next }, now);
  // A run in an unknown phase has its own warning.
  if (!stuck || stuck.run.phase === 'unknown') return settled;
  const what = `${stuck.message} and blocks new runs`;
  const identity = stuck.run.object.metadata.name;
  const fix = 'check the controller that executes the run, or delete the run';
  const event: EventDraft = { type: 'Warning', reason: 'RunStuck', action: 'AwaitRun', note: what, identity };
  const finding: Finding = { code: 'RunStuck', severity: 'warning', path: ['status'], what, fix };
  return { ...settled, events: [...settled.events, event], findings: [...settled.findings, finding] };
}
