import { TOO_LARGE } from '#core/model/observed.ts';
import { hasFieldValue } from '#core/object/field-value.ts';
import type { Store } from '#store/port.ts';

/** A store in which every list exceeds the size limit, and which omits everything that it may. */
export function largeStore<S extends Store>(inner: S): S {
  const list: Store['list'] = async (type, narrowing = {}) => {
    const { atMost, reduce, without } = narrowing;
    const listing = await inner.list(type, narrowing);
    if (listing.state !== 'read') return listing;
    if (atMost !== undefined) return TOO_LARGE;
    if (reduce === undefined) return listing;
    const selected = listing.objects
      .map(({ object }) => object)
      .filter((one) => !(without && hasFieldValue(one, without)));
    return { ...listing, objects: reduce(selected).map((object) => ({ object })) };
  };
  return { ...inner, list };
}
