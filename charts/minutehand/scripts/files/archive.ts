// Turns the files into a tar archive: first the SQLite databases, so that no row refers to a file that it lacks.
import { type BigIntStats, fstatSync, readlinkSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { bytesAt, chunksOf, type OpenFile, openFile, sumOf } from '../files/bytes.ts';
import { Census } from '../files/census.ts';
import { type Path, shown } from '../files/paths.ts';
import { COPY, type Copied, copyDatabase, hasSqliteHeader, LOG_SUFFIX, removeCopy } from '../files/sqlite.ts';
import { isBusy, type Survey, stampOf } from '../files/survey.ts';
import { CHUNK, END, type Header, headerBytes, padding, secondsText, TYPES } from '../files/tar.ts';
import { type Found, reading, statOf, walk } from '../files/tree.ts';

const READ_ATTEMPTS = 5;

const statOfOpen = ({ fd }: OpenFile): BigIntStats => fstatSync(fd, { bigint: true });

/** Whether the file no longer starts with the bytes that were read. */
function wasRewritten(file: OpenFile, before: BigIntStats, sum: number): boolean {
  const isQuiet = !isBusy(before) && stampOf(statOfOpen(file)) === stampOf(before);
  return !isQuiet && sumOf(file, Number(before.size)) !== sum;
}

/** Reads the start of a file. That is all of a small one, which can be read again until it holds still. */
function readStart(file: OpenFile): { stat: BigIntStats; start: Buffer; isWhole: boolean } {
  for (let attempt = 1; ; attempt++) {
    const stat = statOfOpen(file);
    const start = bytesAt(file, 0, stat.isFile() ? Math.min(CHUNK, Number(stat.size)) : 0);
    const isWhole = start.length === Number(stat.size) && !wasRewritten(file, stat, crc32(start));
    if (isWhole || stat.size > CHUNK || attempt === READ_ATTEMPTS) return { stat, start, isWhole };
  }
}

export class Archive {
  /** The databases that are in the archive without their logs. */
  readonly databases = new Map<Path, Copied>();
  readonly damaged = new Set<Path>();
  readonly rewritten: Path[] = [];
  readonly devices: Path[] = [];
  readonly census = new Census();
  bytes = 0;
  /** The first name of each file that has several. */
  readonly #names = new Map<bigint, Path>();
  readonly #survey: Survey;

  constructor(survey: Survey) {
    this.#survey = survey;
  }

  isOfDatabase(path: Path): boolean {
    return this.databases.has(path) || this.databases.has(path.replace(LOG_SUFFIX, ''));
  }

  async *pieces(isExcluded: (path: Path) => boolean): AsyncGenerator<Buffer> {
    for (const path of this.#survey.databases) yield* this.#database(path);
    for (const found of walk(isExcluded)) {
      const { path, stat } = found;
      if (stat.isFile() && this.isOfDatabase(path)) continue;
      const other = stat.isFile() ? this.#hardLink(found) : this.#special(found);
      if (other) yield other;
      else if (stat.isFile()) yield* this.#file(path);
    }
    yield END;
  }

  #header({ path, stat }: Found, type: string, more: Partial<Header> = {}): Buffer {
    const [mode, uid, gid] = [Number(stat.mode) & 0o7777, Number(stat.uid), Number(stat.gid)];
    if (type === TYPES.file || type === TYPES.hardLink) {
      this.census.add(stat, this.databases.get(path));
      this.bytes += more.size ?? 0;
    }
    if (type === TYPES.file && stat.nlink > 1n) this.#names.set(stat.ino, path);
    return headerBytes({ path, type, mode, uid, gid, size: 0, mtime: secondsText(stat.mtimeNs), ...more });
  }

  #hardLink(found: Found): Buffer | undefined {
    const link = found.stat.nlink > 1n ? this.#names.get(found.stat.ino) : undefined;
    // A new file can get the number of a deleted one.
    if (link === undefined || statOf(link)?.ino !== found.stat.ino) return undefined;
    return this.#header(found, TYPES.hardLink, { link });
  }

  /** A socket means nothing without its program. */
  #special(found: Found): Buffer | undefined {
    const { path, stat } = found;
    if (stat.isDirectory()) return this.#header(found, TYPES.directory);
    if (stat.isFIFO()) return this.#header(found, TYPES.pipe);
    if (stat.isBlockDevice() || stat.isCharacterDevice()) this.devices.push(path);
    const link = stat.isSymbolicLink() ? reading(path, (file) => readlinkSync(file, 'latin1')) : undefined;
    return link === undefined ? undefined : this.#header(found, TYPES.link, { link });
  }

  async *#database(path: Path): AsyncGenerator<Buffer> {
    const stat = statOf(path);
    // The walk adds a further name of the same file.
    if (stat === undefined || this.databases.has(this.#names.get(stat.ino) ?? '')) return;
    const copied = await copyDatabase(path);
    if (copied?.damage && copied.hadLog)
      throw new Error(
        `The database ${shown(path)} is damaged: ${copied.damage}. Repair or restore it, or add it to the Plan's parameter exclude.`,
      );
    if (copied?.damage) this.damaged.add(path);
    else if (copied) {
      using copy = openFile(COPY) as OpenFile;
      const { size } = fstatSync(copy.fd);
      this.databases.set(path, copied);
      yield this.#header({ path, stat }, TYPES.file, {
        size,
        comment: copied.hadLog ? 'integrity_check' : 'quick_check',
      });
      yield* chunksOf(copy, size);
      yield padding(size);
    }
    removeCopy();
  }

  async *#file(path: Path): AsyncGenerator<Buffer> {
    using file = openFile(path);
    if (file === undefined) return;
    const { stat, start, isWhole } = readStart(file);
    if (!stat.isFile()) return;
    // This one is newer than the survey, or does not consist of whole pages.
    if (hasSqliteHeader(start) && !this.damaged.has(path)) {
      yield* this.#database(path);
      if (!this.damaged.has(path)) return;
    }
    const size = Number(stat.size);
    yield this.#header({ path, stat }, TYPES.file, { size });
    let [sum, left] = [0, size];
    for (const chunk of isWhole ? [start] : chunksOf(file, size)) {
      [sum, left] = [crc32(chunk, sum), left - chunk.length];
      yield chunk;
    }
    if (!isWhole && (left > 0 || wasRewritten(file, stat, sum))) this.rewritten.push(path);
    // The header has promised more bytes than the file still has.
    for (; left > 0; left -= CHUNK) yield Buffer.alloc(Math.min(left, CHUNK));
    yield padding(size);
    const seen = this.#survey.seen.get(path);
    if (seen?.stamp === stampOf(stat)) seen.sum ??= sum;
  }
}
