import { join } from 'node:path';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { sha256 } from '#store/directory/digest.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import { codeOf, ignoreFileError, onFile, StoreFailure } from './file-error.ts';
import { holdsLock, type LockContext } from './lock.ts';
import { META_FILE, serializeMeta, versionNumber } from './meta.ts';
import { type StateRecord, serializeState } from './state-object.ts';
import { directoryOf, objectPath, temporaryName, tombstonePath } from './state-path.ts';

/** Resource versions are reserved in blocks, so that most writes need not update `meta.json`. */
const VERSION_BLOCK = 100;
const WRITES_IN_FLIGHT = 8;
/** The number of files written between two lock checks. */
const BATCH = 200;

/** Atomic, durable writes. A write that throws `StoreFailure` leaves the old state intact. */
export interface StateWriter {
  /** Writes the objects in order and returns them with their new resource versions. */
  readonly put: (records: readonly StateRecord[]) => Promise<readonly KubeObject[]>;
  /** Removes object files, ignoring missing ones. */
  readonly drop: (paths: readonly string[]) => Promise<void>;
  /** Writes the tombstone of an object. */
  readonly writeTombstone: (path: string, uid: string) => Promise<void>;
  readonly removeTombstones: (paths: readonly string[]) => Promise<void>;
  /** Reserves a unique number from the resource version counter. */
  readonly nextVersion: () => Promise<number>;
  readonly hasWritten: () => boolean;
  /** A counter that increases with each tick that writes. */
  readonly turn: () => number;
}

interface WriterState {
  readonly lock: LockContext;
  readonly digest: string;
  readonly directories: Set<string>;
  last: number;
  limit: number;
  temporaries: number;
  written: boolean;
}

async function guard({ lock }: WriterState): Promise<void> {
  if (await onFile(join(lock.root, 'lock'), 'write', () => holdsLock(lock))) return;
  const why = 'this tick took too long, or the lock file was removed';
  throw new StoreFailure('lost', `The lock of ${lock.root} was lost: ${why}.`);
}

async function makeDirectory(state: WriterState, path: string): Promise<void> {
  if (path === '.' || state.directories.has(path)) return;
  const parent = directoryOf(path);
  await makeDirectory(state, parent);
  const { files, root } = state.lock;
  await onFile(join(root, path), 'write', async () => {
    try {
      await files.createDirectory(join(root, path));
      await files.syncDirectory(join(root, parent));
    } catch (error) {
      if (codeOf(error) !== 'EEXIST') throw error;
    }
  });
  state.directories.add(path);
}

interface TextFile {
  readonly path: string;
  readonly text: string;
}

/** Writes all temporary files, renames them, then syncs each directory once, to limit disk waits. */
async function replaceFiles(state: WriterState, targets: readonly TextFile[]): Promise<void> {
  const { files, root } = state.lock;
  const staged = targets.map(({ path, text }) => {
    const directory = directoryOf(path);
    state.temporaries += 1;
    const temporary = join(root, directory, temporaryName(state.digest, state.temporaries));
    return { path, text, directory, temporary };
  });
  const directories = new Set(staged.map((file) => file.directory));
  for (const directory of directories) await makeDirectory(state, directory);
  const failures = await mapLimited(staged, WRITES_IN_FLIGHT, (file) =>
    onFile(join(root, file.path), 'write', () => files.writeNew(file.temporary, file.text, true)).then(
      () => undefined,
      (error: unknown) => ({ error }),
    ),
  );
  const failed = failures.find((failure) => failure !== undefined);
  if (failed !== undefined) {
    // The next tick removes what cannot be removed now.
    for (const file of staged) await files.remove(file.temporary).catch(ignoreFileError);
    throw failed.error;
  }
  for (const file of staged) {
    await onFile(join(root, file.path), 'write', () => files.rename(file.temporary, join(root, file.path)));
  }
  for (const directory of directories) {
    await onFile(join(root, directory), 'write', () => files.syncDirectory(join(root, directory)));
  }
}

/** Updates the counter on disk first, so that it stays ahead of every object after a crash. */
async function takeVersion(state: WriterState, after: number): Promise<number> {
  const next = Math.max(state.last, after) + 1;
  if (next > state.limit) {
    const limit = next + VERSION_BLOCK - 1;
    await replaceFiles(state, [{ path: META_FILE, text: serializeMeta(limit) }]);
    state.limit = limit;
  }
  state.last = next;
  return next;
}

async function putBatch(state: WriterState, records: readonly StateRecord[]): Promise<readonly KubeObject[]> {
  const versioned: StateRecord[] = [];
  for (const record of records) {
    const version = await takeVersion(state, versionNumber(record.object.metadata.resourceVersion));
    const metadata = { ...record.object.metadata, resourceVersion: String(version) };
    versioned.push({ ...record, object: { ...record.object, metadata } });
  }
  await replaceFiles(
    state,
    versioned.map((record) => ({ path: objectPath(keyOf(record.object)), text: serializeState(record) })),
  );
  state.written = true;
  return versioned.map((record) => record.object);
}

async function removeFiles(state: WriterState, paths: readonly string[]): Promise<void> {
  const { files, root } = state.lock;
  const directories = new Set<string>();
  for (const path of paths) {
    await onFile(join(root, path), 'remove', async () => {
      try {
        await files.remove(join(root, path));
        directories.add(directoryOf(path));
      } catch (error) {
        if (codeOf(error) !== 'ENOENT') throw error;
      }
    });
  }
  for (const directory of directories)
    await onFile(join(root, directory), 'remove', () => files.syncDirectory(join(root, directory)));
  state.written = true;
}

async function inBatches<T>(
  state: WriterState,
  items: readonly T[],
  run: (batch: readonly T[]) => Promise<void>,
): Promise<void> {
  for (let at = 0; at < items.length; at += BATCH) {
    await guard(state);
    await run(items.slice(at, at + BATCH));
  }
}

/** @param last the highest resource version that may be in use */
export function stateWriter(lock: LockContext, last: number): StateWriter {
  const digest = sha256(lock.holder);
  const directories = new Set<string>();
  const state: WriterState = { lock, digest, directories, last, limit: last, temporaries: 0, written: false };
  return {
    put: async (records) => {
      const written: KubeObject[] = [];
      await inBatches(state, records, async (batch) => {
        written.push(...(await putBatch(state, batch)));
      });
      return written;
    },
    drop: (paths) => inBatches(state, paths, (batch) => removeFiles(state, batch)),
    writeTombstone: async (path, uid) => {
      await guard(state);
      await replaceFiles(state, [
        { path: tombstonePath(path), text: `${JSON.stringify({ uid }, null, 2)}\n` },
      ]);
    },
    removeTombstones: (paths) =>
      inBatches(state, paths.map(tombstonePath), (batch) => removeFiles(state, batch)),
    nextVersion: async () => {
      await guard(state);
      return takeVersion(state, 0);
    },
    hasWritten: () => state.written,
    turn: () => Math.floor(state.limit / VERSION_BLOCK),
  };
}
