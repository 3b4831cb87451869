import { compareKeys } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import { secondOfDay } from './days.ts';
import { startsRun, type TimelineSlot, type TimelineWindow } from './slots.ts';

/** The starts in one minute of the local day. */
export interface MinuteStarts {
  /** The maximum on any one day. */
  readonly most: number;
  /** The first time that the maximum is reached. */
  readonly at: Instant;
  /** The total across all days. */
  readonly total: number;
}

/** A minute in which several runs start. */
export interface StartPeak extends MinuteStarts {
  /** Minutes since local midnight. */
  readonly minute: number;
  readonly schedules: readonly ObjectKey[];
}

export interface StartHistogram {
  /** 1,440 entries, undefined for minutes without starts. */
  readonly minutes: readonly (MinuteStarts | undefined)[];
  readonly most: number;
  readonly total: number;
  /** The busiest minutes, in descending order. */
  readonly peaks: readonly StartPeak[];
  /** Slots that are not counted because only their range is known. */
  readonly unplaced: number;
}

export interface StartSource {
  readonly key: ObjectKey;
  readonly within: (window: TimelineWindow) => readonly TimelineSlot[];
}

const MINUTES = 1440;
const SHOWN = 5;

/** Counts starts per minute without storing the slots. */
export function newStartCounter({ from, end }: TimelineWindow, zone: Zone) {
  const first = Math.floor(from / 60);
  const counts = new Uint32Array(Math.max(0, Math.ceil(end / 60) - first));
  let unplaced = 0;
  return {
    add(slots: readonly TimelineSlot[]): void {
      for (const slot of slots) {
        if (!startsRun(slot)) continue;
        if (slot.until !== undefined) unplaced += 1;
        else {
          const index = Math.floor(slot.slot / 60) - first;
          counts[index] = (counts[index] ?? 0) + 1;
        }
      }
    },
    result(sources: readonly StartSource[]): StartHistogram {
      const minutes = minutesOf(counts, first, zone);
      const known = minutes.filter((minute) => minute !== undefined);
      return {
        minutes,
        most: known.reduce((most, minute) => Math.max(most, minute.most), 0),
        total: known.reduce((total, minute) => total + minute.total, 0),
        peaks: peaksOf(minutes, sources),
        unplaced,
      };
    },
  };
}

function minutesOf(counts: Uint32Array, first: number, zone: Zone): readonly (MinuteStarts | undefined)[] {
  const minutes: (MinuteStarts | undefined)[] = Array.from({ length: MINUTES });
  for (const [index, count] of counts.entries()) {
    if (count === 0) continue;
    const at = instant((first + index) * 60);
    const minute = Math.floor(secondOfDay(zone, at) / 60);
    const before = minutes[minute];
    const total = (before?.total ?? 0) + count;
    minutes[minute] =
      before === undefined || count > before.most ? { most: count, at, total } : { ...before, total };
  }
  return minutes;
}

/** A peak needs at least two starts. */
function peaksOf(
  minutes: readonly (MinuteStarts | undefined)[],
  sources: readonly StartSource[],
): readonly StartPeak[] {
  return minutes
    .flatMap((found, minute) => (found === undefined || found.most < 2 ? [] : [{ ...found, minute }]))
    .sort((a, b) => b.most - a.most || b.total - a.total || a.minute - b.minute)
    .slice(0, SHOWN)
    .map((peak) => ({ ...peak, schedules: startingIn(peak.at, sources) }));
}

function startingIn(from: Instant, sources: readonly StartSource[]): readonly ObjectKey[] {
  const window = { from, end: instant(from + 60) };
  return sources
    .filter((source) => source.within(window).some((slot) => startsRun(slot) && slot.until === undefined))
    .map(({ key }) => key)
    .sort(compareKeys);
}
