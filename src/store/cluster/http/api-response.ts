import { isObject } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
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
      readonly causes: readonly StatusCause[];
    }
  /** No usable response. */
  | {
      readonly state: 'failed';
      readonly message: string;
      /** Set if there was no response at all. */
      readonly cause?: FailureCause;
    };

export interface StatusCause {
  readonly reason: string;
  readonly field: string;
  readonly message: string;
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function causesOf(details: unknown): readonly StatusCause[] {
  const causes = isObject(details) && Array.isArray(details['causes']) ? details['causes'] : [];
  return causes.filter(isObject).map((cause) => ({
    reason: textOf(cause['reason']),
    field: textOf(cause['field']),
    message: textOf(cause['message']),
  }));
}

/** Describes a non-JSON response, typically from a proxy or load balancer. */
function nonJsonMessage(status: number, contentType: string | undefined): string {
  const type = contentType?.split(';')[0] ?? 'an unknown content type';
  return `the server answered ${status} with ${type} instead of JSON; is this the address of an API server?`;
}

const NOT_FOUND = '404 page not found';

/** Parses a reply. A non-JSON reply counts as a failure, unless its status code is a definite rejection. */
export function parseApiResponse(reply: HttpReply): ApiResponse {
  if (reply.state === 'failed') return { state: 'failed', message: reply.reason, cause: reply.cause };
  const { status, headers, text } = reply;
  const body = parseJson(text);
  const ok = status >= 200 && status < 300;
  if (ok && isObject(body)) return { state: 'ok', body };
  if (isObject(body) && body['kind'] === 'Status') {
    const message = textOf(body['message']) || `the server answered ${status}`;
    return {
      state: 'refused',
      status,
      reason: textOf(body['reason']),
      message,
      causes: causesOf(body['details']),
    };
  }
  // An API server answers an unserved path with Go's plain-text 404, not an HTML page.
  if (status === 404 && text.trim() === NOT_FOUND) {
    return { state: 'refused', status, reason: '', message: NOT_FOUND, causes: [] };
  }
  // Some servers send 401 and 403 as plain text.
  if (status === 401 || status === 403) {
    const message = text.length < 200 && !text.includes('<') ? text.trim() : `the server answered ${status}`;
    return { state: 'refused', status, reason: '', message, causes: [] };
  }
  return { state: 'failed', message: nonJsonMessage(status, headers['content-type']) };
}
