import { typeId } from '#core/model/observed.ts';
import { isObject, textMember } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject, ManagedFieldsEntry, SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { EVENT } from '#core/object/resource.ts';
import type { CapturedList } from './capture.ts';

/** Reduces a managedFields entry to the top-level status fields that it owns. */
function trimEntry({
  manager,
  operation,
  subresource,
  time,
  fieldsV1,
}: ManagedFieldsEntry): ManagedFieldsEntry {
  const status = fieldsV1?.['f:status'];
  const marks: JsonObject = isObject(status)
    ? Object.fromEntries(Object.keys(status).map((field) => [field, {}]))
    : {};
  return omitUndefined({
    manager,
    operation,
    subresource,
    time,
    fieldsV1: isObject(status) ? { 'f:status': marks } : undefined,
  });
}

export function trimManagedFields(object: KubeObject): KubeObject {
  const { managedFields, ...metadata } = object.metadata;
  if (managedFields === undefined) return object;
  return { ...object, metadata: { ...metadata, managedFields: managedFields.map(trimEntry) } };
}

/** The suffix that `eventName` appends to the owner's name. */
const SUFFIX = /\.[0-9a-f]{16}$/;

/** Matches events about the owners, and events whose names could collide with theirs. */
function eventFilter(owners: readonly KubeObject[]): (source: SourcedObject) => boolean {
  const uids = new Set(owners.map(({ metadata }) => metadata.uid));
  const names = new Set(owners.map(({ metadata }) => metadata.name));
  const longNames = [...names].filter((name) => name.length > 200);
  return ({ object }) => {
    const regarding = isObject(object.regarding) ? object.regarding : undefined;
    const uid = textMember(regarding, 'uid');
    const { name } = object.metadata;
    const stem = name.replace(SUFFIX, '');
    return (
      (uid !== undefined && uids.has(uid)) ||
      names.has(stem) ||
      longNames.some((long) => stem !== name && long.startsWith(stem))
    );
  };
}

/**
 * Drops events about objects for which a tick emits none.
 * @param owners the `typeId`s of objects that get events
 */
export function dropUnrelatedEvents(
  lists: readonly CapturedList[],
  owners: ReadonlySet<string>,
): readonly CapturedList[] {
  const eventOwners = lists.flatMap((list) =>
    owners.has(typeId(list)) && list.listing.state === 'read'
      ? list.listing.objects.map(({ object }) => object)
      : [],
  );
  const isWanted = eventFilter(eventOwners);
  return lists.map((list) => {
    const { listing } = list;
    if (typeId(list) !== typeId(EVENT) || listing.state !== 'read') return list;
    return { ...list, listing: { ...listing, objects: listing.objects.filter(isWanted) } };
  });
}

/** Whether the object is a core Secret. Captures never include one. */
export function isSecret(object: KubeObject): boolean {
  const { group, kind } = keyOf(object);
  return group === '' && kind === 'Secret';
}
