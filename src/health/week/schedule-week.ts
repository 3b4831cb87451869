/**
 * Describes one schedule's week for the weekly summary, from its present health (`row`) and its run history.
 * `send-summary.ts` calls `scheduleWeek` for each schedule, and `judgeWeek` combines the results.
 */

import { createdAt } from '#core/decide/stuck-run.ts';
import { type AnyEntry, asDecidedEntry, triggersOf } from '#core/forecast/entries.ts';
import type { Verification } from '#core/kind/restore-evidence.ts';
import type { Period } from '#core/model/period.ts';
import { isMuted } from '#core/object/mute.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { isFinalFailure } from '#health/status/freeze.ts';
import { type HealthState, isUnhealthy, type ScheduleHealth } from '#health/status/health.ts';
import { weekBefore } from './period.ts';
import { type Tally, tallyWeek } from './tally.ts';

export const PAUSES = ['suspended', 'frozen', 'ended'] as const;

/**
 * How much of the week is known.
 * - `partial`: the history begins too late, or lacks the outcome of some slots.
 * - `stale`: ticks have stopped adding slots to the history.
 * - `missing`: the schedule cannot be read, or has no history although it should have one.
 * - `unrecorded`: the schedule's operator records no outcomes, so no history can exist.
 */
export type Coverage = 'whole' | 'partial' | 'stale' | 'missing' | 'unrecorded';

export interface ScheduleWeek extends Tally {
  readonly key: ObjectKey;
  readonly labels: Readonly<Record<string, string>>;
  /** The health now. */
  readonly health: HealthState;
  /** Set if the schedule needs attention now. */
  readonly problem: Pick<ScheduleHealth, 'message' | 'cause' | 'logs'> | undefined;
  readonly isMuted: boolean;
  readonly pause: (typeof PAUSES)[number] | undefined;
  readonly coverage: Coverage;
  /** Set if the schedule's Backups can have restore tests. */
  readonly tests: { readonly newest: Verification | undefined; readonly failed: number } | undefined;
}

function coverageOf(
  row: ScheduleHealth,
  { counts, recordedSince }: Tally,
  isCreatedAfterWeek: boolean,
): Coverage {
  if (row.reason === 'NotRecorded') return 'unrecorded';
  if (row.reason === 'Unreadable') return 'missing';
  if (row.historyStaleSince !== undefined) return 'stale';
  // `recordedSince` is set only if the history begins after some of the week's slots.
  const beginsTooLate = recordedSince !== undefined;
  if (row.history !== undefined) return beginsTooLate || counts.unknown > 0 ? 'partial' : 'whole';
  // There is no history. That is right for a schedule without a next slot, because ticks keep none of it.
  return isCreatedAfterWeek || row.next === undefined ? 'whole' : 'missing';
}

/** The newest restore test of any age, and the number of tests that failed in the week. */
function testsOf({ verification, history }: ScheduleHealth, { from, to }: Period): ScheduleWeek['tests'] {
  const failures = (history?.tests ?? []).filter(
    ({ result, completedAt }) => result === 'Failed' && completedAt >= from && completedAt < to,
  );
  return { newest: verification, failed: failures.reduce((sum, { count }) => sum + count, 0) };
}

/**
 * If the last run of an ended schedule has failed, no later run can resolve that. It counts among the failures of its
 * own week, and is no open problem in the weeks after it.
 */
function needsAttention({ state, reason, freeze, isLongUnknown }: ScheduleHealth): boolean {
  if (isFinalFailure(reason, freeze)) return false;
  // A health that has been unknown for several slots may hide a failure.
  return isUnhealthy(state) || isLongUnknown === true;
}

/** @param entry undefined if the schedule cannot be parsed */
export function scheduleWeek(
  row: ScheduleHealth,
  object: KubeObject,
  entry: AnyEntry | undefined,
  { now, stops }: { readonly now: Instant; readonly stops: readonly Period[] },
): ScheduleWeek {
  const week = weekBefore(now);
  const { key, state, message, cause, logs, history } = row;
  const { labels = {} } = object.metadata;
  // A trigger is one cron expression of the schedule. It has the name of the series that records its slots.
  const triggers = triggersOf(entry);
  const allSeries = (history?.series ?? []).map((series) => ({
    ...series,
    timing: triggers.find(({ name }) => name === series.name)?.compiled,
  }));
  const created = createdAt(object);
  const tally = tallyWeek(allSeries, week, created, stops);
  const isCreatedAfterWeek = created !== undefined && created >= week.to;
  // `asDecidedEntry` leaves out the forecast-only kinds. Of the others, only a Plan has `backups`.
  const canHaveRestoreTests = asDecidedEntry(entry)?.schedule.backups !== undefined;
  return {
    ...tally,
    key,
    labels,
    health: state,
    problem: needsAttention(row) ? { message, cause, logs } : undefined,
    isMuted: isMuted(object.metadata, now),
    pause: row.reason === 'Suspended' ? 'suspended' : row.freeze?.state,
    coverage: coverageOf(row, tally, isCreatedAfterWeek),
    tests: canHaveRestoreTests ? testsOf(row, week) : undefined,
  };
}
