import { resolve as resolvePath } from 'node:path';
import pLimit from 'p-limit';
import type { LabelledReference, LiveObject, LiveReference } from '#core/kind/driver.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { restrictToNamespaces } from '#core/model/observed.ts';
import type { KubeObject, SourcedObject, UnusableObject } from '#core/object/object.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import { WEEK } from '#core/time/units.ts';
import type { Listing, Store } from '#store/port.ts';
import {
  annotateObject,
  applyStatus,
  createObject,
  deleteObject,
  removeFinalizers,
  setSpecField,
} from './change-object.ts';
import { catchStoreFailure, ignoreFileError, StoreFailure } from './files/file-error.ts';
import { isHolderDead } from './files/holder.ts';
import { type LockContext, releaseLock } from './files/lock.ts';
import { checkDirectory, prepareState } from './files/prepare-state.ts';
import { unusableStateFromError } from './files/state-directory.ts';
import { nodeFileSystem, type StateFiles } from './files/state-files.ts';
import { EVENTS_DIRECTORY } from './files/state-path.ts';
import { stateReader } from './files/state-reader.ts';
import type { StateWriter } from './files/state-writer.ts';
import { getObject } from './find-object.ts';
import { invalidManifestReason } from './incomplete.ts';
import { listKind } from './list-kind.ts';
import { indexManifests } from './manifest-index.ts';
import { removedManifestsNote, removeOrphans } from './remove-orphans.ts';
import type { OrphanRemoval, Session } from './session.ts';

/** Finds an object of any kind. It counts as missing only if all manifests were readable. */
async function findLive(session: Session, reference: LiveReference): Promise<LiveObject> {
  const read = await getObject(session, reference);
  if (read.state === 'failed') return { state: 'failed', reason: read.message };
  // Directory names are lower case, but kinds are case-sensitive.
  if (read.state === 'found' && read.object.kind === reference.kind) return read;
  const invalidReason = invalidManifestReason(session, reference);
  if (invalidReason !== undefined) return { state: 'failed', reason: invalidReason };
  return session.complete
    ? { state: 'missing' }
    : { state: 'failed', reason: 'some manifests could not be read, and it may be among them' };
}

async function listLabelled(session: Session, reference: LabelledReference): Promise<Listing> {
  const { type, namespace, labels } = reference;
  const listing = await listKind(session, type);
  if (listing.state !== 'read') return listing;
  const isWanted = ({ object: { metadata } }: SourcedObject): boolean =>
    (namespace === '' || metadata.namespace === namespace) &&
    Object.entries(labels).every(([name, value]) => metadata.labels?.[name] === value);
  return { ...listing, objects: listing.objects.filter(isWanted) };
}

const MAX_AGE_SECONDS = WEEK;
/** Events checked per tick. One schedule can leave 10,000 in a week, too many to check each time. */
const EVENTS_PER_TICK = 256;

function isExpired(object: KubeObject, now: number): boolean {
  const times = [object.eventTime, object.metadata.creationTimestamp];
  const seen = times.flatMap((time) => (typeof time === 'string' ? [parseInstant(time)] : []));
  const at = seen.find((time) => time !== undefined);
  return at !== undefined && now - at > MAX_AGE_SECONDS;
}

/** Selects a rotating subset, so that successive ticks cover all paths. */
function subsetForTurn(paths: readonly string[], turn: number): readonly string[] {
  const turns = Math.ceil(paths.length / EVENTS_PER_TICK);
  return turns <= 1 ? paths : paths.filter((_path, index) => index % turns === turn % turns);
}

/** Deletes events older than a week. A failure here does not fail the tick. */
async function expireEvents(session: Session, writer: StateWriter): Promise<void> {
  const { reader } = session;
  try {
    const paths = subsetForTurn(await reader.pathsOfKind(EVENTS_DIRECTORY), writer.turn());
    const stored = await reader.storedAt(paths);
    const expired = [...stored].flatMap(([path, file]) =>
      file.state === 'stored' && file.record.origin === 'store' && isExpired(file.record.object, session.now)
        ? [path]
        : [],
    );
    await writer.drop(expired);
  } catch (error) {
    if (!(error instanceof StoreFailure)) throw error;
  }
}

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

function newSession(options: DirectoryOptions): Session {
  const { state, cwd = '.', holder, clock, files = nodeFileSystem } = options;
  const isDead = options.isDead ?? ((other: string) => isHolderDead(other, holder));
  const place =
    state === undefined ? undefined : { files, root: resolvePath(cwd, state), holder, clock, isDead };
  const found = new Map<string, Diagnostic>();
  return {
    place,
    shown: state ?? '',
    sources: (options.sources ?? []).map((path) => resolvePath(cwd, path)),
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
    inTurn: pLimit(1),
    listed: new Map(),
    gone: new Map(),
    openError: undefined,
    writer: undefined,
    dependents: undefined,
  };
}

async function closeSession(session: Session): Promise<void> {
  const { place, writer } = session;
  if (place === undefined || writer === undefined) return;
  if (writer.hasWritten()) await expireEvents(session, writer);
  session.writer = undefined;
  // A lock that cannot be removed will expire.
  await releaseLock(place).catch(ignoreFileError);
}

/** Reports what --prune would remove. Read errors are reported later, by `list`. */
async function reportOrphans(session: Session, place: LockContext): Promise<void> {
  if (session.orphanRemoval?.isDry !== true) return;
  try {
    await removeOrphans(session, session.orphanRemoval);
  } catch (error) {
    session.report(unusableStateFromError(place.root, error));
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
  const write = (run: () => Promise<KubeObject>) => session.inTurn(() => catchStoreFailure(run));
  return {
    writesAtOnce: 1,
    description:
      session.place === undefined
        ? 'manifests without a state directory'
        : `state directory ${session.place.root}`,
    diagnostics: () => session.diagnostics().concat(removedManifestsNote(session) ?? []),
    prepare: () => prepareState(session),
    list: async (type, narrowing) => {
      const listing = await listKind(session, type);
      return type.namespaced ? restrictToNamespaces(listing, narrowing?.namespaces) : listing;
    },
    get: (_type, key) => getObject(session, key),
    find: (reference) => findLive(session, reference),
    listLabelled: (reference) => listLabelled(session, reference),
    create: (type, object) => write(() => createObject(session, type, object)),
    applyStatus: (_type, key, precondition, fields, annotations, force) =>
      write(() => applyStatus(session, key, precondition, { fields, annotations, force })),
    annotate: (_type, key, precondition, annotations) =>
      write(() => annotateObject(session, key, precondition, annotations)),
    removeFinalizers: (_type, key, precondition, finalizers) =>
      write(() => removeFinalizers(session, key, precondition, finalizers)),
    setSpecField: (_type, key, precondition, path, value) =>
      write(() => setSpecField(session, key, precondition, { path, value })),
    delete: (_type, key, precondition) => write(() => deleteObject(session, key, precondition)),
    close: () => session.inTurn(() => closeSession(session)),
  };
}
