import type { ReconcileInput } from '#core/decide/draft.ts';
import type { Entry } from '#core/decide/settle.ts';
import type { Archive, Lookup } from '#core/kind/driver.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import {
  deferredNamespaces,
  excludedFieldValue,
  filterListing,
  incompleteReason,
  isDeferred,
  listingOf,
  NOT_IN_THIS_TICK,
  type Observed,
  objectsOf,
  typeId,
} from '#core/model/observed.ts';
import { isPartialListing, nameId, withPartialRead } from '#core/model/partial-listing.ts';
import { referentsOf } from '#core/model/referents.ts';
import { type FieldValue, hasFieldValue } from '#core/object/field-value.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { type NeededRuns, namespacesOfKind } from '#core/read-plan/needed-runs.ts';
import { namespaceOf, namespacesOrAll, type PlannedList, withListResult } from '#core/read-plan/reading.ts';
import {
  expectedRunNames,
  neededRunsFilter,
  needsCompletedRunScan,
  outpacesSweep,
  provisionalEntries,
} from '#core/read-plan/recent-runs.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Listing, ListOptions, ReadResult, Store } from '#store/port.ts';

/** Whether this tick reads a namespace's large lists in full. An empty name means the whole cluster. */
export type IsSweepDue = (namespace: string) => boolean;

export const LOOKUPS_AT_ONCE = 16;
const UNREAD = { namespaces: new Set<string>(), reason: NOT_IN_THIS_TICK };

export function listInNamespaces(
  store: Store,
  { type, namespaces, isOfOrders }: PlannedList,
  more: ListOptions = {},
): Promise<Listing> {
  const bounds = namespaces === 'all' ? {} : { namespaces: [...namespaces].sort() };
  return store.list(type, { ...bounds, records: isOfOrders ? 'status' : 'none', ...more });
}

/** Falls back to a list, because read-only roles lack the `get` verb. */
export async function lookUp(store: Store, { type, namespace, name }: Lookup): Promise<ReadResult> {
  if (!/^[a-z0-9][a-z0-9.-]{0,252}$/.test(name)) return { state: 'missing' };
  const read = await store.get(type, { group: type.group, kind: type.kind, namespace, name });
  if (read.state !== 'failed') return read;
  const listing = await store.list(type, { namespaces: [namespace], name });
  if (listing.state !== 'read' || incompleteReason(listing, namespace) !== undefined) return read;
  const found = listing.objects.find(({ object }) => object.metadata.name === name);
  return found === undefined ? { state: 'missing' } : { state: 'found', object: found.object };
}

/** Reads the named objects that partial listings lack. A failed lookup makes its namespace unreadable. */
export async function lookUpMissingObjects(
  store: Store,
  before: Observed,
  lookups: readonly Lookup[],
): Promise<Observed> {
  const { find } = referentsOf(before);
  const unknown = lookups.filter(
    ({ type, namespace, name }) =>
      isPartialListing(listingOf(before, type)) && find(type, namespace, name).state === 'unreadable',
  );
  let observed = before;
  for (const [type, group] of Map.groupBy(unknown, (one) => one.type)) {
    const objects: { readonly object: KubeObject }[] = [];
    const names: Lookup[] = [];
    const incomplete = new Map<string, string>();
    await mapLimited(
      [...new Map(group.map((one) => [nameId(one), one])).values()],
      LOOKUPS_AT_ONCE,
      async (one) => {
        if (incomplete.has(one.namespace)) return;
        const read = await lookUp(store, one);
        if (read.state === 'failed') incomplete.set(one.namespace, read.message);
        else names.push(one);
        if (read.state === 'found') objects.push({ object: read.object });
      },
    );
    observed = withPartialRead(observed, type, { objects, names, incomplete });
  }
  return observed;
}

/** Lists orders without the completed ones, whether or not the server can select them. */
export async function listUnfinishedOrders(
  store: Store,
  type: ResourceType,
  without: FieldValue,
): Promise<Listing> {
  const reduce: ListOptions['reduce'] = (page) => page.filter((one) => !hasFieldValue(one, without));
  const listing = await store.list(type, { records: 'status', without, reduce });
  return listing.state === 'read' ? { ...listing, scope: { ...UNREAD, without } } : listing;
}

/** Reads the deferred namespaces whose sweep is due, and marks the rest of the type as partial. */
async function withSwept(
  store: Store,
  observed: Observed,
  list: Omit<PlannedList, 'namespaces'>,
  sweeps: IsSweepDue,
): Promise<Observed> {
  const { type } = list;
  const namespaces = new Set([...(deferredNamespaces(listingOf(observed, type)) ?? [])].filter(sweeps));
  if (namespaces.size === 0) return withPartialRead(observed, type, {});
  const swept = { ...list, namespaces };
  const listing = await listInNamespaces(store, swept);
  if (listing.state !== 'unreadable')
    return withPartialRead(withListResult(observed, swept, listing), type, {});
  // A failed sweep must not stop the other namespaces.
  const incomplete = new Map([...namespaces].map((one) => [one, listing.reason]));
  return withPartialRead(
    withListResult(observed, swept, { state: 'read', objects: [], incomplete }),
    type,
    {},
  );
}

