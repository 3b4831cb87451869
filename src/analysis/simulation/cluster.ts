import type { ReconcileInput } from '#core/decide/draft.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import type { Change, CreateChange } from '#core/model/change.ts';
import { incompleteReason, type Listing, listingOf, type Observed, typeId } from '#core/model/observed.ts';
import { type Referents, referentsOf } from '#core/model/referents.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { Json, KubeObject, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { RunEnd } from '#core/run/lifecycle.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { type MutableRunIndex, newMutableRunIndex } from './live-runs.ts';

/** A run before or after a change. */
export interface RunChange {
  /** `typeId` of the run. */
  readonly type: string;
  readonly keys: readonly string[];
}

/** An in-memory cluster in which every write succeeds and deletes are immediate. */
export interface SimulatedCluster {
  /** Returns a tick's input for the given schedules, or for all of them. */
  readonly read: (
    ids?: ReadonlySet<string>,
  ) => Pick<ReconcileInput, 'observed' | 'kinds' | 'indexes' | 'referents'>;
  readonly referents: Referents;
  readonly run: (type: string, id: string) => KubeObject | undefined;
  readonly runs: (type: string) => Iterable<KubeObject>;
  /** Returns the created run before its controller has started it. */
  readonly create: (change: CreateChange, at: Instant) => KubeObject;
  /** Applies a change and returns the affected runs. */
  readonly apply: (change: Exclude<Change, CreateChange>) => readonly RunChange[];
  readonly begin: (run: KubeObject, type: string, at: Instant) => readonly RunChange[];
  /** Replaces a run, or deletes it if `after` is undefined. */
  readonly replace: (type: string, before: KubeObject, after: KubeObject | undefined) => readonly RunChange[];
  readonly end: (run: KubeObject, type: string, at: Instant, end: RunEnd) => readonly RunChange[];
  /** Drops a run that no decision needs. */
  readonly forget: (run: KubeObject, type: string) => void;
}

interface KeptSchedule {
  readonly kind: ScheduleKind;
  source: SourcedObject;
}

/** Treats a schedule as managed by Minutehand, and its provisional uid as final. */
function simulated({ provisional: _provisional, ...source }: SourcedObject): SourcedObject {
  const { managedFields: _managedFields, ...metadata } = source.object.metadata;
  return { ...source, object: { ...source.object, metadata } };
}

function keptSchedules(
  observed: Observed,
  kinds: readonly ScheduleKind[],
): ReadonlyMap<string, KeptSchedule> {
  const schedules = new Map<string, KeptSchedule>();
  for (const kind of kinds) {
    const listing = listingOf(observed, kind.resource);
    if (listing.state !== 'read') continue;
    for (const source of listing.objects) {
      schedules.set(keyId(keyOf(source.object)), { kind, source: simulated(source) });
    }
  }
  return schedules;
}

/** Keyed by the run's `typeId`. The first kind wins, as in `indexAll`. */
export function kindsByRun(kinds: readonly ScheduleKind[]): ReadonlyMap<string, ScheduleKind> {
  return new Map(kinds.toReversed().map((kind) => [typeId(kind.run), kind]));
}

function noKeys(): readonly string[] {
  return [];
}

function liveTypes(
  observed: Observed,
  kinds: ReadonlyMap<string, ScheduleKind>,
  others: readonly ResourceType[],
): ReadonlyMap<string, MutableRunIndex> {
  const types = new Map<string, MutableRunIndex>();
  for (const resource of [...[...kinds.values()].map(({ run }) => run), ...others]) {
    const type = typeId(resource);
    const listing = listingOf(observed, resource);
    if (listing.state !== 'read' || types.has(type)) continue;
    const runs = newMutableRunIndex(kinds.get(type)?.runKeys ?? noKeys, (namespace) =>
      incompleteReason(listing, namespace),
    );
    for (const { object } of listing.objects) runs.put(object);
    types.set(type, runs);
  }
  return types;
}

const EMPTY: readonly never[] = [];

/** Empties a listing of runs, because the simulation looks them up through its index. */
function withoutObjects(listing: Listing): Listing {
  return listing.state === 'read' ? { ...listing, objects: EMPTY, unreadable: EMPTY } : listing;
}

/**
 * Creates the in-memory cluster for a simulation.
 * @param others mutable types in addition to the schedules' runs
 */
