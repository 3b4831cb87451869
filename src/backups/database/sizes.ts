import type { Json } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { parseQuantity } from '#kubernetes/api/quantity.ts';

/** The sizes of a server's volumes, in bytes. */
export interface Capacity {
  readonly data: number | undefined;
  /** Set if the write-ahead log has its own volume. */
  readonly log?: number | undefined;
}

export function bytesAt(root: Json | undefined, ...path: string[]): number | undefined {
  const size = parseQuantity(valueAt(root, path));
  return size?.sign === 1 ? Math.floor(Number(`${size.digits}e${size.exponent}`)) : undefined;
}

/** The size that the spec of a PersistentVolumeClaim requests. */
export const requestOf = (spec: Json | undefined): number | undefined =>
  bytesAt(spec, 'resources', 'requests', 'storage');
