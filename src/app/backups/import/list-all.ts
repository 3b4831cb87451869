/** Reads the complete lists that the commands about stored Backups need. */

import { objectsIn } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { MinutehandError } from '#app/session/result.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';

/** Throws unless the list is complete. */
export async function listAll(
  { store }: Session,
  type: ResourceType,
  namespace?: string,
): Promise<readonly KubeObject[]> {
  const listing = await store.list(type, namespace === undefined ? {} : { namespaces: [namespace] });
  const fail = (reason: string) =>
    new MinutehandError('Unavailable', `${type.plural} could not be read: ${reason}`);
  if (listing.state === 'absent') throw fail('the CRD is not installed');
  const [reason] = listing.state === 'read' ? (listing.incomplete?.values() ?? []) : [listing.reason];
  if (reason !== undefined) throw fail(reason);
  return objectsIn(listing);
}
