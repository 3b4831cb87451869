/** Remembers the orders that a tick creates, for its follow-up decision. */

import type { Driver } from '#core/kind/driver.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { isOrderOf } from '#core/reconcile/follow-up.ts';
import type { Store, WriteResult } from '#store/port.ts';

/**
 * Tracks the orders of these drivers that a tick creates.
 * @param isDryRun the server does not store the orders, so later writes to them are not sent
 * @returns the store to apply the tick to, and the latest version of each created order
 */
export function trackCreatedOrders(
  store: Store,
  drivers: readonly Driver[],
  isDryRun: boolean,
): { store: Store; orders: () => readonly KubeObject[] } {
  const created = new Map<string, KubeObject>();
  function note(result: WriteResult): WriteResult {
    if (result.ok) created.set(keyId(keyOf(result.object)), result.object);
    return result;
  }
  async function update(key: ObjectKey, write: () => Promise<WriteResult>): Promise<WriteResult> {
    const object = created.get(keyId(key));
    if (object === undefined) return write();
    return isDryRun ? { ok: true, object } : note(await write());
  }
  return {
    store: {
      ...store,
      create: async (type, object) => {
        const result = await store.create(type, object);
        return isOrderOf(drivers, type) ? note(result) : result;
      },
      applyStatus: (type, key, ...rest) => update(key, () => store.applyStatus(type, key, ...rest)),
      annotate: (type, key, ...rest) => update(key, () => store.annotate(type, key, ...rest)),
    },
    orders: () => [...created.values()],
  };
}
