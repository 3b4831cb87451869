import * as z from 'zod/mini';
import { TypedReference } from '#backups/api/reference.ts';
import type { Order } from '#backups/driver/order/order.ts';
import { PINNED_STRATEGY_ANNOTATION } from '#backups/driver/resources.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import type { Instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';

const PinnedStrategy = z.object({
  strategyRef: z.object({ ...TypedReference.shape, apiGroup: z.string().check(z.minLength(1)) }),
  parameters: z.record(z.string(), z.string()),
  artifact: z.optional(z.object({ uri: z.string().check(z.minLength(1)) })),
});

/** The inputs of a Job, recorded so that later edits to the BackupClass or strategy do not affect it. */
export type PinnedStrategy = z.infer<typeof PinnedStrategy>;

export type JobState =
  | { readonly state: 'missing' }
  /** `pinned` is undefined if its annotation is missing or corrupt. */
  | { readonly state: 'own'; readonly job: KubeObject; readonly pinned: PinnedStrategy | undefined }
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
  if (!isControlledBy(job, uid)) return { state: isTerminating(job) ? 'leaving' : 'taken', job };
  const text = job.metadata.annotations?.[PINNED_STRATEGY_ANNOTATION] ?? '';
  return { state: 'own', job, pinned: PinnedStrategy.safeParse(parseJson(text)).data };
}

/** Returns the time at which a finished Job ended, if its status has one. */
export function jobEnd({ status }: KubeObject, type: 'Complete' | 'Failed'): Instant | undefined {
  const completion = type === 'Complete' ? timeOf(readTime(status, 'completionTime')) : undefined;
  return completion ?? timeOf(readTime(conditionOf(status, type), 'lastTransitionTime'));
}
