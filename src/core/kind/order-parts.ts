import {
  type OrderApply,
  type OrderCreate,
  type OrderDelete,
  type OrderDeleteReason,
  preconditionOf,
} from '#core/model/change.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject, SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { OrderFact, OrderPlan, OrderState } from './driver.ts';

export type PlanDetails = {
  readonly [Key in Exclude<keyof OrderPlan, 'type' | 'source' | 'state'>]?: OrderPlan[Key] | undefined;
};

/** Builds a plan that has no steps, events, findings or facts, except those in `details`. */
export function planOf(
  type: ResourceType,
  source: SourcedObject,
  state: OrderState,
  details: PlanDetails,
): OrderPlan {
  return { type, source, state, steps: [], events: [], findings: [], facts: [], ...omitUndefined(details) };
}

/** Returns no fact if the text is missing or empty. */
export function fact(label: string, text: string | undefined): readonly OrderFact[] {
  return text ? [{ label, text }] : [];
}

export function orderCreate(
  type: ResourceType,
  object: KubeObject,
  reason: OrderCreate['reason'],
): OrderCreate {
  return { verb: 'create', type, key: keyOf(object), reason, object };
}

export function orderDelete(type: ResourceType, object: KubeObject, reason: OrderDeleteReason): OrderDelete {
  return { verb: 'delete', type, key: keyOf(object), reason, precondition: preconditionOf(object) };
}

export function orderApply(
  type: ResourceType,
  object: KubeObject,
  fields: JsonObject,
  before: JsonObject,
): OrderApply {
  const precondition = preconditionOf(object);
  return { verb: 'apply', type, key: keyOf(object), reason: 'StatusChanged', precondition, fields, before };
}
