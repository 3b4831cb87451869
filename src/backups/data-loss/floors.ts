/**
 * A queue's tables fill and drain, so a database is compared with its floor: the least that it held in the eight days up
 * to the previous Backup. Retention deletes those Backups, so each Backup stores the low points that make up its floors,
 * and the next one inherits them.
 */

import * as z from 'zod/mini';
import { FLOORS_ANNOTATION } from '#backups/api/annotations.ts';
import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import type { PastRestore } from '#backups/restore/past-restores.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { lacksDatabase } from '#backups/storage/contents.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { parseTally, type Tally, talliesOf, tallyText } from './tallies.ts';

/** One day more than a week, so that a weekly clean-up is always within it. */
export const FLOOR_SECONDS = 8 * DAY;

/** Texts such as `2027-03-01T03:00:20Z shop=3x5 40x1`, or `2027-03-01T03:00:20Z liveBytes:5200` for an amount. */
export const StoredFloors = z.array(z.string());

interface LowPoint {
  readonly at: Instant;
  /** The name of a database, or of an amount. */
  readonly database: string;
  /** An amount has one item. */
  readonly tally: Tally;
  readonly isAmount?: boolean;
}

function parseLowPoint(text: string): LowPoint | undefined {
  const space = text.indexOf(' ');
  const at = parseInstant(text.slice(0, space));
  if (at === undefined) return undefined;
  const [, name, amount] = /^(\w+):(\d+)$/.exec(text.slice(space + 1)) ?? [];
  if (name !== undefined) return { at, database: name, tally: [Number(amount)], isAmount: true };
  const [database, tally] = parseTally(text.slice(space + 1)) ?? [];
  return database !== undefined && tally ? { at, database, tally } : undefined;
}

function lowPointText({ at, database, tally, isAmount }: LowPoint): string {
  return `${formatInstant(at)} ${isAmount ? `${database}:${tally[0]}` : tallyText(database, tally)}`;
}

/** The numbers that have a floor, besides the rows. */
function amountsOf({ contents }: RestorePoint): Readonly<Record<string, number | undefined>> {
  return { liveBytes: contents?.liveBytes, files: contents?.files?.count };
}

/** The annotation's texts. Each reader skips those that are not in its form. */
export function storedFloorTexts({ object }: RestorePoint): readonly string[] {
  const text = object.metadata.annotations?.[FLOORS_ANNOTATION];
  return text === undefined ? [] : (StoredFloors.safeParse(parseJson(text)).data ?? []);
}

const parsed = new WeakMap<ReadyBackup, readonly LowPoint[]>();

function storedLowPoints(backup: ReadyBackup): readonly LowPoint[] {
  return parsed.getOrInsertComputed(backup, () =>
    storedFloorTexts(backup).flatMap((one) => parseLowPoint(one) ?? []),
  );
}

function ownLowPoints(backup: ReadyBackup): readonly LowPoint[] {
  const at = backup.takenAt;
  const amounts = Object.entries(amountsOf(backup)).flatMap(([database, amount]) =>
    amount === undefined ? [] : { at, database, tally: [amount], isAmount: true },
  );
  return [...Array.from(talliesOf(backup), ([database, tally]) => ({ at, database, tally })), ...amounts];
}

function lowPointsUpTo(backup: ReadyBackup): readonly LowPoint[] {
  const recent = storedLowPoints(backup).filter(({ at }) => backup.takenAt - at <= FLOOR_SECONDS);
  return [...recent, ...ownLowPoints(backup)];
}

/** The minimum at each position. */
function lowerOf(a: Tally, b: Tally): Tally {
  /* v8 ignore next -- the slice ends where b does */
  return a.slice(0, b.length).map((rows, index) => Math.min(rows, b[index] ?? 0));
}

/**
 * The low points up to the earlier Backup. The later one has stored none if it was taken before the earlier one was
 * imported.
 */
function lowPointsBefore(earlier: RestorePoint, later: RestorePoint | undefined): readonly LowPoint[] {
  const stored = later?.takenAt === undefined ? [] : storedLowPoints(later as ReadyBackup);
  return stored.length > 0 || earlier.takenAt === undefined ? stored : lowPointsUpTo(earlier as ReadyBackup);
}

/**
 * The floor of each database that the earlier Backup has a tally of.
 * @param later without it, the floors are those of the eight days up to the earlier one, whatever came later
 */
export function floorsOf(earlier: RestorePoint, later?: RestorePoint): ReadonlyMap<string, Tally> {
  const floors = new Map(talliesOf(earlier));
  for (const { database, tally, isAmount } of lowPointsBefore(earlier, later)) {
    const floor = floors.get(database);
    if (floor !== undefined && !isAmount) floors.set(database, lowerOf(floor, tally));
  }
  return floors;
}

/** The floor of one of `amountsOf`, as in `floorsOf`. Undefined if the earlier Backup has not recorded that amount. */
export function amountFloor(name: string, earlier: RestorePoint, later?: RestorePoint): number | undefined {
  const own = amountsOf(earlier)[name];
  if (own === undefined) return undefined;
  const points = lowPointsBefore(earlier, later).filter((one) => one.isAmount && one.database === name);
  return Math.min(own, ...points.flatMap(({ tally }) => tally));
}

/**
 * Leaves out each low point that is no lower than the later ones, and joins those of one day under the earliest time.
 * A database thus has at most nine, however often it is backed up.
 * @param points of one database
 */
function compacted(points: readonly LowPoint[]): readonly LowPoint[] {
  const kept: LowPoint[] = [];
  for (const point of points.toSorted((a, b) => b.at - a.at)) {
    const next = kept[0];
    const tally = lowerOf(point.tally, next?.tally ?? point.tally);
    if (next?.tally.every((rows, index) => rows === tally[index])) continue;
    const isSameDay = next !== undefined && Math.floor(next.at / DAY) === Math.floor(point.at / DAY);
    kept.splice(0, isSameDay ? 1 : 0, { ...point, tally });
  }
  return kept;
}

/**
 * Returns the low points that the next Backup stores. Those from before a restore are dropped, because the empty Backups
 * of a repaired loss would hide the next loss. The first Backup after the restore must drop them, because a rebuilt
 * cluster knows no restores. It inherits those of the restored Backup instead.
 * @param restores the successful ones
 * @param backups those that may have been restored
 */
export function floorsAfter(
  previous: ReadyBackup,
  restores: readonly PastRestore[],
  backups: readonly ReadyBackup[],
): readonly string[] {
  const covers = ({ database }: PastRestore, point: LowPoint): boolean =>
    database === undefined || database === point.database;
  const isOutdated = (point: LowPoint, at: number): boolean =>
    restores.some((one) => covers(one, point) && at < one.startedAt);
  const restored = restores
    .filter(({ startedAt }) => startedAt > previous.takenAt)
    .flatMap((restore) => {
      const source = backups.find(({ key }) => key.name === restore.backup);
      const points = source ? lowPointsUpTo(source) : [];
      return points.filter((point) => covers(restore, point) && !isOutdated(point, restore.startedAt));
    });
  const inherited = lowPointsUpTo(previous).filter(
    (point) =>
      (point.isAmount || !lacksDatabase(point.database, previous.contents)) && !isOutdated(point, point.at),
  );
  const points = [...inherited, ...restored];
  return [...Map.groupBy(points, ({ database, isAmount }) => `${isAmount} ${database}`).values()]
    .flatMap(compacted)
    .map(lowPointText);
}
