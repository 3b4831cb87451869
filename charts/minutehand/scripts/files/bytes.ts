// Reads files that the application may be changing.
import { type BigIntStats, closeSync, constants, fstatSync, openSync, readSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import type { Path } from '../files/paths.ts';
import { CHUNK } from '../files/tar.ts';
import { reading } from '../files/tree.ts';

export interface OpenFile extends Disposable {
  readonly fd: number;
}

/** For bytes that are only looked at. */
export const REUSED = Buffer.allocUnsafe(CHUNK);

export const statOfOpen = ({ fd }: OpenFile): BigIntStats => fstatSync(fd, { bigint: true });

export function hasSqliteHeader(start: Buffer): boolean {
  return start.toString('latin1', 0, 16) === 'SQLite format 3\0';
}

/** Returns undefined if the file has vanished. A pipe that has taken its place does not block. */
export function openFile(path: Path): OpenFile | undefined {
  const fd = reading(path, (file) =>
    openSync(file, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK),
  );
  return fd === undefined ? undefined : { fd, [Symbol.dispose]: () => closeSync(fd) };
}

/** Returns fewer bytes only at the end of the file. */
export function bytesAt(
  { fd }: OpenFile,
  position: number,
  size: number,
  bytes: Buffer = Buffer.allocUnsafe(size),
): Buffer {
  let filled = 0;
  for (let read = 1; read > 0 && filled < size; filled += read)
    read = readSync(fd, bytes, filled, size - filled, position + filled);
  return bytes.subarray(0, filled);
}

/** Yields the bytes up to `size`, or to the end of the file. With `buffer`, each chunk overwrites the previous one. */
export function* chunksOf(file: OpenFile, size: number, start = 0, buffer?: Buffer): Generator<Buffer> {
  for (let position = start; position < size; position += CHUNK) {
    const wanted = Math.min(CHUNK, size - position);
    const chunk = bytesAt(file, position, wanted, buffer);
    yield chunk;
    if (chunk.length < wanted) return;
  }
}

/** The checksum of the first `size` bytes. Undefined if there are fewer. */
export function sumOf(file: OpenFile, size: number): number | undefined {
  let [sum, read] = [0, 0];
  for (const chunk of chunksOf(file, size, 0, REUSED)) [sum, read] = [crc32(chunk, sum), read + chunk.length];
  return read === size ? sum : undefined;
}

/** Empty if there is no such file. */
export function startOf(path: Path, size: number): Buffer {
  using file = openFile(path);
  return file && statOfOpen(file).isFile() ? bytesAt(file, 0, size) : Buffer.alloc(0);
}

export function sumAt(path: Path, size: number): number | undefined {
  using file = openFile(path);
  return file && sumOf(file, size);
}
