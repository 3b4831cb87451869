// Keeps the files of a moment until they are streamed: a busy one as a copy on the work volume, and a quiet one open.
import {
  type BigIntStats,
  closeSync,
  constants,
  ftruncateSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  statfsSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { chunksOf, type OpenFile, openFile, REUSED } from '../files/bytes.ts';
import { isZeros } from '../files/holes.ts';
import type { Path } from '../files/paths.ts';
import { SCRATCH } from '../files/step.ts';
import { CHUNK } from '../files/tar.ts';
import { roomOf } from '../files/tree.ts';

const DIRECTORY = join(SCRATCH, 'busy');

/** These two limit the memory. */
const MAX_COPIES = 100_000;
const MAX_HELD = 50_000;
const SPARE_DESCRIPTORS = 100;

export class Copy {
  readonly path: string;
  size = 0;
  /** The room that is reserved for it. */
  room = 0;
  /** The checksum of each chunk, which saves reading the copy. */
  readonly #sums: number[] = [];

  constructor(path: string) {
    this.path = path;
  }

  /** Copies the chunks that differ. With `isOnlyLonger`, it reads only the end, and `isStartOf` must prove the rest. */
  update(file: OpenFile, size: number, isOnlyLonger: boolean): void {
    using stack = new DisposableStack();
    const fd = stack.adopt(openSync(this.path, constants.O_WRONLY | constants.O_CREAT, 0o600), closeSync);
    let index = isOnlyLonger ? Math.floor(this.size / CHUNK) : 0;
    if (size < this.size || size > CHUNK) ftruncateSync(fd, size);
    for (const chunk of chunksOf(file, size, index * CHUNK, REUSED)) {
      const [sum, start] = [crc32(chunk), index * CHUNK];
      const isSame = start < this.size ? sum === this.#sums[index] : size > CHUNK && isZeros(chunk);
      for (let done = 0; !isSame && done < chunk.length;)
        done += writeSync(fd, chunk, done, undefined, start + done);
      this.#sums[index++] = sum;
    }
    this.#sums.length = index;
    this.size = size;
  }

  /** The file may have grown since. */
  isStartOf(file: OpenFile): boolean {
    let [index, read] = [0, 0];
    for (const chunk of chunksOf(file, this.size, 0, REUSED)) {
      if (crc32(chunk) !== this.#sums[index++]) return false;
      read += chunk.length;
    }
    return read === this.size;
  }
}

/** Shares out the room and the descriptors. */
export class Store implements Disposable {
  #room: number;
  #copies = 0;
  #serial = 0;
  #descriptors: number;
  readonly #held = new Set<OpenFile>();

  /** @param mayCopy false to leave the whole work volume to the archive */
  constructor(mayCopy: boolean) {
    mkdirSync(DIRECTORY, { recursive: true });
    const { bavail, bsize } = statfsSync(DIRECTORY);
    this.#room = mayCopy ? (bavail * bsize) / 2 : -1;
    const [, limit] = /^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'latin1')) ?? [];
    this.#descriptors = Math.min(MAX_HELD, Number(limit ?? Infinity) - SPARE_DESCRIPTORS);
  }

  get hasCopied(): boolean {
    return this.#serial > 0;
  }

  get freeDescriptors(): number {
    return this.#descriptors - this.#held.size;
  }

  /** Returns undefined if the file has vanished. */
  open(path: Path): OpenFile | undefined {
    const file = openFile(path);
    if (file) this.#held.add(file);
    return file;
  }

  close(file: OpenFile | undefined): void {
    if (file && this.#held.delete(file)) file[Symbol.dispose]();
  }

  /** Reserves the room for a file's new or earlier copy. Returns undefined if it does not fit. */
  copyFor(stat: BigIntStats, earlier: Copy | undefined): Copy | undefined {
    const more = Math.max(0, roomOf(stat) - (earlier?.room ?? 0));
    if (more > this.#room || (earlier === undefined && this.#copies >= MAX_COPIES)) return undefined;
    const copy = earlier ?? new Copy(join(DIRECTORY, `${this.#serial++}`));
    if (earlier === undefined) this.#copies++;
    copy.room += more;
    this.#room -= more;
    return copy;
  }

  remove(copy: Copy | undefined): void {
    if (copy === undefined) return;
    rmSync(copy.path, { force: true });
    this.#room += copy.room;
    this.#copies--;
  }

  [Symbol.dispose](): void {
    for (const file of this.#held) this.close(file);
    rmSync(DIRECTORY, { recursive: true });
  }
}
