import type { Session } from './session.ts';

/** Names the cluster that a command is about to change. During a move, two clusters have the same objects. */
export function clusterName({ ref, store }: Session): string | undefined {
  if (ref.kind !== 'cluster') return undefined;
  return store.contextName ? `${store.description} (context ${store.contextName})` : store.description;
}
