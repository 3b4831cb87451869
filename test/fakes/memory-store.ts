import type { LabelledReference, LiveObject, LiveReference } from '#core/kind/driver.ts';
import type { Precondition } from '#core/model/change.ts';
import { NOT_IN_THIS_TICK, restrictToNamespaces } from '#core/model/observed.ts';
import { type FieldValue, hasFieldValue } from '#core/object/field-value.ts';
import { compareSources, keyId, keyOf, keyText } from '#core/object/key.ts';
import type { JsonObject, KubeObject, ObjectKey, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Listing, Store, WriteFailure, WriteResult } from '#store/port.ts';
import {
  annotateObject,
  applyDefaultNamespace,
  applyFields,
  createObject,
  entriesOf,
  failed,
  removeFinalizers,
  removeObject,
  type StoredObjects,
  save,
  seed,
  setSpecField,
  sortedObjects,
  typeId,
} from '#test/fakes/memory-world.ts';

/** Thrown by a write to simulate a crash of the tick. */
export class Crash extends Error {}

export interface MemoryWrite {
  readonly verb: 'create' | 'apply' | 'annotate' | 'release' | 'spec' | 'delete';
  readonly key: ObjectKey;
  /** The body of a create, the fields of an apply, the annotations of an annotate. */
  readonly body?: KubeObject | JsonObject;
  readonly precondition?: Precondition;
  /** Absent when the write crashed before it was done. */
  readonly result?: WriteResult;
  /** Whether the write changed the store. */
  readonly changed: boolean;
}

export interface MemoryStoreOptions {
  readonly objects?: readonly (KubeObject | SourcedObject)[];
  /** The creation time of undated objects. Defaults to 2026-01-01T00:00:00Z. */
  readonly now?: Instant;
  /** 1 when absent. */
  readonly writesAtOnce?: number;
}

/** A store with fault injection. Writes are counted from 1, including failed ones. */
export interface MemoryStore extends Store {
  readonly writes: () => readonly MemoryWrite[];
  /** Every object, sorted. */
  readonly objects: () => readonly KubeObject[];
  /** Fails the nth write without applying it. */
  readonly failWrite: (nth: number, failure: WriteFailure) => void;
  /** Crashes before applying the nth write. */
  readonly crashBeforeWrite: (nth: number) => void;
  /** Crashes after applying the nth write. */
  readonly crashAfterWrite: (nth: number) => void;
  /** Applies the nth write but returns a transient failure. */
  readonly loseReply: (nth: number) => void;
  /** Runs `act` just before the nth write, to simulate another client. */
  readonly beforeWrite: (nth: number, act: () => void) => void;
  /** Drops the faults that no write has reached. */
  readonly clearFaults: () => void;
  readonly setListing: (
    type: ResourceType,
    listing: Exclude<Listing, { state: 'read' }> | 'readable',
  ) => void;
  /** Stores an object directly, with a new resourceVersion. */
  readonly put: (object: KubeObject) => void;
  /** Changes an object directly. Throws if it is missing. */
  readonly edit: (key: ObjectKey, change: (object: KubeObject) => KubeObject) => void;
  /** Removes an object directly, without preconditions. */
  readonly remove: (key: ObjectKey) => void;
}

interface Fault {
  readonly before?: () => void;
  readonly failure?: WriteFailure;
  readonly crash?: 'before' | 'after';
  readonly lost?: boolean;
}

/** The stored objects, the injected faults and the recorded writes. */
interface Scene extends StoredObjects {
  readonly listings: Map<string, Listing>;
  readonly faults: Map<number, Fault>;
  readonly writes: MemoryWrite[];
}

const DEFAULT_NOW = 1_767_225_600 as Instant;

function listType(scene: Scene, type: ResourceType): Listing {
  const instead = scene.listings.get(typeId(type));
  if (instead !== undefined) return instead;
  applyDefaultNamespace(scene, type);
  return { state: 'read', objects: entriesOf(scene, type).sort(compareSources) };
}

/** Filters a list like a server that supports every field selector. */
function leavingOut(listing: Listing, without: FieldValue | undefined): Listing {
  if (listing.state !== 'read' || without === undefined) return listing;
  const objects = listing.objects.filter(({ object }) => !hasFieldValue(object, without));
  return { ...listing, objects, scope: { namespaces: new Set(), reason: NOT_IN_THIS_TICK, without } };
}

/** Finds an object by reference. A reference with a namespace implies a namespaced kind. */
function findLive(scene: Scene, { group, kind, namespace, name }: LiveReference): LiveObject {
  if (namespace === 'default') applyDefaultNamespace(scene, { group, kind, namespaced: true });
  const object = scene.entries.get(keyId({ group, kind, namespace, name }))?.object;
  return object === undefined ? { state: 'missing' } : { state: 'found', object };
}

