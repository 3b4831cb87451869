/** Keeps `diff` from reporting another spelling of a value as a change. */

import { parseDuration, parseJitter } from '#core/time/duration.ts';
import { parseInstant } from '#core/time/instant.ts';
import { compareQuantity, parseQuantity } from '#kubernetes/api/quantity.ts';
import type { ValueEquivalence } from '#review/diff/compare/fields/declared-fields.ts';

const DURATION_FIELD = /(jitter|timeout|interval|duration|deadline|ttl|period)$/i;
const TIME_FIELD = /(time|timestamp)$/i;
/** Every value under these keys is a quantity. */
const AMOUNTS = ['requests', 'limits', 'capacity', 'sizeLimit'];

function both<T>(before: unknown, after: unknown, read: (text: string) => T | undefined): [T, T] | undefined {
  if (typeof before !== 'string' || typeof after !== 'string') return undefined;
  const [one, other] = [read(before), read(after)];
  return one === undefined || other === undefined ? undefined : [one, other];
}

/** Whether two spellings mean the same quantity, duration or time. */
export const sameMeaning: ValueEquivalence = (keys, before, after) => {
  const field = keys.at(-1) ?? '';
  if (keys.some((key) => AMOUNTS.includes(key))) {
    const [one, other] = [parseQuantity(before), parseQuantity(after)];
    return one !== undefined && other !== undefined && compareQuantity(one, other) === 0;
  }
  if (DURATION_FIELD.test(field)) {
    const pair = both(before, after, field === 'jitter' ? parseJitter : parseDuration);
    return pair !== undefined && pair[0] === pair[1];
  }
  if (!TIME_FIELD.test(field)) return false;
  const pair = both(before, after, parseInstant);
  return pair !== undefined && pair[0] === pair[1];
};
