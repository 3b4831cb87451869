import type { Listing } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { eventsAbout } from './event-summary.ts';
import { withEventReasons } from './explain-absence.ts';
import type { Explanation } from './explanation.ts';

const MOST = 5;

/** Adds the schedule's latest events, which are the only record of why a past slot was skipped. */
export function withEvents(
  explanation: Explanation,
  schedule: KubeObject,
  listings: readonly Listing[],
): Explanation {
  const read = listings.filter((listing) => listing.state === 'read');
  if (read.length === 0) return explanation;
  const byName = new Map(
    read.flatMap(({ objects }) => objects.map(({ object }) => [keyId(keyOf(object)), object] as const)),
  );
  const events = eventsAbout([...byName.values()], schedule);
  return { ...explanation, events: events.slice(0, MOST), previous: withEventReasons(explanation, events) };
}
