/** The first two stages of a tick's read. */

import { isTooLarge, listTypes, type Reader, SMALL } from '#app/session/load/list.ts';
import type { ScheduleInput } from '#core/decide/draft.ts';
import type { MemberLists } from '#core/group/members.ts';
import type { Archive, Lookup } from '#core/kind/driver.ts';
import type { Settings } from '#core/kind/kind.ts';
import { listingOf, type Observed, typeId } from '#core/model/observed.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { completedFilter } from '#core/read-plan/completed-orders.ts';
import { type NeededRuns, neededRuns } from '#core/read-plan/needed-runs.ts';
import {
  canLookUp,
  firstStageTypes,
  type KindsAndDrivers,
  type PlannedList,
  referredTypes,
  secondStageLists,
  withListResult,
  withUnreadPlaceholders,
  workloadLookups,
} from '#core/read-plan/reading.ts';
import type { ListOptions } from '#store/port.ts';
import { listOrdersFirst, outdatedWorkloads } from './orders-first.ts';
import { readLargeArchive, withLimitMarked, withSchedulesInFull } from './read-archives.ts';
import {
  listUnfinishedOrders,
  lookUpMissingObjects,
  type NeededAndSwept,
  readLargeListSelectively,
} from './read-selectively.ts';
import { type IsSweepDue, listInNamespaces } from './read-swept.ts';
import { withoutDriverJobs } from './without-driver-jobs.ts';

function driverLookups(observed: Observed, { drivers }: KindsAndDrivers): readonly Lookup[] {
  return drivers.flatMap(({ lookups }) => lookups?.(observed) ?? []);
}

/** A tick needs managedFields only for the status. */
const STATUS_RECORDS: ListOptions = { records: 'status' };

async function withReferents(reader: Reader, observed: Observed, users: KindsAndDrivers): Promise<Observed> {
  const referents = await listTypes(reader, referredTypes(observed, users), () => STATUS_RECORDS);
  return new Map([...observed, ...referents]);
}

type FirstStageUsers = KindsAndDrivers & { readonly sweeps: IsSweepDue };
type SecondStageInput = ScheduleInput & MemberLists & KindsAndDrivers;

function archivesOf({ drivers }: KindsAndDrivers): readonly Archive[] {
  return drivers.flatMap(({ archives = [] }) => archives);
}

/** Orders and archives can be many, so their first list has a limit. */
function firstListOptions(type: ResourceType, users: KindsAndDrivers): ListOptions {
  const without = completedFilter(type, users);
  if (without) return { ...STATUS_RECORDS, ...SMALL, without };
  const isArchive = archivesOf(users).some((one) => one.type === type);
  return isArchive ? { ...STATUS_RECORDS, ...SMALL } : STATUS_RECORDS;
}

/** Replaces each first list that has exceeded its limit with a selective read. */
async function withLargeLists(
  reader: Reader,
  listed: Observed,
  types: readonly ResourceType[],
  users: FirstStageUsers,
): Promise<Observed> {
  const tooLarge = types.filter((type) => isTooLarge(listingOf(listed, type)));
  let observed = listed;
  for (const type of tooLarge) {
    const without = completedFilter(type, users);
    const archive = archivesOf(users).find((one) => one.type === type);
    if (without) {
      const unfinished = await listUnfinishedOrders(reader, type, without);
      observed = new Map(observed).set(typeId(type), unfinished);
    } else if (archive) observed = await readLargeArchive(reader, observed, archive, users.sweeps);
  }
  return observed;
}

/** Read stage 1: schedules and unfinished orders, and then their referents. */
export async function readSchedulesAndReferents(
  reader: Reader,
  users: FirstStageUsers,
  { retention }: Pick<Settings, 'retention'>,
  besides: readonly ResourceType[],
): Promise<Observed> {
  async function list(types: readonly ResourceType[]): Promise<Observed> {
    const listed = await listTypes(reader, types, (type) =>
      besides.includes(type) ? STATUS_RECORDS : firstListOptions(type, users),
    );
    const marked = archivesOf(users).reduce(withLimitMarked, listed);
    return withLargeLists(reader, marked, types, users);
  }
  const types = [...firstStageTypes(users, retention), ...besides];
  const selected = await listOrdersFirst(types, users.drivers, list);
  const lookedUp = await lookUpMissingObjects(reader, selected, driverLookups(selected, users));
  return withReferents(reader, lookedUp, users);
}

