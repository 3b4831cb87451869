import { jobPhase, malformedJobStatus } from '#api/job-phase.ts';
import { MANUAL_ANNOTATION, OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import type { Run, RunPhase } from '#core/run/phase.ts';
import { type Instant, instant, later, parseInstant } from '#core/time/instant.ts';
import { INSTANTIATE, SCHEDULED_TIMESTAMP } from './resources.ts';

function phaseText(job: KubeObject, phase: RunPhase): string {
  switch (phase) {
    case 'succeeded':
      return 'Complete';
    case 'failed':
      return 'Failed';
    case 'pending':
    case 'running':
      return 'Active';
    case 'inert':
    case 'unknown':
      return malformedJobStatus(job) ?? 'unknown';
  }
}

/** Reads the slot from Minutehand's annotation, the built-in controller's annotation or the name. */
function slotOf(job: KubeObject, cronJob: KubeObject): Instant | undefined {
  const { annotations, name } = job.metadata;
  const marked =
    annotations?.[OWNER_UID_ANNOTATION] === cronJob.metadata.uid ? annotations?.[SLOT_ANNOTATION] : undefined;
  const scheduled = marked ?? annotations?.[SCHEDULED_TIMESTAMP];
  const at = scheduled === undefined ? undefined : parseInstant(scheduled);
  if (at !== undefined) return at;
  const prefix = `${cronJob.metadata.name}-`;
  const suffix = name.startsWith(prefix) ? name.slice(prefix.length) : '';
  return /^\d{1,10}$/.test(suffix) ? instant(Number(suffix) * 60) : undefined;
}

function endOf(job: KubeObject, phase: RunPhase): Instant | undefined {
  switch (phase) {
    case 'succeeded':
      return (
        timeOf(readTime(conditionOf(job.status, 'Complete'), 'lastTransitionTime')) ??
        timeOf(readTime(job.status, 'completionTime'))
      );
    case 'failed':
      return timeOf(readTime(conditionOf(job.status, 'Failed'), 'lastTransitionTime'));
    case 'pending':
    case 'running':
    case 'inert':
    case 'unknown':
      return undefined;
  }
}

/**
 * A Job belongs to the CronJob whose uid is its controller. It is a manual run if it has no slot or was
 * created by `kubectl create job --from`.
 */
export function readRun(job: KubeObject, cronJob: KubeObject): Run | undefined {
  if (!isControlledBy(job, cronJob.metadata.uid)) return undefined;
  const phase = jobPhase(job);
  const { annotations } = job.metadata;
  const isManual = annotations?.[INSTANTIATE] === 'manual' || annotations?.[MANUAL_ANNOTATION] === 'true';
  const slot = isManual ? undefined : slotOf(job, cronJob);
  const finishedAt = endOf(job, phase);
  const historyTime = timeOf(readTime(job.status, 'startTime'));
  const ttl = isObject(job.spec) ? job.spec.ttlSecondsAfterFinished : undefined;
  return {
    object: job,
    phase,
    phaseText: phaseText(job, phase),
    terminating: job.metadata.deletionTimestamp !== undefined,
    manual: slot === undefined,
    ...(slot === undefined ? {} : { slot }),
    ...(finishedAt === undefined ? {} : { finishedAt }),
    // A suspended Job gets a new start time when a queue admits it.
    ...(historyTime === undefined ? {} : { historyTime, startedAt: later(historyTime, slot) }),
    ...(finishedAt !== undefined && typeof ttl === 'number' ? { removeAt: instant(finishedAt + ttl) } : {}),
  };
}
