import type { JsonObject, KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';

export type DeleteReason = Extract<ChangeReason, 'Replaced' | 'HistoryLimit' | 'TimeToLive' | 'Retention'>;

/** Reasons to delete an order or one of its pods. */
export type OrderDeleteReason = Extract<
  ChangeReason,
  'WorkSurplus' | 'WorkSuspended' | 'WorkEnded' | 'TimeToLive' | 'HistoryLimit' | 'Retention'
>;

/** Reasons to remove a finalizer: no cleanup is needed, the pod is counted, or the pod is discarded. */
export type OrderReleaseReason = Extract<ChangeReason, 'FinalizerDone' | 'WorkCounted' | 'WorkDropped'>;

export const CHANGE_REASONS = [
  'SlotDue',
  'Replaced',
  'HistoryLimit',
  'TimeToLive',
  'Retention',
  'StatusChanged',
  'LeftoverMark',
  'Transition',
  'WorkStarted',
  'WorkDone',
  'WorkSurplus',
  'WorkSuspended',
  'WorkEnded',
  'FinalizerDone',
  'WorkCounted',
  'WorkDropped',
  'Recorded',
] as const;
export type ChangeReason = (typeof CHANGE_REASONS)[number];

/** The write fails unless the object still matches. */
export interface Precondition {
  readonly uid: string;
  readonly resourceVersion: string;
}

interface Write<Verb extends string, Reason extends ChangeReason> {
  readonly verb: Verb;
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly reason: Reason;
}

export interface CreateChange extends Write<'create', 'SlotDue'> {
  readonly slot: Instant;
  /** Distinguishes the runs of a slot. Empty if there is only one. */
  readonly target: string;
  readonly object: KubeObject;
}

export interface DeleteChange extends Write<'delete', DeleteReason> {
  readonly slot?: Instant;
  readonly precondition: Precondition;
  /** Annotations to write first. The delete then uses the resulting resourceVersion. */
  readonly marks?: Readonly<Record<string, string>>;
  /** For a retention delete, the uid of the schedule that created the run. */
  readonly owner?: string;
}

/** Sets annotations, and removes those that are null. */
export interface AnnotateChange extends Write<'annotate', 'LeftoverMark' | 'Recorded' | 'Retention'> {
  readonly precondition: Precondition;
  readonly annotations: Readonly<Record<string, string | null>>;
  /** Labels to set or remove in the same write. Only an order's change has them. */
  readonly labels?: Readonly<Record<string, string | null>>;
}

/** A server-side apply of a whole set of status fields. */
export interface ApplyChange extends Write<'apply', 'StatusChanged'> {
  readonly precondition: Precondition;
  /** All status fields that Minutehand owns. */
  readonly fields: JsonObject;
  /** The previous values of those fields. */
  readonly before: JsonObject;
}

export interface EventChange {
  readonly verb: 'event';
  readonly key: ObjectKey;
  readonly reason: 'Transition';
  readonly slot?: Instant;
  readonly object: KubeObject;
}

export type Change = CreateChange | DeleteChange | AnnotateChange | ApplyChange | EventChange;

export function preconditionOf({ metadata: { uid = '', resourceVersion = '' } }: KubeObject): Precondition {
  return { uid, resourceVersion };
}

/** Creates an order's workload or its result, such as a Job or a Backup. */
export interface OrderCreate extends Write<'create', 'WorkStarted' | 'WorkDone'> {
  readonly object: KubeObject;
}

export interface OrderApply extends Omit<ApplyChange, 'precondition'> {
  /** Omitted if the target is the object that the preceding create made or found. */
  readonly precondition?: Precondition;
  /** Annotations to include in the status write, for types that allow it. Null removes one. */
  readonly annotations?: Readonly<Record<string, string | null>>;
}

/** Deletes a pod of an order, or an order whose TTL has expired. */
export interface OrderDelete extends Write<'delete', OrderDeleteReason> {
  readonly precondition: Precondition;
  readonly foreground?: true;
}

/** Removes finalizers from a terminating order, or from a pod whose result is counted. */
export interface OrderRelease extends Write<'release', OrderReleaseReason> {
  readonly precondition: Precondition;
  readonly finalizers: readonly string[];
}

export type OrderChange =
  OrderCreate | OrderApply | OrderRelease | OrderDelete | AnnotateChange | EventChange;