/** Whether a driver has an unfinished order, or the follow-up may get one. It reuses this tick's lists. */
function mayHaveOrders({ drivers, observed }: SecondStageInput, needed: NeededRuns): boolean {
  const busyKinds = [...needed.schedules].flatMap(([kind, schedules]) => (schedules.length > 0 ? kind : []));
  return drivers.some(
    ({ openIn, orders }) => openIn(observed).length > 0 || busyKinds.some(({ run }) => orders.includes(run)),
  );
}

/**
 * Read stage 2: the runs that can affect this tick. Orders are read before their workloads.
 * @param input includes the lists of stage 1
 */
export async function readRelevantRuns(
  reader: Reader,
  input: SecondStageInput,
  sweeps: IsSweepDue,
): Promise<Required<Pick<ScheduleInput, 'observed' | 'quiet'>>> {
  const start = { ...input, observed: withUnreadPlaceholders(input.observed, input) };
  const needed = findNeededRuns(start, sweeps);
  const withOrders = await readOrders(reader, start, needed);
  const withRuns = await readRunsAndWorkloads(reader, { ...input, observed: withOrders }, needed);
  const lookups = [...driverLookups(withRuns, input), ...workloadLookups(withRuns, input)];
  const lookedUp = await lookUpMissingObjects(reader, withRuns, lookups);
  const observed = await withArchives(reader, lookedUp, input);
  return { observed, quiet: needed.quiet };
}

function findNeededRuns(input: SecondStageInput, sweeps: IsSweepDue): NeededAndSwept {
  const listings = [...input.observed.values()];
  // With this many schedules, the run lists will be too large as well, so sweeps are left to the second pass.
  const isLarge = listings.some((one) => one.state === 'read' && one.objects.length > SMALL.atMost);
  return { ...neededRuns(input, isLarge ? sweeps : undefined), sweeps };
}

function readerFor(reader: Reader, input: SecondStageInput, needed: NeededRuns): Reader {
  return mayHaveOrders(input, needed) ? reader : withoutDriverJobs(reader, input.kinds, input.observed);
}

async function readOrders(given: Reader, input: SecondStageInput, needed: NeededAndSwept): Promise<Observed> {
  const reader = readerFor(given, input, needed);
  const lists = secondStageLists(input.observed, input, needed).filter(({ isOfOrders }) => isOfOrders);
  const observed = await readLists(reader, input, lists, needed);
  const outdated = outdatedWorkloads(input, input.observed, observed);
  const workloads = await listTypes(given, outdated, () => STATUS_RECORDS);
  return withReferents(reader, new Map([...observed, ...workloads]), input);
}

function readRunsAndWorkloads(
  given: Reader,
  input: SecondStageInput,
  needed: NeededAndSwept,
): Promise<Observed> {
  const reader = readerFor(given, input, needed);
  const lists = secondStageLists(input.observed, input, needed).filter(({ isOfOrders }) => !isOfOrders);
  return readLists(reader, input, lists, needed);
}

/** Requests the lists together. Those that are too large are then read selectively, one after another. */
async function readLists(
  reader: Reader,
  input: SecondStageInput,
  lists: readonly PlannedList[],
  needed: NeededAndSwept,
): Promise<Observed> {
  const requests = lists.map(async (list) => {
    const limit = canLookUp(list.type, input) ? SMALL : {};
    return { list, listing: await listInNamespaces(reader, list, limit) };
  });
  let { observed } = input;
  for (const { list, listing } of await Promise.all(requests))
    observed = isTooLarge(listing)
      ? await readLargeListSelectively(reader, { ...input, observed }, list, needed)
      : withListResult(observed, list, listing);
  return observed;
}

async function withArchives(reader: Reader, before: Observed, users: KindsAndDrivers): Promise<Observed> {
  let observed = before;
  for (const archive of archivesOf(users)) observed = await withSchedulesInFull(reader, observed, archive);
  return observed;
}
