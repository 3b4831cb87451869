/**
 * Tells a claim that has lost its volume from one that was moved. A restore and most moves keep the files' times, and an
 * application that starts empty holds less. Either sign alone can be harmless: `cp -r` resets the times, and a move can
 * leave a cache behind.
 */

import { DAY } from '#core/time/units.ts';
import { type ClaimState, rowsIn } from './claim-state.ts';
import { looksEmptied } from './tallies.ts';

/** The number of days that a Backup records at most. */
const RECORDED_DAYS = 32;

export interface VolumeSigns {
  /** `unknown` on a file system without birth times, if the files do not tell. */
  readonly volume: 'same' | 'other' | 'unknown';
  /** `few` if too few files were old enough to tell. */
  readonly oldFiles: 'kept' | 'gone' | 'few';
  readonly holdsLess: boolean;
}

interface OldDays {
  readonly areKept: boolean;
  readonly vanished: number;
}

const dayOf = (time: number): number => Math.floor(time / DAY);

/** Looks at the days on which the earlier files were written. The files of its last two days may still be in use. */
function oldDays(earlier: ClaimState, later: ClaimState): OldDays {
  const isOld = (day: number): boolean => day < dayOf(earlier.takenAt) - 1;
  const { days } = later;
  if (earlier.days === undefined || days === undefined) {
    // A Backup of 0.12.0 has only the time of its oldest file.
    const areKept = (later.oldest ?? Infinity) <= earlier.takenAt;
    return { areKept, vanished: isOld(dayOf(earlier.oldest ?? Infinity)) ? 1 : 0 };
  }
  const from = days.length < RECORDED_DAYS ? -Infinity : Math.min(...days);
  const old = earlier.days.filter((day) => day >= from && isOld(day));
  const kept = old.filter((day) => days.includes(day)).length;
  // An image can bring the files of one day.
  return { areKept: kept >= 2, vanished: old.length - kept };
}

/** A directory that keeps a week of dumps has none of the earlier files after a week. */
function mayHaveRolledOver({ oldest = Infinity, takenAt }: ClaimState, later: ClaimState): boolean {
  const interval = later.takenAt - takenAt;
  return interval > 2 * DAY && takenAt - oldest <= interval + 2 * DAY;
}

function volumeOf(earlier: ClaimState, later: ClaimState, vanishedDays: number): VolumeSigns['volume'] {
  if (earlier.identity && later.identity) return earlier.identity === later.identity ? 'same' : 'other';
  if (earlier.untouchedSince !== undefined && earlier.untouchedSince === later.untouchedSince) return 'same';
  return vanishedDays >= 2 ? 'other' : 'unknown';
}

export function volumeSigns(earlier: ClaimState, later: ClaimState): VolumeSigns {
  const { areKept, vanished } = oldDays(earlier, later);
  const vanishedDays = areKept || mayHaveRolledOver(earlier, later) ? 0 : vanished;
  const isSmaller = later.count < earlier.count && later.bytes < 0.9 * earlier.bytes;
  return {
    volume: volumeOf(earlier, later, vanishedDays),
    oldFiles: areKept ? 'kept' : vanishedDays > 0 ? 'gone' : 'few',
    holdsLess: isSmaller || looksEmptied(rowsIn(earlier), rowsIn(later)),
  };
}

export function isVolumeLost({ volume, oldFiles, holdsLess }: VolumeSigns): boolean {
  return volume === 'other' && oldFiles !== 'kept' && holdsLess;
}
