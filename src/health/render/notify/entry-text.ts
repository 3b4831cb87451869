/** Words one entry of a chat message. */

import { grouped } from '#core/text/plural.ts';
import { shell } from '#core/text/shell-quote.ts';
import type { AlertEndReason } from '#health/notify/alerts.ts';
import { isPause } from '#health/notify/pauses.ts';
import { furtherWarnings } from '#health/status/health.ts';
import type { Entry } from './entries.ts';
import { alertSubjectText, type EventDocument } from './notification.ts';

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

/** For these reasons, the message says only that runs fail, and the cause says why. */
const EXPLAINED_BY_CAUSE: readonly string[] = ['RunFailed', 'FailingIntermittently', 'PodCannotStart'];
/** The Job controller gives nearly every failure this reason. */
const USUAL_JOB_REASON = /^BackoffLimitExceeded[:;] /;
/** An exit without a reason of its own, such as OOMKilled. */
const PLAIN_EXIT = /^(container \S+ exited with \d+)(?:: (.+))?$/;

export type Quote = (text: string) => string;

export interface EntryText {
  /** Names the schedules and their state. */
  readonly head: string;
  /** Each part continues the text. The error comes first. */
  readonly essential: readonly string[];
  /** These parts get only the space that all entries leave. */
  readonly optional: readonly string[];
}

interface Details {
  readonly error: string | null;
  readonly cause?: string | undefined;
  readonly logLines: readonly string[];
  /** Says how the run failed, or how often. */
  readonly context?: string;
}

/** Excluded slots pause a schedule too, so "suspended" would not always be true. */
function stateText(health: EventDocument['health']): string {
  return isPause({ health }) ? 'paused' : health;
}

/** The next slot of a backup may be a day away. */
function retryCommand({ kind, name, namespace, reason, endedAt }: EventDocument): string | undefined {
  const isFailedBackup = kind === 'Plan' && reason === 'RunFailed' && endedAt === null;
  return isFailedBackup ? shell`minutehand run plan/${name} -n ${namespace}` : undefined;
}

function headline({ status, health, reason, since, endedAt, missed }: EventDocument): string {
  if (status === 'firing') return `is ${stateText(health)}`;
  if (status === 'reminder') return `has been ${health} since ${since}`;
  const delay = missed ? '; this could not be sent earlier' : '';
  return `${ENDINGS[status]}; it was ${health} (${reason}) from ${since} to ${endedAt}${delay}`;
}

function detailsOf(event: EventDocument): Details {
  const { reason, message, logTail = [] } = event;
  const cause = event.cause?.replace(USUAL_JOB_REASON, '');
  if (!cause || !message || !EXPLAINED_BY_CAUSE.includes(reason))
    return { error: message, cause, logLines: logTail };
  const [, exit, reported] = PLAIN_EXIT.exec(cause) ?? [];
  const [error, ...logLines] = reported ? [reported, ...logTail] : logTail;
  if (!exit || !error) return { error: cause, logLines: logTail, context: message };
  return { error, logLines, context: `${exit}; ${message}` };
}

function headOf(events: Entry, named: Entry, quote: Quote): string {
  const [first] = events;
  const { status, health } = first;
  const names = named.map((event) => quote(alertSubjectText(event))).join(', ');
  if (events.length === 1) return `${names} ${headline(first)}`;
  const count = `${grouped(events.length)} schedules`;
  if (status !== 'firing' && status !== 'reminder') return `${count} ${GROUP_ENDINGS[status]}: ${names}`;
  return `${count} are ${status === 'firing' ? stateText(health) : `still ${health}`}: ${names}`;
}

/** @param named the events of the entry whose names fit */
export function entryText(events: Entry, named: Entry, quote: Quote): EntryText {
  const [event] = events;
  const { error, cause, logLines, context } = detailsOf(event);
  const part = (prefix: string, text: string | null | undefined): string[] =>
    text ? [prefix + quote(text)] : [];
  const line = (label: string, text: string | null | undefined): string[] => part(`\n    ${label} `, text);
  const isSingle = events.length === 1;
  const problem = isSingle
    ? [...part(': ', error), ...line('Cause:', cause)]
    : line('Cause:', cause ?? error);
  const isFlapping = event.flapping && event.endedAt === null;
  return {
    head: headOf(events, named, quote),
    essential: [...problem, ...furtherWarnings(event).flatMap((warning) => line('Warning:', warning))],
    optional: [
      ...logLines.flatMap((text) => line('|', text)),
      ...line('Retry:', retryCommand(event)),
      ...(isSingle ? line('Detail:', context) : []),
      ...line('Log:', event.logs),
      ...(isFlapping ? ['\n    It is flapping, and recovers once it has been healthy for an hour.'] : []),
    ],
  };
}
