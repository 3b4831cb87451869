import { toObjectDocument } from '#core/change/change-document.ts';
import type { OrderFact, OrderState } from '#core/kind/driver.ts';
import { keyOf } from '#core/object/key.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import type { PlannedOrder } from '#core/reconcile/orders.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { ObjectDocument } from '#schemas/schema-parts.ts';

export interface OrderDocument extends ObjectDocument {
  readonly formatVersion: 1;
  readonly now: string;
  readonly driver: string;
  readonly state: OrderState;
  /** Set if the order is finished. */
  readonly outcome?: 'succeeded' | 'failed';
  readonly reason?: string;
  readonly detail?: string;
  readonly facts: readonly OrderFact[];
}

export function toOrderDocument({ driver, work }: PlannedOrder, now: Instant): OrderDocument {
  const { type, source, state, outcome, reason, detail, facts } = work;
  return {
    formatVersion: 1,
    ...toObjectDocument(apiVersionOf(type), keyOf(source.object)),
    now: formatInstant(now),
    driver: driver.id,
    state,
    ...(outcome === undefined ? {} : { outcome }),
    ...(reason === undefined ? {} : { reason }),
    ...(detail === undefined ? {} : { detail }),
    facts,
  };
}
