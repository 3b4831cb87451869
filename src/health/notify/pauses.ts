/** Reports long pauses to a chat: those of Plans weekly, and others once. A pause is not an alert, and has no recovery. */

import { hash32 } from '#core/object/hash.ts';
import { keyId } from '#core/object/key.ts';
import { lazy } from '#core/object/lazy.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { shell } from '#core/text/shell-quote.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { isUnhealthy, LONG_PAUSE_SECONDS, type Pause } from '#health/status/health.ts';
import type { View } from './alerts.ts';
import type { AlertEvent } from './event.ts';

/** When the sink last heard of each paused schedule, by `pauseId`. */
export type ReportedPauses = Readonly<Record<string, Instant>>;

/** The records fit between the space for alerts and the limit of an annotation. */
const SPACE_SHARE = 0.05;
const RECORD_BYTES = 24;
/** Other schedules keep their records while they are suspended, so they must leave room for Plans. */
const OTHERS_SHARE = 0.8;

function pauseId(key: ObjectKey): string {
  return String(hash32(keyId(key)));
}

function pauseText(
  key: ObjectKey,
  { since, isUnbroken, isSuspended, isBackup, isForecastOnly }: Pause,
): string {
  const resume = shell`minutehand resume ${key.kind.toLowerCase()}/${key.name} -n ${key.namespace}`;
  const remedy = isForecastOnly ? 'resume it in its manifest' : `run ${resume}`;
  if (isUnbroken)
    return `it has been suspended since ${formatInstant(since)}; if that is not intended, ${remedy}`;
  if (!isBackup)
    return `suspensions have skipped all its slots since ${formatInstant(since)}; if that is not intended, ${remedy}, or move its slots out of the hours of a downscaler`;
  const advice = isSuspended
    ? `it is suspended; run ${resume}`
    : 'its slots are excluded; check minutehand.dev/except';
  return `every backup since ${formatInstant(since)} was skipped, because ${advice}`;
}

function eventOf(key: ObjectKey, pause: Pause): AlertEvent {
  return {
    status: 'firing',
    key,
    health: 'suspended',
    reason: 'Suspended',
    message: pauseText(key, pause),
    since: pause.since,
    flapping: false,
    missed: false,
  };
}

function currentPauses({ observations, isRouted }: View): readonly AlertEvent[] {
  return [...observations.values()].flatMap((seen) => {
    const { key, longPause, isMuted, health, reason } = seen;
    if (longPause === undefined || isMuted || !isRouted(seen)) return [];
    return isUnhealthy(health) || reason === 'Deleting'
      ? []
      : { ...eventOf(key, longPause), note: seen.note };
  });
}

/** Returns the pauses to report now, and the records that still hold others back. */
export function duePauses(
  before: ReportedPauses | undefined,
  view: View,
  remindSeconds: number,
  isWhole: boolean,
): { readonly events: readonly AlertEvent[]; readonly kept: ReportedPauses } {
  const current = new Map(currentPauses(view).map((event) => [pauseId(event.key), event]));
  const pauseOf = ({ key }: AlertEvent): Pause | undefined => view.observations.get(keyId(key))?.longPause;
  const isOfBackup = (event: AlertEvent): boolean => pauseOf(event)?.isBackup === true;
  const judged = lazy(
    () =>
      new Set(
        [...view.observations.values()].flatMap(({ key, reason }) =>
          reason === 'Unreadable' ? [] : pauseId(key),
        ),
      ),
  );
  const records = Object.entries(before ?? {}).filter(([id, at]) => {
    const age = view.now - at;
    const event = current.get(id);
    if (age < LONG_PAUSE_SECONDS) return true;
    // An incomplete read does not show that the pause has ended.
    if (event === undefined) return !isWhole && !judged().has(id);
    // A record from before this pause began is of an earlier one.
    return isOfBackup(event) ? age < remindSeconds : at > event.since;
  });
  for (const [id] of records) current.delete(id);
  const room = (share: number, used: number): number =>
    Math.max(0, (view.bytes * SPACE_SHARE * share) / RECORD_BYTES - used);
  const plans = [...current.values()].filter(isOfBackup).slice(0, room(1, records.length));
  const others = [...current.values()]
    // A schedule that has been resumed for good only waits for its next slot.
    .filter((event) => !isOfBackup(event) && pauseOf(event)?.isSuspended)
    .slice(0, room(OTHERS_SHARE, records.length + plans.length));
  return { events: [...plans, ...others], kept: Object.fromEntries(records) };
}

/** Records the pauses among the events that a sink has received. */
export function withReported(
  kept: ReportedPauses,
  events: readonly AlertEvent[],
  now: Instant,
): ReportedPauses {
  return { ...kept, ...Object.fromEntries(events.map(({ key }) => [pauseId(key), now])) };
}

export function isPause({ health }: Pick<AlertEvent, 'health'>): boolean {
  return health === 'suspended';
}
