import { withoutKnownSecrets } from '#core/mask/known-secrets.ts';
import type { PushReply, PushRequest } from '#core/model/push.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { memberAt, textAt } from '#core/object/value-at.ts';
import type { Environment } from './proxy.ts';
import { describeFailure, requestOnce, type SingleResponse } from './request.ts';

/** Reads the varint and length-delimited fields of a protobuf message, up to the first field of another type. */
function readFields(bytes: Buffer): ReadonlyMap<number, number | Buffer> {
  const fields = new Map<number, number | Buffer>();
  let at = 0;
  const varint = (): number => {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = bytes[at++] ?? 0;
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
  };
  while (at < bytes.length) {
    const [tag, value] = [varint(), varint()];
    if (tag % 8 === 0) fields.set(tag >> 3, value);
    else if (tag % 8 === 2) {
      fields.set(tag >> 3, bytes.subarray(at, at + value));
      at += value;
    } else break;
  }
  return fields;
}

/** Reads `partial_success` of an OTLP ExportMetricsServiceResponse. Any other response counts as a full success. */
function readPartialSuccess({ contentType, body }: SingleResponse): { rejected: number; message: string } {
  if (contentType.includes('protobuf')) {
    const partial = readFields(body).get(1);
    const fields = typeof partial === 'object' ? readFields(partial) : undefined;
    return { rejected: Number(fields?.get(1)) || 0, message: String(fields?.get(2) ?? '') };
  }
  const partial = memberAt(parseJson(body.toString()), 'partialSuccess');
  const rejected = Number(memberAt(partial, 'rejectedDataPoints')) || 0;
  return { rejected, message: textAt(partial, 'errorMessage') ?? '' };
}

/** Longer than the part that is shown, so that a secret is redacted before it can be cut in half. */
const MAX_TEXT = 4096;
const REJECTED_CONTENT = [400, 413, 422];

/** The text of an error response, in which services name the problem in many ways. A web page or binary data has none. */
function errorText({ contentType, body }: SingleResponse): string {
  const text = body.toString();
  // Parsing undoes the escapes that would hide an echoed secret from the redaction.
  const json = parseJson(text);
  if (json !== undefined) return JSON.stringify(json).replace(/^\{\}$/, '');
  return /^\s*<|\ufffd/.test(text) || contentType.includes('protobuf') ? '' : text;
}

/** Discord and Telegram also give the delay in the body. */
function retrySeconds({ retryAfter, body }: SingleResponse): number {
  if (retryAfter)
    return /^\d+$/.test(retryAfter) ? Number(retryAfter) : (Date.parse(retryAfter) - Date.now()) / 1000;
  const json = parseJson(body.toString());
  return Number(memberAt(memberAt(json, 'parameters') ?? json, 'retry_after'));
}

function replyOf(response: SingleResponse, request: PushRequest): PushReply {
  const { status } = response;
  const quote = (text: string): string =>
    text.trim() === '' ? '' : `: ${redact(text.slice(0, MAX_TEXT).trim(), request)}`;
  if (status < 200 || status >= 300) {
    const reason = `the response was ${status}${quote(errorText(response))}`;
    const seconds = retrySeconds(response);
    return {
      state: 'refused',
      reason,
      ...(REJECTED_CONTENT.includes(status) && { isRejected: true }),
      ...(seconds > 0 && { retryAfterSeconds: Math.ceil(seconds) }),
    };
  }
  const { rejected, message } = readPartialSuccess(response);
  if (rejected === 0 && message === '') return { state: 'taken' };
  const summary =
    rejected === 0 ? 'the receiver warns' : `the receiver rejected ${rejected} of the data points`;
  return { state: 'partial', reason: summary + quote(message) };
}

/** Sends one telemetry request and waits for the response until its timeout. Never throws. */
export async function sendPush(
  request: PushRequest,
  stop: AbortSignal,
  env: Environment = {},
): Promise<PushReply> {
  const limit = AbortSignal.timeout(request.timeoutMs);
  try {
    return replyOf(await requestOnce(request, env, AbortSignal.any([limit, stop])), request);
  } catch (error) {
    if (limit.aborted) return { state: 'late', reason: `no response within ${request.timeoutMs / 1000} s` };
    if (stop.aborted) return { state: 'late', reason: 'cancelled before a response arrived' };
    return { state: 'refused', reason: describeFailure(error) };
  }
}

/** Headers that are never secret. */
const OPEN_HEADERS = new Set(['content-type', 'title', 'priority', 'tags']);
/** A plain path segment such as `metrics` is not a secret. */
const PLAIN_WORD = /^[a-z]{1,12}$/;
const SCHEME = /^(?:basic|bearer|digest|token|apikey)$/i;

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function userTexts({ username, password }: URL): readonly string[] {
  const [name, word] = [decoded(username), decoded(password)];
  const pair = `${name}:${word}`;
  if (pair === ':') return [];
  return [pair, Buffer.from(pair).toString('base64'), name, word, username, password];
}

function urlTexts(url: URL): readonly string[] {
  const { pathname, search, searchParams } = url;
  const path = pathname === '/' ? '' : pathname;
  const segments = path.split('/').filter((segment) => !PLAIN_WORD.test(segment));
  // A Telegram token is `ID:SECRET`, and follows `bot` in the path.
  const parts = segments.flatMap((segment) => segment.split(':').slice(1));
  return [...userTexts(url), path, ...segments, ...parts, search.slice(1), ...searchParams.values()];
}

function headerTexts(headers: PushRequest['headers']): readonly string[] {
  return Object.entries(headers)
    .filter(([name]) => !OPEN_HEADERS.has(name.toLowerCase()))
    .flatMap(([, value]) => [value, ...value.split(/\s+/).filter((word) => !SCHEME.test(word))]);
}

/** Returns the encodings in which a receiver may echo a value. */
function spellings(text: string): readonly string[] {
  const plain = decoded(text);
  return [text, plain, encodeURIComponent(plain.toWellFormed()), JSON.stringify(plain).slice(1, -1)];
}

/** Redacts request data that a response echoes: header values and the URL's credentials, path and query. */
function redact(answer: string, { headers, url }: PushRequest): string {
  const texts = [...headerTexts(headers), ...urlTexts(new URL(url))].flatMap(spellings);
  return withoutKnownSecrets(answer, texts);
}
