import type { LogTail } from '#core/model/container-log.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { freezeText } from '#health/status/freeze.ts';
import type { HealthState } from '#health/status/health.ts';
import type { Cause } from '#kubernetes/pods/cause.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';
import { type Alert, ENDINGS, keyOfId, type View } from './alerts.ts';
import { needsAttention } from './observation.ts';

export const EVENT_STATUSES = ['firing', 'reminder', ...ENDINGS] as const;

/** One line of a notification. Its texts are untrusted. */
export interface AlertEvent {
  readonly status: (typeof EVENT_STATUSES)[number];
  readonly key: ObjectKey;
  readonly health: HealthState;
  readonly reason: string;
  readonly message?: string | undefined;
  readonly cause?: Cause | undefined;
  readonly warnings?: readonly string[] | undefined;
  /** The text of the annotation `minutehand.dev/note`. */
  readonly note?: string | undefined;
  readonly logs?: string | undefined;
  readonly isLogShortLived?: boolean | undefined;
  readonly logTail?: LogTail | undefined;
  readonly since: Instant;
  readonly endedAt?: Instant | undefined;
  readonly flapping: boolean;
  /** The alert ended before the sink received its start. */
  readonly missed: boolean;
  readonly labels?: Alert['labels'];
  /** The next slot of a rare schedule, which a mute must not cover. */
  readonly muteUntil?: Instant | undefined;
}

export function isUnannounced({ progress, announcedAt }: Alert): boolean {
  return progress === 'new' && announcedAt === undefined;
}

export function eventOf(alert: Alert, { observations }: View): AlertEvent {
  const { id, health, reason, since, flapping, ending, progress, note: storedCause, labels } = alert;
  const seen = observations.get(id);
  const event = {
    key: keyOfId(id),
    health,
    reason,
    since,
    flapping,
    labels,
    note: seen?.note,
    muteUntil: seen?.rareSlot,
    missed: false,
  };
  if (ending !== undefined)
    return {
      ...event,
      status: ending,
      endedAt: alert.at,
      missed: isUnannounced(alert),
      cause: parseCause(storedCause),
    };
  const status = progress === 'new' ? 'firing' : 'reminder';
  if (seen !== undefined && needsAttention(seen))
    return {
      ...event,
      status,
      message: seen.freeze ? `${seen.message}; ${freezeText(seen.freeze)}` : seen.message,
      cause: seen.cause,
      warnings: seen.warnings,
      logs: seen.logs,
      isLogShortLived: seen.isLogShortLived,
      logTail: seen.logTail,
    };
  const current =
    seen === undefined ? 'it was not read in this tick' : `it is now ${seen.health}: ${seen.message}`;
  return { ...event, status, message: current, cause: parseCause(storedCause) };
}
