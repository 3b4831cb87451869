import type { Period } from '#core/model/period.ts';
import { grouped } from '#core/text/plural.ts';
import { formatInstant } from '#core/time/instant.ts';
import type { AlertEvent } from '#health/notify/event.ts';
import { furtherWarnings } from '#health/status/health.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { type ChatEvent, chatEvent } from './chat-event.ts';
import { type Entry, entriesByState, entriesOf } from './entries.ts';
import { entryText, type Quote } from './entry-text.ts';
import { inert } from './inert.ts';
import { isRecovery, markOf, marksOf, titleMark } from './marks.ts';
import {
  alertSubjectText,
  jsonRequest,
  type Notification,
  type SinkRequest,
  summaryOf,
  untrackedText,
} from './notification.ts';

/** Bytes for events, without the summary and footer. ntfy turns a message over 4,096 bytes into an attachment. */
const EVENTS_BYTES = 3200;
/** A sink may have rejected a message for its length, so the one that replaces it is short. */
const BRIEF_BYTES = 500;
/** Discord has the lowest limit among the services that accept Slack's format. */
const COMPATIBLE_LENGTH = 2000;
/** An upper bound for the lines after the events. */
const FOOTER_LENGTH = 200;
/** If the entries do not fit, this share of the space is for the names of the other schedules. */
const NAMES_SHARE = 0.4;
/** An upper bound for the start of an entry, with its first name. */
const HEAD_BYTES = 260;
/** The space for the names of the alerts that stay open. */
const STILL_OPEN_BYTES = 300;
const LONG_TEXT = 810;
const ENTRY_TEXT_BYTES = 1200;
const GOOGLE_CHAT_PATH = /\/v1\/spaces\/[^/]+\/messages$/;

