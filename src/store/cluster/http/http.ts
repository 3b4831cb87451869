import {
  Agent as HttpAgent,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type RequestOptions,
  request as sendHttp,
} from 'node:http';
import { Agent as HttpsAgent, request as sendHttps } from 'node:https';
import type { SecureContext } from 'node:tls';
import { urlToHttpOptions } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { failOnAbort, secureContextOf } from '#net/request.ts';
import type { Connection, IdentityHeaders } from './connection.ts';

export interface HttpRequest {
  readonly method: 'GET' | 'POST' | 'PATCH' | 'DELETE';
  /** The path and query, relative to the server URL. */
  readonly path: string;
  readonly accept?: string;
  readonly contentType?: string;
  readonly body?: string;
  /** Replaces the client's timeout. */
  readonly timeoutMs?: number;
  /** A longer response is abandoned. */
  readonly maxBytes?: number;
  /** Takes a successful body in pieces, and without a timeout. If `onPiece` throws, so does the request. */
  readonly stream?: { readonly signal: AbortSignal; readonly onPiece: (text: string) => Promise<void> };
}

/** Why there was no response: shutdown, an untrusted server, an invalid request, a network error, a slow server or too large a body. */
export type FailureCause = 'stopped' | 'certificate' | 'unsendable' | 'network' | 'slow' | 'large';

export type HttpReply =
  | {
      readonly state: 'reply';
      readonly status: number;
      readonly headers: IncomingHttpHeaders;
      readonly text: string;
    }
  /** `mayHaveArrived`: the server may have processed the request. */
  | {
      readonly state: 'failed';
      readonly reason: string;
      readonly cause: FailureCause;
      readonly mayHaveArrived: boolean;
    };

type Failure = Extract<HttpReply, { state: 'failed' }>;

const TOO_LARGE: Failure = {
  state: 'failed',
  reason: 'the response is too large',
  cause: 'large',
  mayHaveArrived: true,
};

/** Leaves connections for reads and for the Lease while the greatest number of writes hangs. */
const MAX_CONNECTIONS = 128;

export const POOL = { keepAlive: true, maxSockets: MAX_CONNECTIONS } as const;

/** Errors that occur before anything is sent. */
const UNREACHED = new Set(['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN', 'EHOSTUNREACH', 'ENETUNREACH']);

function codeOf(error: Error): string {
  return 'code' in error && typeof error.code === 'string' ? error.code : '';
}

/** Excludes `ERR_SSL_…` alerts, which mean that the server rejected the client certificate. */
function isUntrusted(code: string): boolean {
  return /CERT|LEAF_SIGNATURE|INVALID_CA/.test(code) && !code.startsWith('ERR_SSL_');
}

function faultOf(error: Error, timeoutMs: number, hasConnected: boolean): Pick<Failure, 'reason' | 'cause'> {
  const code = codeOf(error);
  // Timeout and shutdown both abort the request. The cause distinguishes them.
  if (error.name !== 'AbortError' && error.name !== 'TimeoutError') {
    return { reason: error.message || code, cause: isUntrusted(code) ? 'certificate' : 'network' };
  }
  const timedOut = [error, error.cause].some((one) => one instanceof Error && one.name === 'TimeoutError');
  return timedOut
    ? { reason: `no response within ${timeoutMs / 1000} s`, cause: hasConnected ? 'slow' : 'network' }
    : { reason: 'the request was cancelled', cause: 'stopped' };
}

function failure(error: Error, timeoutMs: number, isProxied: boolean, hasConnected: boolean): HttpReply {
  const fault = faultOf(error, timeoutMs, hasConnected);
  const mayHaveArrived = fault.cause !== 'certificate' && !UNREACHED.has(codeOf(error));
  const reason = isProxied ? `${fault.reason} (through a proxy)` : fault.reason;
  return { state: 'failed', ...fault, reason, mayHaveArrived };
}

/** Larger than most decompressed pages, to minimize concatenation. */
const INFLATED_AT_ONCE = 2 * 1024 * 1024;

/** Large responses are compressed, which is faster than encrypting them at full size. */
function textOf(chunks: readonly Buffer[], { 'content-encoding': encoding }: IncomingHttpHeaders): string {
  const body = Buffer.concat(chunks);
  if (encoding !== 'gzip') return body.toString('utf8');
  const plain = gunzipSync(body, { chunkSize: INFLATED_AT_ONCE });
  const text = plain.toString('utf8');
  // Free the page now, because V8 lets tens of megabytes of unused buffers pile up. A small one may be in a shared pool.
  if (plain.buffer.byteLength >= INFLATED_AT_ONCE) plain.buffer.transfer(0);
  return text;
}

