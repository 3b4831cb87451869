import { closeSync, constants, fstatSync, openSync, readFileSync, readSync } from 'node:fs';
import type { Fault } from '#source/text/problem.ts';

/** A file's bytes, or the reason for rejecting it. */
export type FileBytes = { readonly bytes: Uint8Array } | { readonly fault: Fault };

const CHUNK = 64 * 1024;

/** Detects process substitution such as `<(helm template …)`, whose pipe already has a writer. */
function isOpenPipe(path: string): boolean {
  return /^\/(?:dev|proc\/self)\/(?:fd\/\d+|stdin)$/.test(path);
}

export function fileTooLarge(limit: number): { readonly fault: Fault } {
  const what = `is larger than ${limit} bytes`;
  const why = 'the limit prevents one file from stalling a tick';
  return { fault: { code: 'LimitExceeded', what, why, fix: 'split the file' } };
}

/** A pipe has no size, and may never end. */
function readPipe(file: number, limit: number): FileBytes {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (;;) {
    const buffer = Buffer.allocUnsafe(CHUNK);
    const read = readSync(file, buffer, 0, buffer.length, null);
    if (read === 0) return { bytes: Buffer.concat(chunks, length) };
    chunks.push(buffer.subarray(0, read));
    length += read;
    if (length > limit) return fileTooLarge(limit);
  }
}

/**
 * Reads a regular file of at most `limit` bytes. It opens the file non-blocking, so that a named pipe cannot
 * hang the tick. Synchronous reads are faster than the thread pool at startup.
 * @throws the file system error
 */
export function readBytes(path: string, limit: number): FileBytes {
  const pipe = isOpenPipe(path);
  const file = openSync(path, pipe ? constants.O_RDONLY : constants.O_RDONLY | constants.O_NONBLOCK);
  try {
    const stats = fstatSync(file);
    if (stats.isDirectory()) return { fault: { code: 'FileUnreadable', what: 'is a directory' } };
    if (stats.isFile()) return stats.size > limit ? fileTooLarge(limit) : { bytes: readFileSync(file) };
    if (pipe) return readPipe(file, limit);
    const what = 'is a device, socket or named pipe, not a file';
    const why = 'reading it could block forever';
    return { fault: { code: 'FileUnreadable', what, why, fix: 'use `-` to read from standard input' } };
  } finally {
    closeSync(file);
  }
}
