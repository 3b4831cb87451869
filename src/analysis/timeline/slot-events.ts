import { eventOfSlot, eventsAbout, uidOfEvent } from '#analysis/explain/event-summary.ts';
import type { EventSummary } from '#analysis/explain/explanation.ts';
import { listingOf, type Observed } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';

/** Finds the event that explains a schedule's slot. */
export type SlotEventFinder = (schedule: KubeObject) => (slot: Instant) => EventSummary | undefined;

const NOTHING = (): undefined => undefined;

/** Matches events by the slot in their note. The latest event wins. */
export function slotEventFinder(observed: Observed): SlotEventFinder {
  const listing = listingOf(observed, EVENT);
  if (listing.state !== 'read') return () => NOTHING;
  const byUid = Map.groupBy(listing.objects, ({ object }) => uidOfEvent(object));
  return (schedule) => {
    const own = byUid.get(schedule.metadata.uid) ?? [];
    const events = eventsAbout(
      own.map(({ object }) => object),
      schedule,
    );
    return events.length === 0 ? NOTHING : (slot) => eventOfSlot(events, slot);
  };
}
