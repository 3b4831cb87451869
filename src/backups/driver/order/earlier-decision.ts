import type { DriverInput } from '#core/kind/driver.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';

/** In a follow-up, returns what the tick's first decision found or did for the object. */
export function earlierDecision(
  object: KubeObject,
  { settings }: DriverInput,
): { readonly state: string; readonly reason?: string } | undefined {
  return settings.earlierOrders?.get(keyId(keyOf(object)));
}
