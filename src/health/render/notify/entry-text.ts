/** Words one entry of a chat message. */

import { grouped } from '#core/text/plural.ts';
import { shell } from '#core/text/shell-quote.ts';
import { parseInstant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { type AlertEndReason, FLAPPING_SECONDS } from '#health/notify/alerts.ts';
import { isPause } from '#health/notify/pauses.ts';
import { furtherWarnings } from '#health/status/health.ts';
import { type Entry, hasOnlyExitCode } from './entries.ts';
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
export const USUAL_JOB_REASON = /^BackoffLimitExceeded[:;] /;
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

/** The whole minutes for which an ended alert's problem lasted. A flapping one has been healthy for a while. */
function durationOf({ status, since, endedAt, flapping }: EventDocument): number {
  const calm = flapping && status === 'recovered' ? FLAPPING_SECONDS : 0;
  const seconds = (parseInstant(endedAt ?? since) ?? 0) - (parseInstant(since) ?? 0) - calm;
  return 60 * Math.max(1, Math.round(seconds / 60));
}

function durationsText(events: Entry): string {
  const sorted = events.map(durationOf).sort((a, b) => a - b);
  const ends = [...sorted.slice(0, 1), ...sorted.slice(-1)].map(spanText);
  return [...new Set(ends)].join(' to ');
}

function headline(event: EventDocument): string {
  const { status, health, reason, since, missed } = event;
  if (status === 'firing') return `is ${stateText(health)}`;
  if (status === 'reminder') return `has been ${health} since ${since}`;
  const delay = missed ? '; this could not be sent earlier' : '';
  return `${ENDINGS[status]}; it was ${health} (${reason}) for ${durationsText([event])}, from ${since}${delay}`;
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
  if (status === 'recovered') return `${count} recovered after ${durationsText(events)}: ${names}`;
  if (status !== 'firing' && status !== 'reminder') return `${count} ${GROUP_ENDINGS[status]}: ${names}`;
  const state = status === 'firing' ? stateText(health) : `still ${health}`;
  return `${count} are ${state}${hasOnlyExitCode(first) ? ', and only their logs say why' : ''}: ${names}`;
}

/** A larger group may have no room for each job's command, so it also gets one that works for all. */
const MAX_LOG_COMMANDS = 3;

/** The next failure usually deletes the pod that an alert names. */
function latestLogCommand({ kind, name, namespace }: EventDocument): string | undefined {
  const hasCommand = kind === 'CronJob' || kind === 'Plan';
  return hasCommand ? shell`minutehand logs ${kind.toLowerCase()}/${name} -n ${namespace}` : undefined;
}

function anyLogCommand(events: Entry): string | undefined {
  const withLogs = events.filter(({ logs }) => logs !== null);
  if (withLogs.length <= MAX_LOG_COMMANDS) return undefined;
  const shared = (field: 'kind' | 'namespace'): string | undefined =>
    withLogs.every((event) => event[field] === withLogs[0]?.[field]) ? withLogs[0]?.[field] : undefined;
  const kind = shared('kind')?.toLowerCase() ?? 'KIND';
  return shell`minutehand logs ${kind}/NAME -n ${shared('namespace') ?? 'NAMESPACE'}`;
}

/** @param named the events of the entry whose names fit */
export function entryText(events: Entry, named: Entry, quote: Quote): EntryText {
  const [event] = events;
  const { error, cause, logLines, context } = detailsOf(event);
  const part = (prefix: string, text: string | null | undefined): string[] =>
    text ? [prefix + quote(text)] : [];
  const line = (label: string, text: string | null | undefined): string[] => part(`\n    ${label} `, text);
  const isSingle = events.length === 1;
  const isUnexplained = hasOnlyExitCode(event);
  const sharedCause = isUnexplained ? [] : line('Cause:', cause ?? error);
  const problem = isSingle ? [...part(': ', error), ...line('Cause:', cause)] : sharedCause;
  const anyLog = line('Logs:', anyLogCommand(events));
  const ownLogs = named.flatMap(({ logs }) => line('Log:', logs));
  const needsOwnLogs = anyLog.length === 0 && (isUnexplained || !isSingle);
  const isFlapping = event.flapping && event.endedAt === null;
  return {
    head: headOf(events, named, quote),
    essential: [
      ...problem,
      ...line('Note:', event.endedAt === null ? event.note : undefined),
      ...furtherWarnings(event).flatMap((warning) => line('Warning:', warning)),
      ...(needsOwnLogs ? ownLogs : anyLog),
    ],
    optional: [
      ...logLines.flatMap((text) => line('|', text)),
      ...line('Retry:', retryCommand(event)),
      ...(isSingle && isUnexplained ? line('Latest log:', latestLogCommand(event)) : []),
      ...(isSingle ? line('Detail:', context) : []),
      ...(needsOwnLogs ? [] : ownLogs.slice(0, isUnexplained ? undefined : 1)),
      ...(isFlapping ? ['\n    It is flapping, and recovers once it has been healthy for an hour.'] : []),
    ],
  };
}
