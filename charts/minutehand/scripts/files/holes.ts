// Finds the holes of a sparse file. Node cannot ask the file system for them, so each block of zeros counts as one.
import { crc32 } from 'node:zlib';
import { chunksOf, type OpenFile, REUSED } from '../files/bytes.ts';
import { CHUNK, padding } from '../files/tar.ts';

const BLOCK = 4096;
const ZEROS = Buffer.alloc(CHUNK);

export const isZeros = (bytes: Buffer): boolean => bytes.equals(ZEROS.subarray(0, bytes.length));

export type Extent = [start: number, end: number];

export interface Layout {
  /** The parts with data. */
  readonly extents: readonly Extent[];
  /** The same for GNU tar. */
  readonly map: Buffer;
  /** The checksum of the whole file. */
  readonly sum: number;
}

function addExtents(extents: Extent[], chunk: Buffer, position: number): void {
  for (let offset = 0; offset < chunk.length; offset += BLOCK) {
    const block = chunk.subarray(offset, offset + BLOCK);
    if (isZeros(block)) continue;
    const [start, last] = [position + offset, extents.at(-1)];
    if (last?.[1] === start) last[1] += block.length;
    else extents.push([start, start + block.length]);
  }
}

/** Returns undefined if the file has no holes. */
export function layoutOf(file: OpenFile, size: number): Layout | undefined {
  const extents: Extent[] = [];
  let [position, sum] = [0, 0];
  for (const chunk of chunksOf(file, size, 0, REUSED)) {
    if (!isZeros(chunk)) addExtents(extents, chunk, position);
    [position, sum] = [position + chunk.length, crc32(chunk, sum)];
  }
  if (position < size || (extents[0]?.[0] === 0 && extents[0][1] === size)) return undefined;
  // An empty extent gives the file its length.
  if (extents.at(-1)?.[1] !== size) extents.push([size, size]);
  const text = `${extents.length}\n${extents.map(([start, end]) => `${start}\n${end - start}\n`).join('')}`;
  return { extents, map: Buffer.concat([Buffer.from(text), padding(text.length)]), sum };
}
