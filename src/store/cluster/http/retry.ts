import type { ApiResponse } from './api-response.ts';
import type { HttpReply } from './http.ts';

/** Shared by all requests of a tick. */
export interface RetryBudget {
  /** The remaining time. */
  leftMs: number;
  /** The end of the last charged interval, so that concurrent waits are charged once. */
  spentUntil: number;
}

/** Charges an interval, given in Unix milliseconds. Returns whether the budget covered it. */
export function chargeRetryBudget(budget: RetryBudget, from: number, until: number): boolean {
  budget.leftMs -= Math.max(0, until - Math.max(from, budget.spentUntil));
  budget.spentUntil = Math.max(budget.spentUntil, until);
  return budget.leftMs >= 0;
}

/** The limit per request, so that one persistent error cannot use up the budget. */
export const MAX_ATTEMPTS = 6;

const FIRST_PAUSE_MS = 100;
const LONGEST_PAUSE_MS = 3_000;

/** `Retry-After`: seconds, or a date. */
function retryAfterMs(value: string | undefined, now: number): number | undefined {
  if (value === undefined) return undefined;
  if (/^\d+$/.test(value.trim())) return Number(value) * 1000;
  const date = Date.parse(value);
  return Number.isNaN(date) ? undefined : Math.max(0, date - now);
}

/** The server reports a field that an older CRD lacks as an internal error. Retrying does not help. */
function isLasting(answer: ApiResponse): boolean {
  return answer.state === 'refused' && answer.message.includes('field not declared in schema');
}

/** Throttling, server errors and transient network failures are retried. */
export function isRetryable(reply: HttpReply, answer: ApiResponse): boolean {
  if (reply.state === 'failed') return reply.cause === 'network' || reply.cause === 'slow';
  if (answer.state === 'ok' || isLasting(answer)) return false;
  return answer.state === 'failed' || reply.status === 429 || reply.status >= 500;
}

/** How long to wait before the next try, in milliseconds; `attempt` counts from 0. */
export function retryDelayMs(reply: HttpReply, attempt: number, now: number): number {
  const own = Math.min(FIRST_PAUSE_MS * 2 ** attempt, LONGEST_PAUSE_MS);
  const header = reply.state === 'reply' ? reply.headers['retry-after'] : undefined;
  return retryAfterMs(header, now) ?? own;
}
