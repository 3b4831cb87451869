/** Reads the outcomes of a schedule's Jobs from events, which outlast the Jobs by an hour. */

import { createdAt } from '#core/decide/stuck-run.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { JOB_FAILURE_REASONS } from '#kubernetes/pods/limit-causes.ts';

/** The CronJob controller has written `status` and `condition` in different versions. */
const SAW_FAILED_JOB = /Saw completed job: (\S+), (?:status|condition): Failed$/;

export interface FailedJob {
  readonly name: string;
  readonly event: KubeObject;
}

function failedJobName(event: KubeObject): string | undefined {
  const regarding = event['regarding'] as Json;
  if (event['reason'] === 'SawCompletedJob') return SAW_FAILED_JOB.exec(String(event['note']))?.[1];
  const isFailure =
    textMember(regarding, 'kind') === 'Job' && JOB_FAILURE_REASONS.includes(String(event['reason']));
  return isFailure ? textMember(regarding, 'name') : undefined;
}

/** The events that report a failed Job. */
export function failedJobsIn(events: readonly KubeObject[]): readonly FailedJob[] {
  return events.flatMap((event) => {
    const name = failedJobName(event);
    return name === undefined ? [] : { name, event };
  });
}

/** Whether the event reports that a Job has succeeded. */
export function isCompletion({ reason, regarding }: KubeObject): boolean {
  return reason === 'Completed' && textMember(regarding as Json, 'kind') === 'Job';
}

/** The minute of the slot, if this is the name of one of the schedule's Jobs. */
export function slotInJobName(schedule: KubeObject, name: string): Instant | undefined {
  const [, owner, minutes] = /^(.*)-(\d{8})$/.exec(name) ?? [];
  if (owner !== schedule.metadata.name) return undefined;
  const slot = instant(Number(minutes) * 60);
  // An earlier slot belongs to a deleted schedule of the same name.
  return slot >= (createdAt(schedule) ?? 0) ? slot : undefined;
}
