// Turns the files into a tar archive: first the SQLite databases, so that no row refers to a file that it lacks.
import { type BigIntStats, fstatSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { type Attributes, attributesOf } from '../files/attributes.ts';
import {
  bytesAt,
  chunksOf,
  hasSqliteHeader,
  type OpenFile,
  openFile,
  statOfOpen,
  sumOf,
} from '../files/bytes.ts';
import { Census, isInUse } from '../files/census.ts';
import type { Store } from '../files/copies.ts';
import { type Extent, layoutOf } from '../files/holes.ts';
import { directoriesIn, type Experience, type Listing, Listings } from '../files/listings.ts';
import { DIRECTORY_STAMP, isBusy, type Kept, linkAt, READ_ATTEMPTS, stampOf } from '../files/moment.ts';
import { childOf, type Path, pathOf, withoutLogSuffix } from '../files/paths.ts';
import { COPY, type Copied, copyDatabase, removeCopy, versionOf } from '../files/sqlite.ts';
import { CHUNK, END, type Header, headerBytes, padding, secondsText, TYPES } from '../files/tar.ts';
import { identityOf, mayHaveHoles, statOf } from '../files/tree.ts';

/** Whether the file no longer starts with the bytes that were read. */
function wasRewritten(file: OpenFile, before: BigIntStats, sum: () => number): boolean {
  const isQuiet = !isBusy(before) && stampOf(statOfOpen(file)) === stampOf(before);
  return !isQuiet && sumOf(file, Number(before.size)) !== sum();
}

interface Start {
  readonly stat: BigIntStats;
  readonly start: Buffer;
  readonly isWhole: boolean;
}

/** Reads the start of a file. That is all of a small one, which can be read again until it holds still. */
function readStart(file: OpenFile): Start {
  for (let attempt = 1; ; attempt++) {
    const stat = statOfOpen(file);
    const start = bytesAt(file, 0, stat.isFile() ? Math.min(CHUNK, Number(stat.size)) : 0);
    const isWhole = start.length === Number(stat.size) && !wasRewritten(file, stat, () => crc32(start));
    if (isWhole || stat.size > CHUNK || attempt === READ_ATTEMPTS) return { stat, start, isWhole };
  }
}

function startOfCopy(file: OpenFile, stat: BigIntStats): Start {
  const start = bytesAt(file, 0, Math.min(CHUNK, Number(stat.size)));
  return { stat, start, isWhole: start.length === Number(stat.size) };
}

/** The header has promised these bytes, so zeros replace those that the file no longer has. */
function* bytesIn(
  file: OpenFile,
  extents: readonly Extent[],
): Generator<Buffer, { sum: number; isShort: boolean }> {
  let [sum, isShort] = [0, false];
  for (const [from, to] of extents) {
    let left = to - from;
    for (const chunk of chunksOf(file, to, from)) {
      [sum, left] = [crc32(chunk, sum), left - chunk.length];
      yield chunk;
    }
    isShort ||= left > 0;
    for (; left > 0; left -= CHUNK) yield Buffer.alloc(Math.min(left, CHUNK));
  }
  return { sum, isShort };
}

const keptAttributes = (kept: Kept | undefined, file: Path | number): Attributes | undefined =>
  kept ? kept.attributes : attributesOf(file);

/** Deleting a file that is held open changes its stamp, but not its bytes. */
function isAsListed(now: BigIntStats | undefined, stamp: number, kept: Kept | undefined): boolean {
  if (now === undefined || stampOf(now) === stamp) return now !== undefined;
  if (kept?.file === undefined) return false;
  return now.nlink < kept.stat.nlink && now.mtimeNs === kept.stat.mtimeNs && now.size === kept.stat.size;
}

export class Archive {
  /** The databases that are in the archive without their logs. */
  readonly databases = new Map<Path, Copied>();
  /** The databases that are stored as ordinary files, with their logs. */
  readonly uncopied = new Map<Path, 'locked' | 'damaged' | 'damaged in use'>();
  /** The databases that were written while the databases were copied. */
  writtenDatabases: readonly Path[] = [];
  /** The quiet entries that have changed or vanished since their moment. */
  readonly changed: Path[] = [];
  /** The same for the busy files that had no room for a copy. */
  readonly changedWithoutCopy: Path[] = [];
  /** The files that were rewritten while they were streamed. */
  readonly rewritten: Path[] = [];
  readonly devices: Path[] = [];
  readonly census = new Census();
  readonly listings: Listings;
  /** The lengths of the files, and the same without their holes. */
  bytes = 0;
  storedBytes = 0;
  /** The first name of each file that has several. */
  readonly #names = new Map<string, Path>();
  readonly #store: Store;
  #root: Header | undefined;

  constructor(store: Store, isExcluded: (path: Path) => boolean, earlier?: Experience) {
    this.#store = store;
    this.listings = new Listings(store, (path) => isExcluded(path) || this.#isOfDatabase(path), earlier);
  }

  #isOfDatabase(path: Path): boolean {
    if (this.databases.size === 0) return false;
    return (
      (this.databases.has(path) || this.databases.has(withoutLogSuffix(path))) &&
      statOf(path)?.isFile() !== false
    );
  }

  /** @param warning gives what a restore test has to say, once all files are read */
  async *pieces(databases: readonly Path[], warning: () => string): AsyncGenerator<Buffer> {
    const versions = databases.map(versionOf);
    for (const path of databases) yield* this.#database(path);
    this.writtenDatabases = databases.filter((path, index) => versionOf(path) !== versions[index]);
    await this.listings.list('.');
    const pending = ['.'];
    for (let directory = pending.pop(); directory !== undefined; directory = pending.pop()) {
      const listing = await this.listings.take(directory);
      const header = listing && this.#other(directory, DIRECTORY_STAMP, listing.kept?.get('.'));
      if (listing === undefined) this.changed.push(directory);
      if (listing === undefined || header === undefined) continue;
      yield header;
      // The files of a directory are read in one go, which gives them the least time to change.
      yield* this.#entries(directory, listing);
      for (const path of directoriesIn(directory, listing)) pending.push(path);
    }
    const comment = pathOf(warning());
    if (comment && this.#root) yield headerBytes({ ...this.#root, comment });
    yield END;
  }

  async *#entries(directory: Path, { names, stamps, kept: all, uncopied }: Listing): AsyncGenerator<Buffer> {
    for (const [index, name] of names.entries()) {
      const [path, stamp = DIRECTORY_STAMP, kept] = [childOf(directory, name), stamps[index], all?.get(name)];
      const other = stamp < 0 && this.#other(path, stamp, kept);
      if (other) yield other;
      else if (stamp > 0 && !this.#isOfDatabase(path))
        for (const piece of this.#file(path, stamp, kept, uncopied?.has(name))) {
          if (piece === 'database') yield* this.#database(path);
          else yield piece;
        }
      this.#store.close(kept?.file);
      this.#store.remove(kept?.copy);
    }
  }

  #header(path: Path, stat: BigIntStats, type: string, more: Partial<Header>): Buffer {
    const [mode, uid, gid] = [Number(stat.mode) & 0o7777, Number(stat.uid), Number(stat.gid)];
    if (type === TYPES.file || type === TYPES.hardLink) {
      this.census.add(stat, this.databases.get(path));
      this.bytes += more.sparseSize ?? more.size ?? 0;
      this.storedBytes += more.size ?? 0;
    }
    if (type === TYPES.file && stat.nlink > 1n) this.#names.set(identityOf(stat), path);
    const header = { path, type, mode, uid, gid, size: 0, mtime: secondsText(stat.mtimeNs), ...more };
    if (path === '.') this.#root = header;
    return headerBytes(header);
  }

  /** The name under which the archive already has this file. */
  #firstName(stat: BigIntStats): Path | undefined {
    const name = stat.nlink > 1n ? this.#names.get(identityOf(stat)) : undefined;
    const first = name === undefined ? undefined : statOf(name);
    // A new file can get the number of a deleted one.
    return first && identityOf(first) === identityOf(stat) ? name : undefined;
  }

  /** The header of an entry that is no file. A socket means nothing without its program. */
  #other(path: Path, stamp: number, kept: Kept | undefined): Buffer | undefined {
    const stat = kept?.stat ?? statOf(path);
    if (!isAsListed(stat, stamp, kept)) this.changed.push(path);
    if (stat === undefined || stat.isDirectory() !== (stamp === DIRECTORY_STAMP)) return undefined;
    const type = stat.isFIFO() ? TYPES.pipe : stat.isDirectory() && TYPES.directory;
    if (type) return this.#header(path, stat, type, { attributes: keptAttributes(kept, path) });
    if (stat.isBlockDevice() || stat.isCharacterDevice()) this.devices.push(path);
    const link = stat.isSymbolicLink() ? (kept?.link ?? linkAt(path)) : undefined;
    return link === undefined ? undefined : this.#header(path, stat, TYPES.link, { link });
  }

  async *#database(path: Path): AsyncGenerator<Buffer> {
    const stat = statOf(path);
    // A further name of the same file becomes a hard link.
    if (stat === undefined || this.#firstName(stat) !== undefined) return;
    const attributes = attributesOf(path);
    const copied = await copyDatabase(path);
    if (copied === 'locked') this.uncopied.set(path, copied);
    else if (copied !== 'vanished' && copied.damage)
      this.uncopied.set(path, isInUse(stat, copied.hadLog) ? 'damaged in use' : 'damaged');
    else if (copied !== 'vanished') {
      using copy = openFile(COPY) as OpenFile;
      const { size } = fstatSync(copy.fd);
      this.databases.set(path, copied);
      yield this.#header(path, stat, TYPES.file, { size, attributes, comment: 'quick_check' });
      yield* chunksOf(copy, size);
      yield padding(size);
    }
    removeCopy();
  }

  /** Yields `database` for one that is newer than the survey, or does not consist of whole pages. */
  *#file(
    path: Path,
    stamp: number,
    kept: Kept | undefined,
    hadNoRoom?: boolean,
  ): Generator<Buffer | 'database'> {
    using opened = kept?.file ? undefined : openFile(kept?.copy?.path ?? path);
    const file = kept?.file ?? opened;
    const read = file && (kept?.copy ? startOfCopy(file, kept.stat) : readStart(file));
    const changed = hadNoRoom ? this.changedWithoutCopy : this.changed;
    if (!isAsListed(read?.stat, stamp, kept)) changed.push(path);
    if (!file || !read?.stat.isFile()) return;
    const link = this.#firstName(read.stat);
    if (link !== undefined) return yield this.#header(path, read.stat, TYPES.hardLink, { link });
    if (hasSqliteHeader(read.start) && !this.uncopied.has(path)) {
      yield 'database';
      if (this.databases.has(path)) return;
    }
    yield* this.#content(path, file, read, kept?.copy && kept);
  }

  *#content(
    path: Path,
    file: OpenFile,
    { stat, start, isWhole }: Start,
    copied: Kept | undefined,
  ): Generator<Buffer> {
    const length = Number(stat.size);
    const attributes = keptAttributes(copied, file.fd);
    const layout = mayHaveHoles(stat) ? layoutOf(file, length) : undefined;
    const extents: readonly Extent[] = layout?.extents ?? [[0, length]];
    const size = extents.reduce((sum, [from, to]) => sum + to - from, layout?.map.length ?? 0);
    yield this.#header(path, stat, TYPES.file, { size, attributes, sparseSize: layout && length });
    if (isWhole && !layout) return yield* [start, padding(size)];
    if (layout) yield layout.map;
    const { sum, isShort } = yield* bytesIn(file, extents);
    yield padding(size);
    if (!copied && (isShort || wasRewritten(file, stat, () => layout?.sum ?? sum))) this.rewritten.push(path);
  }
}
