/** The events of PagerDuty's Events API v2. Each request has one event, and each schedule one incident. */

import { fnv1a32 } from '#core/object/hash.ts';
import { keyId } from '#core/object/key.ts';
import type { AlertEvent } from '#health/notify/event.ts';
import { isBareExit } from '#kubernetes/pods/cause.ts';
import { alertSubjectText, eventDocument, type Notification, summaryOf } from './notification.ts';

/** PagerDuty's limits, in characters. A whole event may have 512 KB, which the shortened texts stay far below. */
const MAX_KEY = 255;
const MAX_SUMMARY = 1024;

/** An event without its `routing_key`, which is secret. */
export interface PagerEvent {
  readonly event_action: 'trigger' | 'resolve';
  readonly dedup_key: string;
  readonly client?: string;
  readonly payload?: object;
}

/** Open incidents are resolved by this key, so its form must not change. */
function incidentKey(cluster: string, id: string): string {
  const key = `minutehand/${cluster}/${id}`;
  if (key.length <= MAX_KEY) return key;
  const suffix = `-${fnv1a32(key)}`;
  return key.slice(0, MAX_KEY - suffix.length) + suffix;
}

/** An alert that ended before it was sent pages nobody. It is still resolved, because a trigger may have timed out. */
export function pagerEvent(
  event: AlertEvent,
  { cluster = '', incidentCluster = cluster }: Notification,
): PagerEvent {
  const key = incidentKey(incidentCluster, keyId(event.key));
  if (event.endedAt !== undefined) return { event_action: 'resolve', dedup_key: key };
  const document = eventDocument(event);
  const { namespace, name, health, reason, message, cause, since } = document;
  const error = isBareExit(event.cause) ? document.logTail?.[0] : undefined;
  const summary = [`${alertSubjectText(document)} in ${cluster} is ${health}`, message, cause, error]
    .filter(Boolean)
    .join(': ');
  return {
    event_action: 'trigger',
    dedup_key: key,
    client: 'Minutehand',
    payload: {
      summary: summary.slice(0, MAX_SUMMARY).toWellFormed(),
      source: cluster,
      severity: 'error',
      timestamp: since,
      group: namespace,
      component: name,
      class: reason,
      custom_details: document,
    },
  };
}

/** A test opens an incident of its own, and resolves it. */
export function pagerTestEvents(notification: Notification): readonly PagerEvent[] {
  const { cluster = '' } = notification;
  const key = incidentKey(cluster, 'test');
  const payload = { summary: summaryOf(notification), source: cluster, severity: 'info' };
  return [
    { event_action: 'trigger', dedup_key: key, client: 'Minutehand', payload },
    { event_action: 'resolve', dedup_key: key },
  ];
}
