import type { Assumed } from '#analysis/diff/assume-settled.ts';
import { assumeSettled } from '#analysis/diff/assume-settled.ts';
import type { ComparedSide } from '#analysis/diff/lookup.ts';
import type { Input } from '#app/load/input.ts';
import { connectCluster } from '#app/load/session.ts';
import type { OpenedStore } from '#app/ports.ts';
import { diagnosed } from '#app/result.ts';
import { observeForecastKinds } from '#app/tick/read-forecast-kinds.ts';
import { observeTypes } from '#app/tick/staged-read.ts';
import type { Tick } from '#app/tick/tick.ts';
import { decideTick, unreachableDiagnostics } from '#app/tick/tick.ts';
import { scheduleKinds, typesOf } from '#core/kind/types-of.ts';
import type { Listing, Observed } from '#core/model/observed.ts';
import { listingOf, typeId } from '#core/model/observed.ts';
import { keyOf } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { unreadLists } from '#core/reconcile/unread-lists.ts';
import { comparedSide } from './compared-side.ts';
import { idOf, keysOf, liveObjects, overlayLive, withAssumed } from './live-state.ts';
import type { DiffRequest } from './request.ts';
import type { SideInput } from './side.ts';

/** Reads the objects in the cluster or capture that supplies the statuses, if there is one. */
async function readLive({
  ports,
  options,
  read,
  statuses,
  captured,
}: DiffRequest): Promise<Observed | undefined> {
  const { config, kinds, drivers } = read;
  if (statuses?.kind !== 'cluster') return captured && observeTypes(captured.store, typesOf(kinds, drivers));
  const store = await connectCluster(ports, statuses, options, config);
  try {
    const observed = await observeTypes(store, typesOf(kinds, drivers));
    if ([...observed.values()].some(({ state }) => state !== 'unreadable')) {
      const optional = await observeForecastKinds(store, read.forecastKinds, observed);
      // A kind that is not installed yet is compared from its manifests.
      return new Map([...observed, ...[...optional].filter(([, { state }]) => state !== 'absent')]);
    }
    throw diagnosed('Unavailable', [...store.diagnostics(), ...unreadLists(observed, kinds, drivers)]);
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
  assumed: ReadonlyMap<string, Assumed> = new Map(),
): Promise<DecidedSides> {
  const sideOf = async (side: SideInput): Promise<[ComparedSide, Tick]> => {
    const { input } = side;
    const decided = await decide(withAssumed(input.objects, assumed), input, undefined, request);
    const sides = { side, other: side === base ? head : base };
    return [comparedSide(sides, decided, input.objects, request), decided];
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
  return overManifests(base, head, request, assumeSettled(tick.reconciliation, request.read.settings));
}

/** Decides both sides on top of live objects. Undeclared objects are the same on both. */
async function overLive(
  base: SideInput,
  head: SideInput,
  observed: Observed,
  request: DiffRequest,
): Promise<DecidedSides> {
  const live = liveObjects(observed);
  const kinds = scheduleKinds(request.read);
  const schedules = new Set(kinds.map(({ resource }) => typeId(resource)));
  const isSchedule = ({ object }: SourcedObject): boolean => schedules.has(typeId(keyOf(object)));
  const [inBase, inHead] = [keysOf(base.input.objects), keysOf(head.input.objects)];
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
    comparedSide({ side: base, other: head }, before, old, request),
    comparedSide({ side: head, other: base }, after, fresh, request),
    [before, after],
  ];
}

/** Whether every schedule list is unreadable. */
function isUnreadable({ kinds, observed }: Tick): boolean {
  if (kinds.length === 0) return false;
  return kinds.every(({ resource }) => listingOf(observed, resource).state === 'unreadable');
}

/** Decides a tick for each side. Throws if no schedule of a side can be read. */
export async function decideSides(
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
  if (request.state !== undefined) throw diagnosed('InvalidOptions', unreadable.diagnostics);
  throw diagnosed('Unavailable', unreachableDiagnostics(unreadable));
}
