import { constants } from 'node:fs';
import { type FileHandle, open, readlink } from 'node:fs/promises';

/** Well above the API server's object size limit of 1.5 MiB. */
const MAX_BYTES = 16 * 1024 * 1024;
const FLAGS = constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOCTTY;

function fault(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${path}`), { code, path });
}

/** Reports a broken symbolic link as an error rather than as a missing file. */
async function openThere(path: string): Promise<FileHandle> {
  try {
    return await open(path, FLAGS);
  } catch (error) {
    const isLink = await readlink(path).then(
      () => true,
      () => false,
    );
    const isMissing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    throw isMissing && isLink ? fault('ENOLINK', path) : error;
  }
}

/** Does not trust the reported size: a file may grow, and files in /proc report 0. */
async function readUpTo(file: FileHandle, size: number, path: string): Promise<Uint8Array> {
  let buffer = Buffer.allocUnsafe(size + 1);
  let length = 0;
  for (;;) {
    const { bytesRead } = await file.read(buffer, length, buffer.length - length, null);
    if (bytesRead === 0) return buffer.subarray(0, length);
    length += bytesRead;
    if (length > MAX_BYTES) throw fault('EFBIG', path);
    if (length === buffer.length) buffer = Buffer.concat([buffer], length * 2);
  }
}

async function readRegular(file: FileHandle, path: string): Promise<Uint8Array> {
  const stats = await file.stat();
  if (stats.isDirectory()) throw fault('EISDIR', path);
  if (!stats.isFile()) throw fault('EFTYPE', path);
  if (stats.size > MAX_BYTES) throw fault('EFBIG', path);
  return readUpTo(file, stats.size, path);
}

/**
 * Reads a regular file. The type is checked first, because a pipe or device could block the tick forever.
 * @throws system errors, and `EISDIR`, `EFTYPE` (device, socket or pipe), `EFBIG` (over 16 MiB), `ENOLINK`
 * (broken link) or `EILSEQ` (not UTF-8)
 */
export async function readText(path: string): Promise<string> {
  const file = await openThere(path);
  let bytes: Uint8Array;
  try {
    bytes = await readRegular(file, path);
  } finally {
    await file.close();
  }
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw fault('EILSEQ', path);
  }
}
