/** Reads the entries of one directory, without its subdirectories. */

import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { decodeText } from '#core/text/decode-text.ts';

export interface FlatEntry {
  readonly name: string;
  /** A link is neither a file nor a directory. */
  readonly isFile: boolean;
  readonly isDirectory: boolean;
  /** Follows a link. */
  readonly readText: () => string;
}

export interface FlatDirectory {
  /** Absolute. */
  readonly path: string;
  /** Empty if the directory does not exist. */
  readonly entries: readonly FlatEntry[];
}

export function readFlatDirectory(cwd: string, name: string): FlatDirectory {
  const path = resolve(cwd, name);
  try {
    const entries = readdirSync(path, { withFileTypes: true }).map((entry) => ({
      name: entry.name,
      isFile: entry.isFile(),
      isDirectory: entry.isDirectory(),
      readText: () => decodeText(readFileSync(join(path, entry.name))),
    }));
    return { path, entries };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return { path, entries: [] };
    throw error;
  }
}
