import { compareText } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import { failedJobsIn, slotInJobName } from './failed-jobs.ts';

export interface EventSummary {
  /** RFC 3339. */
  readonly at: string;
  readonly type: string;
  readonly reason: string;
  readonly note: string;
}

export interface ScheduleEvent extends EventSummary {
  /** Set if the event reports that the Job of this slot has failed. */
  readonly failedSlot?: Instant;
}

/** Returns the events about a schedule and the failures of its Jobs, the latest first. */
export type EventIndex = (object: KubeObject) => readonly ScheduleEvent[];

function summarise(event: KubeObject): EventSummary {
  const text = (member: string): string => (typeof event[member] === 'string' ? event[member] : '');
  return {
    at: text('eventTime') || text('deprecatedLastTimestamp'),
    type: text('type'),
    reason: text('reason'),
    note: text('note'),
  };
}

/** @param events may contain an event twice */
export function indexEvents(events: readonly KubeObject[]): EventIndex {
  const byName = new Map(events.map((one) => [`${one.metadata.namespace}/${one.metadata.name}`, one]));
  const byObject = Map.groupBy(
    byName.values(),
    ({ metadata, regarding }) => `${metadata.namespace}/${textMember(regarding as Json, 'uid') ?? ''}`,
  );
  const failedJobs = Map.groupBy(failedJobsIn([...byName.values()]), ({ event }) => event.metadata.namespace);
  return (schedule) => {
    const { namespace, uid } = schedule.metadata;
    const found = new Map<KubeObject, ScheduleEvent>();
    for (const event of byObject.get(`${namespace}/${uid}`) ?? []) found.set(event, summarise(event));
    for (const { name, event } of failedJobs.get(namespace) ?? []) {
      const failedSlot = slotInJobName(schedule, name);
      if (failedSlot === undefined) continue;
      const summary = summarise(event);
      const note = summary.note.includes(name) ? summary.note : `${name} failed: ${summary.note}`;
      found.set(event, { ...summary, note, failedSlot });
    }
    return [...found.values()].sort((a, b) => compareText(b.at, a.at) || compareText(a.reason, b.reason));
  };
}