/** Reads a large list of long-lived objects, such as Backups, only when a cleanup sweep is due. */
export async function readArchiveForCleanup(
  store: Store,
  observed: Observed,
  { type, sweptWith, needsWork }: Archive,
  sweeps: IsSweepDue,
): Promise<Observed> {
  const pending: Listing = sweeps('')
    ? await store.list(type, { records: 'status', reduce: (page) => page.filter(needsWork) })
    : { state: 'read', objects: [] };
  const neighbours = sweptWith.flatMap((one) => objectsOf(observed, one));
  const deferred = new Set(neighbours.map(({ object }) => object.metadata.namespace ?? ''));
  const listing = pending.state === 'read' ? { ...pending, scope: { ...UNREAD, deferred } } : pending;
  return withSwept(
    store,
    new Map([...observed, [typeId(type), listing]]),
    { type, isOfOrders: true },
    sweeps,
  );
}

interface RunRead {
  readonly store: Store;
  readonly input: ReconcileInput;
  readonly kind: ScheduleKind;
  readonly list: PlannedList;
  readonly swept: ReadonlySet<string>;
}

/** Lists the namespaces of these schedules and keeps the runs that they need. */
async function withScan(
  { store, input, kind, list }: RunRead,
  observed: Observed,
  entries: readonly Entry[],
  without?: FieldValue,
): Promise<Observed> {
  const replaces = new Set(entries.map(namespaceOf));
  if (replaces.size === 0) return observed;
  const namespaces = namespacesOrAll(replaces, deferredNamespaces(listingOf(observed, kind.run))?.size ?? 0);
  const reduce = neededRunsFilter(kind, entries, input.now);
  const listing = filterListing(
    await listInNamespaces(store, { ...list, namespaces }, { reduce, ...(without && { without }) }),
    ({ metadata }) => replaces.has(metadata.namespace ?? ''),
  );
  if (listing.state === 'read') return withPartialRead(observed, kind.run, { ...listing, replaces });
  const reason = listing.state === 'absent' ? `${kind.run.plural} are not served` : listing.reason;
  return withPartialRead(observed, kind.run, {
    incomplete: new Map([...replaces].map((one) => [one, reason])),
  });
}

/** Finds recent runs by field selector and by name. Lists a whole namespace only if those could miss a run. */
async function withRecentRuns(
  read: RunRead,
  before: Observed,
  schedules: readonly KubeObject[],
): Promise<Observed> {
  const { store, input, kind, swept } = read;
  const entries = provisionalEntries({ ...input, observed: before }, kind, schedules);
  if (kind.completed === undefined) return withScan(read, before, entries);
  const isListed = excludedFieldValue(listingOf(before, kind.run)) !== undefined;
  const unswept = entries.filter((entry) => !swept.has(namespaceOf(entry)));
  const unfinished = isListed ? before : await withScan(read, before, unswept, kind.completed.field);
  const groups = Map.groupBy(
    unfinished === before ? entries : provisionalEntries({ ...input, observed: unfinished }, kind, schedules),
    namespaceOf,
  );
  const { clear = [], doubtful = [] } = Object.groupBy(groups.values(), (group) =>
    outpacesSweep(group, input.settings) ||
    group.some((entry) => swept.has(namespaceOf(entry)) || needsCompletedRunScan(entry, input.now))
      ? 'doubtful'
      : 'clear',
  );
  const lookups = clear
    .flat()
    .flatMap((entry) =>
      expectedRunNames(entry).map((name) => ({ type: kind.run, namespace: namespaceOf(entry), name })),
    );
  const observed = await lookUpMissingObjects(store, unfinished, lookups);
  return withScan(read, observed, doubtful.flat());
}

/** Reads only the needed objects of a list of runs or workloads that is too large to read in full. */
export async function readLargeListSelectively(
  store: Store,
  input: ReconcileInput,
  list: PlannedList,
  needed: NeededRuns & { readonly sweeps: IsSweepDue },
): Promise<Observed> {
  const { type } = list;
  const kind = input.kinds.find(({ run }) => typeId(run) === typeId(type));
  // Only a retention policy needs every run in memory. Other kinds filter their runs page by page below.
  const observed = await withSwept(
    store,
    input.observed,
    list,
    kind?.retention ? needed.sweeps : () => false,
  );
  if (kind === undefined) return observed;
  const isUnread = ({ metadata }: KubeObject): boolean =>
    isDeferred(listingOf(observed, type), metadata.namespace ?? '');
  const swept = new Set([...namespacesOfKind(kind, observed)].filter(needed.sweeps));
  const inSweep = objectsOf(observed, kind.resource)
    .map(({ object }) => object)
    .filter(({ metadata }) => swept.has(metadata.namespace ?? ''));
  const schedules = [...new Set([...(needed.schedules.get(kind) ?? []), ...inSweep])].filter(isUnread);
  return withPartialRead(
    await withRecentRuns({ store, input, kind, list, swept }, observed, schedules),
    type,
    {
      schedules,
    },
  );
}
