import { formatInstant, instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import type { AlertEvent } from '#health/notify/event.ts';
import { furtherWarnings } from '#health/status/health.ts';
import {
  alertSubjectText,
  eventDocument,
  jsonRequest,
  type Notification,
  type SinkRequest,
  summaryOf,
  untrackedText,
} from './notification.ts';

const PATH = '/api/v2/alerts';
/** Every tick extends a firing alert by this much, so a gap between ticks does not look like a recovery. */
const FIRING_SECONDS = HOUR;
const TEST_SECONDS = 300;

/** A schedule may choose its severity, but must not change the labels that identify its alert. */
const OWN_LABELS = ['alertname', 'cluster', 'shard', 'group', 'kind', 'namespace', 'name'];

/** Turns a key such as `app.kubernetes.io/part-of` into a name that Alertmanager accepts. */
function labelName(key: string): string {
  const name = key.replace(/\W/g, '_');
  return OWN_LABELS.includes(name) || /^\d/.test(name) ? `label_${name}` : name;
}

function chosenLabels({ labels = {} }: AlertEvent): Record<string, string> {
  const given = Object.entries(labels).filter(([, value]) => value !== '');
  return Object.fromEntries(given.map(([key, value]) => [labelName(key), value]));
}

/** Labels identify an alert, so the health and the reason are annotations. */
export function alertmanagerRequest(notification: Notification, base: string, clockMs: number): SinkRequest {
  const { events, untracked, wasTruncated, cluster, shard, isTest } = notification;
  // Alertmanager compares these times with its own clock, whatever time the tick was given.
  const clock = Math.floor(clockMs / 1000);
  const time = (seconds: number): string => formatInstant(instant(seconds));
  const source = { severity: 'warning', cluster, shard: shard && String(shard.index) };
  const scheduleAlert = (event: AlertEvent) => {
    const document = eventDocument(event);
    const { status, group, kind, namespace, name, health, reason, message, cause, note, logs } = document;
    const description = [message, cause].filter(Boolean).join(': ') || reason;
    const startsAt = Math.min(event.since, clock);
    const { endedAt } = event;
    const isResolved = endedAt !== undefined && !event.missed;
    return {
      labels: {
        ...source,
        ...chosenLabels(event),
        alertname: 'MinutehandScheduleUnhealthy',
        group,
        kind,
        namespace,
        name,
      },
      annotations: {
        summary: `${alertSubjectText(document)} ${endedAt === undefined ? 'is' : 'was'} ${health}`,
        // Most receivers' templates show only the summary and the description.
        description: [description, ...(document.logTail ?? []), ...furtherWarnings(document), note]
          .filter(Boolean)
          .join('\n'),
        health,
        reason,
        note,
        logs: logs ?? undefined,
        logsWarning: document.logsWarning,
        rerun: document.rerun,
        ended: endedAt === undefined ? undefined : status,
      },
      startsAt: time(startsAt),
      endsAt: time(isResolved ? Math.max(startsAt, Math.min(endedAt, clock)) : clock + FIRING_SECONDS),
    };
  };
  const ownAlert = (alertname: string, summary: string, seconds: number) => ({
    labels: { alertname, ...source },
    annotations: { summary },
    startsAt: time(clock),
    endsAt: time(clock + seconds),
  });
  const alerts: object[] = events.map(scheduleAlert);
  if (isTest) alerts.push(ownAlert('MinutehandTest', summaryOf(notification), TEST_SECONDS));
  if (untracked > 0 || wasTruncated)
    alerts.push(ownAlert('MinutehandAlertsTruncated', untrackedText(untracked), untracked && FIRING_SECONDS));
  const url = new URL(base);
  const path = url.pathname.replace(/\/+$/, '');
  url.pathname = path.endsWith(PATH) ? path : path + PATH;
  return jsonRequest(url.href, alerts);
}
