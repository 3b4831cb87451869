import type { Lag } from '#core/model/lag.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatIfSet, formatInstant } from '#core/time/instant.ts';
import type { LogLineDocument } from './log-line-schema.ts';

type LagDocument = NonNullable<Extract<LogLineDocument, { type: 'tick' }>['lag']>;

export function toLagDocument({ lastCompleted, missedMinutes, missed, secondsBack }: Lag): LagDocument {
  return omitUndefined({
    lastCompleted: formatIfSet(lastCompleted),
    missedMinutes,
    missed: missed && { first: formatInstant(missed.first), last: formatInstant(missed.last) },
    secondsBack,
  });
}
