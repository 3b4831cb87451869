import { verdictOf } from '#core/change/verdict-of.ts';
import { dueWindowOfEntry, timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import { createdAt, findStuckRun, startOfRun } from '#core/decide/stuck-run.ts';
import type { Run } from '#core/run/phase.ts';
import { isFinished } from '#core/run/phase.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { unbound } from '#core/slot/timing.ts';
import type { Instant } from '#core/time/instant.ts';
import { formatInstant, instant, later, latestOf } from '#core/time/instant.ts';
import type { Diagnosis, HealthClock, RunFacts } from './health.ts';
import {
  futureAnchor,
  isUnhealthy,
  NO_OUTCOME,
  overdue,
  STATE_BY_REASON,
  SUCCEEDED,
  SUSPENDED,
} from './health.ts';

/** The runs of one slot are one attempt. It fails if any of them fails. */
function finishedAttempts(runs: readonly Run[]): readonly { failed: boolean; at: Instant; slot: Instant }[] {
  const counted = runs.filter(({ stray, phase }) => !stray && phase !== 'inert');
  return [...Map.groupBy(counted, (run) => run.slot ?? startOfRun(run))]
    .flatMap(([slot, members]) => {
      const failed = members.some(({ phase }) => phase === 'failed');
      if (slot === undefined || !(failed || members.every(isFinished))) return [];
      return [{ failed, slot, at: later(slot, latestOf(members.map(({ finishedAt }) => finishedAt))) }];
    })
    .sort((a, b) => a.slot - b.slot);
}

/** Combines the runs that still exist with the status, which may lag behind them. */
function outcomeFacts({ runs, schedule: { recordedSuccess, recordedFailures = 0 } }: Entry): RunFacts {
  const attempts = finishedAttempts(runs);
  const index = attempts.findLastIndex(({ failed }) => !failed);
  const success = attempts[index];
  const failures = attempts.slice(index + 1).filter(({ at }) => at > (recordedSuccess ?? 0)).length;
  const isStatusStale = success !== undefined && success.slot > (recordedSuccess ?? 0);
  return {
    lastSuccess: later(success?.at, recordedSuccess),
    consecutiveFailures: Math.max(failures, isStatusStale ? 0 : recordedFailures),
  };
}

/** The first slot that should have a run and has none. */
function missedSlot(entry: Entry, timing: Timing, { lastSuccess, activeRun }: RunFacts): Instant | undefined {
  const { schedule, decision, runs } = entry;
  if (schedule.anchorFrom === 'now' && runs.length === 0 && lastSuccess === undefined) {
    // No scheduler has pinned a first slot.
    const created = createdAt(schedule.object);
    return created && firstAfter({ ...timing, basesAfter: created }, created);
  }
  if (!('owed' in decision) || ['done', 'resumed', 'held', 'leaving'].includes(decision.state))
    return undefined;
  const forbids = schedule.concurrency === 'Forbid';
  if (decision.state === 'expired' && forbids && activeRun !== undefined) return undefined;
  // With Forbid, a slot that passes during a run is not expected to start.
  const covered = latestOf(
    runs.map(({ slot, finishedAt }) => (slot && forbids ? later(slot, finishedAt) : slot)),
  );
  const isPartial = decision.state === 'blocked' || decision.state === 'taken';
  return covered === undefined || isPartial
    ? decision.owed?.oldest
    : dueWindowOfEntry(entry, timing).next(covered);
}

/** A schedule is healthy only if a success covers its last slot that is over. */
function judgeOutcome(
  { kind, schedule }: Entry,
  timing: Timing,
  facts: RunFacts,
  active: Run | undefined,
): Diagnosis {
  const { lastSuccess, consecutiveFailures = 0 } = facts;
  if (consecutiveFailures > 0)
    return {
      reason: 'RunFailed',
      message: `the last ${consecutiveFailures > 1 ? `${consecutiveFailures} runs` : 'run'} failed`,
    };
  if (lastSuccess === undefined) return NO_OUTCOME;
  const upTo = active?.slot === undefined ? schedule.anchor : instant(active.slot - 1);
  const isRecorded = schedule.anchorFrom === 'status' && active === undefined;
  const slot = isRecorded ? upTo : latestAtOrBefore(unbound(timing), upTo);
  if (slot === undefined || lastSuccess >= slot) return SUCCEEDED;
  // A kind that keeps skipped slots due moves its anchor only for a run, so that run did not succeed.
  return isRecorded && kind.rules.suspendedSlots === 'owed'
    ? { reason: 'RunFailed', message: 'the last run was deleted without a recorded success', since: slot }
    : { reason: 'NoOutcome', message: `the slot ${formatInstant(slot)} was skipped, or its run was deleted` };
}

function diagnose(
  entry: Entry,
  facts: RunFacts,
  active: readonly Run[],
  { now, tolerance }: HealthClock,
): Diagnosis {
  const { schedule, decision, runs } = entry;
  const timing = timingOf(decision);
  if (schedule.suspended || timing === undefined) return SUSPENDED;
  const stuck = findStuckRun(
    decision.state === 'held' ? [...active, ...decision.by] : active,
    runs,
    timing,
    now,
  );
  if (stuck !== undefined) return { reason: stuck.reason, message: stuck.message, since: stuck.since };
  // Another scheduler may pin the same base slot with a different jitter.
  const plausible =
    'overlooked' in decision ? decision.overlooked + (timing.spread?.window ?? 0) : Number.POSITIVE_INFINITY;
  if (schedule.anchor > (schedule.anchorFrom === 'status' ? now : plausible) + tolerance)
    return futureAnchor(schedule.anchor);
  const missed = missedSlot(entry, timing, facts);
  if (missed !== undefined && now - missed > tolerance)
    return overdue(missed, now, verdictOf(decision).detail);
  return judgeOutcome(
    entry,
    timing,
    facts,
    active.find(({ slot }) => slot !== undefined),
  );
}

/** Earlier successes do not make a schedule healthy if a setting is ignored or its next run cannot succeed. */
function misconfiguration({ schedule }: Entry): Diagnosis | undefined {
  const message =
    schedule.findings.find(({ severity }) => severity === 'error')?.what ?? schedule.misconfiguration?.();
  return message === undefined ? undefined : { reason: 'Misconfigured', message };
}

const HAS_WARNINGS: Diagnosis = { reason: 'BackupWarning', message: 'the backups need attention' };

/** The first unhealthy diagnosis gives the reason. A doubt only replaces a healthy one. */
function withProblem(diagnosis: Diagnosis, problem: Diagnosis | undefined): Diagnosis {
  if (problem === undefined) return diagnosis;
  const state = STATE_BY_REASON[diagnosis.reason];
  if (!isUnhealthy(STATE_BY_REASON[problem.reason])) return state === 'healthy' ? problem : diagnosis;
  return isUnhealthy(state) ? { ...diagnosis, message: `${diagnosis.message}; ${problem.message}` } : problem;
}

/** The health of a valid schedule whose runs were read. */
export function entryHealth(entry: Entry, clock: HealthClock): Diagnosis & RunFacts {
  const active = entry.runs
    .filter((run) => !isFinished(run))
    .sort((a, b) => (startOfRun(a) ?? 0) - (startOfRun(b) ?? 0));
  const [oldest] = active;
  const facts = {
    ...outcomeFacts(entry),
    activeRun: oldest && { name: oldest.object.metadata.name, since: startOfRun(oldest) },
  };
  const { problem, ...evidence } = entry.schedule.restoreEvidence?.() ?? { warnings: [] };
  const doubt = evidence.warnings.length > 0 ? HAS_WARNINGS : undefined;
  const problems = entry.schedule.suspended ? [] : [misconfiguration(entry), problem, doubt];
  return { ...facts, ...evidence, ...problems.reduce(withProblem, diagnose(entry, facts, active, clock)) };
}
