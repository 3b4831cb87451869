import type { FieldDiff } from '#core/change/field-diff.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Undeployed } from '#core/model/undeployed.ts';
import type { Verdict } from '#core/model/verdict.ts';
import type { PredecessorName } from '#core/object/after.ts';
import type { ObjectKey, Place } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import type { CoverageChange } from '#review/coverage/changes.ts';
import type { DeletedObject } from '#review/diff/compare/data-loss/deleted-objects.ts';
import type { ManifestEdit } from '#review/diff/compare/fields/manifest-edit.ts';
import type { DayCount, FiringChanges } from '#review/diff/compare/firings/firing-changes.ts';
import type { PeakChange } from '#review/diff/compare/firings/peaks.ts';
import type { ObjectResult } from '#review/diff/compare/object-results.ts';
import type { MergeEffects } from '#review/diff/compare/on-merge/merge-effects.ts';
import type { UnresolvedChange } from '#review/diff/compare/unresolved/unresolved-changes.ts';

/** `affected`: the schedule is unchanged, but a changed referent or predecessor alters its behaviour. */
export const OBJECT_CHANGES = ['added', 'removed', 'changed', 'affected'] as const;
export type ObjectChange = (typeof OBJECT_CHANGES)[number];

/** A clock change that affects the base and the head differently. */
export interface ClockChange {
  readonly at: Instant;
  /** The effect on the base, if any. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** The first slot after the window that only one side has. */
export interface LaterChange {
  readonly slot: Instant;
  readonly zone: Zone;
  readonly change: 'added' | 'removed';
  /** The first slot with the opposite change, if the edit both adds and removes slots. */
  readonly oppositeSlot: Instant | undefined;
  /** The head has no slot after the window. */
  readonly isEnd: boolean;
  /** The number of slots in the 365 days from that slot. */
  readonly before: number;
  readonly after: number;
}

/** The names of a schedule's concurrency group on both sides. */
export interface GroupChange {
  readonly before?: string;
  readonly after?: string;
  /** The other members of the group that it joins, or else of the one that it leaves. */
  readonly members: readonly ObjectKey[];
}

/** The schedule that a follower waits for, on both sides. */
export interface PredecessorChange {
  readonly before?: PredecessorName;
  readonly after?: PredecessorName;
}

/** The next slot of a follower that its predecessors release, on both sides. */
export interface FollowerStarts {
  /** Such as `CronJob extract`. Undefined if it waits for nothing in the head. */
  readonly predecessor: string | undefined;
  /** In the head, its chain has a cycle or a missing predecessor. */
  readonly isCutOff: boolean;
  readonly before: Instant | undefined;
  readonly after: Instant | undefined;
}

/** A schedule passes from its own controller to Minutehand, or back. */
export interface HandoverChange {
  readonly direction: 'over' | 'back';
  /** No installation of Minutehand was found in the repository. */
  readonly lacksInstallation?: true;
}

/** The declared timing of a schedule on one side. */
export interface Timetable {
  readonly suspended: boolean;
  readonly triggers: readonly {
    readonly name: string;
    readonly expression: string;
    /** Set if the expression can be said in words. */
    readonly plain?: string | undefined;
    readonly zone: string | undefined;
    readonly jitterSeconds: number;
  }[];
}

/** The effect of a change on one schedule. Unchanged schedules are not listed. */
export interface ScheduleDiff {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly change: ObjectChange;
  /** A rename is a removed schedule and an added one. The added one has the changed `fields`. */
  readonly renamedTo?: ObjectKey;
  readonly renamedFrom?: ObjectKey;
  /** The cluster or overlay, in a repository that has several. */
  readonly target?: string;
  /** Set if Flux or Argo CD does not apply the change on merge. */
  readonly undeployed?: Undeployed;
  /** What must happen in the cluster before the change is applied. */
  readonly condition?: string;
  /** The API server rejects the edit, so the schedule goes on as it is. */
  readonly isRejected?: boolean;
  /** Set only for the edit of a calendar, or of a predecessor. */
  readonly later?: LaterChange | undefined;
  readonly follower?: FollowerStarts | undefined;
  readonly concurrencyGroup?: GroupChange | undefined;
  readonly predecessor?: PredecessorChange | undefined;
  readonly handover?: HandoverChange | undefined;
  /** Set if one side could not be evaluated. No effects are reported then. */
  readonly unknown: 'unreadable' | 'unselected' | undefined;
  /** The position in the head, or else in the base. */
  readonly place?: Place | undefined;
  /** The position in the head of the first changed spec field. */
  readonly changedAt?: Place | undefined;
  readonly before: Verdict | undefined;
  readonly after: Verdict | undefined;
  /** Undefined for a side on which the schedule is absent or cannot be read. */
  readonly timetables: Readonly<Record<'before' | 'after', Timetable | undefined>>;
  /** The number of runs that the next firing starts. */
  readonly runsBefore: number;
  readonly runsAfter: number;
  readonly firings: FiringChanges;
  readonly merge: MergeEffects;
  readonly clockChanges: readonly ClockChange[];
  /** Errors and warnings that the base does not have. */
  readonly broken: readonly Diagnostic[];
  readonly fixed: readonly Diagnostic[];
  /** The schedule has no future slots, and either is new or had some before. */
  readonly neverFires: boolean;
  /** It is a new CronJob with an impossible date, which is the usual form of one that is only started by hand. */
  readonly isManualOnly?: true;
  readonly fields: readonly FieldDiff[];
  /** Set if it is new, or has changed fields. */
  readonly edit?: ManifestEdit;
  /** The words in its annotation, including those that acknowledge nothing there. */
  readonly acknowledged: readonly string[];
}

/** An order, a referent, or a broken object of any type. */
export interface ReferentDiff {
  readonly type: Pick<ResourceType, 'group' | 'version'>;
  readonly target?: string;
  readonly key: ObjectKey;
  readonly change: ObjectChange;
  readonly place: Place | undefined;
  readonly broken: readonly Diagnostic[];
  readonly fixed: readonly Diagnostic[];
  readonly fields: readonly FieldDiff[];
  readonly edit?: ManifestEdit;
  /** Runs that its retention deletes on merge. */
  readonly prunes: readonly ObjectKey[];
}

/** Another tag or digest of the same image. */
export interface ImageUpdate {
  readonly before: string;
  readonly after: string;
}

export const TOTAL_NAMES = [
  ...OBJECT_CHANGES,
  'unchanged',
  'firingsBefore',
  'firingsAfter',
  'firingsAdded',
  'firingsRemoved',
  'firingsMoved',
  'firesNow',
  'cancels',
  'prunes',
  'invalid',
  'neverFires',
] as const;
export type Totals = Readonly<Record<(typeof TOTAL_NAMES)[number], number>>;

/**
 * The source of the run history.
 * - `recorded`: recorded statuses.
 * - `declared`: statuses and runs in the manifests. The rest is assumed.
 * - `assumed`: each schedule is assumed to have run every slot, or to have missed the last if suspended.
 */
export const STATUS_BASES = ['recorded', 'declared', 'assumed'] as const;
export type StatusBasis = (typeof STATUS_BASES)[number];

export interface Tripped {
  readonly guard: Guard;
  readonly schedules: readonly ObjectKey[];
  /** The number of findings, including those that belong to no object. */
  readonly findings: number;
  /** The commit trailers that would acknowledge the findings. */
  readonly trailers: readonly string[];
}

/** Findings of a guard that a commit trailer acknowledges. */
export interface Accepted extends Pick<Tripped, 'guard' | 'schedules'> {
  readonly commit: string;
}

export interface Diff {
  readonly formatVersion: 1;
  readonly now: Instant;
  readonly until: Instant;
  readonly basis: StatusBasis;
  readonly base: string;
  readonly head: string;
  readonly totals: Totals;
  readonly days: readonly DayCount[];
  /** The overall peak, and each lane whose peak changed. */
  readonly peaks: readonly PeakChange[];
  readonly schedules: readonly ScheduleDiff[];
  readonly referents: readonly ReferentDiff[];
  /** The new images of schedules that count as unchanged. */
  readonly imageUpdates?: readonly ImageUpdate[];
  /** Changes that can affect schedules and were not evaluated. */
  readonly unresolved: readonly UnresolvedChange[];
  /** Data that loses its backup, exceeds its gap, or is new and not protected. */
  readonly coverage?: readonly CoverageChange[];
  readonly accepted?: readonly Accepted[];
  /** In a repository, the objects of all kinds that are not unchanged. */
  readonly objects?: readonly ObjectResult[];
  /** The Flux and Argo CD objects that the change keeps from applying anything. */
  readonly blocked?: readonly ObjectKey[];
  readonly deletions?: readonly DeletedObject[];
  /** New problems that belong to no object. */
  readonly broken: readonly Diagnostic[];
  /** The problems among them that are about neither a schedule nor data. */
  readonly incidental?: readonly Diagnostic[];
}

/** Effects that can fail a pipeline unless they are acknowledged. */
export const GUARD_NAMES = [
  'fires-now',
  'cancels',
  'prunes',
  'invalid',
  'peak',
  'never-fires',
  'stops',
  'unresolved',
  'unresolved-schedule',
  'unprotected',
  'extra-run',
  'likely-mistake',
  'loses-data',
  'deletes-data',
  'shortens-retention',
  'left-behind',
  'overwrites-data',
  'run-gap',
] as const;

export type GuardName = (typeof GUARD_NAMES)[number];

export type Guard =
  /** With `sparesNew`, which the preset sets, a new name or manual CronJob and a retained volume do not match. */
  | { readonly name: Exclude<GuardName, 'peak'>; readonly sparesNew?: true }
  /** More starts than this in one minute. */
  | { readonly name: 'peak'; readonly above: number };

/** Selects the guards in `RECOMMENDED_GUARDS`, a list that can grow in later releases. */
export interface GuardPreset {
  readonly name: 'recommended';
}

export const RECOMMENDED_GUARDS: readonly Exclude<GuardName, 'peak'>[] = [
  'deletes-data',
  'extra-run',
  'invalid',
  'left-behind',
  'likely-mistake',
  'loses-data',
  'never-fires',
  'overwrites-data',
  'run-gap',
  'shortens-retention',
  'stops',
  'unprotected',
];
