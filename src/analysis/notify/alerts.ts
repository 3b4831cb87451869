import type { HealthState } from '#analysis/health/health.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { type HealthObservation, needsAttention, noteOf } from './observation.ts';

/** `unrouted`: the sink's filters no longer match. `unknown`: the kind records no outcomes, so it cannot recover. */
export const ENDINGS = ['recovered', 'suspended', 'muted', 'deleted', 'unrouted', 'unknown'] as const;
export type AlertEndReason = (typeof ENDINGS)[number];

export const ALERT_DELIVERY_STATES = ['new', 'sent', 'closed'] as const;

/** A period in which a schedule is unhealthy, tracked separately for each notification sink. */
export interface Alert {
  /** The schedule's `keyId`. */
  readonly id: string;
  /** The last unhealthy state and its reason. */
  readonly health: HealthState;
  readonly reason: string;
  readonly since: Instant;
  /** The sink has received nothing (`new`), the start (`sent`), or also the end (`closed`). */
  readonly progress: (typeof ALERT_DELIVERY_STATES)[number];
  readonly flapping: boolean;
  readonly ending?: AlertEndReason | undefined;
  /** The time of the ending. Without one, the time since which a flapping schedule is healthy. */
  readonly at?: Instant | undefined;
  /** Describes a `new` alert, in case it ends before the sink receives it. */
  readonly note?: string | undefined;
}

/** The health that one tick observed, with the filters and limits of one notification sink. */
export interface View {
  readonly now: Instant;
  /** By `keyId`, worst first. */
  readonly observations: ReadonlyMap<string, HealthObservation>;
  readonly isRouted: (observation: HealthObservation) => boolean;
  /** Whether the tick would have seen this schedule if it existed. */
  readonly covers: (key: ObjectKey) => boolean;
  /** The space for this sink's alerts in the stored state. */
  readonly bytes: number;
}

/** A schedule that breaks this soon after a recovery is flapping, and must stay healthy this long to recover. */
const FLAPPING_SECONDS = 3600;
/** The stored size of an alert, without its id, reason and note, rounded up. */
const ALERT_BYTES = 70;
const NOTES_SHARE = 0.15;
/** Beyond this share of the space, a namespace gets only a few alerts, so that one tenant cannot hide the others. */
const OPEN_SHARE = 0.9;
const FEW = 5;

export function keyOfId(id: string): ObjectKey {
  const [group = '', kind = '', namespace = '', ...name] = id.split('/');
  return { group, kind, namespace, name: name.join('/') };
}

/** Unknown health and an incomplete read do not end an alert. */
function endingOf(id: string, { observations, covers, isRouted }: View): AlertEndReason | undefined {
  const seen = observations.get(id);
  if (seen === undefined) return covers(keyOfId(id)) ? 'deleted' : undefined;
  if (seen.reason === 'Deleting') return 'deleted';
  if (seen.isMuted) return 'muted';
  if (seen.health === 'suspended') return 'suspended';
  if (seen.health === 'healthy') return 'recovered';
  if (!isRouted(seen)) return 'unrouted';
  return seen.reason === 'NotRecorded' ? 'unknown' : undefined;
}

function isFiring(seen: HealthObservation | undefined, { isRouted }: View): seen is HealthObservation {
  return seen !== undefined && needsAttention(seen) && !seen.isMuted && isRouted(seen);
}

function open(id: string, { health, reason }: HealthObservation, now: Instant): Alert {
  return { id, health, reason, since: now, progress: 'new', flapping: false };
}

function step(alert: Alert, view: View): Alert | undefined {
  const { now } = view;
  const { id, at = now } = alert;
  const seen = view.observations.get(id);
  const isRecent = now - at < FLAPPING_SECONDS;
  if (isFiring(seen, view)) {
    const flapping = alert.ending === undefined ? alert.flapping : alert.ending === 'recovered' && isRecent;
    const base = alert.progress === 'closed' ? open(id, seen, now) : alert;
    return { ...base, health: seen.health, reason: seen.reason, flapping, ending: undefined, at: undefined };
  }
  if (alert.ending !== undefined) return alert.progress === 'closed' && !isRecent ? undefined : alert;
  const ending = endingOf(id, view);
  if (ending === 'recovered' && alert.flapping && isRecent) return { ...alert, at };
  return ending === undefined ? alert : { ...alert, ending, at: now };
}

/** An upper bound for the UTF-8 bytes of the text in JSON. */
function bytesOf(text: string): number {
  return JSON.stringify(text).replace(/[^ -~]/g, '...').length;
}

function withNotes(alerts: readonly Alert[], view: View): readonly Alert[] {
  let left = view.bytes * NOTES_SHARE;
  return alerts.map((alert) => {
    const seen = view.observations.get(alert.id);
    const isWanted = alert.progress === 'new' && left > 0;
    const note = isWanted ? (alert.note ?? (isFiring(seen, view) ? noteOf(seen) : undefined)) : undefined;
    left -= note === undefined ? 0 : bytesOf(note);
    return { ...alert, note: left < 0 ? undefined : note };
  });
}

/** Applies a tick's health to a sink's alerts. `untracked` counts the unhealthy schedules that do not fit. */
export function advanceAlerts(
  before: readonly Alert[],
  view: View,
): { readonly alerts: readonly Alert[]; readonly untracked: number } {
  const space = view.bytes * (1 - NOTES_SHARE);
  const kept = new Map<string, Alert>();
  const perNamespace = new Map<string, number>();
  let used = 0;
  const keep = (alert: Alert, share = 1): void => {
    const { namespace } = keyOfId(alert.id);
    const count = perNamespace.get(namespace) ?? 0;
    const size = ALERT_BYTES + bytesOf(alert.id) + alert.reason.length;
    if (used + size > space * (count < FEW ? 1 : share)) return;
    used += size;
    perNamespace.set(namespace, count + 1);
    kept.set(alert.id, alert);
  };
  const known = before.flatMap((alert) => step(alert, view) ?? []);
  const firing = [...view.observations].filter(([, seen]) => isFiring(seen, view));
  for (const alert of known) if (alert.progress !== 'closed') keep(alert);
  for (const [id, seen] of firing) if (!kept.has(id)) keep(open(id, seen, view.now), OPEN_SHARE);
  // Closed alerts are needed only to detect flapping and to repeat a resolution.
  for (const alert of known) if (alert.progress === 'closed') keep(alert);
  return {
    alerts: withNotes([...kept.values()], view),
    untracked: firing.filter(([id]) => !kept.has(id)).length,
  };
}
