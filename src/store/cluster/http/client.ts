import type { Requests } from '#core/model/requests.ts';
import { type ApiResponse, parseApiResponse } from './api-response.ts';
import type { Connection, IdentityHeaders } from './connection.ts';
import { type HttpReply, type HttpRequest, httpClient } from './http.ts';
import { createRequestCounter } from './request-counter.ts';
import { chargeRetryBudget, isRetryable, MAX_ATTEMPTS, type RetryBudget, retryDelayMs } from './retry.ts';

export interface ClientOptions {
  readonly connection: Connection;
  /** The timeout for a request, including its response body. */
  readonly timeoutMs: number;
  /** The total time that all requests may spend on retries. */
  readonly retryBudgetMs: number;
  /** Milliseconds since the epoch. */
  readonly clock: () => number;
  readonly sleep: (ms: number) => Promise<void>;
  /** Stops new requests and retries. Writes in flight complete. */
  readonly stop: AbortSignal;
  /** Receives `Warning` headers. */
  readonly onWarning: (text: string) => void;
  /** Called once, on the first retry of a request that got no response. */
  readonly onUnanswered?: ((server: string, reason: string) => void) | undefined;
}

/** The final response after retries. If `mayHaveArrived` is set, an earlier attempt may have succeeded. */
export type RetriedResponse = ApiResponse & { readonly mayHaveArrived: boolean };

export interface ApiClient {
  /** @param onText receives a successful body before the potentially slow parsing */
  readonly send: (request: HttpRequest, onText?: (text: string) => Promise<void>) => Promise<RetriedResponse>;
  /** Request statistics so far. */
  readonly requests: () => Requests;
  readonly close: () => void;
}

/** Parses a header with one or more `299 - "text"` values. */
function warningsOf(reply: HttpReply): readonly string[] {
  const header = reply.state === 'reply' ? reply.headers['warning'] : undefined;
  const raw = Array.isArray(header) ? header.join(', ') : (header ?? '');
  // Node reads headers byte by byte; API servers send UTF-8.
  const text = Buffer.from(raw, 'latin1').toString('utf8');
  return [...text.matchAll(/\b299 \S+ "((?:[^"\\]|\\.)*)"/g)].map(([, quoted = '']) =>
    quoted.replace(/\\(.)/g, '$1'),
  );
}

/** A client for one API server that retries transient failures within a shared budget. Only `credentials` can throw. */
export function apiClient(options: ClientOptions): ApiClient {
  const { connection, clock, sleep, stop, onWarning } = options;
  const http = httpClient(connection, options.timeoutMs, stop);
  const stopped = new Promise<void>((resolve) => {
    stop.addEventListener('abort', () => resolve(), { once: true });
  });
  const budget: RetryBudget = { leftMs: options.retryBudgetMs, spentUntil: 0 };
  const tally = createRequestCounter();

  async function sendOnce(request: HttpRequest, credentials: IdentityHeaders): Promise<HttpReply> {
    const reply = await http.send(request, credentials);
    tally.answered(request.method, reply);
    return reply;
  }

  let renewal: Promise<IdentityHeaders | undefined> | undefined;

  /** Renews rejected credentials once. If renewal fails, the rejection is returned. */
  async function once(request: HttpRequest): Promise<HttpReply> {
    const reply = await sendOnce(request, await connection.credentials(false));
    if (reply.state !== 'reply' || reply.status !== 401) return reply;
    renewal ??= connection.credentials(true).catch(() => undefined);
    const renewed = await renewal;
    return renewed === undefined ? reply : sendOnce(request, renewed);
  }

  /** Waits before a retry. Returns false if the budget is exhausted. */
  async function waitFor(reply: HttpReply, attempt: number, started: number): Promise<boolean> {
    const now = clock();
    const pause = retryDelayMs(reply, attempt, now);
    if (!chargeRetryBudget(budget, started, now + pause) || attempt + 1 >= MAX_ATTEMPTS || stop.aborted)
      return false;
    reportUnanswered(reply);
    await Promise.race([sleep(pause), stopped]);
    return !stop.aborted;
  }

  let isReported = false;

  /** Notifies the user, because the retries can take the whole budget. */
  function reportUnanswered(reply: HttpReply): void {
    if (reply.state !== 'failed' || isReported) return;
    isReported = true;
    options.onUnanswered?.(connection.server, reply.reason);
  }

  function warn(reply: HttpReply): void {
    for (const text of warningsOf(reply)) onWarning(text);
  }

  async function send(
    request: HttpRequest,
    onText?: (text: string) => Promise<void>,
  ): Promise<RetriedResponse> {
    let mayHaveArrived = false;
    for (let attempt = 0; ; attempt += 1) {
      const started = clock();
      const reply = await once(request);
      warn(reply);
      if (reply.state === 'reply' && reply.status === 200) await onText?.(reply.text);
      const answer = parseApiResponse(reply);
      if (!isRetryable(reply, answer)) return { ...answer, mayHaveArrived };
      if (!(await waitFor(reply, attempt, started))) return { ...answer, mayHaveArrived };
      tally.repeated();
      mayHaveArrived ||= reply.state === 'reply' ? reply.status !== 429 : reply.mayHaveArrived;
    }
  }

  return { send, requests: tally.requests, close: http.close };
}
