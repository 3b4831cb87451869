import type { OrderState } from '#core/kind/driver.ts';
import type { Change, DeleteChange, OrderChange } from '#core/model/change.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Verdict, VerdictCode } from '#core/model/verdict.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ChangeSetDocument } from './change-set-schema.ts';

/** The schedule, retention policy or order that some changes belong to. */
export interface ChangeOwner {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  /** Empty if the object is not in the store yet. */
  readonly uid: string;
  readonly resourceVersion: string;
}

export function changeOwner(type: ResourceType, object: KubeObject): ChangeOwner {
  const { uid = '', resourceVersion = '' } = object.metadata;
  return { type, key: keyOf(object), uid, resourceVersion };
}

export interface ScheduleChanges extends ChangeOwner {
  readonly verdict: Verdict;
  /** In apply order. */
  readonly changes: readonly Change[];
  /** A backfill contains only creates, possibly for several slots. */
  readonly backfill?: true;
}

export interface RetentionChanges extends ChangeOwner {
  readonly changes: readonly DeleteChange[];
}

export interface OrderChanges extends ChangeOwner {
  readonly driver: string;
  readonly state: OrderState;
  readonly reason?: string;
  readonly detail?: string;
  /** It is decided after the other changes, because it starts an order that they create. */
  readonly followUp?: true;
  /** Applied in order, stopping at the first failure. */
  readonly changes: readonly OrderChange[];
}

/** Verdict counts sum to the number of schedules, and verb counts to the number of changes. */
export type ChangeCounts = Omit<ChangeSetDocument['counts'], 'unchanged'>;
/** Totals for orders. Their creates are not included in the schedules' totals. */
export type OrderCounts = NonNullable<ChangeCounts['works']>;

/** The complete plan of a tick. */
export interface ChangeSet {
  readonly formatVersion: 1;
  readonly now: Instant;
  readonly graceSeconds: number;
  readonly schedules: readonly ScheduleChanges[];
  /** Applied after the schedules, whose statuses must record these runs first. */
  readonly retention: readonly RetentionChanges[];
  /** Unfinished orders. */
  readonly works: readonly OrderChanges[];
  readonly counts: ChangeCounts;
  readonly diagnostics: readonly Diagnostic[];
}

export function countChanges(
  schedules: readonly ScheduleChanges[],
  retention: readonly RetentionChanges[],
  works: readonly OrderChanges[] = [],
  failedEarlier = 0,
): ChangeCounts {
  const verdicts: Partial<Record<VerdictCode, number>> = {};
  const verbs = { create: 0, delete: 0, annotate: 0, apply: 0, event: 0 };
  for (const { verdict, changes } of schedules) {
    verdicts[verdict.code] = (verdicts[verdict.code] ?? 0) + 1;
    for (const change of changes) verbs[change.verb] += 1;
  }
  for (const { changes } of retention) verbs.delete += changes.length;
  return {
    schedules: schedules.length,
    verdicts,
    creates: verbs.create,
    deletes: verbs.delete,
    ...(verbs.annotate === 0 ? {} : { annotations: verbs.annotate }),
    statuses: verbs.apply,
    events: verbs.event,
    ...(works.length + failedEarlier === 0 ? {} : { works: countOrders(works, failedEarlier) }),
  };
}

function countOrders(works: readonly OrderChanges[], failedEarlier: number): OrderCounts {
  const states: Partial<Record<OrderState, number>> = {};
  const verbs = { create: 0, apply: 0, release: 0, delete: 0, annotate: 0, event: 0 };
  for (const { state, changes } of works) {
    states[state] = (states[state] ?? 0) + 1;
    for (const change of changes) verbs[change.verb] += 1;
  }
  return {
    orders: works.length,
    states,
    ...(failedEarlier === 0 ? {} : { failedEarlier }),
    creates: verbs.create,
    statuses: verbs.apply,
    releases: verbs.release,
    ...(verbs.annotate === 0 ? {} : { annotations: verbs.annotate }),
    ...(verbs.delete === 0 ? {} : { deletes: verbs.delete }),
    events: verbs.event,
  };
}

/** Returns the `keyId` of each object that the owners delete. */
export function deletedKeyIds(owners: readonly Pick<ScheduleChanges, 'changes'>[]): ReadonlySet<string> {
  const deleted = new Set<string>();
  for (const { changes } of owners)
    for (const change of changes) if (change.verb === 'delete') deleted.add(keyId(change.key));
  return deleted;
}

export function hasChanges(set: ChangeSet): boolean {
  return [...set.schedules, ...set.retention, ...set.works].some(({ changes }) => changes.length > 0);
}
