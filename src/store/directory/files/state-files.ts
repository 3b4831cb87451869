// Node loads `promises` on first use, so a command without a state directory starts sooner.

import {
  closeSync,
  constants,
  promises as fs,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
} from 'node:fs';
import { decodeText } from '#core/text/decode-text.ts';
import { codeOf, fileError } from './file-error.ts';

export interface DirectoryEntry {
  readonly name: string;
  readonly isDirectory: boolean;
}

/**
 * The file system operations that the store uses. The process may crash after any of them. They reject with
 * `node:fs` errors.
 */
export interface StateFiles {
  /** Reads a regular file. See `readText` for the error codes. */
  readonly read: (path: string) => Promise<string>;
  /** Resolves symbolic links. Rejects with `ENOENT` if the path does not exist. */
  readonly realPath: (path: string) => Promise<string>;
  readonly list: (path: string) => Promise<readonly DirectoryEntry[]>;
  /** Creates a file, or rejects with `EEXIST`. Calls fsync if `durable` is set. */
  readonly writeNew: (path: string, text: string, durable: boolean) => Promise<void>;
  /** Replaces `to` atomically. */
  readonly rename: (from: string, to: string) => Promise<void>;
  /** Creates a hard link, or rejects with `EEXIST`. */
  readonly link: (from: string, to: string) => Promise<void>;
  readonly remove: (path: string) => Promise<void>;
  /** Creates one directory level, or rejects with `EEXIST`. */
  readonly createDirectory: (path: string) => Promise<void>;
  /** Calls fsync on a directory, which makes earlier renames durable. */
  readonly syncDirectory: (path: string) => Promise<void>;
}

async function writeNew(path: string, text: string, durable: boolean): Promise<void> {
  const file = await fs.open(path, 'wx');
  try {
    await file.writeFile(text);
    if (durable) await file.sync();
  } finally {
    await file.close();
  }
}

/** Well above the API server's object size limit of 1.5 MiB. */
const MAX_BYTES = 16 * 1024 * 1024;
const FLAGS = constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOCTTY;

/** Reports a broken symbolic link as an error rather than as a missing file. */
function openThere(path: string): number {
  try {
    return openSync(path, FLAGS);
  } catch (error) {
    const isBroken =
      codeOf(error) === 'ENOENT' && lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink();
    throw isBroken ? fileError('ENOLINK', path) : error;
  }
}

/** Does not trust the reported size: a file may grow, and files in /proc report 0. */
function readUpTo(file: number, size: number, path: string): Uint8Array {
  let buffer = Buffer.allocUnsafe(size + 1);
  let length = 0;
  for (;;) {
    const bytesRead = readSync(file, buffer, length, buffer.length - length, null);
    if (bytesRead === 0) return buffer.subarray(0, length);
    length += bytesRead;
    if (length > MAX_BYTES) throw fileError('EFBIG', path);
    if (length === buffer.length) buffer = Buffer.concat([buffer], length * 2);
  }
}

function readRegular(file: number, path: string): Uint8Array {
  const stats = fstatSync(file);
  if (stats.isDirectory()) throw fileError('EISDIR', path);
  if (!stats.isFile()) throw fileError('EFTYPE', path);
  if (stats.size > MAX_BYTES) throw fileError('EFBIG', path);
  return readUpTo(file, stats.size, path);
}

/**
 * Reads a regular file. The type is checked first, because a pipe or device could block the tick forever.
 * @throws system errors, and `EISDIR`, `EFTYPE` (device, socket or pipe), `EFBIG` (over 16 MiB) or `ENOLINK`
 * (broken link)
 */
export async function readText(path: string): Promise<string> {
  const file = openThere(path);
  try {
    return decodeText(readRegular(file, path));
  } finally {
    closeSync(file);
  }
}

/** The reads are synchronous, because the five trips to the thread pool cost more than reading a small file. */
export const nodeFileSystem: StateFiles = {
  read: readText,
  realPath: async (path) => realpathSync.native(path),
  list: async (path) => {
    const entries = readdirSync(path, { withFileTypes: true });
    return entries.map((entry) => ({ name: entry.name, isDirectory: entry.isDirectory() }));
  },
  writeNew,
  rename: (from, to) => fs.rename(from, to),
  link: (from, to) => fs.link(from, to),
  remove: (path) => fs.unlink(path),
  createDirectory: (path) => fs.mkdir(path),
  syncDirectory: async (path) => {
    const directory = await fs.open(path, 'r');
    await directory.sync().finally(() => directory.close());
  },
};
