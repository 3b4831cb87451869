import type { LogTail } from '#core/model/container-log.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { HealthState } from '#health/status/health.ts';
import { type Alert, advanceAlerts, ENDINGS, keyOfId, type View } from './alerts.ts';
import { needsAttention } from './observation.ts';
import { isDue } from './urgency.ts';

export const EVENT_STATUSES = ['firing', 'reminder', ...ENDINGS] as const;

/** One line of a notification. Its texts are untrusted. */
export interface AlertEvent {
  readonly status: (typeof EVENT_STATUSES)[number];
  readonly key: ObjectKey;
  readonly health: HealthState;
  readonly reason: string;
  readonly message?: string | undefined;
  readonly cause?: string | undefined;
  readonly warnings?: readonly string[] | undefined;
  readonly logs?: string | undefined;
  readonly logTail?: LogTail | undefined;
  readonly since: Instant;
  readonly endedAt?: Instant | undefined;
  readonly flapping: boolean;
  /** The alert ended before the sink received its start. */
  readonly missed: boolean;
  readonly labels?: Alert['labels'];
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
  /** People read the sink, so it gets recoveries, and the alerts of an outage, in few messages. */
  readonly collects?: boolean;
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
/** After this many alerts within an hour, further ones are collected. */
const BURST = 3;
const BURST_SECONDS = 3600;
/** The longest time for which a problem, or the end of one, is held back for a later message. */
const COLLECT_FIRING_SECONDS = 900;
const COLLECT_ENDED_SECONDS = 1800;
/** The waits of an outage's jobs end in different minutes, so each alert is held for this long after its wait. */
const COLLECT_AFTER_WAIT_SECONDS = 300;

function isUnannounced({ progress, announcedAt }: Alert): boolean {
  return progress === 'new' && announcedAt === undefined;
}

function eventOf(alert: Alert, { observations }: View): AlertEvent {
  const { id, health, reason, since, flapping, ending, progress, note, labels } = alert;
  const event = { key: keyOfId(id), health, reason, since, flapping, labels, missed: false };
  if (ending !== undefined)
    return { ...event, status: ending, endedAt: alert.at, missed: isUnannounced(alert), cause: note };
  const status = progress === 'new' ? 'firing' : 'reminder';
  const seen = observations.get(id);
  if (seen !== undefined && needsAttention(seen))
    return {
      ...event,
      status,
      message: seen.message,
      cause: seen.cause,
      warnings: seen.warnings,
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
function markSent(alert: Alert, { repeats }: SinkPolicy, now: Instant): Alert {
  if (alert.progress === 'waiting') return alert;
  const isClosed = alert.ending !== undefined && !(repeats && isUnannounced(alert));
  const announcement = alert.progress === 'new' && { announcedAt: now, hasChanged: false };
  return { ...alert, ...announcement, progress: isClosed ? 'closed' : 'sent', note: undefined };
}

/** Whether a new alert can wait for others during a burst. */
function canBeCollected({ id, since }: Alert, lastMessageAt: number, view: View): boolean {
  const { now, observations, alertAfter } = view;
  const seen = observations.get(id);
  const wasDueAt = (at: number): boolean => seen === undefined || isDue(seen, alertAfter, instant(at), since);
  // The last message had no room for it.
  if (since <= lastMessageAt && wasDueAt(lastMessageAt)) return false;
  const limit = Math.min(seen?.alertAfter ?? alertAfter, COLLECT_FIRING_SECONDS);
  const isYoung = now - Math.min(since, seen?.since ?? since) < limit;
  return isYoung || !wasDueAt(now - Math.min(limit, COLLECT_AFTER_WAIT_SECONDS));
}

/** Whether every listed alert can wait for a later message. */
function canWait(listed: readonly Alert[], all: readonly Alert[], view: View): boolean {
  const { now } = view;
  const recent = all.filter(({ announcedAt }) => announcedAt && now - announcedAt < BURST_SECONDS);
  const hasOpen = all.some(({ progress, ending }) => progress === 'sent' && ending === undefined);
  const lastMessageAt = Math.max(0, ...recent.map(({ announcedAt = 0 }) => announcedAt));
  return listed.every((alert) => {
    const { progress, ending, at = now } = alert;
    if (ending !== undefined) return progress === 'sent' && hasOpen && now - at < COLLECT_ENDED_SECONDS;
    return progress === 'new' && recent.length >= BURST && canBeCollected(alert, lastMessageAt, view);
  });
}

/** Plans the message, if any, that a sink receives in this tick. */
export function planOutbox(before: SinkState, view: View, policy: SinkPolicy, isWhole: boolean): Outbox {
  const { now } = view;
  const { alerts, untracked: counted } = advanceAlerts(before.alerts, view);
  const { count: reported = 0, at: reportedAt = Number.NEGATIVE_INFINITY } = before.overflow ?? {};
  const untracked = isWhole ? counted : Math.max(counted, reported);
  const isReminderDue = policy.repeats || now - (before.remindedAt ?? now) >= policy.remindSeconds;
  const isListed = ({ progress, ending, at = now }: Alert): boolean => {
    if (progress === 'waiting') return false;
    if (progress === 'closed') return policy.repeats && now - at < RESOLVED_SECONDS;
    return progress === 'new' || ending !== undefined || isReminderDue;
  };
  const listed = alerts.filter(isListed);
  const isQuiet = listed.length === 0 || (policy.collects === true && canWait(listed, alerts, view));
  const isOverflowDue =
    untracked === 0
      ? reported > 0
      : policy.repeats || (untracked > reported && now - reportedAt >= OVERFLOW_SECONDS);
  const unsent = { ...before, alerts };
  if (isQuiet && !isOverflowDue) return { unsent, message: undefined, sent: unsent };
  const events = listed.map((alert) => eventOf(alert, view));
  const listsAll = alerts.every((alert) => alert.progress !== 'sent' || isListed(alert));
  const overflow = untracked === reported ? before.overflow : { count: untracked, at: now };
  return {
    unsent,
    message: { events, untracked, wasTruncated: reported > 0 },
    sent: {
      alerts: alerts.map((alert) => markSent(alert, policy, now)),
      remindedAt: listsAll && !policy.repeats ? now : before.remindedAt,
      overflow: untracked === 0 ? undefined : overflow,
    },
  };
}

/** A firing alert that the message did not name stays due, so a later message names it. */
export function stateAfterDelivery({ unsent, sent }: Outbox, unnamed: readonly AlertEvent[]): SinkState {
  const ids = new Set(unnamed.filter(({ status }) => status === 'firing').map(({ key }) => keyId(key)));
  const due = new Map(unsent.alerts.filter(({ id }) => ids.has(id)).map((alert) => [alert.id, alert]));
  return { ...sent, alerts: sent.alerts.map((alert) => due.get(alert.id) ?? alert) };
}
