/** The symbols that distinguish alerts from recoveries in a chat. */

import type { AlertEvent } from '#health/notify/event.ts';
import { isPause } from '#health/notify/pauses.ts';
import type { Notification } from './notification.ts';

/** Worst first. Their shapes differ, and not only their colours. */
const MARKS = ['🔴', '⚠️', '✅', '➖'] as const;
const [BROKEN, WARNING, RECOVERED, ENDED] = MARKS;

/**
 * An open alert gets `BROKEN`, or `WARNING` if the schedule is only suspended. An alert that ends without a recovery
 * gets `ENDED`.
 */
export function markOf({ status, health }: Pick<AlertEvent, 'status' | 'health'>): string {
  if (status === 'firing' || status === 'reminder') return isPause({ health }) ? WARNING : BROKEN;
  return status === 'recovered' ? RECOVERED : ENDED;
}

/** The distinct marks of a message, worst first. A test message and a summary have none. */
export function marksOf({ events, untracked, gaps = [], unread }: Notification): readonly string[] {
  const used = new Set(events.map(markOf));
  // These schedules are unhealthy too, but the stored state had no room for their alerts.
  if (untracked > 0) used.add(BROKEN);
  if (gaps.length > 0 || unread) used.add(WARNING);
  return MARKS.filter((mark) => used.has(mark));
}

/** The mark that begins a message's title, with a space after it. */
export function titleMark(notification: Notification): string {
  const [worst] = marksOf(notification);
  return worst === undefined ? '' : `${worst} `;
}

export function isRecovery(notification: Notification): boolean {
  return marksOf(notification)[0] === RECOVERED;
}
