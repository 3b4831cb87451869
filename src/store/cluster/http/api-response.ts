import { isObject } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { itemsAt, textAt } from '#core/object/value-at.ts';
import type { FailureCause, HttpReply } from './http.ts';

/** The parsed result of a request. */
export type ApiResponse =
  | { readonly state: 'ok'; readonly body: JsonObject }
  /** An error response. `reason` and `causes` come from its `Status`. */
  | {
      readonly state: 'refused';
      readonly status: number;
      readonly reason: string;
      readonly message: string;
      readonly causes: readonly Readonly<Record<'reason' | 'field' | 'message', string>>[];
    }
  /** No usable response. */
  | {
      readonly state: 'failed';
      readonly message: string;
      /** Set if there was no response at all. */
      readonly cause?: FailureCause;
    };

function parseStatus(status: number, body: JsonObject): ApiResponse {
  const text = (object: JsonObject, field: string): string => textAt(object, field) ?? '';
  const causes = itemsAt(body, 'details', 'causes')
    .filter(isObject)
    .map((one) => ({
      reason: text(one, 'reason'),
      field: text(one, 'field'),
      message: text(one, 'message'),
    }));
  const message = text(body, 'message') || `the server answered ${status}`;
  return { state: 'refused', status, reason: text(body, 'reason'), message, causes };
}

/** Throttling and server errors may pass. */
export const isTransientStatus = (status: number): boolean => status === 429 || status >= 500;

/** A longer body is a page, not a message. */
const MAX_PLAIN_TEXT = 400;
const NOT_FOUND = '404 page not found';

function plainMessage(text: string): string {
  return text.length < MAX_PLAIN_TEXT && !text.includes('<') ? text.trim() : '';
}

/** Parses a reply. A non-JSON reply counts as a failure, unless its status code is a definite rejection. */
export function parseApiResponse(reply: HttpReply): ApiResponse {
  if (reply.state === 'failed') return { state: 'failed', message: reply.reason, cause: reply.cause };
  const { status, headers, text } = reply;
  const body = parseJson(text);
  const ok = status >= 200 && status < 300;
  if (ok && isObject(body)) return { state: 'ok', body };
  if (isObject(body) && body['kind'] === 'Status') return parseStatus(status, body);
  // An older API server answers an unserved path with Go's plain-text 404, not an HTML page. 1.38 sends a Status.
  if (status === 404 && text.trim() === NOT_FOUND) {
    return { state: 'refused', status, reason: '', message: NOT_FOUND, causes: [] };
  }
  const words = plainMessage(text);
  // Some servers send 401 and 403 as plain text.
  if (status === 401 || status === 403) {
    const message = words || `the server answered ${status}`;
    return { state: 'refused', status, reason: '', message, causes: [] };
  }
  // The API server's flow control answers in plain text, and so do many proxies.
  if (isTransientStatus(status) && words !== '')
    return { state: 'failed', message: `the server answered ${status}: ${words}` };
  // Typically from a proxy or load balancer.
  const type = headers['content-type']?.split(';')[0] ?? 'an unknown content type';
  const message = `the server answered ${status} with ${type} instead of JSON; is this the address of an API server?`;
  return { state: 'failed', message };
}
