/** Recognizes an admission webhook that is down in one namespace. In several, it is a problem of the cluster. */

import type { AppliedChange } from '#core/change/applied.ts';

interface Owner {
  readonly applied: readonly AppliedChange[];
}

/** The API server reports this as an internal error, so only its message tells. */
function namesWebhook({ message = '' }: AppliedChange): boolean {
  return message.includes('failed calling webhook');
}

/** The writes that failed or got no time. Events are best effort. */
function lostWrites({ applied }: Owner): readonly AppliedChange[] {
  const writes = applied.filter(({ change }) => change.verb !== 'event');
  return writes.filter(({ state, cause }) => state === 'failed' || cause === 'slowNamespace');
}

/** Returns the owners whose writes only that webhook has stopped. */
export function stoppedByWebhook<T extends Owner>(owners: readonly T[]): readonly T[] {
  const calls = owners.flatMap(({ applied }) => applied).filter(namesWebhook);
  const namespaces = new Set(calls.map(({ change }) => change.key.namespace));
  if (namespaces.size !== 1) return [];
  const isExplained = (write: AppliedChange): boolean =>
    namespaces.has(write.change.key.namespace) &&
    (namesWebhook(write) || write.cause === 'abandoned' || write.cause === 'slowNamespace');
  return owners.filter((owner) => {
    const lost = lostWrites(owner);
    return lost.length > 0 && lost.every(isExplained);
  });
}
