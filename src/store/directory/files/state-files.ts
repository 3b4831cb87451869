import { link, mkdir, open, readdir, realpath, rename, unlink } from 'node:fs/promises';
import { readText } from './read-text.ts';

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
  const file = await open(path, 'wx');
  try {
    await file.writeFile(text);
    if (durable) await file.sync();
  } finally {
    await file.close();
  }
}

async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, 'r');
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}

async function list(path: string): Promise<readonly DirectoryEntry[]> {
  const entries = await readdir(path, { withFileTypes: true });
  return entries.map((entry) => ({ name: entry.name, isDirectory: entry.isDirectory() }));
}

export const nodeFileSystem: StateFiles = {
  read: readText,
  realPath: (path) => realpath(path),
  list,
  writeNew,
  rename: (from, to) => rename(from, to),
  link: (from, to) => link(from, to),
  remove: (path) => unlink(path),
  createDirectory: async (path) => {
    await mkdir(path);
  },
  syncDirectory: syncDirectory,
};
