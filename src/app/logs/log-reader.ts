/**
 * Reads the log of one attempt of a container, which lasts from one start to the next restart. Each request continues
 * where the last one has ended, which a cursor remembers.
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
  /** An error that the kubelet appends to the log is a failure. */
  readonly read: (log: AttemptLog, follow: boolean) => Promise<LogResult>;
  /**
   * Passes on a last line that has no line end. `read` holds it back, because a later request may bring the rest of it.
   */
  readonly close: () => Promise<void>;
}

type LogPart = Pick<LogRequest, 'tailLines' | 'follow'>;

/** A request just after a restart gets the new attempt's lines, so that attempt must not start from the beginning. */
function cursorAfter(earlier: LogReader | undefined): LogCursor {
  return earlier?.cursor.resumeAt() === undefined ? logCursor() : earlier.cursor;
}

export function logReader({ store, signal, tail, earlier, emit }: LogReaderOptions): LogReader {
  const cursor = cursorAfter(earlier);
  const mask = lineMasker();
  /** `tail` applies only until a request has fixed where the output starts. Later ones continue from the cursor. */
  let pendingTail = tail;
  /** The text after the last line end, unmasked. */
  let unfinishedLine: string | undefined;

  async function request(log: AttemptLog, part: LogPart, onLines: typeof emit): Promise<LogResult> {
    const pass = cursor.startPass();
    const onPiece = (piece: string): Promise<void> => {
      const lines = pass.push(piece);
      if (lines.length > 0) unfinishedLine = undefined;
      return onLines(lines.map(mask));
    };
    const answer = await store.streamLog?.(log, { ...part, since: cursor.resumeAt(), signal, onPiece });
    const result = answer ?? { state: 'gone' };
    // The text after the last line end is a cut line of the container, or an error that the kubelet has appended.
    const rest = pass.rest();
    // A request for 0 lines is always empty, so it says nothing about the log.
    const isEmpty = result.state === 'read' && part.tailLines !== 0 && rest?.source !== 'container';
    if (cursor.hasLines() || isEmpty) pendingTail = undefined;
    if (result.state !== 'read') {
      // A broken connection can end within a timestamp.
      if (rest?.source === 'container') unfinishedLine = rest.text;
      return result;
    }
    if (rest?.source === 'kubelet') return { state: 'failed', message: lineMasker()(rest.text) };
    unfinishedLine = rest?.text;
    return result;
  }

  /** Finds the end of the log, without passing on its last line. */
  async function skipToEnd(log: AttemptLog): Promise<void> {
    await request(log, { tailLines: 1, follow: false }, async () => {});
    unfinishedLine = undefined;
  }

  async function read(log: AttemptLog, follow: boolean): Promise<LogResult> {
    // With --tail 0 --follow, the cursor needs a position, so that a repeated request misses no line.
    if (follow && pendingTail === 0) await skipToEnd(log);
    return request(log, { tailLines: pendingTail, follow }, emit);
  }

  async function close(): Promise<void> {
    const texts = unfinishedLine === undefined ? [] : [mask(unfinishedLine)];
    unfinishedLine = undefined;
    await emit(texts);
  }

  return { cursor, read, close };
}
