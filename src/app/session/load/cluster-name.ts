/** Names the cluster that a session has opened. */

import type { OpenedStore } from '#app/session/ports.ts';
import type { Session } from './session.ts';

export function clusterDescription({ description, contextName }: OpenedStore): string {
  return contextName ? `${description} (context ${contextName})` : description;
}

/** Names the cluster that a command is about to change. During a move, two clusters have the same objects. */
export function clusterName({ ref, store }: Session): string | undefined {
  return ref.kind === 'cluster' ? clusterDescription(store) : undefined;
}
