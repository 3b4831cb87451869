/** Reads the log of one attempt of a container. Each request continues where the last one has ended. */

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
  /** Gets masked lines, or none if a piece has no new one. */
  readonly emit: (texts: readonly string[]) => Promise<void>;
}

export interface LogReader {
  readonly cursor: LogCursor;
  /** An error that the kubelet appends to the log is a failure. */
  readonly read: (log: AttemptLog, follow: boolean) => Promise<LogResult>;
  /** Passes on a last line without a line end. It waits until then, because an early end may have cut it. */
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
  /** Applies until the cursor has its start. */
  let pendingTail = tail;
  let held: string | undefined;

  async function request(log: AttemptLog, part: LogPart, onLines: typeof emit): Promise<LogResult> {
    const pass = cursor.startPass();
    const onPiece = (piece: string): Promise<void> => {
      const lines = pass.push(piece);
      if (lines.length > 0) held = undefined;
      return onLines(lines.map(mask));
    };
    const answer = await store.streamLog?.(log, { ...part, since: cursor.resumeAt(), signal, onPiece });
    const result = answer ?? { state: 'gone' };
    const rest = pass.rest();
    const isEmpty = result.state === 'read' && part.tailLines !== 0 && rest?.source !== 'container';
    if (cursor.hasLines() || isEmpty) pendingTail = undefined;
    if (result.state !== 'read') {
      // A broken connection can end within a timestamp.
      if (rest?.source === 'container') held = rest.text;
      return result;
    }
    if (rest?.source === 'kubelet') return { state: 'failed', message: lineMasker()(rest.text) };
    held = rest?.text;
    return result;
  }

  /** Finds the end of the log, without passing on its last line. */
  async function skipToEnd(log: AttemptLog): Promise<void> {
    await request(log, { tailLines: 1, follow: false }, async () => {});
    held = undefined;
  }

  async function read(log: AttemptLog, follow: boolean): Promise<LogResult> {
    if (follow && pendingTail === 0) await skipToEnd(log);
    return request(log, { tailLines: pendingTail, follow }, emit);
  }

  async function close(): Promise<void> {
    const texts = held === undefined ? [] : [mask(held)];
    held = undefined;
    await emit(texts);
  }

  return { cursor, read, close };
}
