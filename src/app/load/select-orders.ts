import { type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import type { KindsAndDrivers } from '#core/read-plan/reading.ts';
import { isSelected, type Selection } from './select.ts';

/**
 * Returns the test for whether an order is selected. Runs do not carry the labels of their schedule, so an order is
 * selected with its schedule. Its own labels count only for keys that the schedule does not set.
 * @param observed all objects, including schedules that are not selected
 */
export function orderFilter(
  observed: Observed,
  { kinds, drivers }: KindsAndDrivers,
  selection: Selection,
): (order: KubeObject) => boolean {
  const { namespaces, selector } = selection;
  if (selector === undefined) return (order) => isSelected(order, selection);
  const referents = referentsOf(observed);
  const listed = kinds.flatMap(({ resource }) => objectsOf(observed, resource));
  const byUid = new Map(listed.map(({ object }) => [object.metadata.uid, object]));
  function schedulesOf(order: KubeObject): readonly KubeObject[] | undefined {
    const uid = controllerOf(order)?.uid ?? order.metadata.annotations?.[OWNER_UID_ANNOTATION];
    const owner = uid === undefined ? undefined : byUid.get(uid);
    if (owner !== undefined) return [owner];
    const type = typeId(keyOf(order));
    return drivers.find(({ orders }) => orders.map(typeId).includes(type))?.schedulesOf?.(order, referents);
  }
  return (order) => {
    if (!isSelected(order, { namespaces })) return false;
    const own = order.metadata.labels ?? {};
    const schedules = schedulesOf(order);
    if (schedules === undefined) return selector(own);
    // An unlabelled order whose schedule is gone would be stranded, so every selector takes it.
    if (schedules.length === 0) return Object.keys(own).length === 0 || selector(own);
    return schedules.some(
      ({ metadata: { labels = {} } }) => selector(labels) || selector({ ...own, ...labels }),
    );
  };
}
