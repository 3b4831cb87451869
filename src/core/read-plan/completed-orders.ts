import type { Driver } from '#core/kind/driver.ts';
import { typeId } from '#core/model/observed.ts';
import { sameValue } from '#core/object/canonical.ts';
import { type FieldValue, hasFieldValue } from '#core/object/field-value.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { PlannedOrder } from '#core/reconcile/orders.ts';
import { isAmong, type KindsAndDrivers } from './reading.ts';

function completedFieldOf({ spent }: Pick<Driver, 'spent'>, type: ResourceType): FieldValue | undefined {
  return spent.find((one) => typeId(one.type) === typeId(type))?.field;
}

/** Whether the type is used as a referent, which needs the complete list. */
function isLookedUp(type: ResourceType, { kinds, drivers }: KindsAndDrivers): boolean {
  const types = [
    ...kinds.flatMap(({ resource, referents, retention }) => [
      resource,
      ...referents.map((referent) => referent.resource),
      ...(retention === undefined ? [] : [retention.resource]),
    ]),
    ...drivers.flatMap(({ types }) => types),
  ];
  return isAmong(types, type);
}

/** Returns the filter that excludes completed orders from the first read, unless the complete list is needed. */
export function completedFilter(type: ResourceType, readers: KindsAndDrivers): FieldValue | undefined {
  const asking = readers.drivers.filter(({ orders }) => isAmong(orders, type));
  const [field, ...others] = asking.map((driver) => completedFieldOf(driver, type));
  if (field === undefined || others.some((other) => !sameValue(other, field))) return undefined;
  return isLookedUp(type, readers) ? undefined : field;
}

/** Whether the order is completed, so that a list may have excluded it. */
export function isCompletedOrder({ driver, work }: PlannedOrder): boolean {
  const field = completedFieldOf(driver, work.type);
  return field !== undefined && hasFieldValue(work.source.object, field);
}
