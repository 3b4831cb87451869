/**
 * Reads the log of one attempt of a container for log-printer.ts, and masks the secrets in it. An attempt lasts from
 * one start of the container to the next restart.
 *
 * A connection can break, so `read` may be called several times. If the first call ends with a line of 03:00:07, the
 * second requests the log since 03:00:06. The cursor (log-cursor.ts) provides that time, and drops the lines that come
 * twice.
 */

import { lineMasker } from '#core/mask/log-lines.ts';
import { type LogCursor, logCursor } from '#kubernetes/pods/log-cursor.ts';
import type { AttemptLog } from '#kubernetes/pods/pod-logs.ts';
import type { LogRequest, LogResult, Store } from '#store/port.ts';

export interface LogReaderOptions {
  readonly store: Store;
  readonly signal: AbortSignal;
  /** Starts this many lines before the end. */
  readonly tail: number | undefined;
  /** The reader of the container's previous attempt. */
  readonly earlier: LogReader | undefined;
  /** Gets the masked lines of each piece of the response. The list is empty if a piece completes no new line. */
  readonly emit: (texts: readonly string[]) => Promise<void>;
}

export interface LogReader {
  readonly cursor: LogCursor;
  /** Sends the new lines to `emit`. If the kubelet appends its own error to the log, the result is `failed`. */
  readonly read: (log: AttemptLog, follow: boolean) => Promise<LogResult>;
  /**
   * Passes on a last line that has no line end. `read` holds it back, because a later request may bring the rest of it.
   */
  readonly close: () => Promise<void>;
}

type LogPart = Pick<LogRequest, 'tailLines' | 'follow'>;

/**
 * A new attempt takes over the previous attempt's cursor, if that has a timestamp. A request for the previous attempt
 * that was sent just after the restart has already printed lines of the new one, and a new cursor would repeat them.
 */
function cursorAfter(earlier: LogReader | undefined): LogCursor {
  if (earlier === undefined) return logCursor();
  const hasTimestamp = earlier.cursor.resumeAt() !== undefined;
  return hasTimestamp ? earlier.cursor : logCursor();
}

/** What a reader remembers between its requests. */
interface ReaderState {
  readonly options: LogReaderOptions;
  readonly cursor: LogCursor;
  /** Masks the secrets in a line. It remembers the earlier lines, so it must get each line once, in order. */
  readonly mask: (line: string) => string;
  /** The value of `--tail`, until a request has fixed where the output starts. Later requests continue from the cursor. */
  pendingTail: number | undefined;
  /** The text after the last line end, unmasked. `close` emits it, unless a later request completes the line. */
  unfinishedLine: string | undefined;
}

/** Sends one request, and passes its new, complete lines to `onLines`. */
async function request(
  state: ReaderState,
  log: AttemptLog,
  part: LogPart,
  onLines: LogReaderOptions['emit'],
): Promise<LogResult> {
  const { store, signal } = state.options;
  const { cursor } = state;
  const response = cursor.startPass();
  const onPiece = (piece: string): Promise<void> => {
    const lines = response.push(piece);
    if (lines.length > 0) state.unfinishedLine = undefined;
    return onLines(lines.map(state.mask));
  };
  const streamed = await store.streamLog?.(log, { ...part, since: cursor.resumeAt(), signal, onPiece });
  // Only a cluster's store has `streamLog`.
  const result = streamed ?? { state: 'gone' };

  // The text after the last line end is an unfinished line of the container, or an error that the kubelet has appended.
  const rest = response.rest();
  const endsWithinLine = rest?.source === 'container';
  // `--tail` is dropped once a line has been read, or the log has proved empty. If the log is empty at 03:00, all lines
  // of 03:01 are new, and `--tail 10` must not cut them. A request for 0 lines is always empty, and so proves nothing.
  const hasNoText = !cursor.hasLines() && !endsWithinLine;
  const isLogEmpty = hasNoText && result.state === 'read' && part.tailLines !== 0;
  if (cursor.hasLines() || isLogEmpty) state.pendingTail = undefined;

  if (result.state !== 'read') {
    // Any other rest is dropped, because a broken connection can end within a timestamp.
    if (endsWithinLine) state.unfinishedLine = rest.text;
    return result;
  }
  if (rest?.source === 'kubelet') {
    // The error is no part of the log, so it gets its own masker: `state.mask` depends on the earlier lines.
    const maskError = lineMasker();
    return { state: 'failed', message: maskError(rest.text) };
  }
  state.unfinishedLine = rest?.text;
  return result;
}

/** Moves the cursor to the end of the log, by reading the last line and discarding it. */
async function skipToEnd(state: ReaderState, log: AttemptLog): Promise<void> {
  await request(state, log, { tailLines: 1, follow: false }, async () => {});
  state.unfinishedLine = undefined;
}

async function read(state: ReaderState, log: AttemptLog, follow: boolean): Promise<LogResult> {
  // With --tail 0 --follow, the cursor needs a position. Otherwise a second request would again start at the end of the
  // log, and miss the lines since the first one broke.
  if (follow && state.pendingTail === 0) await skipToEnd(state, log);
  return request(state, log, { tailLines: state.pendingTail, follow }, state.options.emit);
}

async function close(state: ReaderState): Promise<void> {
  const texts = state.unfinishedLine === undefined ? [] : [state.mask(state.unfinishedLine)];
  state.unfinishedLine = undefined;
  await state.options.emit(texts);
}

export function logReader(options: LogReaderOptions): LogReader {
  const state: ReaderState = {
    options,
    cursor: cursorAfter(options.earlier),
    mask: lineMasker(),
    pendingTail: options.tail,
    unfinishedLine: undefined,
  };
  return {
    cursor: state.cursor,
    read: (log, follow) => read(state, log, follow),
    close: () => close(state),
  };
}
