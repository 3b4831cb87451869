/** Compares two Backups of the class `files`. Caches and logs fill and drain, so their size and number count by their floors. */

import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { sizeText } from '#core/text/size-text.ts';
import { amountFloor } from './floors.ts';
import { hasNewDirectory } from './tallies.ts';

export interface FileShortfall {
  readonly kind: 'files';
  readonly text: string;
  readonly isSevere: boolean;
  readonly isRegainedBy: (later: RestorePoint) => boolean;
}

export function areOfFiles(...backups: readonly RestorePoint[]): boolean {
  return backups.every(({ contents }) => contents?.files !== undefined);
}

/** A SQLite file may be an upload, so the rows that vanish with it are no loss by themselves. */
export function hasFewerDatabases(earlier: RestorePoint, later: RestorePoint): boolean {
  return (later.contents?.files?.sqlite ?? 0) < (earlier.contents?.files?.sqlite ?? 0);
}

function excludesMore({ contents: earlier }: RestorePoint, { contents: later }: RestorePoint): boolean {
  return (later?.excluded ?? []).some((pattern) => !earlier?.excluded?.includes(pattern));
}

const bytesOf = ({ contents }: RestorePoint): number => contents?.liveBytes ?? 0;
/* v8 ignore next -- only Backups of files are compared */
const countOf = ({ contents }: RestorePoint): number => contents?.files?.count ?? 0;

/** Below these floors, a lock file or a cleared log would halve an amount. */
const AMOUNTS = [
  { name: 'liveBytes', least: 1024, amountOf: bytesOf },
  { name: 'files', least: 10, amountOf: countOf },
];

/** One halved amount is a dip. A fall of both, or of one below a tenth, is a loss. */
function shrinkage(earlier: RestorePoint, later: RestorePoint): FileShortfall | undefined {
  const halved = AMOUNTS.map((one) => ({ ...one, floor: amountFloor(one.name, earlier, later) ?? 0 })).filter(
    ({ least, floor, amountOf }) => floor >= least && 2 * amountOf(later) < floor,
  );
  if (halved.length === 0 || (excludesMore(earlier, later) && countOf(later) > 0)) return undefined;
  const amounts = (backup: RestorePoint): string => `${countOf(backup)} (${sizeText(bytesOf(backup))})`;
  return {
    kind: 'files',
    text: `the files shrank from ${amounts(earlier)} to ${amounts(later)}`,
    isSevere: halved.length > 1 || halved.some(({ floor, amountOf }) => 10 * amountOf(later) < floor),
    isRegainedBy: (one) => halved.every(({ floor, amountOf }) => 2 * amountOf(one) >= floor),
  };
}

/** A new application can write as much as a small old one had. A restore or a move keeps the files' times. */
function replacement(earlier: ReadyBackup, later: RestorePoint): FileShortfall | undefined {
  const hasOldFile = ({ contents }: RestorePoint): boolean =>
    (contents?.files?.oldest ?? Infinity) <= earlier.takenAt;
  if (!hasNewDirectory(earlier, later) || countOf(earlier) === 0 || hasOldFile(later)) return undefined;
  return {
    kind: 'files',
    text: 'the claim got a new volume without the earlier files',
    isSevere: true,
    isRegainedBy: hasOldFile,
  };
}

export function fileShortfalls(earlier: ReadyBackup, later: ReadyBackup): readonly FileShortfall[] {
  return [replacement(earlier, later), shrinkage(earlier, later)].filter((one) => one !== undefined);
}
