import type { ApiClient, RetriedResponse } from '#store/cluster/http/client.ts';

/** Long enough for the list metadata before or after the items. */
const EDGE = 4096;
const TOKEN = /"continue":"([^"\\]+)"/;

/**
 * Guesses the continue token without parsing the page. It precedes the items for built-in kinds and follows
 * them for custom resources.
 */
export function peekContinueToken(text: string): string | undefined {
  const head = text.slice(0, EDGE).split('[', 1)[0] ?? '';
  const tail = text.slice(-EDGE);
  return (TOKEN.exec(head) ?? TOKEN.exec(tail.slice(tail.lastIndexOf(']') + 1)))?.[1];
}

/** A page request in flight. */
export interface PendingPage {
  /** Undefined for the first page. */
  readonly token: string | undefined;
  readonly answer: Promise<RetriedResponse>;
  /** The prefetched next page, if any. */
  readonly ahead: () => PendingPage | undefined;
}

export interface PagingState {
  readonly client: Pick<ApiClient, 'send'>;
  readonly pathOf: (token: string | undefined) => string;
  /** Stops further prefetching. */
  isOver: boolean;
}

/** Requests a page, and prefetches the next one while this one is parsed. */
export function requestPage(reading: PagingState, token: string | undefined): PendingPage {
  const { client, pathOf } = reading;
  let ahead: PendingPage | undefined;
  const answer = client.send({ method: 'GET', path: pathOf(token) }, async (text) => {
    const next = peekContinueToken(text);
    if (reading.isOver || next === undefined || next === token) return;
    ahead = requestPage(reading, next);
    // Let the request go out before parsing blocks the thread.
    await new Promise((resolve) => setImmediate(resolve));
  });
  // Avoid an unhandled rejection if the page is never awaited.
  answer.catch(() => undefined);
  return { token, answer, ahead: () => ahead };
}
