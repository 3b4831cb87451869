import { furtherWarnings } from '#analysis/health/health.ts';
import type { AlertEndReason } from '#analysis/notify/alerts.ts';
import { grouped } from '#core/text/plural.ts';
import { type Entry, entriesOf } from './entries.ts';
import {
  alertSubjectText,
  type EventDocument,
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

const GROUP_ENDINGS: Readonly<Record<AlertEndReason, string>> = {
  recovered: 'recovered',
  suspended: 'were suspended',
  muted: 'were muted',
  deleted: 'were deleted, or are no longer watched',
  unrouted: 'are no longer routed here',
  unknown: 'show no problem now, but their kinds record no outcomes',
};

type Quote = (text: string) => string;

function headline({ status, health, reason, since, endedAt, missed }: EventDocument): string {
  if (status === 'firing') return `is ${health}`;
  if (status === 'reminder') return `has been ${health} since ${since}`;
  const delay = missed ? '; this could not be sent earlier' : '';
  return `${ENDINGS[status]}; it was ${health} (${reason}) from ${since} to ${endedAt}${delay}`;
}

/** Keeps the schedules whose names fit into this many bytes, and at least one. */
function withinBytes([first, ...others]: Entry, quote: Quote, bytes: number): Entry {
  let left = bytes;
  const fitting = others.filter((event) => {
    left -= sizeOf(quote(alertSubjectText(event))) + 1;
    return left >= 0;
  });
  return [first, ...fitting];
}

/** @param named the events of the entry whose names fit */
function entryHead(events: Entry, named: Entry, quote: Quote): string {
  const [first] = events;
  const { status, health, message, cause } = first;
  const detail = message ? `: ${quote(message)}` : '';
  if (events.length === 1) return `${quote(alertSubjectText(first))} ${headline(first)}${detail}`;
  const names = named.map((event) => quote(alertSubjectText(event))).join(', ');
  const count = `${grouped(events.length)} schedules`;
  if (status !== 'firing' && status !== 'reminder') return `${count} ${GROUP_ENDINGS[status]}: ${names}`;
  const state = status === 'firing' ? health : `still ${health}`;
  return `${count} are ${state}: ${names}${cause || !message ? '' : `\n    Cause: ${quote(message)}`}`;
}

function entryText(head: string, [event]: Entry, quote: Quote, logLines: number): string {
  const { cause, logs, logTail = [], flapping, endedAt } = event;
  return [
    head,
    cause && `    Cause: ${quote(cause)}`,
    ...logTail.slice(0, logLines).map((line) => `    | ${quote(line)}`),
    logs && `    Log: ${quote(logs)}`,
    ...furtherWarnings(event).map((warning) => `    Warning: ${quote(warning)}`),
    flapping && endedAt === null && '    It is flapping, and recovers once it has been healthy for an hour.',
  ]
    .filter(Boolean)
    .join('\n');
}

function sizeOf(text: string): number {
  return new TextEncoder().encode(text).length + 1;
}

/** Returns the entries that fit. Log lines get only the space that is left, so that they never displace an entry. */
function shownEntries(events: Notification['events'], quote: Quote, bytes: number) {
  const shown: { entry: Entry; head: string; text: string }[] = [];
  let left = bytes;
  for (const whole of entriesOf(events)) {
    // The other half is for the cause, and for further entries.
    const entry = withinBytes(whole, quote, left / 2);
    const head = entryHead(whole, entry, quote);
    const text = entryText(head, entry, quote, 0);
    if (sizeOf(text) > left) continue;
    left -= sizeOf(text);
    shown.push({ entry, head, text });
  }
  // Every entry gets one line before any gets a second.
  const most = Math.max(0, ...shown.map(({ entry }) => entry[0].logTail?.length ?? 0));
  for (let count = 1; count <= most; count++) {
    for (const one of shown) {
      const longer = entryText(one.head, one.entry, quote, count);
      const growth = sizeOf(longer) - sizeOf(one.text);
      if (growth > left) continue;
      left -= growth;
      one.text = longer;
    }
  }
  return shown;
}

function bodyLines(
  { events, untracked, isTest, isBrief }: Notification,
  quote: Quote,
  bytes = EVENTS_BYTES,
): readonly string[] {
  if (isTest) return ['Notifications reach this destination. No action is needed.'];
  const shown = shownEntries(events, quote, isBrief ? 0 : bytes);
  const lines = shown.map(({ text }) => text);
  const omitted = events.length - shown.flatMap(({ entry }) => entry).length;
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
