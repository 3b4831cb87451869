/**
 * Packs Minutehand's built code, so that `install` can store it in ConfigMaps. The archive is one line of JSON with
 * each file's path and length, and then the files, all compressed. The chart's files/loader.cjs unpacks it.
 */

import { hash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';

/** The build defines this. It does not exist when the source runs directly, as in tests. */
declare const IS_BUILT: true | undefined;

/** The directory of the bundle. The build copies the chart into it, so both have the same version. */
const BUILD_DIRECTORY: string = join(
  import.meta.dirname,
  typeof IS_BUILT === 'undefined' ? '../../dist' : '.',
);
export const BUILT_CHART: string = join(BUILD_DIRECTORY, 'chart');
const BUILT_ARCHIVE = 'program.zst';

/**
 * The archive is split into parts, one for each ConfigMap. A part is sent in one request, in base64, which is a third
 * larger. An nginx proxy in front of the API server rejects more than 1 MiB by default.
 */
const PART_BYTES = 621_000;
/**
 * Higher levels take seconds, and save only 5%. The format is zstd because every tick unpacks the archive, which takes
 * twice as long with Brotli.
 */
const ZSTD_LEVEL = 15;

export interface ProgramArchive {
  readonly sha256: string;
  /** In base64. */
  readonly parts: readonly string[];
}

function joinParts(parts: readonly string[]): Buffer {
  return Buffer.concat(parts.map((part) => Buffer.from(part, 'base64')));
}

/** @param parts in base64 */
export function checksumOf(parts: readonly string[]): string {
  return hash('sha256', joinParts(parts));
}

function concatenateProgram(directory: string): Buffer {
  const libraries = readdirSync(join(directory, 'lib')).map((name) => `lib/${name}`);
  // The entry point, the main bundle that it loads, and the files in lib/.
  const paths = ['minutehand.mjs', 'program.cjs', ...libraries.sort()];
  const files = paths.map((path) => ({ path, bytes: readFileSync(join(directory, path)) }));
  const index = JSON.stringify(files.map(({ path, bytes }) => [path, bytes.length]));
  return Buffer.concat([Buffer.from(`${index}\n`), ...files.map(({ bytes }) => bytes)]);
}

function compress(archive: Buffer): Buffer {
  return zstdCompressSync(archive, { params: { [constants.ZSTD_c_compressionLevel]: ZSTD_LEVEL } });
}

/** The build calls this, so that no installation has to wait for the compression. */
export function writeBuiltArchive(directory: string): void {
  writeFileSync(join(directory, BUILT_ARCHIVE), compress(concatenateProgram(directory)));
}

/** Undefined if the archive is missing or damaged, or has other code, such as after a patch of the built files. */
function archiveWith(content: Buffer, read: () => Buffer): Buffer | undefined {
  try {
    const packed = read();
    return zstdDecompressSync(packed).equals(content) ? packed : undefined;
  } catch {
    return undefined;
  }
}

/**
 * @param earlier the parts of an earlier archive. They are kept if they have the same code, because each version of zstd
 * compresses to other bytes.
 */
export function packProgram(
  directory: string = BUILD_DIRECTORY,
  earlier: readonly string[] = [],
): ProgramArchive {
  const content = concatenateProgram(directory);
  const packed =
    archiveWith(content, () => joinParts(earlier)) ??
    archiveWith(content, () => readFileSync(join(directory, BUILT_ARCHIVE))) ??
    compress(content);
  const parts: string[] = [];
  for (let start = 0; start < packed.length; start += PART_BYTES)
    parts.push(packed.toString('base64', start, start + PART_BYTES));
  return { sha256: checksumOf(parts), parts };
}
