/** Groups the events of a chat message, so that one cause is one entry. */

import { EVENT_STATUSES } from '#health/notify/event.ts';
import type { EventDocument } from './notification.ts';

/** Events with the same status and cause. The entry shows the details of the first. */
export type Entry = readonly [EventDocument, ...EventDocument[]];

/** The names of containers and pods, times, ports and process ids. An exit code or an HTTP status is shorter. */
const INCIDENTAL = /(?<=container )\S+|-\d{8,}(?:-\w{5})?|\d[\d:.,/TZ+-]{3,}/g;

function causeKey(event: EventDocument, index: number): string {
  const { status, health, reason, name, message, cause, logTail = [], endedAt, missed } = event;
  if (missed) return `${index}`;
  if (endedAt !== null) return status;
  const text = [cause ?? message, ...logTail].join('\n').replace(INCIDENTAL, '');
  const words = text.split(/[^\w.-]+/).filter((word) => word !== name);
  // A warning has advice for one Plan, so its names and times count.
  return [status, health, reason, ...words, ...(event.warnings ?? [])].join(' ');
}

/** Reminders come last, because the sink has already received them. */
function rank({ status }: EventDocument): number {
  return status === 'reminder' ? EVENT_STATUSES.length : EVENT_STATUSES.indexOf(status);
}

export function entriesOf(events: readonly EventDocument[]): readonly Entry[] {
  const sorted = events.toSorted((a, b) => rank(a) - rank(b));
  const groups = [...Map.groupBy(sorted, causeKey).values()];
  return groups.flatMap(([first, ...others]): Entry[] => (first ? [[first, ...others]] : []));
}
