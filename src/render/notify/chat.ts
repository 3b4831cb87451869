import type { AlertEndReason } from '#analysis/notify/alerts.ts';
import { EVENT_STATUSES } from '#analysis/notify/outbox.ts';
import { grouped } from '#core/text/plural.ts';
import {
  alertSubjectText,
  type EventDocument,
  eventDocument,
  jsonRequest,
  type Notification,
  type SinkRequest,
  summaryOf,
  untrackedText,
} from './notification.ts';

/** Bytes for events, without the summary and footer. ntfy turns a message over 4,096 bytes into an attachment. */
const EVENTS_BYTES = 3200;
/** Discord has the lowest limit among the services that accept Slack's format. */
const COMPATIBLE_LENGTH = 2000;
/** An upper bound for the lines after the events. */
const FOOTER_LENGTH = 200;
const GOOGLE_CHAT_PATH = /\/v1\/spaces\/[^/]+\/messages$/;

const ENDINGS: Readonly<Record<AlertEndReason, string>> = {
  recovered: 'recovered',
  suspended: 'was suspended',
  muted: 'was muted',
  deleted: 'was deleted, or is no longer watched',
  unrouted: 'is no longer routed here',
  unknown: 'shows no problem now, but its kind records no outcomes',
};

type Quote = (text: string) => string;

function headline({ status, health, reason, since, endedAt, missed }: EventDocument): string {
  if (status === 'firing') return `is ${health}`;
  if (status === 'reminder') return `has been ${health} since ${since}`;
  const delay = missed ? '; this could not be sent earlier' : '';
  return `${ENDINGS[status]}; it was ${health} (${reason}) from ${since} to ${endedAt}${delay}`;
}

function eventText(event: EventDocument, quote: Quote): string {
  const { message, cause, logs, logTail = [], flapping, endedAt } = event;
  return [
    `${quote(alertSubjectText(event))} ${headline(event)}${message ? `: ${quote(message)}` : ''}`,
    cause && `    Cause: ${quote(cause)}`,
    ...logTail.map((line) => `    | ${quote(line)}`),
    logs && `    Log: ${quote(logs)}`,
    flapping && endedAt === null && '    It is flapping, and recovers once it has been healthy for an hour.',
  ]
    .filter(Boolean)
    .join('\n');
}

function sizeOf(text: string): number {
  return new TextEncoder().encode(text).length + 1;
}

/** Returns the events that fit. Log lines get only the space that is left, so that they never displace an event. */
function eventTexts(events: Notification['events'], quote: Quote, bytes: number): string[] {
  // Reminders come last, because the sink has already received them.
  const rank = (status: EventDocument['status']) =>
    status === 'reminder' ? EVENT_STATUSES.length : EVENT_STATUSES.indexOf(status);
  const shown: { document: EventDocument; text: string }[] = [];
  let left = bytes;
  for (const event of events.toSorted((a, b) => rank(a.status) - rank(b.status))) {
    const document = eventDocument(event);
    const text = eventText({ ...document, logTail: [] }, quote);
    if (sizeOf(text) > left) continue;
    left -= sizeOf(text);
    shown.push({ document, text });
  }
  // Every event gets its last line before any gets a second.
  const most = Math.max(0, ...shown.map(({ document }) => document.logTail?.length ?? 0));
  for (let count = 1; count <= most; count++) {
    for (const one of shown) {
      const longer = eventText(
        { ...one.document, logTail: one.document.logTail?.slice(-count) ?? [] },
        quote,
      );
      const growth = sizeOf(longer) - sizeOf(one.text);
      if (growth > left) continue;
      left -= growth;
      one.text = longer;
    }
  }
  return shown.map(({ text }) => text);
}

function bodyLines(
  { events, untracked, isTest, isBrief }: Notification,
  quote: Quote,
  bytes = EVENTS_BYTES,
): readonly string[] {
  if (isTest) return ['Notifications reach this destination. No action is needed.'];
  const lines = eventTexts(events, quote, isBrief ? 0 : bytes);
  const omitted = events.length - lines.length;
  if (omitted > 0) lines.push(`${grouped(omitted)} more are not shown.`);
  if (untracked > 0) lines.push(`${untrackedText(untracked)}.`);
  if (omitted + untracked > 0) lines.push(`For the full list, run ${quote('minutehand status -A')}.`);
  return lines;
}

/** @param maxLength the limit of the whole message, with its summary */
export function plainLines(notification: Notification, maxLength = Infinity): readonly string[] {
  const bytes = Math.min(EVENTS_BYTES, maxLength - FOOTER_LENGTH - summaryOf(notification).length);
  return bodyLines(notification, (text) => text, bytes);
}

/** Slack requires these three entities. A code span also disables formatting and Markdown links. */
function slackQuote(text: string): string {
  return `\`${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('`', "'")}\``;
}

export function slackRequest(notification: Notification, url: string): SinkRequest {
  const { hostname, pathname } = new URL(url);
  const title = `*${summaryOf(notification)}*`;
  const bytes =
    hostname === 'hooks.slack.com' ? EVENTS_BYTES : COMPATIBLE_LENGTH - FOOTER_LENGTH - title.length;
  const text = [title, ...bodyLines(notification, slackQuote, bytes)].join('\n');
  // Google Chat rejects unknown fields.
  const isTextOnly = notification.isBrief || GOOGLE_CHAT_PATH.test(pathname);
  return jsonRequest(url, isTextOnly ? { text } : { text, unfurl_links: false, unfurl_media: false });
}

export function ntfyRequest(notification: Notification, url: string): SinkRequest {
  const { events, untracked } = notification;
  const isBad = untracked > 0 || events.some(({ endedAt }) => endedAt === undefined);
  const headers = {
    'Content-Type': 'text/plain; charset=utf-8',
    Title: summaryOf(notification),
    ...(isBad && { Priority: 'high', Tags: 'warning' }),
  };
  return { url, headers, body: plainLines(notification).join('\n') || headers.Title };
}
