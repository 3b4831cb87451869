/** Writes several files of a directory, all or none. */

import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

type Move = readonly [from: string, to: string];

function moveAllOrNone(moves: readonly Move[]): void {
  const done: Move[] = [];
  try {
    for (const move of moves) {
      renameSync(...move);
      done.push(move);
    }
  } catch (error) {
    for (const [from, to] of done.toReversed()) renameSync(to, from);
    throw error;
  }
}

/**
 * Writes the new files to a staging directory, and then swaps them in. The old files move there, so a failure can
 * restore them.
 */
function replaceIn(directory: string, texts: ReadonlyMap<string, string>): void {
  const staging = mkdtempSync(join(directory, '.export-'));
  try {
    const moves: Move[] = [];
    for (const [name, text] of texts) {
      const target = join(directory, name);
      writeFileSync(join(staging, name), text);
      if (existsSync(target)) moves.push([target, join(staging, `${name}.old`)]);
      moves.push([join(staging, name), target]);
    }
    moveAllOrNone(moves);
  } finally {
    rmSync(staging, { recursive: true });
  }
}

/** It is synchronous, so that no signal handler runs between two files. */
export function replaceFiles(directory: string, texts: ReadonlyMap<string, string>): void {
  // The topmost directory that had to be created, or undefined if all existed.
  const created = mkdirSync(directory, { recursive: true });
  try {
    replaceIn(directory, texts);
  } catch (error) {
    if (created !== undefined) rmSync(created, { recursive: true });
    throw error;
  }
}
