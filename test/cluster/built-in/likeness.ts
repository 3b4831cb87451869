import { OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import type { CronJob, Job } from './jobs.ts';

const OURS = [SLOT_ANNOTATION, OWNER_UID_ANNOTATION];

/**
 * Normalizes a Job for comparison. Drops server-assigned fields and Minutehand's two annotations, and replaces
 * uids with placeholders.
 */
export function comparableJob(job: Job): unknown {
  const { name, namespace, labels, annotations = {}, ownerReferences, uid } = job.metadata;
  const kept = Object.entries(annotations).filter(([key]) => !OURS.includes(key));
  const likeness = {
    metadata: { name, namespace, labels, annotations: Object.fromEntries(kept), ownerReferences },
    spec: job.spec,
  };
  const owner = ownerReferences?.[0]?.uid ?? '';
  return JSON.parse(
    JSON.stringify(likeness).replaceAll(uid, 'its own uid').replaceAll(owner, 'the uid of its owner'),
  );
}

/** Normalizes a CronJob status for comparison. Wall-clock times are reduced to whether they are set. */
export function comparableStatus({ metadata, status }: CronJob): unknown {
  const { active = [], lastScheduleTime, lastSuccessfulTime } = status;
  return {
    name: metadata.name,
    active: active.map(({ name }) => name).sort(),
    lastScheduleTime,
    hasSucceeded: lastSuccessfulTime !== undefined,
  };
}
