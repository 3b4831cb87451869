import type { LabelledReference, LiveObject, LiveReference } from '#core/kind/driver.ts';
import type { SourcedObject } from '#core/object/object.ts';
import type { Listing } from '#store/port.ts';
import { getObject } from './find-object.ts';
import { unusableAt } from './incomplete.ts';
import { listKind } from './list-kind.ts';
import type { Session } from './session.ts';

/** Finds an object of any kind. It counts as missing only if all manifests were readable. */
export async function findLive(session: Session, reference: LiveReference): Promise<LiveObject> {
  const read = await getObject(session, reference);
  if (read.state === 'failed') return { state: 'failed', reason: read.message };
  // Directory names are lower case, but kinds are case-sensitive.
  if (read.state === 'found' && read.object.kind === reference.kind) return read;
  const invalidReason = unusableAt(session, reference);
  if (invalidReason !== undefined) return { state: 'failed', reason: invalidReason };
  return session.complete
    ? { state: 'missing' }
    : { state: 'failed', reason: 'some manifests could not be read, and it may be among them' };
}

function hasLabels({ object }: SourcedObject, labels: LabelledReference['labels']): boolean {
  return Object.entries(labels).every(([name, value]) => object.metadata.labels?.[name] === value);
}

export async function listLabelled(
  session: Session,
  { type, namespace, labels }: LabelledReference,
): Promise<Listing> {
  const listing = await listKind(session, type);
  if (listing.state !== 'read') return listing;
  const isWanted = (source: SourcedObject): boolean =>
    (namespace === '' || source.object.metadata.namespace === namespace) && hasLabels(source, labels);
  return { ...listing, objects: listing.objects.filter(isWanted) };
}
