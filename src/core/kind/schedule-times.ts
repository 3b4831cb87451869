import type { Json, JsonObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatTimeField, readTime, timeOf } from '#core/object/time-field.ts';
import type { Instant } from '#core/time/instant.ts';

/**
 * Computes `lastScheduleTime` and `lastSuccessfulTime`, keeping the format of unchanged values.
 * @param settled the slot to record; undefined keeps the anchor
 */
export function scheduleTimes(
  status: Json | undefined,
  settled: Instant | undefined,
  success: Instant | undefined,
): JsonObject {
  const schedule = readTime(status, 'lastScheduleTime');
  const lastScheduleTime = formatTimeField(settled ?? timeOf(schedule), schedule);
  const lastSuccessfulTime = formatTimeField(success, readTime(status, 'lastSuccessfulTime'));
  return omitUndefined({ lastScheduleTime, lastSuccessfulTime });
}
