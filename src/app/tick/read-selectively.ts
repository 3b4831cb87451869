/** Reads parts of the lists that are too large to read in full. */

import { LOOKUPS_AT_ONCE, listType, lookUp, type Reader } from '#app/session/load/list.ts';
import { selectPredecessors } from '#core/after/links.ts';
import type { ScheduleInput } from '#core/decide/draft.ts';
import type { Entry } from '#core/decide/settle.ts';
import type { MemberLists } from '#core/group/members.ts';
import type { Lookup } from '#core/kind/driver.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import {
  deferredNamespaces,
  excludedFieldValue,
  filterListing,
  isDeferred,
  listingOf,
  type Observed,
  objectsOf,
  typeId,
} from '#core/model/observed.ts';
import { isPartialListing, nameId, setDifference, withPartialRead } from '#core/model/partial-listing.ts';
import { referentsOf } from '#core/model/referents.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { type FieldValue, hasFieldValue } from '#core/object/field-value.ts';
import { groupIdOf } from '#core/object/group.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { type NeededRuns, namespacesOfKind } from '#core/read-plan/needed-runs.ts';
import { namespaceOf, namespacesOrAll, type PlannedList } from '#core/read-plan/reading.ts';
import {
  expectedRunNames,
  neededRunsFilter,
  needsCompletedRunScan,
  outpacesSweep,
  provisionalEntries,
} from '#core/read-plan/recent-runs.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Listing, ListOptions } from '#store/port.ts';
import { type IsSweepDue, listInNamespaces, UNREAD, withSwept } from './read-swept.ts';

export type NeededAndSwept = NeededRuns & { readonly sweeps: IsSweepDue };

/** Lists orders without the completed ones, whether or not the server can select them. */
export async function listUnfinishedOrders(
  reader: Reader,
  type: ResourceType,
  without: FieldValue,
): Promise<Listing> {
  const reduce: ListOptions['reduce'] = (page) => page.filter((one) => !hasFieldValue(one, without));
  const listing = await listType(reader, type, { records: 'status', without, reduce });
  return listing.state === 'read' ? { ...listing, scope: { ...UNREAD, without } } : listing;
}

/** Reads the named objects that partial listings lack. A failed lookup makes its namespace unreadable. */
export async function lookUpMissingObjects(
  reader: Reader,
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
    await mapLimited(distinctBy(group, nameId), LOOKUPS_AT_ONCE, async (one) => {
      if (incomplete.has(one.namespace)) return;
      const read = await lookUp(reader, one);
      if (read.state === 'failed') incomplete.set(one.namespace, read.message);
      else names.push(one);
      if (read.state === 'found') objects.push({ object: read.object });
    });
    observed = withPartialRead(observed, type, { objects, names, incomplete });
  }
  return observed;
}

interface RunRead {
  readonly reader: Reader;
  readonly input: ScheduleInput & MemberLists;
  readonly kind: ScheduleKind;
  readonly list: PlannedList;
  readonly swept: ReadonlySet<string>;
  readonly predecessors: ReadonlySet<KubeObject>;
}

/** Lists the namespaces of these schedules and keeps the runs that they need. */
async function withScan(
  { reader, input, kind, list }: RunRead,
  observed: Observed,
  entries: readonly Entry[],
  without?: FieldValue,
  replaces: ReadonlySet<string> = new Set(entries.map(namespaceOf)),
): Promise<Observed> {
  if (replaces.size === 0) return observed;
  const namespaces = namespacesOrAll(replaces, deferredNamespaces(listingOf(observed, kind.run))?.size ?? 0);
  const reduce = neededRunsFilter(kind, entries, input.now);
  const listing = filterListing(
    await listInNamespaces(reader, { ...list, namespaces }, { reduce, ...(without && { without }) }),
    ({ metadata }) => replaces.has(metadata.namespace ?? ''),
  );
  if (listing.state === 'read') return withPartialRead(observed, kind.run, { ...listing, replaces });
  const reason = listing.state === 'absent' ? `${kind.run.plural} are not served` : listing.reason;
  const incomplete = new Map([...replaces].map((one) => [one, reason]));
  return withPartialRead(observed, kind.run, { incomplete });
}

/**
 * A member of a concurrency group that is invalid or not selected has no entry, so no other scan may cover its
 * namespace. Its unfinished runs still hold the group.
 */