/** A request's timeout, which `lift` removes once the stream has begun. */
function streamDeadline(timeoutMs: number, own: AbortSignal) {
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(new DOMException('', 'TimeoutError')), timeoutMs).unref();
  return { signal: AbortSignal.any([late.signal, own]), lift: () => clearTimeout(timer) };
}

/** Returns the error that has broken the connection, if any. */
async function streamBody(
  reply: IncomingMessage,
  onPiece: (text: string) => Promise<void>,
): Promise<Error | undefined> {
  const pieces: AsyncIterator<string> = reply.setEncoding('utf8')[Symbol.asyncIterator]();
  try {
    for (;;) {
      const next = await pieces.next().catch((error: Error) => error);
      if (next instanceof Error) return next;
      if (next.done) return undefined;
      await onPiece(next.value);
    }
  } finally {
    await pieces.return?.();
  }
}

/**
 * A connection pool for one server. Never throws.
 * @param defaultTimeoutMs the timeout per request, including the body
 * @param stop cancels reads
 */
export function httpClient(
  { server, tls, agent: proxy }: Connection,
  defaultTimeoutMs: number,
  stop: AbortSignal,
) {
  const base = new URL(server);
  const address = urlToHttpOptions(base);
  const secure = base.protocol === 'https:';
  const agent = proxy ?? (secure ? new HttpsAgent(POOL) : new HttpAgent(POOL));
  const sendRequest = secure ? sendHttps : sendHttp;
  let hasConnected = false;
  let secureContext: SecureContext | undefined;
  const prefix = base.pathname.replace(/\/$/, '');

  function send(request: HttpRequest, credentials: IdentityHeaders): Promise<HttpReply> {
    const { method, path, body, contentType = 'application/json' } = request;
    const { timeoutMs = defaultTimeoutMs, maxBytes, stream } = request;
    const content = body && { 'Content-Type': contentType, 'Content-Length': Buffer.byteLength(body) };
    const untilStream = stream && streamDeadline(timeoutMs, stream.signal);
    const deadline = untilStream?.signal ?? AbortSignal.timeout(timeoutMs);
    // Shutdown cancels reads but not writes, whose outcome would then be unknown.
    const signal = method === 'GET' ? AbortSignal.any([deadline, stop]) : deadline;
    const options: RequestOptions = {
      ...address,
      ...tls,
      path: `${prefix}${path}`,
      method,
      agent,
      signal,
      headers: {
        Accept: request.accept ?? 'application/json',
        // The size of a compressed body says little about its content.
        'Accept-Encoding': maxBytes === undefined && stream === undefined ? 'gzip' : 'identity',
        'User-Agent': 'minutehand',
        ...credentials,
        ...content,
      },
    };
    return new Promise((resolve, reject) => {
      const fail = (error: Error): void =>
        resolve(failure(error, timeoutMs, proxy !== undefined, hasConnected));
      const receive = (reply: IncomingMessage): void => {
        if (stream !== undefined && reply.statusCode === 200) {
          untilStream?.lift();
          const ended: HttpReply = { state: 'reply', status: 200, headers: reply.headers, text: '' };
          streamBody(reply, stream.onPiece).then((error) => (error ? fail(error) : resolve(ended)), reject);
          return;
        }
        const chunks: Buffer[] = [];
        let bytes = 0;
        reply.on('data', (chunk: Buffer) => {
          chunks.push(chunk);
          bytes += chunk.length;
          if (maxBytes === undefined || bytes <= maxBytes) return;
          resolve(TOO_LARGE);
          reply.destroy();
        });
        reply.on('error', fail);
        reply.on('end', () => {
          // `end` is also emitted if the connection breaks during the body.
          if (!reply.complete) return fail(new Error('the response was truncated'));
          const { statusCode = 0, headers } = reply;
          try {
            resolve({ state: 'reply', status: statusCode, headers, text: textOf(chunks, headers) });
          } catch {
            fail(new Error('the response cannot be decompressed'));
          }
        });
      };
      try {
        if (secure) secureContext ??= secureContextOf(tls);
        const out = sendRequest({ ...options, ...(secure && { secureContext }) }, receive);
        out.on('error', fail);
        // A request is flushed only on an established connection.
        out.on('finish', () => {
          hasConnected ||= !signal.aborted;
        });
        if (proxy !== undefined) failOnAbort(out, signal);
        out.end(body);
      } catch (error) {
        const reason = error instanceof Error ? error.message : String(error);
        resolve({ state: 'failed', reason, cause: 'unsendable', mayHaveArrived: false });
      }
    });
  }

  return { send, close: () => agent.destroy() };
}
