import type { HealthState } from '#analysis/health/health.ts';
import type { LogTail } from '#core/model/container-log.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { type Alert, advanceAlerts, ENDINGS, keyOfId, type View } from './alerts.ts';
import { needsAttention } from './observation.ts';

export const EVENT_STATUSES = ['firing', 'reminder', ...ENDINGS] as const;

/** One line of a notification. Its texts are untrusted. */
export interface AlertEvent {
  readonly status: (typeof EVENT_STATUSES)[number];
  readonly key: ObjectKey;
  readonly health: HealthState;
  readonly reason: string;
  readonly message?: string | undefined;
  readonly cause?: string | undefined;
  readonly logs?: string | undefined;
  readonly logTail?: LogTail | undefined;
  readonly since: Instant;
  readonly endedAt?: Instant | undefined;
  readonly flapping: boolean;
  /** The alert ended before the sink received its start. */
  readonly missed: boolean;
}

export interface NotificationMessage {
  readonly events: readonly AlertEvent[];
  /** The number of unhealthy schedules that have no alert, because the state is full. */
  readonly untracked: number;
  /** Whether the sink last received a number above zero. */
  readonly wasTruncated: boolean;
}

export interface SinkState {
  readonly alerts: readonly Alert[];
  /** The last message that listed every open alert. */
  readonly remindedAt?: Instant | undefined;
  /** The number of untracked schedules that the sink knows of, and when it was sent. */
  readonly overflow?: { readonly count: number; readonly at: Instant } | undefined;
  readonly failingSince?: Instant | undefined;
  /** From the sink's Retry-After header. */
  readonly retryAt?: Instant | undefined;
}

export interface SinkPolicy {
  /** The sink needs every open alert in every tick, and removes duplicates itself. */
  readonly repeats: boolean;
  readonly remindSeconds: number;
}

/** A sink's state before and after it accepts the message. */
export interface Outbox {
  readonly unsent: SinkState;
  readonly message: NotificationMessage | undefined;
  readonly sent: SinkState;
}

/** Alertmanager asks clients to repeat a resolved alert for five minutes. */
const RESOLVED_SECONDS = 300;
/** The least time between two messages that only report more untracked schedules. */
const OVERFLOW_SECONDS = 3600;

function eventOf(alert: Alert, { observations }: View): AlertEvent {
  const { id, health, reason, since, flapping, ending, progress, note } = alert;
  const event = { key: keyOfId(id), health, reason, since, flapping, missed: false };
  if (ending !== undefined)
    return { ...event, status: ending, endedAt: alert.at, missed: progress === 'new', cause: note };
  const status = progress === 'new' ? 'firing' : 'reminder';
  const seen = observations.get(id);
  if (seen !== undefined && needsAttention(seen))
    return {
      ...event,
      status,
      message: seen.message,
      cause: seen.cause,
      logs: seen.logs,
      logTail: seen.logTail,
    };
  const current =
    seen === undefined ? 'it was not read in this tick' : `it is now ${seen.health}: ${seen.message}`;
  return { ...event, status, message: current, cause: note };
}

/**
 * Marks an alert as sent. Alertmanager ignores the end of an alert that it never saw, so that end is sent one tick
 * later.
 */
function markSent(alert: Alert, { repeats }: SinkPolicy): Alert {
  const isClosed = alert.ending !== undefined && !(repeats && alert.progress === 'new');
  return { ...alert, progress: isClosed ? 'closed' : 'sent', note: undefined };
}

/** Plans the message, if any, that a sink receives in this tick. */
export function planOutbox(before: SinkState, view: View, policy: SinkPolicy, isWhole: boolean): Outbox {
  const { now } = view;
  const { alerts, untracked: counted } = advanceAlerts(before.alerts, view);
  const { count: reported = 0, at: reportedAt = Number.NEGATIVE_INFINITY } = before.overflow ?? {};
  const untracked = isWhole ? counted : Math.max(counted, reported);
  const isReminderDue = policy.repeats || now - (before.remindedAt ?? now) >= policy.remindSeconds;
  const isListed = ({ progress, ending, at = now }: Alert): boolean => {
    if (progress === 'closed') return policy.repeats && now - at < RESOLVED_SECONDS;
    return progress === 'new' || ending !== undefined || isReminderDue;
  };
  const events = alerts.filter(isListed).map((alert) => eventOf(alert, view));
  const isOverflowDue =
    untracked === 0
      ? reported > 0
      : policy.repeats || (untracked > reported && now - reportedAt >= OVERFLOW_SECONDS);
  const unsent = { ...before, alerts };
  if (events.length === 0 && !isOverflowDue) return { unsent, message: undefined, sent: unsent };
  const listsAll = alerts.every((alert) => alert.ending !== undefined || isListed(alert));
  const overflow = untracked === reported ? before.overflow : { count: untracked, at: now };
  return {
    unsent,
    message: { events, untracked, wasTruncated: reported > 0 },
    sent: {
      alerts: alerts.map((alert) => markSent(alert, policy)),
      remindedAt: listsAll && !policy.repeats ? now : before.remindedAt,
      overflow: untracked === 0 ? undefined : overflow,
    },
  };
}
