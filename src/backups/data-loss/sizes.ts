/**
 * Compares the amounts of data in two Backups. The artifact's size is the best measure, but zstd can make the same data
 * many times smaller than gzip does. Across that change, only the recorded size of the loaded data is comparable.
 */

import { DATA_BYTES_ANNOTATION } from '#backups/api/annotations.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { sizeText } from '#core/text/size-text.ts';

/** Only PostgreSQL's dumps have changed their compression. Their recorded size includes at least this much of catalogs. */
const CATALOG_BYTES = 6_500_000;

function compressesBetter(later: RestorePoint, earlier: RestorePoint): boolean {
  return later.contents?.compression === 'zstd' && earlier.contents?.compression === undefined;
}

/** NaN if the Backup records no size, so that every comparison is false. */
function recordedDataBytes({ object }: RestorePoint): number {
  return Number(object.metadata.annotations?.[DATA_BYTES_ANNOTATION]);
}

function loadedBytes(backup: RestorePoint): number {
  return Math.max(0, recordedDataBytes(backup) - CATALOG_BYTES);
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

/** Whether only the sizes of the loaded data can say which Backup has more. */
function isComparedAsLoaded(later: RestorePoint, earlier: RestorePoint): boolean {
  const areRecorded = !Number.isNaN(loadedBytes(later) + loadedBytes(earlier));
  return areRecorded && compressesBetter(later, earlier) && storedBytes(later) <= storedBytes(earlier);
}

/** The sizes from which `hasGrown` decides, such as "2.0 MiB against 1.5 MiB". Undefined if one is unknown. */
export function comparedSizesText(later: RestorePoint, earlier: RestorePoint): string | undefined {
  if (isComparedAsLoaded(later, earlier))
    return `${againstText(recordedDataBytes(later), recordedDataBytes(earlier))} when loaded`;
  return storedSizesText(later, earlier);
}

export function storedSizesText(later: RestorePoint, earlier: RestorePoint): string | undefined {
  if (later.sizeBytes === undefined || earlier.sizeBytes === undefined) return undefined;
  return againstText(later.sizeBytes, earlier.sizeBytes);
}

/** A few new rows can be lost in the rounding, so different sizes that look equal are given in bytes. */
function againstText(later: number, earlier: number): string {
  if (later !== earlier && sizeText(later) === sizeText(earlier)) return `${later} B against ${earlier} B`;
  return `${sizeText(later)} against ${sizeText(earlier)}`;
}
