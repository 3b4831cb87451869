/** Reads the runs that have not succeeded, and the successful ones that the run history lacks. */

import { isSettled, unrecordedRunNames } from '#analysis/history/unrecorded-runs.ts';
import type { StoredHistory } from '#app/history/open-history.ts';
import { isSelected, type Selection } from '#app/load/select.ts';
import type { Origin } from '#core/capture/capture.ts';
import { draftSchedules } from '#core/decide/draft.ts';
import type { Lookup } from '#core/kind/driver.ts';
import type { ScheduleKind, Settings } from '#core/kind/kind.ts';
import { type Listing, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { nameId } from '#core/model/partial-listing.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { namespacesOrAll } from '#core/read-plan/reading.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { isOfShard, type Shard } from '#core/reconcile/shard.ts';
import type { Instant } from '#core/time/instant.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { ListOptions, Store } from '#store/port.ts';
import { recentOnly, runCompactor } from './compact-runs.ts';
import { LOOKUPS_AT_ONCE, lookUp } from './read-large.ts';
import { isTooLarge, SMALL } from './staged-read.ts';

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

/** On a cluster, a health check does not read the successful runs that the history has. */
export interface HistoryReading {
  readonly history?: StoredHistory | undefined;
  readonly origin?: Origin;
  readonly afterTick?: AfterTick;
}

export interface HealthRequest extends HistoryReading {
  readonly kinds: readonly ScheduleKind[];
  readonly settings: Settings;
  readonly selection: Selection;
  readonly shard?: Shard | undefined;
  readonly now: Instant;
  readonly reading?: string;
}

type RunsRequest = HealthRequest & {
  readonly history: StoredHistory;
  readonly kind: ScheduleKind;
  readonly observed: Observed;
};

function namespaceOf({ metadata }: KubeObject): string {
  return metadata.namespace ?? '';
}

/** Collects the results of several reads of one run type. */
function runCollector(store: Store, { kind, reading }: RunsRequest) {
  const runs = new Map<string, KubeObject>();
  const incomplete = new Map<string, string>();
  const compact = runCompactor();
  const list = async (narrowing: ListOptions): Promise<Listing> => {
    const reduce = recentOnly(kind, reading === 'history');
    const listing = await store.list(kind.run, { compact, reduce, ...narrowing });
    if (listing.state !== 'read') return listing;
    for (const { object } of listing.objects) runs.set(nameId(object.metadata), object);
    for (const [namespace, reason] of listing.incomplete ?? []) incomplete.set(namespace, reason);
    return listing;
  };
  const get = async (lookup: Lookup): Promise<void> => {
    if (runs.has(nameId(lookup)) || incomplete.has(lookup.namespace)) return;
    const read = await lookUp(store, lookup);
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

export async function readUnrecordedRuns(store: Store, request: RunsRequest): Promise<Listing> {
  const { kind, history, now, selection, shard, afterTick } = request;
  const collector = runCollector(store, request);
  const all = objectsOf(request.observed, kind.resource).map(({ object }) => object);
  const own = all.filter((one) => isSelected(one, selection) && isOfShard(one, shard));
  const changed = own.filter((one) => {
    const stored = history.get(keyId(keyOf(one)), one.metadata.uid);
    return stored === undefined || !isSettled(stored, one, now);
  });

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
