/**
 * Compares the amounts of data in two Backups. The artifact's size is the best measure, but zstd can make the same data
 * many times smaller than gzip does. Across that change, only the recorded size of the loaded data is comparable.
 */

import { DATA_BYTES_ANNOTATION } from '#backups/api/annotations.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';

/** Only PostgreSQL's dumps have changed their compression. Their recorded size includes at least this much of catalogs. */
const CATALOG_BYTES = 6_500_000;

function compressesBetter(later: RestorePoint, earlier: RestorePoint): boolean {
  return later.contents?.compression === 'zstd' && earlier.contents?.compression === undefined;
}

/** NaN if the Backup records no size, so that every comparison is false. */
function loadedBytes({ object }: RestorePoint): number {
  return Math.max(0, Number(object.metadata.annotations?.[DATA_BYTES_ANNOTATION]) - CATALOG_BYTES);
}

const storedBytes = ({ sizeBytes = 0 }: RestorePoint): number => sizeBytes;

function isHalved(measure: typeof storedBytes, later: RestorePoint, earlier: RestorePoint): boolean {
  return 2 * measure(later) < measure(earlier);
}

/** Whether the later Backup is known to have less than half of the data. */
export function hasCollapsed(later: RestorePoint, earlier: RestorePoint): boolean {
  if (!isHalved(storedBytes, later, earlier)) return false;
  return !compressesBetter(later, earlier) || isHalved(loadedBytes, later, earlier);
}

export function isUnderATenth(later: RestorePoint, earlier: RestorePoint): boolean {
  return 10 * storedBytes(later) < storedBytes(earlier);
}

/** Whether a later Backup is known to have the data again that was lost between two others. */
export function hasRecovered(later: RestorePoint, before: RestorePoint, collapsed: RestorePoint): boolean {
  if (!isHalved(storedBytes, later, before)) return true;
  if (hasCollapsed(later, before)) return false;
  // The recorded size is only the largest database's, so it may not have shown the loss.
  return isHalved(storedBytes, collapsed, later) || isHalved(loadedBytes, collapsed, later);
}

export function hasGrown(later: RestorePoint, earlier: RestorePoint): boolean {
  if (storedBytes(later) > (earlier.sizeBytes ?? Infinity)) return true;
  return compressesBetter(later, earlier) && loadedBytes(later) > loadedBytes(earlier);
}
