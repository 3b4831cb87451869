import { type AssumedState, assumeLatestSlotsRan } from '#analysis/diff/assume-settled.ts';
import type { ComparedSide } from '#analysis/diff/lookup.ts';
import type { Input } from '#app/load/input.ts';
import { isSelected, type Selection } from '#app/load/select.ts';
import { connectCluster } from '#app/load/session.ts';
import type { OpenedStore } from '#app/ports.ts';
import { diagnosticError } from '#app/result.ts';
import { observeForecastKinds } from '#app/tick/read-forecast-kinds.ts';
import { listTypes } from '#app/tick/staged-read.ts';
import { decideTick, type Tick, unreachableDiagnostics, wholeChangeSet } from '#app/tick/tick.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { scheduleKinds, typesOf } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type Listing, listingOf, type Observed, typeId } from '#core/model/observed.ts';
import { keyOf } from '#core/object/key.ts';
import type { ObjectKey, SourcedObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { unreadLists } from '#core/reconcile/unread-lists.ts';
import {
  idOf,
  indexLiveObjects,
  keysOfMalformedObjects,
  overlayLive,
  sourcedObjectIds,
  withAssumedStatus,
} from './live-state.ts';
import type { DiffRequest } from './request.ts';
import { isSideComplete, type SideInput, sideName, stripRevisionFromMessages } from './side.ts';

/** A missing referent is only a warning, because it may be defined elsewhere. */
function absentReferents({ reconciliation }: Tick): readonly Diagnostic[] {
  return decidedEntries(reconciliation).flatMap(({ schedule }) =>
    schedule.absent().map((finding) => ({ ...finding, object: keyOf(schedule.object) })),
  );
}

function buildComparedSide(
  { side, other }: { readonly side: SideInput; readonly other: SideInput },
  tick: Tick,
  sources: readonly SourcedObject[],
  { selection, read }: DiffRequest,
): ComparedSide {
  const { source, input } = side;

  return {
    name: sideName(source),
    reconciliation: tick.reconciliation,
    sources,
    unusable: keysOfMalformedObjects(input),
    unseen: unseenKeys(sources, scheduleKinds(read), tick, selection),
    complete: isSideComplete(side, other),
    diagnostics: stripRevisionFromMessages(
      [...wholeChangeSet(tick, input).diagnostics, ...absentReferents(tick)],
      source,
    ),
  };
}

/** The declared schedules that were not evaluated because their list was unreadable. */
function unseenKeys(
  sources: readonly SourcedObject[],
  kinds: readonly BaseKind[],
  { observed }: Tick,
  selection: Selection,
): readonly ObjectKey[] {
  const unread = kinds
    .map(({ resource }) => resource)
    .filter((type) => listingOf(observed, type).state === 'unreadable');
  return sources
    .filter(({ object }) => unread.some((type) => isOfType(object, type)) && isSelected(object, selection))
    .map(({ object }) => keyOf(object));
}

/** Reads the objects in the cluster or capture that supplies the statuses, if there is one. */
async function readLive({
  ports,
  options,
  read,
  statuses,
  captured,
}: DiffRequest): Promise<Observed | undefined> {
  const { config, kinds, drivers } = read;
  if (statuses?.kind !== 'cluster') return captured && listTypes(captured.store, typesOf(kinds, drivers));
  const store = await connectCluster(ports, statuses, options, config);
  try {
    const observed = await listTypes(store, typesOf(kinds, drivers));
    if ([...observed.values()].some(({ state }) => state !== 'unreadable')) {
      const optional = await observeForecastKinds(store, read.forecastKinds, observed);
      // A kind that is not installed yet is compared from its manifests.
      return new Map([...observed, ...[...optional].filter(([, { state }]) => state !== 'absent')]);
    }
    throw diagnosticError('Unavailable', [...store.diagnostics(), ...unreadLists(observed, kinds, drivers)]);
  } finally {
    await store.close();
  }
}

/** Restores the `assumedCreation` marker of captured objects, which the directory store drops. */
function withAges(listing: Listing, live: Listing | undefined): Listing {
  if (listing.state !== 'read' || live?.state !== 'read') return listing;
  const assumed = new Set(live.objects.filter((one) => one.assumedCreation === true).map(idOf));
  if (assumed.size === 0) return listing;
  const objects = listing.objects.map((one) =>
    assumed.has(idOf(one)) ? { ...one, assumedCreation: true as const } : one,
  );
  return { ...listing, objects };
}

/** Decides a tick for the manifests. An unreadable live list stays unreadable. */
async function decide(
  manifests: readonly SourcedObject[],
  input: Input,
  live: Observed | undefined,
  { ports, read, now, state, selection }: DiffRequest,
): Promise<Tick> {
  const { paths: sources, complete, unusable } = input;

  const store = await ports.openStore({
    manifests,
    sources,
    complete,
    unusable,
    state,
    now,
    prune: undefined,
  });
  const over: OpenedStore =
    live === undefined
      ? store
      : {
          ...store,
          list: async (type) => {
            const listing = live.get(typeId(type));
            if (listing !== undefined && listing.state !== 'read') return listing;
            return withAges(await store.list(type), listing);
          },
        };
  try {
    // Drivers do not run in a comparison, but Plans refer to their BackupClasses.
    const besides = typesOf([], read.drivers);
    const request = { ...read, drivers: [], besides, forecasts: read.forecastKinds, selection, now };
    return await decideTick(over, request);
  } finally {
    await store.close();
  }
}

type DecidedSides = readonly [ComparedSide, ComparedSide, readonly [Tick, Tick]];

/** Decides both sides from their manifests and the state directory, if any. */
async function overManifests(
  base: SideInput,
  head: SideInput,
  request: DiffRequest,
  assumed: ReadonlyMap<string, AssumedState> = new Map(),
): Promise<DecidedSides> {
  const sideOf = async (side: SideInput): Promise<[ComparedSide, Tick]> => {
    const { input } = side;
    const decided = await decide(withAssumedStatus(input.objects, assumed), input, undefined, request);
    const sides = { side, other: side === base ? head : base };
    return [buildComparedSide(sides, decided, input.objects, request), decided];
  };
  const [old, before] = await sideOf(base);
  const [fresh, after] = await sideOf(head);
  return [old, fresh, [before, after]];
}

/** Decides both sides, assuming that every past slot of the base has run. */
async function withoutStatuses(
  base: SideInput,
  head: SideInput,
  request: DiffRequest,
): Promise<DecidedSides> {
  const tick = await decide(base.input.objects, base.input, undefined, request);
  return overManifests(base, head, request, assumeLatestSlotsRan(tick.reconciliation, request.read.settings));
}

/** Decides both sides on top of live objects. Undeclared objects are the same on both. */
async function overLive(
  base: SideInput,
  head: SideInput,
  observed: Observed,
  request: DiffRequest,
): Promise<DecidedSides> {
  const live = indexLiveObjects(observed);
  const kinds = scheduleKinds(request.read);
  const schedules = new Set(kinds.map(({ resource }) => typeId(resource)));
  const isSchedule = ({ object }: SourcedObject): boolean => schedules.has(typeId(keyOf(object)));
  const [inBase, inHead] = [sourcedObjectIds(base.input.objects), sourcedObjectIds(head.input.objects)];
  const isCluster = base.source.kind === 'cluster';
  const mode = isCluster ? 'applied' : 'declared';
  const isGone = (source: SourcedObject): boolean =>
    isCluster ? request.options.prune === true && isSchedule(source) : inBase.has(idOf(source));
  const merged = {
    base: isCluster
      ? [...live.values()]
      : overlayLive({
          declared: base.input.objects,
          live,
          mode,
          isKept: (source) => !inHead.has(idOf(source)),
        }),
    head: overlayLive({ declared: head.input.objects, live, mode, isKept: (source) => !isGone(source) }),
  };
  const before = await decide(merged.base, base.input, observed, request);
  const after = await decide(merged.head, head.input, observed, request);
  const isCompared = (source: SourcedObject): boolean => inHead.has(idOf(source)) || isGone(source);
  const old = isCluster ? merged.base.filter(isCompared) : base.input.objects;
  const fresh = isCluster ? merged.head.filter(isCompared) : head.input.objects;
  return [
    buildComparedSide({ side: base, other: head }, before, old, request),
    buildComparedSide({ side: head, other: base }, after, fresh, request),
    [before, after],
  ];
}

/** Whether every schedule list is unreadable. */
function isUnreadable({ kinds, observed }: Tick): boolean {
  if (kinds.length === 0) return false;
  return kinds.every(({ resource }) => listingOf(observed, resource).state === 'unreadable');
}

/** Decides a tick for each side. Throws if no schedule of a side can be read. */
export async function decideTickForEachSide(
  base: SideInput,
  head: SideInput,
  request: DiffRequest,
): Promise<DecidedSides> {
  const live = await readLive(request);
  const offline = request.state === undefined ? withoutStatuses : overManifests;
  const sides = await (live === undefined
    ? offline(base, head, request)
    : overLive(base, head, live, request));
  const unreadable = sides[2].find(isUnreadable);
  if (unreadable === undefined) return sides;
  if (request.state !== undefined) throw diagnosticError('InvalidOptions', unreadable.diagnostics);
  throw diagnosticError('Unavailable', unreachableDiagnostics(unreadable));
}
