import type { PushReply, PushRequest } from '#core/model/push.ts';
import type { Environment } from '#net/proxy.ts';
import { describeFailure, requestOnce, type SingleResponse } from '#net/request.ts';
import { readPartialSuccess } from './partial-success.ts';
import { redact } from './redact.ts';

/** Longer than the part that is shown, so that a secret is redacted before it can be cut in half. */
const MAX_TEXT = 4096;

function replyOf(response: SingleResponse, request: PushRequest): PushReply {
  const { status, contentType, body, retryAfter = '' } = response;
  const quote = (text: string): string =>
    text.trim() === '' ? '' : `: ${redact(text.slice(0, MAX_TEXT).trim(), request)}`;
  if (status < 200 || status >= 300) {
    // Slack answers with a bare code, such as channel_not_found.
    const isText = contentType.startsWith('text/plain') || /^[a-z_]{1,60}$/.test(body.toString());
    const reason = `the response was ${status}${isText ? quote(body.toString()) : ''}`;
    const seconds = /^\d+$/.test(retryAfter)
      ? Number(retryAfter)
      : (Date.parse(retryAfter) - Date.now()) / 1000;
    return { state: 'refused', reason, ...(seconds > 0 && { retryAfterSeconds: Math.ceil(seconds) }) };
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
