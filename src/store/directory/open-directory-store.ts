import { resolve as resolvePath } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { within } from '#core/model/observed.ts';
import type { SourcedObject } from '#core/object/object.ts';
import type { UnusableObject } from '#core/object/unusable-object.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Store } from '#store/port.ts';
import {
  annotateObject,
  applyStatus,
  createObject,
  deleteObject,
  removeFinalizers,
  setSpecField,
} from './change-object.ts';
import { expireEvents } from './expire-events.ts';
import { codeOf } from './files/file-error.ts';
import { isHolderDead } from './files/holder.ts';
import type { LockPlace } from './files/lock.ts';
import { releaseLock } from './files/lock.ts';
import { checkDirectory, prepareState } from './files/prepare-state.ts';
import { unusableBecause } from './files/state-directory.ts';
import type { StateFiles } from './files/state-files.ts';
import { machineFiles } from './files/state-files.ts';
import { stateReader } from './files/state-reader.ts';
import { asResult } from './files/store-failure.ts';
import { findLive, listLabelled } from './find-live.ts';
import { getObject } from './find-object.ts';
import { goneManifests } from './gone-manifests.ts';
import { listKind } from './list-kind.ts';
import { indexManifests } from './manifest-index.ts';
import type { OrphanRemoval } from './orphan-removal.ts';
import { removeOrphans } from './remove-orphans.ts';
import type { Session } from './session.ts';
import { oneAtATime } from './session.ts';

export interface DirectoryOptions {
  /** The store never modifies manifests. */
  readonly manifests: readonly SourcedObject[];
  /** Whether all manifests were readable. If not, an object that seems missing may exist. */
  readonly complete: boolean;
  /** Invalid objects in the manifests. They make their namespace's lists incomplete. */
  readonly unusable?: readonly UnusableObject[];
  /** The manifest paths. None may be inside the state directory. */
  readonly sources?: readonly string[];
  /** The state directory. Without one, the store is read-only. */
  readonly state: string | undefined;
  /** The base of relative paths (default: the working directory). */
  readonly cwd?: string;
  /** Used as the creation time of objects without one. */
  readonly now: Instant;
  /** From `lockHolder`: who holds the lock. */
  readonly holder: string;
  /** Epoch milliseconds, for the expiry of the lock only. */
  readonly clock: () => number;
  /** Removes objects whose manifest was removed, and their dependents. */
  readonly prune?: OrphanRemoval | undefined;
  readonly files?: StateFiles;
  /** Whether the process of another holder is known to have ended. */
  readonly isDead?: (holder: string) => boolean;
}

export interface DirectoryStore extends Store {
  /** The problems found in the state directory so far. */
  readonly diagnostics: () => readonly Diagnostic[];
}

function pathOf({ cwd }: DirectoryOptions, path: string): string {
  return cwd === undefined ? resolvePath(path) : resolvePath(cwd, path);
}

function lockPlace(options: DirectoryOptions, files: StateFiles): LockPlace | undefined {
  if (options.state === undefined) return undefined;
  const { holder, clock } = options;
  const isDead = options.isDead ?? ((other: string) => isHolderDead(other, holder));
  return { files, root: pathOf(options, options.state), holder, clock, isDead };
}

function newSession(options: DirectoryOptions): Session {
  const files = options.files ?? machineFiles;
  const place = lockPlace(options, files);
  const found = new Map<string, Diagnostic>();
  return {
    place,
    shown: options.state ?? '',
    sources: (options.sources ?? []).map((path) => pathOf(options, path)),
    now: options.now,
    manifests: indexManifests(options.manifests),
    complete: options.complete,
    unusable: options.unusable ?? [],
    orphanRemoval: options.prune,
    orphans: new Set(),
    reader: stateReader(files, place?.root),
    report: (diagnostic) => {
      found.set(`${diagnostic.code} ${diagnostic.what}`, diagnostic);
    },
    diagnostics: () => [...found.values()],
    inTurn: oneAtATime(),
    listed: new Map(),
    gone: new Map(),
    openError: undefined,
    writer: undefined,
    dependents: undefined,
  };
}

function diagnosticsOf(session: Session): readonly Diagnostic[] {
  const gone = goneManifests(session);
  return gone === undefined ? session.diagnostics() : [...session.diagnostics(), gone];
}

async function closeSession(session: Session): Promise<void> {
  const { place, writer } = session;
  if (place === undefined || writer === undefined) return;
  if (writer.hasWritten()) await expireEvents(session, writer.turn());
  session.writer = undefined;
  try {
    await releaseLock(place);
  } catch (error) {
    // A lock that cannot be removed will expire.
    if (codeOf(error) === undefined) throw error;
  }
}

/** Reports what --prune would remove. Read errors are reported later, by `list`. */
async function reportOrphans(session: Session, place: LockPlace): Promise<void> {
  if (session.orphanRemoval?.isDry !== true) return;
  try {
    await removeOrphans(session, session.orphanRemoval);
  } catch (error) {
    session.report(unusableBecause(place.root, error));
  }
}

/**
 * Opens a store of manifests and a state directory. Reads need no lock; writes need `prepare`. If the
 * directory is unusable, lists are unreadable and `prepare` fails with a diagnostic.
 */
export async function openDirectoryStore(options: DirectoryOptions): Promise<DirectoryStore> {
  const session = newSession(options);
  if (session.place !== undefined && (await checkDirectory(session, session.place)).ok)
    await reportOrphans(session, session.place);
  return {
    writesAtOnce: 1,
    description:
      session.place === undefined
        ? 'manifests without a state directory'
        : `state directory ${session.place.root}`,
    diagnostics: () => diagnosticsOf(session),
    prepare: () => prepareState(session),
    list: async (type, narrowing) => {
      const listing = await listKind(session, type);
      return type.namespaced ? within(listing, narrowing?.namespaces) : listing;
    },
    get: (_type, key) => getObject(session, key),
    find: (reference) => findLive(session, reference),
    listLabelled: (reference) => listLabelled(session, reference),
    create: (type, object) => session.inTurn(() => asResult(() => createObject(session, type, object))),
    applyStatus: (_type, key, precondition, fields, annotations, force) =>
      session.inTurn(() =>
        asResult(() => applyStatus(session, key, precondition, { fields, annotations, force })),
      ),
    annotate: (_type, key, precondition, annotations) =>
      session.inTurn(() => asResult(() => annotateObject(session, key, precondition, annotations))),
    removeFinalizers: (_type, key, precondition, finalizers) =>
      session.inTurn(() => asResult(() => removeFinalizers(session, key, precondition, finalizers))),
    setSpecField: (_type, key, precondition, path, value) =>
      session.inTurn(() => asResult(() => setSpecField(session, key, precondition, { path, value }))),
    delete: (_type, key, precondition) =>
      session.inTurn(() => asResult(() => deleteObject(session, key, precondition))),
    close: () => session.inTurn(() => closeSession(session)),
  };
}
