/** Groups the events of a chat message, so that one cause is one entry. */

import { EVENT_STATUSES } from '#health/notify/event.ts';
import { isLostGuarantee } from '#health/notify/guarantees.ts';
import type { ChatEvent } from './chat-event.ts';

/** Events with the same status and cause. */
export type Entry = readonly [ChatEvent, ...ChatEvent[]];

function entryKey(event: ChatEvent, index: number): string {
  const { status, health, reason, causeKey, warnings = [], endedAt, missed } = event;
  if (missed) return `${index}`;
  if (endedAt !== null) return status;
  // A warning has advice for one Plan, so its names and times count.
  return [status, health, reason, causeKey, ...warnings].join(' ');
}

/** Reminders come last, because the sink has already received them. */
function rank({ status }: ChatEvent): number {
  return status === 'reminder' ? EVENT_STATUSES.length : EVENT_STATUSES.indexOf(status);
}

/** A group of up to this many jobs is split if one entry would say too little about each. More would flood the chat. */
const MAX_SEPARATE = 10;

function ownFacts({ hasOnlyExitCode, note, image }: ChatEvent, index: number): string {
  return hasOnlyExitCode ? `${index}` : `${note} ${image}`;
}

function groupsBy(events: readonly ChatEvent[], keyOf: typeof entryKey): readonly Entry[] {
  const groups = [...Map.groupBy(events, keyOf).values()];
  return groups.flatMap(([first, ...others]): Entry[] => (first ? [[first, ...others]] : []));
}

export function entriesOf(events: readonly ChatEvent[]): readonly Entry[] {
  const sorted = events.toSorted((a, b) => rank(a) - rank(b));
  return groupsBy(sorted, entryKey).flatMap((group) =>
    group.length <= MAX_SEPARATE ? groupsBy(group, ownFacts) : [group],
  );
}

/** Groups the events whose causes a message has no room for. */
export function entriesByState(events: readonly ChatEvent[]): readonly Entry[] {
  const plain = events.map((event) => ({ ...event, hasOnlyExitCode: false }));
  return groupsBy(plain, (event) =>
    event.endedAt === null ? `${event.status} ${event.health} ${isLostGuarantee(event)}` : event.status,
  );
}