export function newSimulatedCluster(
  observed: Observed,
  kinds: readonly ScheduleKind[],
  others: readonly ResourceType[] = [],
): SimulatedCluster {
  const schedules = keptSchedules(observed, kinds);
  const runKinds = kindsByRun(kinds);
  const runTypes = liveTypes(observed, runKinds, others);
  const indexes = new Map([...runTypes].map(([type, { index }]) => [type, index]));
  // Referents never change here, so an unfinished order would hold its schedule forever.
  const referents: Referents = {
    ...referentsOf(observed),
    unfinished: () => ({ state: 'read', objects: EMPTY }),
  };
  let version = 0;
  let born = 0;

  function versioned(object: KubeObject): KubeObject {
    version += 1;
    const resourceVersion = `simulated-${version}`;
    return { ...object, metadata: { ...object.metadata, resourceVersion } };
  }

  function runChange(type: string, run: KubeObject): RunChange {
    return { type, keys: runKinds.get(type)?.runKeys(run) ?? [] };
  }

  function replace(type: string, before: KubeObject, after: KubeObject | undefined): readonly RunChange[] {
    const runs = runTypes.get(type);
    if (after === undefined) {
      runs?.remove(before);
      return [runChange(type, before)];
    }
    const written = versioned(after);
    runs?.put(written);
    return [runChange(type, before), runChange(type, written)];
  }

  function read(ids?: ReadonlySet<string>): ReturnType<SimulatedCluster['read']> {
    const wanted = ids === undefined ? [...schedules] : [...ids].flatMap((id) => entryOf(id));
    const byKind = new Map<ScheduleKind, SourcedObject[]>();
    for (const [, { kind, source }] of wanted) {
      const siblings = byKind.get(kind);
      if (siblings === undefined) byKind.set(kind, [source]);
      else siblings.push(source);
    }
    const seen = new Map<string, Listing>();
    for (const [kind, objects] of byKind) {
      const listing = listingOf(observed, kind.resource);
      const unreadable = ids === undefined && listing.state === 'read' ? (listing.unreadable ?? []) : EMPTY;
      seen.set(typeId(kind.run), withoutObjects(listingOf(observed, kind.run)));
      seen.set(typeId(kind.resource), { state: 'read', objects, unreadable });
    }
    return { observed: seen, kinds: kinds.filter((kind) => byKind.has(kind)), indexes, referents };
  }

  function entryOf(id: string): readonly [string, KeptSchedule][] {
    const kept = schedules.get(id);
    return kept === undefined ? [] : [[id, kept]];
  }

  function applyStatus(id: string, fields: Json, owned: readonly string[]): void {
    const schedule = schedules.get(id);
    if (schedule === undefined || !isObject(fields)) return;
    const { status } = schedule.source.object;
    const kept = Object.entries(isObject(status) ? status : {}).filter(([field]) => !owned.includes(field));
    const object = { ...schedule.source.object, status: { ...Object.fromEntries(kept), ...fields } };
    schedule.source = { ...schedule.source, object: versioned(object) };
  }

  function annotated(run: KubeObject, changes: Readonly<Record<string, string | null>>): KubeObject {
    const annotations = { ...run.metadata.annotations, ...changes };
    const kept = Object.entries(annotations).filter((entry): entry is [string, string] => entry[1] !== null);
    return { ...run, metadata: { ...run.metadata, annotations: Object.fromEntries(kept) } };
  }

  return {
    read,
    referents,
    run: (type, id) => runTypes.get(type)?.find(id),
    runs: (type) => runTypes.get(type)?.all() ?? [],
    create({ object, type }, at) {
      born += 1;
      const metadata = {
        ...object.metadata,
        uid: `simulated-run-${born}`,
        creationTimestamp: formatInstant(at),
        generation: 1,
      };
      const created = versioned({ ...object, metadata });
      runTypes.get(typeId(type))?.put(created);
      return created;
    },
    apply(change) {
      const id = keyId(change.key);
      switch (change.verb) {
        case 'apply':
          applyStatus(id, change.fields, schedules.get(id)?.kind.rules.statusFields ?? []);
          return [];
        case 'event':
          return [];
        case 'annotate':
        case 'delete': {
          const type = typeId(change.type);
          const run = runTypes.get(type)?.find(id);
          if (run === undefined || run.metadata.uid !== change.precondition.uid) return [];
          return replace(
            type,
            run,
            change.verb === 'delete' ? undefined : annotated(run, change.annotations),
          );
        }
      }
    },
    begin: (run, type, at) => replace(type, run, runKinds.get(type)?.lifecycle.begun(run, at) ?? run),
    replace,
    end: (run, type, at, end) => {
      // A terminating run disappears when it stops.
      if (run.metadata.deletionTimestamp !== undefined) return replace(type, run, undefined);
      return replace(type, run, runKinds.get(type)?.lifecycle.ended(run, at, end) ?? run);
    },
    forget: (run, type) => runTypes.get(type)?.remove(run),
  };
}
