/** The read mode for a decision that only health uses. */

import type { StoredHistory } from '#app/session/history/open-history.ts';
import {
  isTooLarge,
  LOOKUPS_AT_ONCE,
  listType,
  listTypes,
  lookUp,
  MAX_NAMESPACES,
  type Reader,
  SMALL,
} from '#app/session/load/list.ts';
import { isSelected, type Selection } from '#app/session/load/select.ts';
import { predecessorsOf } from '#core/after/links.ts';
import type { Origin } from '#core/capture/capture.ts';
import { draftSchedules } from '#core/decide/draft.ts';
import { membersByUid } from '#core/group/members.ts';
import type { Lookup } from '#core/kind/driver.ts';
import type { ScheduleKind, Settings } from '#core/kind/kind.ts';
import { type Listing, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { nameId } from '#core/model/partial-listing.ts';
import { afterText } from '#core/object/after.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { groupIdOf } from '#core/object/group.ts';
import { compareText, keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { isOfType } from '#core/object/resource.ts';
import { firstStageTypes, namespacesOrAll, referredTypes } from '#core/read-plan/reading.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { isOfShard, type Shard } from '#core/reconcile/shard.ts';
import type { Instant } from '#core/time/instant.ts';
import { RECENT_RECORDS } from '#health/history/records.ts';
import { isSettled, unrecordedRunNames } from '#health/history/unrecorded-runs.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { ListOptions } from '#store/port.ts';
import type { ReadMode } from './read-mode.ts';
import { withoutDriverJobs } from './without-driver-jobs.ts';

export const LATER_TICK = 'a later tick reads its runs, because the run history is still being filled';
/** A tick lists no further namespaces once it holds this many runs. */
const RUNS_PER_TICK = 25_000;
const NAMESPACES_AT_ONCE = 8;

/** What the health check at the end of a tick knows from the tick. */
export interface AfterTick {
  /** The tick may have deleted them. */
  readonly finishedRuns: ReadonlyMap<ScheduleKind, readonly KubeObject[]>;
  readonly isShortOfTime: () => boolean;
}

export interface HealthRequest {
  readonly kinds: readonly ScheduleKind[];
  readonly settings: Settings;
  /** The kinds whose health is wanted, if the others are read only because these may wait for them. */
  readonly shownKinds?: readonly ScheduleKind[];
  /** Also reads the runs that the selected schedules do not wait for. */
  readonly readsAllRuns?: boolean;
  readonly selection: Selection;
  /** Default: all schedules. */
  readonly shard?: Shard | undefined;
  readonly now: Instant;
  /** Default: `whole`. */
  readonly reading?: ReadMode;
  /** On a cluster, a health check does not read the successful runs that the history has. */
  readonly history?: StoredHistory | undefined;
  readonly origin?: Origin;
  readonly afterTick?: AfterTick;
}

type KindRequest = HealthRequest & { readonly kind: ScheduleKind; readonly observed: Observed };
type RunsRequest = KindRequest & { readonly history: StoredHistory };

/**
 * The kinds whose runs the health of the selected schedules depends on. If those schedules are in a few of the kind's
 * namespaces, the kind's lists are limited to these.
 */
function wantedSchedules(request: HealthRequest, observed: Observed): ReadonlyMap<ScheduleKind, ListOptions> {
  const { kinds, shownKinds = kinds, selection, afterTick, readsAllRuns } = request;
  const isShown = (one: KubeObject): boolean =>
    isSelected(one, selection) && shownKinds.some(({ resource }) => isOfType(one, resource));
  const entries = kinds.flatMap((kind) => {
    const all = objectsOf(observed, kind.resource).map(({ object }) => object);
    const own =
      afterTick || readsAllRuns || all.every(isShown)
        ? all
        : schedulesWithAwaited({ ...request, kind, observed }, isShown);
    const namespaces = [...new Set(own.map(namespaceOf))].sort();
    const isFew =
      namespaces.length <= MAX_NAMESPACES && namespaces.length < new Set(all.map(namespaceOf)).size;
    return own.length === 0 ? [] : [[kind, isFew ? { namespaces } : {}] as const];
  });
  return new Map(entries);
}

/** Reads schedules, their referents and some of their runs. A decision made from these must not be applied. */
export async function readForHealth(reader: Reader, request: HealthRequest): Promise<Observed> {
  const { kinds, history, reading, afterTick } = request;
  const users = { kinds, drivers: [] };
  const withEdits = () => ({ records: 'edits' }) as const;
  const schedules = await listTypes(reader, firstStageTypes(users), withEdits);
  const referents = await listTypes(reader, referredTypes(schedules, users), withEdits);
  const observed = new Map([...schedules, ...referents]);
  const wanted = wantedSchedules(request, observed);
  const used = [...wanted.keys()];
  const runReader = withoutDriverJobs(reader, kinds, observed);
  const readRuns = async (kind: ScheduleKind) => {
    const listing = await (history?.pages &&
    (afterTick || history.homes.size > 0) &&
    request.origin === 'cluster'
      ? readUnrecordedRuns(runReader, { ...request, history, kind, observed })
      : listType(runReader, kind.run, {
          ...wanted.get(kind),
          compact: runCompactor(),
          reduce: recentOnly(kind, reading === 'history'),
        }));
    return [typeId(kind.run), withFinishedRuns(listing, afterTick?.finishedRuns.get(kind) ?? [])] as const;
  };
  const types = used.flatMap(({ healthTypes = [] }) => healthTypes);
  const classTypes = types.filter(({ namespaced }) => !namespaced);
  const [runs, classes] = await Promise.all([Promise.all(used.map(readRuns)), listTypes(reader, classTypes)]);
  // These are read after the runs, so that a run that has just succeeded does not lack its Backup.
  const resultTypes = types.filter(({ namespaced }) => namespaced);
  const results = await listTypes(reader, resultTypes, (type) => {
    const users = used.filter(({ healthTypes }) => healthTypes?.includes(type));
    return { ...(users.length === 1 && users[0] && wanted.get(users[0])), compact: runCompactor() };
  });
  // A missing list would make the schedules that nobody has asked about unreadable.
  const unwanted = kinds
    .filter((kind) => !wanted.has(kind) && objectsOf(observed, kind.resource).length > 0)
    .map(({ run }): [string, Listing] => [typeId(run), { state: 'read', objects: [] }]);
  return new Map([...unwanted, ...observed, ...runs, ...classes, ...results]);
}

function namespaceOf({ metadata }: KubeObject): string {
  return metadata.namespace ?? '';
}

/** Collects the results of several reads of one run type. */
function runCollector(reader: Reader, { kind, reading }: RunsRequest) {
  const runs = new Map<string, KubeObject>();
  const incomplete = new Map<string, string>();
  const compact = runCompactor();
  const list = async (narrowing: ListOptions): Promise<Listing> => {
    const reduce = recentOnly(kind, reading === 'history');
    const listing = await listType(reader, kind.run, { compact, reduce, ...narrowing });
    if (listing.state !== 'read') return listing;
    for (const { object } of listing.objects) runs.set(nameId(object.metadata), object);
    for (const [namespace, reason] of listing.incomplete ?? []) incomplete.set(namespace, reason);
    return listing;
  };
  const get = async (lookup: Lookup): Promise<void> => {
    if (runs.has(nameId(lookup)) || incomplete.has(lookup.namespace)) return;
    const read = await lookUp(reader, lookup);
    if (read.state === 'failed') incomplete.set(lookup.namespace, read.message);
    if (read.state === 'found') runs.set(nameId(lookup), compact(read.object));
  };
  const listing = (): Listing => ({
    state: 'read',
    objects: [...runs.values()].map((object) => ({ object })),
    ...(incomplete.size > 0 && { incomplete }),
  });
  return { runs, incomplete, list, get, listing };
}

type Collector = ReturnType<typeof runCollector>;

/** Finds the names of the changed schedules' unrecorded runs, and the namespaces in which names are not enough. */
function planReads(
  request: RunsRequest,
  changed: readonly KubeObject[],
): { readonly lookups: readonly Lookup[]; readonly scans: ReadonlySet<string> } {
  const { kind, history, now, settings, afterTick } = request;
  const historyOf = (object: KubeObject) => history.get(keyId(keyOf(object)), object.metadata.uid);
  const known = new Set(changed.filter(historyOf));
  const drafts = draftSchedules({
    observed: new Map([...request.observed, [typeId(kind.run), { state: 'read', objects: [] }]]),
    kinds: [kind],
    isOwn: (one) => known.has(one),
    settings,
    now,
  });
  const scans = new Set(changed.filter((one) => !known.has(one)).map(namespaceOf));
  // Only the predecessor's runs show whether an unhealthy or waiting follower is released, and the history may have them.
  const mayWait = (one: KubeObject): boolean => historyOf(one)?.version === '';
  for (const predecessor of predecessorsOfKind(request, mayWait)) scans.add(namespaceOf(predecessor));
  const seen = new Set(afterTick?.finishedRuns.get(kind)?.map(({ metadata }) => nameId(metadata)));
  const lookups = drafts.flatMap(({ source: { object }, entry }) => {
    const [namespace, stored] = [namespaceOf(object), historyOf(object)];
    if (entry === undefined || stored === undefined) return [];
    const names = unrecordedRunNames(stored, entry, now);
    // A manual run may have ended a problem, and no name finds it.
    if (names === undefined || (stored.version === '' && isSweepDue(namespace, now))) scans.add(namespace);
    return (names ?? []).map((name) => ({ type: kind.run, namespace, name }));
  });
  return { lookups: lookups.filter((one) => !scans.has(one.namespace) && !seen.has(nameId(one))), scans };
}

/** A tick lists a few namespaces at a time, and leaves the rest to later ticks if it runs out of time or space. */
async function scan(
  collector: Collector,
  namespaces: readonly string[],
  { afterTick, now }: RunsRequest,
): Promise<void> {
  // Each tick starts elsewhere, so that a namespace whose history cannot be stored does not hold up the others.
  const first = Math.floor(now / 60) % Math.max(1, namespaces.length);
  const left = [...namespaces.slice(first), ...namespaces.slice(0, first)];
  while (left.length > 0) {
    const some = left.splice(0, NAMESPACES_AT_ONCE);
    const listing = await collector.list({ namespaces: some });
    if (listing.state === 'unreadable') for (const one of some) collector.incomplete.set(one, listing.reason);
    if (afterTick && (collector.runs.size > RUNS_PER_TICK || afterTick.isShortOfTime())) break;
  }
  for (const one of left) collector.incomplete.set(one, LATER_TICK);
}

/** Lists the namespaces of these schedules if they have few runs. That is cheap, and also finds manual runs. */
async function listIfShort(
  collector: Collector,
  schedules: readonly KubeObject[],
  all: readonly KubeObject[],
) {
  const wanted = new Set(schedules.map(namespaceOf));
  const known = new Set(all.map(namespaceOf)).size;
  const isWhole = wanted.size === known || namespacesOrAll(wanted, known) === 'all';
  if (wanted.size === 0 || (isWhole && all.length > SMALL.atMost)) return undefined;
  const listing = await collector.list({ ...(!isWhole && { namespaces: [...wanted].sort() }), ...SMALL });
  return isTooLarge(listing)
    ? undefined
    : { isWhole, listing: listing.state === 'read' ? collector.listing() : listing };
}

/** The predecessors of these followers, if they are of the request's kind. */
function predecessorsOfKind(
  request: KindRequest,
  isWanted: (follower: KubeObject) => boolean,
): readonly KubeObject[] {
  const all = request.kinds.flatMap(({ resource }) => objectsOf(request.observed, resource));
  const followers = all.map(({ object }) => object).filter((one) => afterText(one) && isWanted(one));
  const predecessors = predecessorsOf(followers, request).filter(({ kind }) => kind === request.kind);
  return predecessors.map(({ object }) => object);
}

/** Selects schedules of the kind, and those that they may wait for: their predecessors, and the members of their groups. */
function schedulesWithAwaited(
  request: KindRequest,
  isWanted: (schedule: KubeObject) => boolean,
): readonly KubeObject[] {
  const members = [...membersByUid(request).values()];
  const groups = new Set(members.filter(isWanted).map(groupIdOf));
  const all = objectsOf(request.observed, request.kind.resource).map(({ object }) => object);
  const predecessors = new Set(predecessorsOfKind(request, isWanted));
  return all.filter((one) => groups.has(groupIdOf(one)) || predecessors.has(one) || isWanted(one));
}

/** Reads the runs that have not succeeded, and the successful ones that the run history lacks. */
async function readUnrecordedRuns(reader: Reader, request: RunsRequest): Promise<Listing> {
  const { kind, history, now, selection, shard, afterTick } = request;
  const collector = runCollector(reader, request);
  const all = objectsOf(request.observed, kind.resource).map(({ object }) => object);
  const isOwn = (one: KubeObject): boolean => isSelected(one, selection) && isOfShard(one, shard);
  const isChanged = (one: KubeObject): boolean => {
    const stored = history.get(keyId(keyOf(one)), one.metadata.uid);
    return stored === undefined || !isSettled(stored, one, now);
  };
  const own = schedulesWithAwaited(request, isOwn);
  const changed = schedulesWithAwaited(request, (one) => isOwn(one) && isChanged(one));

  const short = await listIfShort(collector, afterTick ? changed : own, all);
  if (short && (short.isWhole || !afterTick || short.listing.state !== 'read')) return short.listing;

  // Only this list shows that a manual run of an unchanged schedule is active or has failed.
  const without = kind.completed?.field ?? kind.successFilter;
  const unfinished = without && (await collector.list({ without, ...SMALL }));
  if (unfinished && unfinished.state !== 'read' && !isTooLarge(unfinished)) return unfinished;
  if (short || changed.length === 0) return collector.listing();

  const { lookups, scans } = planReads(request, changed);
  await mapLimited(lookups, LOOKUPS_AT_ONCE, collector.get);
  await scan(collector, [...scans].sort(), request);
  return collector.listing();
}

/** Up to this many runs, a list keeps the older successes that only a history needs. */
const FEW_RUNS = 5000;

/** Drops pod templates, and shares the fields that consecutive runs have in common. */
function runCompactor(): (run: KubeObject) => KubeObject {
  const previous = new Map<string, unknown>();
  const shared = <T>(field: string, value: T): T => {
    if (!sameValue(previous.get(field), value)) previous.set(field, value);
    return previous.get(field) as T;
  };
  return ({ apiVersion, kind, metadata, spec, status = null }) => {
    const { template: _template, selector: _selector, ...rest } = isObject(spec) ? spec : {};
    const { name, namespace = '', uid = '', labels = {}, annotations = {}, ownerReferences = [] } = metadata;
    const { creationTimestamp = '', deletionTimestamp } = metadata;
    const kept = {
      name,
      namespace: shared('namespace', namespace),
      uid,
      creationTimestamp,
      annotations,
      labels: shared('labels', labels),
      ownerReferences: shared('owners', ownerReferences),
    };
    return {
      apiVersion: shared('apiVersion', apiVersion),
      kind,
      metadata: deletionTimestamp === undefined ? kept : { ...kept, deletionTimestamp },
      spec: shared('spec', rest),
      status,
    };
  };
}

/** Drops the older successes of each schedule from a page, and the successes of other controllers. */
function recentOnly(
  kind: ScheduleKind,
  startsHistory: boolean,
): (page: readonly KubeObject[]) => readonly KubeObject[] {
  const isSuccess = (run: KubeObject): boolean => kind.phaseOf(run) === 'succeeded';
  const isForeign = (run: KubeObject): boolean =>
    (controllerOf(run)?.kind ?? kind.resource.kind) !== kind.resource.kind;
  const createdAt = (run: KubeObject | undefined): string => run?.metadata.creationTimestamp ?? '';
  let total = 0;
  return (page) => {
    const own = page.filter((run) => !(isForeign(run) && isSuccess(run)));
    total += own.length;
    const groups = [...Map.groupBy(own, (run) => kind.runKeys(run)[0] ?? run).values()];
    return groups.flatMap((runs, index) => {
      // The last schedule of a page may have an active run on the next one.
      const isIdle =
        index < groups.length - 1 && runs.every((run) => ['succeeded', 'failed'].includes(kind.phaseOf(run)));
      const successes = runs.filter(isSuccess).sort((a, b) => compareText(createdAt(b), createdAt(a)));
      // Creation times are whole seconds, so they do not order the runs of one second.
      const oldest = createdAt(
        successes[isIdle && !startsHistory && total > FEW_RUNS ? 0 : RECENT_RECORDS - 1],
      );
      return runs.filter((run) => !isSuccess(run) || createdAt(run) >= oldest);
    });
  };
}

/** Adds the runs that a tick has seen, and then deleted. */
function withFinishedRuns(listing: Listing, finished: readonly KubeObject[]): Listing {
  if (listing.state !== 'read' || finished.length === 0) return listing;
  const listed = new Set(listing.objects.map(({ object }) => nameId(object.metadata)));
  const more = finished.filter(({ metadata }) => !listed.has(nameId(metadata)));
  return { ...listing, objects: [...listing.objects, ...more.map((object) => ({ object }))] };
}
