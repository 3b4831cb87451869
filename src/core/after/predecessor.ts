/**
 * A *follower* names its *predecessor* in `minutehand.dev/after`. Each slot of the follower *needs* one slot of the
 * predecessor, and is *held* until a success *releases* it. If `extract` runs at 03:00 and `load` at 04:00, Tuesday's
 * slot of `load` needs Tuesday's slot of `extract`.
 *
 * A run *counts* if it is for the needed slot or a later one. Monday's slow run does not, even if it ends on Tuesday.
 * If Tuesday's slot of `load` is still held when Wednesday's `extract` is due, Wednesday's slot *takes over*, and
 * Tuesday's never starts.
 */

import type { Member } from '#core/group/members.ts';
import type { Finding, Schedule, ScheduleKind } from '#core/kind/kind.ts';
import type { PredecessorName } from '#core/object/after.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Run } from '#core/run/phase.ts';
import type { BlockedTarget } from '#core/run/plan.ts';
import type { Timing } from '#core/slot/timing.ts';
import type { Instant } from '#core/time/instant.ts';
import type { SeenResult } from './result-record.ts';

/** A valid schedule with its slots and runs. In this directory, it is usually a predecessor. */
export interface ScheduleRuns {
  readonly kind: ScheduleKind;
  readonly schedule: Schedule;
  readonly timing: Timing;
  /** Includes the excluded slots: if a holiday drops the backup, the migration must not start on yesterday's. */
  readonly slots: Timing;
  readonly runs: () => readonly Run[];
  /** What earlier ticks have recorded on the follower. */
  readonly seen?: SeenResult | undefined;
}

/**
 * The outcome of a slot of a predecessor. The names are a public interface.
 * `unconfirmed` means that the status has a later success, which may be that of a run that does not count.
 */
export type NeededState =
  'succeeded' | 'due' | 'running' | 'failed' | 'suspended' | 'excluded' | 'skipped' | 'unconfirmed';

/** Why a follower's slot cannot start now. */
export interface PredecessorHold extends BlockedTarget {
  /** The predecessor's slot that it waits for. Not set if the predecessor is missing, invalid, unreadable or in a cycle. */
  readonly needed?: { readonly slot: Instant; readonly state: NeededState };
  /** Set once the follower's next slot has taken over, so that no success releases this one any more. */
  readonly takenOverAt?: Instant;
}

/** A predecessor, as one follower sees it. Its slots and runs are read on first use, so an idle tick reads none. */
export interface Predecessor extends PredecessorName {
  /** Such as `CronJob extract`. */
  readonly label: string;
  /** The listed object and its kind, if it exists. */
  readonly member: Member | undefined;
  /** Why no wait can end until a manifest changes. */
  readonly problem: Finding | undefined;
  /** Undefined if the predecessor is missing, unreadable or invalid. */
  readonly read: () => ScheduleRuns | undefined;
  /** The predecessor's own predecessor, if it waits for one. */
  readonly above: () => Predecessor | undefined;
  /** The predecessor's slot that a slot of the follower needs. */
  readonly needed: (followerSlot: Instant) => Instant | undefined;
  /** The time of the success that releases a slot of the follower. */
  readonly releasedAt: (followerSlot: Instant) => Instant | undefined;
  /** Whether this tick has listed all runs of the predecessor. */
  readonly areRunsRead: () => boolean;
  /**
   * Returns undefined only if the slot may start.
   * @param next the follower's next slot, which may have taken over. Without it, only the needed slot is looked at.
   */
  readonly holdOf: (followerSlot: Instant, next?: Instant) => PredecessorHold | undefined;
}

/** Returns the predecessor of a schedule, if it names one. */
export type PredecessorLookup = (follower: KubeObject) => Predecessor | undefined;
