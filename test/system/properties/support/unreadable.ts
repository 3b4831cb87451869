import type { Listing, Store } from '#store/port.ts';

/** Wraps a store so that listing one kind fails. */
export function unreadable(store: Store, kind: string): Store {
  const broken: Listing = { state: 'unreadable', reason: 'the list broke off' };
  return {
    ...store,
    list: (type, narrowing) => (type.kind === kind ? Promise.resolve(broken) : store.list(type, narrowing)),
  };
}
