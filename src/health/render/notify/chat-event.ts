/** Arranges an event's message, cause and log for a chat, where the error comes first. */

import { formatInstant } from '#core/time/instant.ts';
import type { AlertEvent } from '#health/notify/event.ts';
import { type Cause, causeText, isBareExit, joinCauses, withoutUsualReason } from '#kubernetes/pods/cause.ts';
import { causeKey } from '#kubernetes/pods/same-cause.ts';
import { type EventDocument, eventDocument, proseText } from './notification.ts';

interface Problem {
  /** Follows the schedule's name. */
  readonly error: string | undefined;
  /** The cause, if `error` is only the message. */
  readonly explanation?: string | undefined;
  readonly logLines: readonly string[];
  /** Says how the run failed, or how often. */
  readonly detail?: string | undefined;
}

export interface ChatEvent extends EventDocument, Problem {
  /** Equal for events with the same cause and the same lines of a log. */
  readonly causeKey: string;
  readonly hasOnlyExitCode: boolean;
  readonly muteUntil: string | undefined;
  /** The image that the cause names. */
  readonly image: string | undefined;
}

/** For these reasons, the message says only that runs fail, and the cause says why. */
const EXPLAINED_BY_CAUSE: readonly string[] = ['RunFailed', 'FailingIntermittently', 'PodCannotStart'];
/** The headline already says this. */
const ONE_FAILURE = /^the last run failed(, and perhaps earlier ones)?(; |$)/;

/** Separates an exit from the error that it reports. An exit with a reason of its own, such as OOMKilled, stays whole. */
function splitExit([first, ...rest]: Cause): {
  readonly exit?: Cause;
  readonly reported?: Cause | undefined;
} {
  if (first?.kind !== 'exit' || first.lead || first.reason || first.restart) return {};
  if (first.detail === undefined && rest.length > 0) return {};
  return { exit: [{ ...first, detail: undefined }], reported: joinCauses(first.detail, rest) };
}

function problemOf(cause: Cause | undefined, document: EventDocument, maxLength?: number): Problem {
  const { reason, message, logTail = [] } = document;
  const textOf = (parts: Cause | undefined) => parts && proseText(causeText(parts), maxLength);
  if (!cause || !message || !EXPLAINED_BY_CAUSE.includes(reason))
    return { error: message ?? undefined, explanation: textOf(cause), logLines: logTail };
  const more = message.replace(ONE_FAILURE, '');
  const { exit, reported } = splitExit(cause);
  const [error, ...logLines] = [textOf(reported) ?? [], logTail].flat();
  if (!exit || !error) return { error: textOf(cause), logLines: logTail, detail: more };
  return { error, logLines, detail: [textOf(exit), more].filter(Boolean).join('; ') };
}

/** @param maxLength the limit for each of its texts */
export function chatEvent(event: AlertEvent, maxLength?: number): ChatEvent {
  const { key, message, logTail, endedAt } = event;
  const isOpen = endedAt === undefined;
  const document = eventDocument(isOpen ? event : { ...event, note: undefined }, maxLength);
  const cause = withoutUsualReason(event.cause);
  return {
    ...document,
    ...problemOf(cause, document, maxLength),
    causeKey: causeKey(joinCauses(cause ?? message, ...(logTail?.lines ?? [])), key.name),
    hasOnlyExitCode: isOpen && document.logTail === undefined && isBareExit(cause),
    muteUntil: event.muteUntil && formatInstant(event.muteUntil),
    image: cause?.map(({ detail = '' }) => /\bimage "([^"]+)"/.exec(detail)?.[1]).find(Boolean),
  };
}
