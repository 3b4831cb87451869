import { isObject, textMember } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { EventSummary } from './explanation.ts';

export function uidOfEvent({ regarding }: KubeObject): string | undefined {
  return isObject(regarding) ? textMember(regarding, 'uid') : undefined;
}

function isAbout(event: KubeObject, { metadata: { uid, namespace = '' } }: KubeObject): boolean {
  return (event.metadata.namespace ?? '') === namespace && uid !== undefined && uidOfEvent(event) === uid;
}

function summarise(event: KubeObject): EventSummary {
  const text = (member: string): string => {
    const value = event[member];
    return typeof value === 'string' ? value : '';
  };
  return {
    at: text('eventTime') || text('deprecatedLastTimestamp'),
    type: text('type'),
    reason: text('reason'),
    note: text('note'),
  };
}

/** The events about an object, the latest first. */
export function eventsAbout(events: readonly KubeObject[], object: KubeObject): readonly EventSummary[] {
  return events
    .filter((event) => isAbout(event, object))
    .map(summarise)
    .sort((a, b) => compareText(b.at, a.at) || compareText(a.reason, b.reason));
}

/** Finds the first event whose note mentions the slot. */
export function eventOfSlot(events: readonly EventSummary[], slot: Instant): EventSummary | undefined {
  const text = formatInstant(slot);
  return events.find(({ note }) => note.includes(text));
}