async function withUndecidedMembers(
  read: RunRead,
  observed: Observed,
  schedules: readonly KubeObject[],
  entries: readonly Entry[],
): Promise<Observed> {
  const { run, completed } = read.kind;
  if (excludedFieldValue(listingOf(observed, run)) !== undefined) return observed;
  const members = schedules.filter((one) => groupIdOf(one) !== undefined);
  const homes = new Set(members.map(({ metadata }) => metadata.namespace ?? ''));
  const uncovered = setDifference(homes, new Set(entries.map(namespaceOf)));
  return withScan(read, observed, [], completed?.field, uncovered);
}

/** A predecessor need not be selected, but a scan keeps successful runs only for the schedules that have an entry. */
function entriesOf(
  { input, kind }: RunRead,
  observed: Observed,
  schedules: readonly KubeObject[],
): readonly Entry[] {
  return provisionalEntries(
    { ...input, observed: selectPredecessors({ ...input, observed }) },
    kind,
    schedules,
  );
}

/** Finds recent runs by field selector and by name. Lists a whole namespace only if those could miss a run. */
async function withRecentRuns(
  read: RunRead,
  given: Observed,
  schedules: readonly KubeObject[],
): Promise<Observed> {
  const { reader, input, kind, swept, predecessors } = read;
  const entries = entriesOf(read, given, schedules);
  const before = await withUndecidedMembers(read, given, schedules, entries);
  if (kind.completed === undefined) return withScan(read, before, entries);
  const isListed = excludedFieldValue(listingOf(before, kind.run)) !== undefined;
  const unswept = entries.filter((entry) => !swept.has(namespaceOf(entry)));
  const unfinished = isListed ? before : await withScan(read, before, unswept, kind.completed.field);
  const predecessorUids = new Set([...predecessors].map(({ metadata }) => metadata.uid));
  const groups = Map.groupBy(
    unfinished === before ? entries : entriesOf(read, unfinished, schedules),
    namespaceOf,
  );
  // No name finds the manual run that releases a follower, or the backfill that does not.
  const isPredecessor = ({ schedule }: Entry): boolean => predecessorUids.has(schedule.object.metadata.uid);
  const { clear = [], doubtful = [] } = Object.groupBy(groups.values(), (group) =>
    outpacesSweep(group, input.settings) ||
    group.some(isPredecessor) ||
    group.some((entry) => swept.has(namespaceOf(entry)) || needsCompletedRunScan(entry, input.now))
      ? 'doubtful'
      : 'clear',
  );
  const lookups = clear
    .flat()
    .flatMap((entry) =>
      expectedRunNames(entry).map((name) => ({ type: kind.run, namespace: namespaceOf(entry), name })),
    );
  const observed = await lookUpMissingObjects(reader, unfinished, lookups);
  return withScan(read, observed, doubtful.flat());
}

/** Reads only the needed objects of a list of runs or workloads that is too large to read in full. */
export async function readLargeListSelectively(
  reader: Reader,
  input: ScheduleInput & MemberLists,
  list: PlannedList,
  needed: NeededAndSwept,
): Promise<Observed> {
  const { type } = list;
  const { predecessors } = needed;
  const kind = input.kinds.find(({ run }) => typeId(run) === typeId(type));
  // Only a retention policy needs every run in memory. Other kinds filter their runs page by page below.
  const sweeps = kind?.retention ? needed.sweeps : () => false;
  const observed = await withSwept(reader, input.observed, list, sweeps);
  if (kind === undefined) return observed;
  const listing = listingOf(observed, type);
  const isUnread = (schedule: KubeObject): boolean => {
    const { namespace = '' } = schedule.metadata;
    // Only the namespaces of selected schedules are deferred, and a member of a group or a predecessor need not be selected.
    if (groupIdOf(schedule) === undefined && !predecessors.has(schedule))
      return isDeferred(listing, namespace);
    return listing.state === 'read' && listing.scope?.namespaces.has(namespace) === false;
  };
  const swept = new Set([...namespacesOfKind(kind, observed)].filter(needed.sweeps));
  const inSweep = objectsOf(observed, kind.resource)
    .map(({ object }) => object)
    .filter(({ metadata }) => swept.has(metadata.namespace ?? ''));
  const schedules = [...new Set([...(needed.schedules.get(kind) ?? []), ...inSweep])].filter(isUnread);
  const recent = await withRecentRuns(
    { reader, input, kind, list, swept, predecessors },
    observed,
    schedules,
  );
  return withPartialRead(recent, type, { schedules });
}
