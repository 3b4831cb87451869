import { type EventIndex, indexEvents } from '#analysis/past/events.ts';
import type { Evaluation } from '#app/tick/evaluate.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import { listingOf } from '#core/model/observed.ts';
import { EVENT, WARNING_EVENT } from '#core/object/resource.ts';
import { listWarnings } from './read-health.ts';

/** With more namespaces than this, one cluster-wide list is cheaper. */
const MAX_NAMESPACES = 8;

/** Reads the events that may explain the past slots of these schedules. */
export async function readEvents(
  { store, origin, tick }: Evaluation,
  schedules: readonly ScheduleChanges[],
): Promise<EventIndex> {
  const namespaces = [...new Set(schedules.map(({ key }) => key.namespace))];
  const warnings = await Promise.all(
    namespaces.length > MAX_NAMESPACES
      ? [store.list(WARNING_EVENT, { optional: true, records: 'none' })]
      : namespaces.map((namespace) => listWarnings(store, namespace, origin === 'manifests')),
  );
  const read = [listingOf(tick.observed, EVENT), ...warnings].filter((listing) => listing.state === 'read');
  return indexEvents(read.flatMap(({ objects }) => objects.map(({ object }) => object)));
}
