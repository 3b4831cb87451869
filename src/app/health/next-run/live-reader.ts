/** Collects the lookups of one pass over the schedules, and reads each of them once before the next pass. */

import { searchId } from '#app/tick/read-for-drivers.ts';
import { SERVICE } from '#backups/database/address.ts';
import type { LabelledReference, Live, LiveObject, LiveReference } from '#core/kind/driver.ts';
import { typeId } from '#core/model/observed.ts';
import { builtInResource } from '#core/object/built-in-resources.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { type ResourceType, resourceType } from '#core/object/resource.ts';
import { asObject } from '#core/object/value-at.ts';
import { NO_LIVE_READS } from '#core/reconcile/orders.ts';
import { PERSISTENT_VOLUME_CLAIM } from '#kubernetes/api/resources.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Store } from '#store/port.ts';
import { type SharedLists, sharedLists } from './shared-lists.ts';

/**
 * Objects are read by name. The roles allow no more, and even a list of Secrets' metadata has the values that
 * `kubectl apply` copies into an annotation.
 */
const AT_ONCE = { first: 8, later: 128 };

function clusterScoped(group: string, version: string, kind: string, plural: string): ResourceType {
  return resourceType(group, version, kind, plural, { namespaced: false });
}

const NAMESPACE = clusterScoped('', 'v1', 'Namespace', 'namespaces');
/** `Store.find` stays within a namespace, so these are read by their type. */
const CLUSTER_SCOPED = [
  NAMESPACE,
  clusterScoped('scheduling.k8s.io', 'v1', 'PriorityClass', 'priorityclasses'),
  clusterScoped('node.k8s.io', 'v1', 'RuntimeClass', 'runtimeclasses'),
  clusterScoped('storage.k8s.io', 'v1', 'StorageClass', 'storageclasses'),
  clusterScoped('snapshot.storage.k8s.io', 'v1', 'VolumeSnapshotClass', 'volumesnapshotclasses'),
  clusterScoped('argoproj.io', 'v1alpha1', 'ClusterWorkflowTemplate', 'clusterworkflowtemplates'),
];
/** The roles allow only lists of these, and one list serves all schedules of a namespace. */
const LISTED = [PERSISTENT_VOLUME_CLAIM, SERVICE];
/** An account may never be allowed to read these, so a later check would see no more. */
const OPTIONAL_KINDS = ['ConfigMap', NAMESPACE.kind];

export interface LiveReader {
  /** Answers from what has been read, and notes the rest. */
  readonly live: Live;
  /** The number of lookups that `read` has yet to make. */
  readonly pending: () => number;
  readonly read: () => Promise<void>;
  /** The kinds of the needed objects that could not be read. */
  readonly unreadKinds: ReadonlySet<string>;
  /** How often `live` has answered with a read that had failed. */
  readonly failedAnswers: () => number;
  /** Whether the limit has left lookups unread. */
  readonly isExhausted: () => boolean;
}

/** Drops the values of a ConfigMap, and all of a Secret that a server sends beyond its metadata. */
function withoutValues(object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata } = object;
  if (apiVersion !== 'v1') return object;
  if (kind === 'Secret') return { apiVersion, kind, metadata };
  if (kind !== 'ConfigMap') return object;
  const keys = [object['data'], object['binaryData']].flatMap((one) => Object.keys(asObject(one as Json)));
  return { apiVersion, kind, metadata, data: Object.fromEntries(keys.map((key) => [key, ''])) };
}

/** The list that answers the lookup, if its type is read that way. */
function listFor(reference: LiveReference): LabelledReference | undefined {
  if (reference.kind === NAMESPACE.kind) return { type: NAMESPACE, namespace: reference.name, labels: {} };
  const type = LISTED.find((one) => typeId(one) === typeId(reference));
  return type && { type, namespace: reference.namespace, labels: {} };
}

interface PendingRead {
  readonly list: LabelledReference | undefined;
  readonly read: () => Promise<unknown>;
}

async function readObject(
  store: Store,
  { list, shared }: SharedLists,
  reference: LiveReference,
): Promise<LiveObject> {
  const { group, kind, name } = reference;
  const isWanted = (type: ResourceType): boolean => typeId(type) === typeId(reference);
  const listed = listFor(reference);
  const all = listed && (await (listed.type === NAMESPACE ? shared : list)(listed));
  if (all?.state === 'read') {
    const object = all.objects.find(({ metadata }) => metadata.name === name);
    return object ? { state: 'found', object } : { state: 'missing' };
  }
  const type = CLUSTER_SCOPED.find(isWanted);
  const found = await (type ? store.get(type, { ...reference, namespace: '' }) : store.find(reference));
  if (found.state === 'found') return { state: 'found', object: withoutValues(found.object) };
  // Every cluster has the built-in kinds, even if a proxy hides their discovery.
  const isHidden = found.state === 'unserved' && builtInResource(group, kind);
  return found.state === 'failed' || isHidden ? NO_LIVE_READS.object(reference) : found;
}

/** @param limit the number of lookups after which the rest count as unreadable */
export function liveReader(store: Store, limit = Number.POSITIVE_INFINITY): LiveReader {
  const wanted: (readonly [id: string, pending: PendingRead])[] = [];
  const unreadKinds = new Set<string>();
  const failedIds = new Set<string>();
  let left = limit;
  let failedAnswers = 0;
  function deferred<Reference, Value>(
    idOf: (one: Reference) => string,
    listOf: (one: Reference) => LabelledReference | undefined,
    unread: (one: Reference) => Value,
    read: (one: Reference) => Promise<Value>,
  ): (one: Reference) => Value {
    const known = new Map<string, Value>();
    return (reference) => {
      const id = idOf(reference);
      const value = known.get(id);
      if (failedIds.has(id)) failedAnswers += 1;
      if (value !== undefined) return value;
      const fill = async (): Promise<unknown> => known.set(id, await read(reference));
      if (left >= 0) wanted.push([id, { list: listOf(reference), read: fill }]);
      return unread(reference);
    };
  }
  const lists = sharedLists(store);
  const objectId = (one: LiveReference): string =>
    `${typeId(one)} ${one.namespace}/${one.name} ${one.isMetadataOnly === true}`;
  const object = deferred(objectId, listFor, NO_LIVE_READS.object, async (one) => {
    const found = await readObject(store, lists, one);
    if (found.state !== 'failed') return found;
    // A namespace only adds a rule, as a quota does. No run names it.
    if (one.kind !== NAMESPACE.kind) unreadKinds.add(one.kind);
    if (!OPTIONAL_KINDS.includes(one.kind)) failedIds.add(objectId(one));
    return found;
  });
  const labelled = deferred(
    searchId,
    (one) => one,
    NO_LIVE_READS.labelled,
    async (one) => {
      const found = await lists.list(one);
      if (found.state === 'unreadable') failedIds.add(searchId(one));
      return found;
    },
  );
  const live: Live = { object, labelled };
  const read = async (): Promise<void> => {
    const all = [...new Map(wanted.splice(0)).values()];
    const allowed = all.slice(0, Math.max(0, left));
    left -= all.length;
    lists.expect(allowed.flatMap(({ list }) => list ?? []));
    await mapLimited(allowed, AT_ONCE, (one) => one.read());
  };
  return {
    live,
    pending: () => wanted.length,
    read,
    unreadKinds,
    failedAnswers: () => failedAnswers,
    isExhausted: () => left < 0,
  };
}
