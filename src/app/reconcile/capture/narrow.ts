/** Narrows a capture to the selected namespaces, and to what their objects refer to. */

import { strategyRefOf } from '#backups/api/backup-status.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY } from '#backups/api/resources.ts';
import { isInQueue } from '#backups/restore-test/in-queue.ts';
import { oldestStrategy } from '#backups/storage/writers.ts';
import type { Capture, CapturedList } from '#core/capture/capture.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { filterListing, type Listing, objectsIfRead, typeId } from '#core/model/observed.ts';
import { keyId, keyIn, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { itemsAt, textAt } from '#core/object/value-at.ts';
import { JOB } from '#kubernetes/api/resources.ts';

/** Objects that nothing in the namespaces names, but on which a decision can depend. */
export interface Extras {
  /** All cluster-scoped objects. A restore's parameters, for example, are checked against every class. */
  readonly clusterScoped?: true;
  /** The unfinished backups and restore tests of other namespaces, which share `maxRunningBackups`. */
  readonly queue?: true;
}

function hasType(object: KubeObject, type: Pick<ObjectKey, 'group' | 'kind'>): boolean {
  return typeId(keyOf(object)) === typeId(type);
}

/** The classes, strategies and repositories that an object names. Every other reference stays within its namespace. */
function referencesOf(object: KubeObject, kinds: readonly ScheduleKind[]): readonly ObjectKey[] {
  const { spec } = object;
  const strategies = itemsAt(spec, 'strategies').map((one) => textAt(one, 'strategyRef', 'name'));
  return [
    keyIn(BACKUP_CLASS, '', textAt(spec, 'backupClassName') ?? ''),
    ...[strategyRefOf(object).name, ...strategies].map((name) => keyIn(JOB_BACKUP_STRATEGY, '', name ?? '')),
    ...kinds.flatMap(({ sharedReferents }) => sharedReferents?.(object) ?? []),
  ].filter(({ name }) => name !== '');
}

/** The keys of everything that these objects refer to, directly or through others. An object may not exist. */
function referredKeys(
  roots: readonly KubeObject[],
  all: readonly KubeObject[],
  kinds: readonly ScheduleKind[],
): readonly ObjectKey[] {
  const byId = new Map(all.map((object) => [keyId(keyOf(object)), object]));
  const keys = new Map(roots.flatMap((one) => referencesOf(one, kinds)).map((key) => [keyId(key), key]));
  // The loop also visits the keys that it adds.
  for (const id of keys.keys()) {
    const object = byId.get(id);
    for (const key of object ? referencesOf(object, kinds) : []) keys.set(keyId(key), key);
  }
  // Each backup records the cluster's ID, which comes from this strategy.
  const oldest = oldestStrategy(all.filter((one) => hasType(one, JOB_BACKUP_STRATEGY)));
  const hasStrategy = [...keys.values()].some(({ kind }) => kind === JOB_BACKUP_STRATEGY.kind);
  return [...keys.values(), ...(oldest && hasStrategy ? [keyOf(oldest)] : [])];
}

/** The unfinished backups and restore tests, with their Jobs. */
function queueAmong(all: readonly KubeObject[]): readonly KubeObject[] {
  const orders = all.filter(isInQueue);
  const uids = new Set(orders.flatMap(({ metadata }) => metadata.uid ?? []));
  return [...orders, ...all.filter((one) => hasType(one, JOB) && uids.has(controllerOf(one)?.uid ?? ''))];
}

/** Marks the other namespaces as unread, so that a replay does not take them for empty. */
function withScope(listing: Listing, namespaces: readonly string[]): Listing {
  if (listing.state !== 'read') return listing;
  const { scope, incomplete } = listing;
  const read = new Set(namespaces.filter((name) => scope?.namespaces.has(name) !== false));
  return {
    ...listing,
    ...(incomplete && {
      incomplete: new Map([...incomplete].filter(([name]) => name === '' || read.has(name))),
    }),
    scope: { namespaces: read, reason: scope?.reason ?? 'the namespace is not in the capture' },
  };
}

/** Leaves out the diagnostics about the objects of other namespaces. */
export function diagnosticsIn(
  all: readonly Diagnostic[],
  namespaces: readonly string[],
): readonly Diagnostic[] {
  return all.filter(({ object }) => !object?.namespace || namespaces.includes(object.namespace));
}

export interface Narrowing {
  readonly namespaces: readonly string[];
  readonly kinds: readonly ScheduleKind[];
}

export function narrowCapture(capture: Capture, { namespaces, kinds }: Narrowing, extras: Extras): Capture {
  const all = capture.lists.flatMap(({ listing }) => objectsIfRead(listing)).map(({ object }) => object);
  const isOwn = ({ metadata: { namespace } }: KubeObject): boolean =>
    namespace ? namespaces.includes(namespace) : extras.clusterScoped === true;
  const referred = referredKeys(all.filter(isOwn), all, kinds);
  const outside = new Set([...referred, ...(extras.queue ? queueAmong(all).map(keyOf) : [])].map(keyId));

  function narrowList(list: CapturedList): CapturedList {
    const listing = filterListing(list.listing, (one) => isOwn(one) || outside.has(keyId(keyOf(one))));
    // A referent that does not exist must stay missing.
    const searched = referred.filter((key) => key.namespace !== '' && typeId(key) === typeId(list));
    return { ...list, listing: withScope(listing, [...namespaces, ...searched.map((key) => key.namespace)]) };
  }

  const { input, store } = capture.findings;
  return {
    ...capture,
    lists: capture.lists.map(narrowList),
    // Drivers search for the selected orders, and otherwise only for the Jobs of the queue.
    labelled: capture.labelled.filter(
      (search) => extras.queue || typeId(search) !== typeId(JOB) || namespaces.includes(search.namespace),
    ),
    findings: { input: diagnosticsIn(input, namespaces), store: diagnosticsIn(store, namespaces) },
  };
}
