import { toObjectDocument } from '#core/change/change-document.ts';
import { keyOf } from '#core/object/key.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import type { PlannedOrder } from '#core/reconcile/orders.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';

export function toOrderDocument({ driver, work }: PlannedOrder, now: Instant) {
  const { type, source, state, outcome, reason, detail, facts } = work;
  return omitUndefined({
    formatVersion: 1,
    ...toObjectDocument(apiVersionOf(type), keyOf(source.object)),
    now: formatInstant(now),
    driver: driver.id,
    state,
    /** Set if the order is finished. */
    outcome,
    reason,
    detail,
    facts,
  });
}
