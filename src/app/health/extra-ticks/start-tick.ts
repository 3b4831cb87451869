/** Creates the Job of an extra tick, unless one is running. */

import { hasGaps, objectsIn } from '#app/session/load/list.ts';
import type { OpenedStore } from '#app/session/ports.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { EXTRA_TICK_LABELS, extraJobOf, supportsExtraTicks } from './extra-job.ts';

export type TickStart =
  /** The Job may be another command's. */
  | { readonly state: 'running'; readonly job: KubeObject }
  /** Another command was faster, or a request has failed. */
  | { readonly state: 'retry' }
  | { readonly state: 'unavailable'; readonly reason: string };

export function hasEnded(job: KubeObject): boolean {
  return ['succeeded', 'failed'].includes(jobPhase(job));
}

/** Like the CronJob's history limit, this keeps a long backfill from filling a quota. Failed Jobs expire. */
async function deleteSucceeded(store: OpenedStore, jobs: readonly KubeObject[]): Promise<void> {
  for (const job of jobs.filter((one) => jobPhase(one) === 'succeeded'))
    await store.deleteByUid?.(JOB, keyOf(job), job.metadata.uid ?? '');
}

export async function startTick(store: OpenedStore, cronJob: KubeObject | undefined): Promise<TickStart> {
  if (cronJob === undefined) return { state: 'unavailable', reason: 'you may not start an extra tick' };
  if (!supportsExtraTicks(cronJob))
    return { state: 'unavailable', reason: 'the ticks start through a script' };
  const { namespace = '' } = cronJob.metadata;
  const listing = await store.listLabelled({ type: JOB, namespace, labels: EXTRA_TICK_LABELS });
  if (listing.state !== 'read' || hasGaps(listing))
    return { state: 'unavailable', reason: `the Jobs in the namespace ${namespace} cannot be listed` };
  const earlier = objectsIn(listing);
  const running = earlier.find((job) => !hasEnded(job));
  if (running !== undefined) return { state: 'running', job: running };

  const created = await store.create(JOB, extraJobOf(cronJob, earlier));
  if (created.ok) {
    await deleteSucceeded(store, earlier);
    return { state: 'running', job: created.object };
  }
  if (['exists', 'transient'].includes(created.failure.kind)) return { state: 'retry' };
  // Only a denial by RBAC has a fix.
  const { fix, message } = created.failure;
  const reason = fix
    ? `you may not create the Job of an extra tick in the namespace ${namespace}`
    : `the Job of an extra tick was rejected: ${message}`;
  return { state: 'unavailable', reason };
}
