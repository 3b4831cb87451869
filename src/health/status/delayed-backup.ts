/** A schedule whose backup was delayed or blocked recovers when it has a new Backup, and not when a run starts. */

import { STUCK_SECONDS, startOfRun, startOfWork } from '#core/decide/stuck-run.ts';
import type { Run } from '#core/run/phase.ts';
import { formatInstant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import type { ScheduleHistory } from '#health/history/records.ts';
import { lastSuccessOf } from '#health/history/summary.ts';
import { type Diagnosis, STATE_BY_REASON, withProblem } from './health.ts';
import { outcomesOf, type RunSeries } from './run-series.ts';

interface DelayFacts {
  readonly series: RunSeries;
  readonly stored: ScheduleHistory | undefined;
  readonly tolerance: number;
  /** A limit on running backups is set, so a long wait can be normal. */
  readonly hasQueue: boolean;
}

function nameOf({ object }: Run): string {
  return `${object.kind} ${object.metadata.name}`;
}

/** Diagnoses a run that was stuck before it started, and has cost a later slot its own Backup. */
function findLostSlots(run: Run, { series, hasQueue }: DelayFacts): Diagnosis | undefined {
  const { slot, admittedAt } = run;
  if (hasQueue || slot === undefined || admittedAt === undefined) return undefined;
  const waited = admittedAt - (startOfRun(run) ?? admittedAt);
  if (waited <= STUCK_SECONDS || admittedAt < (series.next(slot) ?? Infinity)) return undefined;
  const message = `no run has succeeded from the slot ${formatInstant(slot)} on; ${nameOf(run)} waited ${spanText(waited)}, and is now running`;
  return { reason: 'NoRecentSuccess', message, since: slot };
}

/** Whether the previous tick found the schedule unhealthy or waiting, and no run has succeeded since. */
function isStillWaiting(stored: ScheduleHistory | undefined, lastSuccess: number): boolean {
  if (stored?.version !== '' || stored.unknownSince !== undefined) return false;
  return lastSuccess <= (lastSuccessOf(stored) ?? 0);
}

export function withDelayedBackup(health: Diagnosis, facts: DelayFacts): Diagnosis {
  const state = STATE_BY_REASON[health.reason];
  if (state !== 'healthy' && state !== 'unknown') return health;
  const { active, lastSuccess = 0 } = outcomesOf(facts.series);
  const run = active.find(({ slot = 0 }) => slot > lastSuccess);
  if (run?.slot === undefined) return health;
  const isLate = (startOfWork(run) ?? run.slot) - run.slot >= facts.tolerance;
  if (!isLate && !isStillWaiting(facts.stored, lastSuccess)) return health;
  const message = `${nameOf(run)} has started, but there is no new Backup yet`;
  const awaiting: Diagnosis = { reason: 'AwaitingBackup', message, since: run.slot };
  return withProblem(health, findLostSlots(run, facts) ?? awaiting);
}
