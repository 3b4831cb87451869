// Makes the renames of a swap, which a journal lists beforehand, and takes them back.
//
// Leaves, in WORK: `journal` while old and new files are mixed, and `swapped` afterwards
import { execFileSync } from 'node:child_process';
import { chmodSync, fsyncSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { type OpenFile, openFile } from '../files/bytes.ts';
import { type Metadata, setMetadata } from '../files/metadata.ts';
import {
  childOf,
  examples,
  LOG_SUFFIXES,
  onDisk,
  type Path,
  WORK,
  withoutLogSuffix,
} from '../files/paths.ts';
import { remark, unless } from '../files/step.ts';
import { makeWritable, namesIn, statOf, statOfLog } from '../files/tree.ts';

export const JOURNAL = `${WORK}/journal`;

export interface Move {
  readonly from: Path;
  readonly to: Path;
  /** The mode of a read-only directory, which must be writable while it moves. */
  readonly mode?: number | undefined;
}

export interface Journal {
  /** The directories that stay, each before those within it. */
  readonly directories: { readonly path: Path; readonly before: Metadata; readonly after: Metadata }[];
  /** The move of an old entry comes right before that of the new one. */
  readonly moves: Move[];
  /** The other file systems within the directory. */
  readonly mounts?: readonly Path[];
}

/** For the calls without which the old files still come back. One of them may be the reason why the swap has failed. */
function tryTo<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}

const run = (call: () => void): void => call();

function move({ from, to, mode }: Move, attempt = run): void {
  if (mode !== undefined) attempt(() => chmodSync(onDisk(from), mode | 0o700));
  renameSync(onDisk(from), onDisk(to));
  if (mode !== undefined) attempt(() => chmodSync(onDisk(to), mode));
}

/** After a crash of the node, the journal must not be ahead of the files, or behind them. */
function changeJournal({ mounts = [] }: Journal, change: () => void, attempt = run): void {
  attempt(() => execFileSync('sync', mounts.length > 0 ? [] : ['--file-system', WORK]));
  change();
  using directory = openFile(WORK) as OpenFile;
  attempt(() => unless(['EINVAL'], () => fsyncSync(directory.fd)));
}

export function carryOut(journal: Journal): void {
  writeFileSync(`${JOURNAL}.new`, JSON.stringify(journal));
  changeJournal(journal, () => renameSync(`${JOURNAL}.new`, JOURNAL));
  for (const { path } of journal.directories) makeWritable(path);
  for (const one of journal.moves) move(one);
  for (const { path, after } of journal.directories.toReversed()) setMetadata(path, after);
  changeJournal(journal, () => renameSync(JOURNAL, `${WORK}/swapped`));
}

const isOfOldEntry = ({ to }: Move): boolean => `/${to}`.includes(`/${WORK}/old/`);

/** The names within WORK tell whether a move was made and not yet taken back, because nothing else writes there. */
function isMade(one: Move, previous: Move | undefined): boolean {
  if (isOfOldEntry(one)) return statOf(one.to) !== undefined;
  const isOldInPlace = previous?.from === one.to && !statOf(previous.to);
  return !isOldInPlace && !statOf(one.from);
}

/** Whether a file was written after the swap began. The swap itself changes the ctime of each name of a file that it moves. */
function hasNewer(path: Path, began: bigint, wasMoved = true): boolean {
  const stat = statOf(path);
  if (stat?.isDirectory()) return namesIn(path).some((name) => hasNewer(childOf(path, name), began, false));
  if (stat === undefined || stat.ctimeNs <= began) return false;
  const wasWritten = stat.mtimeNs > began && stat.mtimeNs <= stat.ctimeNs;
  return wasWritten || stat.birthtimeNs > began || (!wasMoved && stat.nlink === 1n);
}

/** The entries in the way of the old files that an application has written to. A database stays together with its logs. */
function newerEntries(made: readonly Move[], began: bigint): readonly Path[] {
  const places = new Set(made.map((one) => (isOfOldEntry(one) ? one.from : one.to)));
  return [...new Set(places.values().map(withoutLogSuffix))].flatMap((name) => {
    const family = ['', ...LOG_SUFFIXES]
      .filter((suffix) => (places.has(name) || places.has(name + suffix)) && statOfLog(name, suffix))
      .map((suffix) => name + suffix);
    // What cannot be read may be newer.
    const newer = family.filter((path) => tryTo(() => hasNewer(path, began)) ?? true);
    return newer.length === 0 ? [] : family.filter((path) => places.has(path) || newer.includes(path));
  });
}

/** Returns the new name. It has a prefix, so that SQLite still finds the logs of a database. */
function setAside(path: Path, began: bigint): Path {
  const time = new Date(Number(began / 1_000_000n)).toISOString().replace(/[-:]|\..*/g, '');
  for (let count = 1; ; count++) {
    const name = `newer-${time}${count > 1 ? `-${count}` : ''}.${basename(path).slice(-220)}`;
    const aside = childOf(dirname(path), name);
    if (statOf(aside)) continue;
    renameSync(onDisk(path), onDisk(aside));
    return aside;
  }
}

/** Puts the old files back after a swap that has stopped anywhere. It deletes nothing, and can be stopped and repeated. */
export function undoSwap(): void {
  const began = statOf(JOURNAL)?.mtimeNs;
  if (began === undefined) return;
  const journal: Journal = JSON.parse(readFileSync(JOURNAL, 'utf8'));
  const { directories, moves } = journal;
  for (const { path } of directories) tryTo(() => makeWritable(path));
  const made = new Set(moves.filter((one, index) => isMade(one, moves[index - 1])));
  const kept = newerEntries([...made], began).map((path) => setAside(path, began));
  for (const one of moves.toReversed()) {
    const { from, to, mode } = one;
    if (made.has(one) && statOf(to)) {
      if (statOf(from)) kept.push(setAside(from, began));
      move({ from: to, to: from, mode }, tryTo);
    } else if (mode !== undefined) tryTo(() => chmodSync(onDisk(from), mode));
  }
  for (const { path, before } of directories.toReversed()) tryTo(() => setMetadata(path, before));
  changeJournal(journal, () => rmSync(JOURNAL), tryTo);
  if (kept.length > 0)
    remark(
      'warning',
      `Files were written after a restore was killed. The old files were put back, and the newer ones were renamed to ${examples(kept)}. An undo Backup has both.`,
    );
}
