import type { RestoreEvidence } from '#core/kind/restore-evidence.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { spanText } from '#core/text/span-text.ts';
import type { Instant } from '#core/time/instant.ts';
import { formatInstant } from '#core/time/instant.ts';

const UNHEALTHY = ['invalid', 'stuck', 'overdue', 'failing'] as const;

/** Worst first. */
export const HEALTH_STATES = [...UNHEALTHY, 'unknown', 'suspended', 'healthy'] as const;
export type HealthState = (typeof HEALTH_STATES)[number];

export function isUnhealthy(state: HealthState): boolean {
  return UNHEALTHY.some((one) => one === state);
}

/** The reason codes are a public interface. */
export const STATE_BY_REASON = {
  Invalid: 'invalid',
  Misconfigured: 'invalid',
  RunPending: 'stuck',
  RunTerminating: 'stuck',
  RunTooLong: 'stuck',
  AnchorInFuture: 'stuck',
  SlotNotStarted: 'overdue',
  VerificationOverdue: 'overdue',
  RunFailed: 'failing',
  VerificationFailed: 'failing',
  NotVerified: 'unknown',
  BackupWarning: 'unknown',
  Unreadable: 'unknown',
  NotRecorded: 'unknown',
  NoOutcome: 'unknown',
  Suspended: 'suspended',
  Deleting: 'suspended',
  Succeeded: 'healthy',
} as const satisfies Record<string, HealthState>;

export interface Diagnosis {
  readonly reason: keyof typeof STATE_BY_REASON;
  readonly message: string;
  /** When the problem began, if that is known. */
  readonly since?: Instant | undefined;
  /** What a run, its pods or an event says about the problem. It is untrusted text, masked and shortened. */
  readonly cause?: string | undefined;
  /** The command that prints the log behind the cause. */
  readonly logs?: string | undefined;
}

export interface RecentRun {
  readonly name: string;
  readonly outcome: 'succeeded' | 'failed' | 'active';
  readonly startedAt: Instant | undefined;
  readonly finishedAt: Instant | undefined;
}

export interface RunFacts extends Partial<Omit<RestoreEvidence, 'problem'>> {
  readonly lastSuccess?: Instant | undefined;
  /** A lower bound, because failed runs may have been deleted. */
  readonly consecutiveFailures?: number | undefined;
  /** The oldest unfinished run. */
  readonly activeRun?: { readonly name?: string; readonly since: Instant | undefined } | undefined;
}

export interface ScheduleHealth extends Diagnosis, RunFacts {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly state: HealthState;
  readonly next: Instant | undefined;
  readonly metadata?: KubeObject['metadata'] | undefined;
  /** Oldest first. Set only if the history was requested. */
  readonly recentRuns?: readonly RecentRun[] | undefined;
}

export interface HealthClock {
  readonly now: Instant;
  /** How many seconds late a scheduler, or how far ahead its clock, may be. */
  readonly tolerance: number;
}

export const SUSPENDED: Diagnosis = { reason: 'Suspended', message: 'the schedule is suspended' };
export const SUCCEEDED: Diagnosis = { reason: 'Succeeded', message: 'the last run succeeded' };
export const NO_OUTCOME: Diagnosis = { reason: 'NoOutcome', message: 'no finished run is recorded' };

export function overdue(slot: Instant, now: Instant, detail?: string): Diagnosis {
  const message = `the slot was due ${spanText(now - slot)} ago and has no run${detail ? `: ${detail}` : ''}`;
  return { reason: 'SlotNotStarted', message, since: slot };
}

export function futureAnchor(anchor: Instant): Diagnosis {
  return { reason: 'AnchorInFuture', message: `the status skips all slots until ${formatInstant(anchor)}` };
}

export function countHealth(rows: readonly ScheduleHealth[]): Readonly<Record<HealthState, number>> {
  const counts = { invalid: 0, stuck: 0, overdue: 0, failing: 0, unknown: 0, suspended: 0, healthy: 0 };
  for (const { state } of rows) counts[state] += 1;
  return counts;
}