function listLabelled(scene: Scene, { type, namespace, labels }: LabelledReference): Listing {
  const listing = listType(scene, type);
  if (listing.state !== 'read') return listing;
  const pairs = Object.entries(labels);
  const objects = listing.objects.filter(
    ({ object: { metadata } }) =>
      (namespace === '' || metadata.namespace === namespace) &&
      pairs.every(([label, value]) => metadata.labels?.[label] === value),
  );
  return { ...listing, objects };
}

/** Runs one write with its injected faults, and records it. */
function attempt(
  scene: Scene,
  write: Omit<MemoryWrite, 'result' | 'changed'>,
  run: () => WriteResult,
): WriteResult {
  const fault = scene.faults.get(scene.writes.length + 1) ?? {};
  fault.before?.();
  const before = scene.version;
  const sizeBefore = scene.entries.size;
  if (fault.crash === 'before') {
    scene.writes.push({ ...write, changed: false });
    throw new Crash('before the write');
  }
  const done = fault.failure === undefined ? run() : failed(fault.failure.kind, fault.failure.message);
  const changed = scene.version !== before || scene.entries.size !== sizeBefore;
  const result = fault.lost === true ? failed('transient', 'The connection was reset.') : done;
  scene.writes.push({ ...write, result, changed });
  if (fault.crash === 'after') throw new Crash('after the write');
  return result;
}

function addFault(scene: Scene, nth: number, fault: Fault): void {
  scene.faults.set(nth, { ...scene.faults.get(nth), ...fault });
}

function edit(scene: Scene, key: ObjectKey, change: (object: KubeObject) => KubeObject): void {
  const entry = scene.entries.get(keyId(key));
  if (entry === undefined) throw new Error(`there is no ${keyText(key)} to edit`);
  save(scene, change(entry.object));
}

type Knobs = Omit<MemoryStore, keyof Store>;

function knobsOf(scene: Scene): Knobs {
  return {
    writes: () => [...scene.writes],
    objects: () => sortedObjects(scene),
    failWrite: (nth, failure) => addFault(scene, nth, { failure }),
    crashBeforeWrite: (nth) => addFault(scene, nth, { crash: 'before' }),
    crashAfterWrite: (nth) => addFault(scene, nth, { crash: 'after' }),
    loseReply: (nth) => addFault(scene, nth, { lost: true }),
    beforeWrite: (nth, before) => addFault(scene, nth, { before }),
    clearFaults: () => scene.faults.clear(),
    setListing: (type, listing) => {
      if (listing === 'readable') scene.listings.delete(typeId(type));
      else scene.listings.set(typeId(type), listing);
    },
    put: (object) => seed(scene, object),
    edit: (key, change) => edit(scene, key, change),
    remove: (key) => {
      scene.entries.delete(keyId(key));
    },
  };
}

/** An in-memory store that passes the same contract tests as the real ones. */
export function memoryStore(options: MemoryStoreOptions = {}): MemoryStore {
  const now = options.now ?? DEFAULT_NOW;
  const scene: Scene = {
    now,
    entries: new Map(),
    listings: new Map(),
    faults: new Map(),
    writes: [],
    version: 100,
  };
  for (const object of options.objects ?? []) seed(scene, object);
  return {
    ...knobsOf(scene),
    description: 'memory',
    writesAtOnce: options.writesAtOnce ?? 1,
    prepare: async () => ({ ok: true, diagnostics: [] }),
    list: async (type, narrowing) => {
      const listing = listType(scene, type);
      if (!type.namespaced) return listing;
      const { namespaces, without } = narrowing ?? {};
      return namespaces === undefined
        ? leavingOut(listing, without)
        : restrictToNamespaces(listing, namespaces);
    },
    get: async (type, key) => {
      applyDefaultNamespace(scene, type);
      const object = scene.entries.get(keyId(key))?.object;
      return object === undefined ? { state: 'missing' } : { state: 'found', object };
    },
    find: async (reference) => findLive(scene, reference),
    listLabelled: async (reference) => listLabelled(scene, reference),
    create: async (type, body) => {
      applyDefaultNamespace(scene, type);
      return attempt(scene, { verb: 'create', key: keyOf(body), body }, () =>
        createObject(scene, type, body),
      );
    },
    applyStatus: async (_type, key, precondition, body, annotations, force) =>
      attempt(scene, { verb: 'apply', key, body, precondition }, () =>
        applyFields(scene, key, precondition, body, annotations, force),
      ),
    annotate: async (_type, key, precondition, body, labels) =>
      attempt(scene, { verb: 'annotate', key, body, precondition }, () =>
        annotateObject(scene, key, precondition, body, labels),
      ),
    removeFinalizers: async (_type, key, precondition, finalizers) =>
      attempt(scene, { verb: 'release', key, precondition }, () =>
        removeFinalizers(scene, key, precondition, finalizers),
      ),
    setSpecField: async (_type, key, precondition, path, value) =>
      attempt(scene, { verb: 'spec', key, precondition }, () =>
        setSpecField(scene, key, precondition, { path, value }),
      ),
    delete: async (_type, key, precondition) =>
      attempt(scene, { verb: 'delete', key, precondition }, () => removeObject(scene, key, precondition)),
    close: async () => undefined,
  };
}
