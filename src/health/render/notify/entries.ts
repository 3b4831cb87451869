/** Groups the events of a chat message, so that one cause is one entry. */

import { EVENT_STATUSES } from '#health/notify/event.ts';
import type { EventDocument } from './notification.ts';

/** Events with the same status and cause. The entry shows the cause of the first. */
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
  return [status, health, reason, ...words, event.note, ...(event.warnings ?? [])].join(' ');
}

/** Reminders come last, because the sink has already received them. */
function rank({ status }: EventDocument): number {
  return status === 'reminder' ? EVENT_STATUSES.length : EVENT_STATUSES.indexOf(status);
}

/** Up to this many jobs that share only an exit code get an entry each. More would flood the chat. */
const MAX_SEPARATE = 10;

/** Whether the cause says nothing but the exit code, which unrelated failures share. */
export function isBareExit(cause: string | null | undefined): boolean {
  return /\bcontainer \S+ exited with \d+$/.test(cause ?? '');
}

export function hasOnlyExitCode({ cause, logTail, endedAt }: EventDocument): boolean {
  return endedAt === null && logTail === undefined && isBareExit(cause);
}

function entriesOfGroup(events: readonly EventDocument[]): readonly Entry[] {
  const [first, ...others] = events;
  if (first === undefined) return [];
  const isSplit = hasOnlyExitCode(first) && events.length <= MAX_SEPARATE;
  return isSplit ? events.map((event) => [event]) : [[first, ...others]];
}

export function entriesOf(events: readonly EventDocument[]): readonly Entry[] {
  const sorted = events.toSorted((a, b) => rank(a) - rank(b));
  const groups = [...Map.groupBy(sorted, causeKey).values()];
  return groups.flatMap(entriesOfGroup);
}