interface ShownEntry {
  readonly whole: Entry;
  /** Its events whose names fit. */
  readonly named: Entry;
  readonly optional: readonly string[];
  /** It has no cause. */
  readonly isBrief: boolean;
  text: string;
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

export function sizeOf(text: string): number {
  return new TextEncoder().encode(text).length + 1;
}

/** Appends each part that fits. */
function extended(start: string, parts: readonly string[], bytes: number): string {
  return parts.reduce((text, part) => (sizeOf(text + part) <= bytes ? text + part : text), start);
}

/** Every entry gets one optional part before any gets a second. */
function addOptionalParts(shown: readonly ShownEntry[], spareBytes: number): void {
  let left = spareBytes;
  const most = Math.max(0, ...shown.map(({ optional }) => optional.length));
  for (let index = 0; index < most; index++) {
    for (const one of shown) {
      const part = one.optional[index];
      if (part === undefined || sizeOf(part) > left) continue;
      left -= sizeOf(part);
      one.text += part;
    }
  }
}

/** Returns the entries that fit with their errors. An entry is shortened only if it exceeds all of the space. */
function shownEntries(
  entries: readonly Entry[],
  quote: Quote,
  bytes: number,
  { isBrief, isMixed }: Readonly<Record<'isBrief' | 'isMixed', boolean>>,
): readonly ShownEntry[] {
  const shown: ShownEntry[] = [];
  let left = bytes;
  for (const whole of entries) {
    // The other half is for the cause, and for further entries.
    const needsNoHalf = isBrief && whole === entries.at(-1);
    const named = withinBytes(whole, quote, needsNoHalf ? left - HEAD_BYTES : left / 2);
    const { head, essential, optional } = entryText(whole, named, quote);
    const start = isMixed ? `${markOf(whole[0])} ${head}` : head;
    const text = isBrief ? start : extended(start, essential, bytes);
    if (shown.length > 0 && sizeOf(text) > left) continue;
    left -= sizeOf(text);
    shown.push({ whole, named, optional, isBrief, text });
  }
  if (!isBrief) addOptionalParts(shown, left);
  return shown;
}

/** All entries if they fit. Otherwise the first ones, and then the names of the others without their causes. */
function fittedEntries(
  events: readonly ChatEvent[],
  quote: Quote,
  bytes: number,
  style: Readonly<Record<'isBrief' | 'isMixed', boolean>>,
): readonly ShownEntry[] {
  const entries = entriesOf(events);
  const all = shownEntries(entries, quote, bytes, style);
  if (all.length === entries.length) return all;
  const first = shownEntries(entries, quote, bytes * (1 - NAMES_SHARE), style);
  const others = entries.filter((entry) => !first.some(({ whole }) => whole === entry));
  const left = first.reduce((rest, { text }) => rest - sizeOf(text), bytes);
  return [...first, ...shownEntries(entriesByState(others.flat()), quote, left, { ...style, isBrief: true })];
}

/** A cause often has an error and then its remedy. It stays whole if the entry still fits into the shortest message. */
function chatDocument(event: AlertEvent, quote: Quote): ChatEvent {
  const whole = chatEvent(event, LONG_TEXT);
  const texts = [whole.message, whole.cause, ...furtherWarnings(whole)];
  return sizeOf(quote(texts.join(''))) <= ENTRY_TEXT_BYTES ? whole : chatEvent(event);
}

function gapLines(gaps: readonly Period[], quote: Quote): readonly string[] {
  if (gaps.length === 0) return [];
  const periods = gaps.map(({ from, to }) => `from ${formatInstant(from)} to ${formatInstant(to)}`);
  return [
    `No tick ran ${periods.join(', nor ')}, so Minutehand could neither send alerts nor start runs.`,
    `    Ticks have resumed. To see whether jobs have missed slots, run ${quote('minutehand status -A')}.`,
  ];
}

function unreadLines({ unread }: Notification, quote: Quote): readonly string[] {
  if (unread === undefined) return [];
  return [
    `Ticks have not read all health since ${formatInstant(unread.since)}, so a failure may send no alert.`,
    `    Cause: ${quote(inert(maskedText(unread.cause)))}`,
  ];
}

/** The title counts these alerts, so the line has only the names that fit. */
function stillOpenLines({ stillOpen = [], isBrief }: Notification, quote: Quote): readonly string[] {
  let left = isBrief ? 0 : STILL_OPEN_BYTES;
  const names = stillOpen
    .map((key) => quote(inert(escapeText(alertSubjectText(key)))))
    .filter((name) => {
      left -= sizeOf(name) + 1;
      return left >= 0;
    });
  if (names.length === 0) return [];
  const others = stillOpen.length - names.length;
  return [`Still open: ${names.join(', ')}${others > 0 ? `, and ${grouped(others)} more` : ''}`];
}

function chatBody(notification: Notification, quote: Quote, bytes: number): readonly string[] {
  const { events, untracked, gaps = [], isTest, report, isBrief = false } = notification;
  if (isTest) return ['Notifications reach this destination. No action is needed.'];
  if (report) return report.lines(quote, isBrief ? BRIEF_BYTES : bytes);
  const opening = [...unreadLines(notification, quote), ...gapLines(gaps, quote)];
  const closing = stillOpenLines(notification, quote);
  const left = (isBrief ? BRIEF_BYTES : bytes) - [...opening, ...closing].join('\n').length;
  // The title's mark is enough if it applies to every entry.
  const isMixed = marksOf(notification).length > 1;
  const documents = events.map((event) => chatDocument(event, quote));
  const shown = fittedEntries(documents, quote, left, { isBrief, isMixed });
  const lines = [...opening, ...shown.map(({ text }) => text)];
  const omitted = events.length - shown.flatMap(({ named }) => named).length;
  if (omitted > 0) lines.push(`${grouped(omitted)} more are not shown.`);
  lines.push(...closing);
  if (untracked > 0) lines.push(`${untrackedText(untracked)}.`);
  const lacksCauses = !isBrief && shown.some((entry) => entry.isBrief);
  if (omitted + untracked > 0 || lacksCauses)
    lines.push(`For the full list, run ${quote('minutehand status -A')}.`);
  return lines;
}

/** @param maxLength the limit of the whole message, with its summary */
export function plainBody(notification: Notification, maxLength = Infinity): readonly string[] {
  const bytes = Math.min(EVENTS_BYTES, maxLength - FOOTER_LENGTH - summaryOf(notification).length);
  return chatBody(notification, (text) => text, bytes);
}

/** Slack requires these three entities. A code span also disables formatting and Markdown links. */
function slackQuote(text: string): string {
  return `\`${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('`', "'")}\``;
}

export function slackRequest(notification: Notification, url: string): SinkRequest {
  const { hostname, pathname } = new URL(url);
  const title = `${titleMark(notification)}*${summaryOf(notification)}*`;
  const bytes =
    hostname === 'hooks.slack.com' ? EVENTS_BYTES : COMPATIBLE_LENGTH - FOOTER_LENGTH - title.length;
  const text = [title, ...chatBody(notification, slackQuote, bytes)].join('\n');
  // Google Chat rejects unknown fields.
  const isTextOnly = notification.isBrief || GOOGLE_CHAT_PATH.test(pathname);
  const body = isTextOnly ? { text } : { text, unfurl_links: false, unfurl_media: false };
  return jsonRequest(url, body);
}

export function ntfyRequest(notification: Notification, url: string): SinkRequest {
  const { events, untracked, gaps = [], unread } = notification;
  const isBad =
    untracked > 0 ||
    unread !== undefined ||
    gaps.length > 0 ||
    events.some(({ endedAt }) => endedAt === undefined);
  const headers = {
    'Content-Type': 'text/plain; charset=utf-8',
    Title: summaryOf(notification),
    ...(isBad && { Priority: 'high', Tags: 'warning' }),
    ...(isRecovery(notification) && { Tags: 'white_check_mark' }),
  };
  return { url, headers, body: plainBody(notification).join('\n') || headers.Title };
}
