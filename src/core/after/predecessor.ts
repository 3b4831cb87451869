/** A *follower* names its *predecessor* in `minutehand.dev/after`. Its slots wait until the predecessor has succeeded. */

import type { Member } from '#core/group/members.ts';
import type { Finding, Schedule, ScheduleKind } from '#core/kind/kind.ts';
import type { PredecessorName } from '#core/object/after.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Run } from '#core/run/phase.ts';
import type { BlockedTarget } from '#core/run/plan.ts';
import type { Timing } from '#core/slot/timing.ts';
import type { Instant } from '#core/time/instant.ts';

/** A valid predecessor. */
export interface PredecessorRuns {
  readonly kind: ScheduleKind;
  readonly schedule: Schedule;
  readonly timing: Timing;
  /** Includes the excluded slots, because a skipped slot is no success. */
  readonly slots: Timing;
  readonly runs: () => readonly Run[];
}

/** The outcome of a slot of a predecessor. The names are a public interface. */
export type NeededState = 'succeeded' | 'due' | 'running' | 'failed' | 'suspended' | 'excluded' | 'skipped';

/** Why a follower's slot cannot start now. */
export interface PredecessorHold extends BlockedTarget {
  /** The predecessor's slot that it waits for. Not set if the predecessor is missing, invalid, unreadable or in a cycle. */
  readonly needed?: { readonly slot: Instant; readonly state: NeededState };
  /** No success releases this slot any more, because the follower's next slot takes over. */
  readonly isOutdated?: true;
}

/** A predecessor, as one follower sees it. Its slots and runs are read on first use, so an idle tick reads none. */
export interface Predecessor extends PredecessorName {
  /** Such as `CronJob extract`. */
  readonly label: string;
  readonly member: Member | undefined;
  /** Why no wait can end until a manifest changes. */
  readonly problem: Finding | undefined;
  /** Undefined if the predecessor is missing, unreadable or invalid. */
  readonly read: () => PredecessorRuns | undefined;
  /** The predecessor's own predecessor. */
  readonly above: () => Predecessor | undefined;
  /** The predecessor's slot that a slot of the follower needs. */
  readonly needed: (slot: Instant) => Instant | undefined;
  /** The time of the success that releases a slot of the follower. */
  readonly releasedAt: (slot: Instant) => Instant | undefined;
  /**
   * Returns undefined only if the slot may start.
   * @param next the follower's next slot; a backfill has none
   */
  readonly holdOf: (slot: Instant, next?: Instant) => PredecessorHold | undefined;
}

/** Returns the predecessor of a schedule, if it names one. */
export type PredecessorLookup = (follower: KubeObject) => Predecessor | undefined;
