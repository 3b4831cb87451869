/** Sends a notification to PagerDuty, with one request for each event. */

import type { SinkPorts } from '#app/health/sinks/sink.ts';
import { urlProblem } from '#app/session/config/parsers.ts';
import type { AlertEvent } from '#health/notify/event.ts';
import { jsonRequest, type Notification } from '#health/render/notify/notification.ts';
import { type PagerEvent, pagerEvent, pagerTestEvents } from '#health/render/notify/pagerduty.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import { type Delivery, type DeliveryFailure, post } from './post.ts';

const ENDPOINT = 'https://events.pagerduty.com/v2/enqueue';
const KEY = /^[A-Za-z0-9]{32}$/;
/** PagerDuty accepts about 120 events a minute for one key. The next tick sends the rest. */
const EVENTS_PER_TICK = 100;
const REQUESTS_AT_ONCE = 8;

export interface Pager {
  readonly url: string;
  readonly key: string;
}

/** Reads an integration key, or another endpoint's URL that has one. A problem leaves out the text, which is secret. */
export function readPager(text: string): Pager | string {
  if (KEY.test(text)) return { url: ENDPOINT, key: text };
  const url = urlProblem(text) === undefined ? new URL(text) : undefined;
  const key = url?.searchParams.get('routing_key');
  if (!url || !key)
    return 'must be the 32 characters of an integration key of the Events API v2, or a URL such as https://events.eu.pagerduty.com/v2/enqueue?routing_key=KEY';
  url.searchParams.delete('routing_key');
  return { url: url.href, key };
}

/** A rejected event stops no other. After any other failure, the rest waits for a later tick. */
export async function page(
  ports: SinkPorts,
  { url, key }: Pager,
  notification: Notification,
  timeoutMs: number,
): Promise<Delivery> {
  const deadline = performance.now() + timeoutMs;
  let failure: DeliveryFailure | undefined;
  const send = async (event: PagerEvent): Promise<boolean> => {
    const request = jsonRequest(url, { routing_key: key, ...event });
    const own = await post(ports, request, Math.ceil(Math.max(1, deadline - performance.now())), key);
    if (own && (!failure || failure.isRejected)) failure = own;
    return own === undefined;
  };
  const pending: AlertEvent[] = [];
  if (notification.isTest) {
    for (const event of pagerTestEvents(notification)) if (!(await send(event))) break;
  }
  await mapLimited([...notification.events.entries()], REQUESTS_AT_ONCE, async ([index, event]) => {
    const isStopped =
      index >= EVENTS_PER_TICK || performance.now() >= deadline || (failure && !failure.isRejected);
    if (isStopped || !(await send(pagerEvent(event, notification)))) pending.push(event);
  });
  // A shorter message cannot replace a rejected event, whose cause is usually a wrong key.
  return { pending, ...(failure && { failure: { ...failure, isRejected: false } }) };
}
