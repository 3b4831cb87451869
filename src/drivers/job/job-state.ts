import { JOB } from '#api/resources.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Order } from './order.ts';
import { type PinnedStrategyResult, readPinnedStrategy } from './pinned.ts';

export type JobState =
  | { readonly state: 'missing' }
  | { readonly state: 'own'; readonly job: KubeObject; readonly pinned: PinnedStrategyResult }
  /** The Job has another owner, possibly an earlier order with the same name. */
  | { readonly state: 'taken'; readonly job: KubeObject }
  /** The Job has another owner and is terminating, so the name will become available. */
  | { readonly state: 'leaving'; readonly job: KubeObject }
  | { readonly state: 'unreadable'; readonly reason: string };

export function isTerminating({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp !== undefined;
}

export function findJob({ uid, namespace, jobName }: Order, { referents }: DriverInput): JobState {
  const found = referents.find(JOB, namespace, jobName);
  if (found.state !== 'found') return found;
  const { object: job } = found;
  if (isControlledBy(job, uid)) return { state: 'own', job, pinned: readPinnedStrategy(job) };
  return { state: isTerminating(job) ? 'leaving' : 'taken', job };
}

/** Returns the time at which a finished Job ended, if its status has one. */
export function jobEnd({ status }: KubeObject, type: 'Complete' | 'Failed'): Instant | undefined {
  const completion = type === 'Complete' ? timeOf(readTime(status, 'completionTime')) : undefined;
  return completion ?? timeOf(readTime(conditionOf(status, type), 'lastTransitionTime'));
}
