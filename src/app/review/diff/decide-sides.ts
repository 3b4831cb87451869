/** Decides a tick for the base and the head of `diff`. */

import { judgeFinding } from '#app/health/next-run/reference-check.ts';
import { isSelected, type Selection, selectionOf } from '#app/session/load/select.ts';
import type { OpenedStore } from '#app/session/ports.ts';
import { diagnosticError } from '#app/session/result.ts';
import { decideTick, type Tick, unreachableDiagnostics, wholeChangeSet } from '#app/tick/tick.ts';
import { predecessorsOf } from '#core/after/links.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { scheduleKinds, typesOf } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { allObjects, type Listing, listingOf, type Observed, typeId } from '#core/model/observed.ts';
import { keyOf } from '#core/object/key.ts';
import type { ObjectKey, SourcedObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import type { ComparedSide } from '#review/diff/compare/lookup.ts';
import { type AssumedState, assumeLatestSlotsRan } from '#review/diff/compare/state/assume-settled.ts';
import { withUnaffected } from './affected-namespaces.ts';
import { configurationsOf } from './compared-configurations.ts';
import { idOf, overlayLive, withAssumedStatus } from './live-state.ts';
import { isSideComplete, type SideInput, sideName, stripRevisionFromMessages } from './side.ts';
import type { ConfiguredSide } from './side-settings.ts';

/** A missing referent is at most a warning, because it may be defined elsewhere. */
function absentReferents({ reconciliation }: Tick, { references }: ConfiguredSide): readonly Diagnostic[] {
  return decidedEntries(reconciliation).flatMap(({ schedule: { object, absent } }) =>
    absent().map((finding) => ({ ...judgeFinding(finding, object, references), object: keyOf(object) })),
  );
}

function buildComparedSide(
  side: ConfiguredSide,
  other: SideInput,
  tick: Tick,
  sources: readonly SourcedObject[],
): ComparedSide {
  const { source, input, isIgnored } = side;
  const { selection, read } = side.request;
  return {
    name: sideName(source),
    reconciliation: tick.reconciliation,
    sources,
    isIgnored,
    configurations: configurationsOf(side, other),
    unusable: input.unusable.map(({ key }) => ({ ...key, namespace: key.namespace || 'default' })),
    unseen: unseenKeys(sources, scheduleKinds(read), tick, selection),
    complete: isSideComplete(side, other),
    diagnostics: stripRevisionFromMessages(
      [
        ...wholeChangeSet(tick, input).diagnostics,
        ...absentReferents(tick, side),
        ...input.installations.flatMap(({ errors }) => errors),
      ],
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

/** Decides a tick for the manifests. An unreadable live list stays unreadable. A kind without a CRD has only the declared objects. */
async function decide(
  manifests: readonly SourcedObject[],
  { input, request }: ConfiguredSide,
  live: Observed | undefined,
  namespaces?: readonly string[],
): Promise<Tick> {
  const { ports, read, now, state, selection } = request;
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
            if (listing?.state === 'unreadable') return listing;
            return withAges(await store.list(type), listing);
          },
        };
  try {
    // Drivers do not run in a comparison, but Plans refer to their BackupClasses.
    const besides = typesOf([], read.drivers);
    return await decideTick(over, {
      ...read,
      drivers: [],
      besides,
      forecasts: read.forecastKinds,
      selection,
      now,
      ...(namespaces && {
        skip: () => ({ has: ({ metadata }) => !namespaces.includes(metadata.namespace ?? '') }),
      }),
    });
  } finally {
    await store.close();
  }
}

/** Decides the manifests without `-n` and `-l`, because a schedule that those leave out can still back up selected data. */
export function decideUnfiltered(side: ConfiguredSide): Promise<Tick> {
  const { input, request } = side;
  const selection = { ...request.selection, ...selectionOf({}, request.read.config) };
  return decide(input.objects, { ...side, request: { ...request, selection } }, undefined);
}

type DecidedSides = readonly [ComparedSide, ComparedSide, readonly [Tick, Tick]];

/** Decides both sides from their manifests and the state directory, if any. */
async function overManifests(
  base: ConfiguredSide,
  head: ConfiguredSide,
  assumed: ReadonlyMap<string, AssumedState> = new Map(),
): Promise<DecidedSides> {
  const sideOf = async (side: ConfiguredSide): Promise<[ComparedSide, Tick]> => {
    const { input } = side;
    const decided = await decide(withAssumedStatus(input.objects, assumed), side, undefined);
    return [buildComparedSide(side, side === base ? head : base, decided, input.objects), decided];
  };
  const [old, before] = await sideOf(base);
  const [fresh, after] = await sideOf(head);
  return [old, fresh, [before, after]];
}

/** Decides both sides, assuming that every past slot of the base has run. */
async function withoutStatuses(base: ConfiguredSide, head: ConfiguredSide): Promise<DecidedSides> {
  const tick = await decide(base.input.objects, base, undefined);
  const declared = [...base.input.objects, ...head.input.objects].map(({ object }) => object);
  const predecessors = new Set(predecessorsOf(declared, tick).map(idOf));
  const assumed = assumeLatestSlotsRan(tick.reconciliation, base.request.read.settings, predecessors);
  return overManifests(base, head, assumed);
}

/** Decides both sides on top of live objects. Undeclared objects are the same on both. */
async function overLive(
  base: ConfiguredSide,
  head: ConfiguredSide,
  observed: Observed,
  affected: readonly string[] | undefined,
): Promise<DecidedSides> {
  const { request } = head;
  const live = new Map(allObjects(observed).map((source) => [idOf(source), source]));
  const kinds = scheduleKinds(request.read);
  const schedules = new Set(kinds.map(({ resource }) => typeId(resource)));
  const isSchedule = ({ object }: SourcedObject): boolean => schedules.has(typeId(keyOf(object)));
  const [inBase, inHead] = [new Set(base.input.objects.map(idOf)), new Set(head.input.objects.map(idOf))];
  const isCluster = base.source.kind === 'cluster';
  const mode = isCluster ? 'applied' : 'declared';
  const isGone = (source: SourcedObject): boolean =>
    isCluster ? request.options.prune === true && isSchedule(source) : inBase.has(idOf(source));
  const merged = {
    base: isCluster
      ? [...live.values()]
      : overlayLive(base.input.objects, live, mode, (source) => !inHead.has(idOf(source))),
    head: overlayLive(head.input.objects, live, mode, (source) => !isGone(source)),
  };
  const before = await decide(merged.base, base, observed);
  const changed = await decide(merged.head, head, observed, affected);
  const after = affected ? withUnaffected(changed, before, affected) : changed;
  const isCompared = (source: SourcedObject): boolean => inHead.has(idOf(source)) || isGone(source);
  const old = isCluster ? merged.base.filter(isCompared) : base.input.objects;
  const fresh = isCluster ? merged.head.filter(isCompared) : head.input.objects;
  return [
    buildComparedSide(base, head, before, old),
    buildComparedSide(head, base, after, fresh),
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
  base: ConfiguredSide,
  head: ConfiguredSide,
  live: Observed | undefined,
  affected: readonly string[] | undefined,
): Promise<DecidedSides> {
  const { request } = head;
  const offline = request.state === undefined ? withoutStatuses : overManifests;
  const sides = await (live === undefined ? offline(base, head) : overLive(base, head, live, affected));
  const unreadable = sides[2].find(isUnreadable);
  if (unreadable === undefined) return sides;
  if (request.state !== undefined) throw diagnosticError('InvalidOptions', unreadable.diagnostics);
  throw diagnosticError('Unavailable', unreachableDiagnostics(unreadable));
}
