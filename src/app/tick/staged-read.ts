import type { ReconcileInput } from '#core/decide/draft.ts';
import type { Archive, Lookup } from '#core/kind/driver.ts';
import type { Settings } from '#core/kind/kind.ts';
import { listingOf, type Observed, typeId } from '#core/model/observed.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { completedFilter } from '#core/read-plan/completed-orders.ts';
import { neededRuns } from '#core/read-plan/needed-runs.ts';
import {
  canLookUp,
  firstStageTypes,
  type KindsAndDrivers,
  referredTypes,
  secondStageLists,
  withListResult,
  withUnreadPlaceholders,
  workloadLookups,
} from '#core/read-plan/reading.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Listing, ListOptions, Store } from '#store/port.ts';
import {
  type IsSweepDue,
  listInNamespaces,
  listUnfinishedOrders,
  lookUpMissingObjects,
  readArchiveForCleanup,
  readLargeListSelectively,
} from './read-large.ts';

/** Up to this many objects, listing a type costs less than selecting from it. */
export const SMALL = { atMost: 1000 };

export function isTooLarge(listing: Listing): boolean {
  return listing.state === 'unreadable' && listing.tooLarge === true;
}

function driverLookups(observed: Observed, { drivers }: KindsAndDrivers): readonly Lookup[] {
  return drivers.flatMap(({ lookups }) => lookups?.(observed) ?? []);
}

/** Concurrency is low, because opening another connection takes longer than a list in an idle tick. */
const LISTS_AT_ONCE = 2;

export async function listTypes(
  store: Store,
  types: readonly ResourceType[],
  narrowing: (type: ResourceType) => ListOptions = () => ({}),
): Promise<Observed> {
  const byId = new Map(types.map((type) => [typeId(type), type]));
  return new Map(
    await mapLimited([...byId], LISTS_AT_ONCE, async ([id, type]) => [
      id,
      await store.list(type, narrowing(type)),
    ]),
  );
}

/** A tick needs managedFields only for the status. */
const STATUS_RECORDS: ListOptions = { records: 'status' };

function observeReferred(store: Store, observed: Observed, readers: KindsAndDrivers): Promise<Observed> {
  return listTypes(store, referredTypes(observed, readers), () => STATUS_RECORDS);
}

/** Read stage 1: schedules and unfinished orders, and then their referents. */
export async function readSchedulesAndReferents(
  store: Store,
  readers: KindsAndDrivers & { readonly sweeps: IsSweepDue },
  { retention }: Pick<Settings, 'retention'>,
  besides: readonly ResourceType[] = [],
): Promise<Observed> {
  const types = [...firstStageTypes(readers, retention), ...besides];
  const archives = readers.drivers.flatMap((driver) => driver.archives ?? []);
  const archiveOf = (type: ResourceType): Archive | undefined => archives.find((one) => one.type === type);
  let first = await listTypes(store, types, (type) => {
    if (besides.includes(type)) return STATUS_RECORDS;
    const without = completedFilter(type, readers);
    return { ...STATUS_RECORDS, ...(without && { without }), ...((without ?? archiveOf(type)) && SMALL) };
  });
  for (const type of types.filter((one) => isTooLarge(listingOf(first, one)))) {
    const [without, archive] = [completedFilter(type, readers), archiveOf(type)];
    if (without)
      first = new Map([...first, [typeId(type), await listUnfinishedOrders(store, type, without)]]);
    else if (archive) first = await readArchiveForCleanup(store, first, archive, readers.sweeps);
  }
  first = await lookUpMissingObjects(store, first, driverLookups(first, readers));
  return new Map([...first, ...(await observeReferred(store, first, readers))]);
}

/**
 * Read stage 2: the runs that can affect this tick. Orders are read before their workloads; otherwise a new
 * workload would look deleted.
 * @param input includes the lists of stage 1
 */
export async function readRelevantRuns(
  store: Store,
  input: ReconcileInput & KindsAndDrivers,
  sweeps: IsSweepDue,
): Promise<Required<Pick<ReconcileInput, 'observed' | 'quiet'>>> {
  let observed = withUnreadPlaceholders(input.observed, input);
  // With this many schedules, the run lists will be too large as well, so sweeps are left to the second pass.
  const isLarge = [...observed.values()].some(
    (one) => one.state === 'read' && one.objects.length > SMALL.atMost,
  );
  const needed = { ...neededRuns({ ...input, observed }, isLarge ? sweeps : undefined), sweeps };
  for (const ofOrders of [true, false]) {
    const wanted = secondStageLists(observed, input, needed).filter(
      ({ isOfOrders }) => isOfOrders === ofOrders,
    );
    const read = await Promise.all(
      wanted.map(async (list) => ({
        list,
        listing: await listInNamespaces(store, list, canLookUp(list.type, input) ? SMALL : {}),
      })),
    );
    for (const { list, listing } of read)
      observed = isTooLarge(listing)
        ? await readLargeListSelectively(store, { ...input, observed }, list, needed)
        : withListResult(observed, list, listing);
    if (ofOrders) observed = new Map([...observed, ...(await observeReferred(store, observed, input))]);
  }
  const lookups = [...driverLookups(observed, input), ...workloadLookups(observed, input)];
  return { observed: await lookUpMissingObjects(store, observed, lookups), quiet: needed.quiet };
}
