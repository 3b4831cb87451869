/** Compares two Backups of the class `files`. The alert, retention and `restore --lost` all decide from this. */

import { unnamedExclusion } from '#backups/files/exclude.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { sizeText } from '#core/text/size-text.ts';
import { type ClaimState, claimStateOf, rowsIn, stateBefore } from './claim-state.ts';
import { amountFloor } from './floors.ts';
import { isVolumeLost, volumeSigns } from './lost-volume.ts';
import { looksEmptied } from './tallies.ts';

export interface FileShortfall {
  readonly kind: 'files';
  readonly text: string;
  readonly isSevere: boolean;
  readonly isRegainedBy: (later: RestorePoint) => boolean;
}

/** Two Backups. A shortfall counts only if it shows against each of `bases`. */
interface Pair {
  readonly earlier: RestorePoint;
  readonly before: ClaimState;
  readonly after: ClaimState;
  /** The earlier state, and that of the later Backup's own predecessor. */
  readonly bases: readonly ClaimState[];
  /** The Backup that has stored the floors of the earlier one. */
  readonly next: RestorePoint | undefined;
}

/** Below these floors, a lock file or a cleared log would halve an amount. */
const MIN_FILES = 10;
const MIN_BYTES = 1024;

function amountsText({ before, after }: Pair): string {
  const [from, to] = [before, after].map(({ count, bytes }) => `${count} (${sizeText(bytes)})`);
  return `from ${from} to ${to}`;
}

/** Both signs of a lost volume are a loss, and one is a dip. */
function otherVolume(pair: Pair): FileShortfall | undefined {
  const { before, after, bases } = pair;
  const signs = bases.map((base) => volumeSigns(base, after));
  if (signs.some(({ volume }) => volume !== 'other')) return undefined;
  const isSevere = signs.every(isVolumeLost);
  const holdsLess = signs.every((one) => one.holdsLess);
  // A restore into a new volume explains that volume, and the application may rewrite its few old files at once.
  const wasRestored = bases.some((one) => one.wasRestored);
  if (!holdsLess && (wasRestored || signs.some(({ oldFiles }) => oldFiles !== 'gone'))) return undefined;
  function isRegainedBy(backup: RestorePoint): boolean {
    const now = volumeSigns(before, claimStateOf(backup));
    if (now.oldFiles === 'kept') return isSevere || !now.holdsLess;
    const lacksOldFiles = now.oldFiles === 'gone' && !stateBefore(backup)?.wasRestored;
    return !now.holdsLess && !lacksOldFiles;
  }
  const text =
    holdsLess && !isSevere
      ? `the claim got a new volume with less data, and its files went ${amountsText(pair)}`
      : 'the claim got a new volume without the earlier files';
  return { kind: 'files', text, isSevere, isRegainedBy };
}

/** Caches and logs fill and drain, so the amounts count by their floors. A rotated log can be nearly all bytes. */
function shrinkage(pair: Pair): FileShortfall | undefined {
  const { earlier, after, next } = pair;
  const [files = 0, bytes = 0] = (['files', 'liveBytes'] as const).map((one) =>
    amountFloor(one, earlier, next),
  );
  const isEmpty = ({ count }: ClaimState): boolean => count === 0 && pair.before.count > 0;
  const lacksFiles = ({ count }: ClaimState, factor: number): boolean =>
    files >= MIN_FILES && factor * count < files;
  const isHalved = (state: ClaimState): boolean =>
    isEmpty(state) || lacksFiles(state, 2) || (bytes >= MIN_BYTES && 2 * state.bytes < bytes);
  if (!isHalved(after)) return undefined;
  return {
    kind: 'files',
    text: `the files shrank ${amountsText(pair)}`,
    isSevere: isEmpty(after) || lacksFiles(after, 10),
    isRegainedBy: (one) => !isHalved(claimStateOf(one)),
  };
}

/**
 * A SQLite file may be an upload or a copy, so only one that was in use is a loss. An upload counts as in use for eight
 * days, but the floor leaves it out for as long.
 */
function lostDatabase({ earlier, before, after, bases, next }: Pair): FileShortfall | undefined {
  if (bases.some(({ sqlite }) => sqlite <= after.sqlite)) return undefined;
  const { inUse = Infinity } = after;
  const wasInUse = bases.every((base) => inUse < (base.inUse ?? 0));
  if (!wasInUse && after.sqlite > 0) return undefined;
  function isRegainedBy(backup: RestorePoint): boolean {
    const state = claimStateOf(backup);
    // The application creates an empty database when it starts.
    return state.sqlite > after.sqlite && !looksEmptied(rowsIn(before), rowsIn(state));
  }
  return {
    kind: 'files',
    text: `${wasInUse ? 'a SQLite database that was in use' : 'the last SQLite database'} vanished or was damaged`,
    isSevere: inUse < (amountFloor('databasesInUse', earlier, next) ?? 0),
    isRegainedBy,
  };
}

/** Whether the user has left out files that the earlier Backup may have. */
export function excludesMore(
  { contents: earlier }: RestorePoint,
  { contents: later }: RestorePoint,
): boolean {
  // An imported Backup that is encrypted has only the checksums of its patterns.
  const [before = [], after = []] = [earlier, later].map((one) => one?.excluded?.map(unnamedExclusion));
  return after.some((pattern) => !before.includes(pattern));
}

/** @param next the later Backup, if it has followed the earlier one in a Plan's series */
export function fileShortfalls(
  earlier: RestorePoint,
  later: RestorePoint,
  next?: RestorePoint,
): readonly FileShortfall[] {
  const [before, after] = [claimStateOf(earlier), claimStateOf(later)];
  const bases = [before, next && stateBefore(next)].filter((one) => one !== undefined);
  const pair = { earlier, before, after, bases, next };
  const volume = otherVolume(pair);
  const found = [volume, lostDatabase(pair), shrinkage(pair)].filter((one) => one !== undefined);
  if (!excludesMore(earlier, later) || after.count === 0) return found;
  // New patterns explain why there is less, but not a new volume.
  return volume?.isSevere && later.contents?.identity && earlier.contents?.identity ? [volume] : [];
}
