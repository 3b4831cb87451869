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

interface LowRows {
  readonly at: Instant;
  readonly database: string;
  readonly tally: Tally;
}

interface LowAmount {
  readonly at: Instant;
  /** A key of `Amounts`. */
  readonly name: string;
  readonly amount: number;
}

interface LowPoints {
  readonly rows: readonly LowRows[];
  readonly amounts: readonly LowAmount[];
}

/** The numbers that have a floor, besides the rows. */
type Amounts = Readonly<Record<'liveBytes' | 'files' | 'databasesInUse', number | undefined>>;

function amountsOf({ contents }: RestorePoint): Amounts {
  return {
    liveBytes: contents?.liveBytes,
    files: contents?.files?.count,
    databasesInUse: contents?.files?.inUse,
  };
}

function parseLowPoints(texts: readonly string[]): LowPoints {
  const rows: LowRows[] = [];
  const amounts: LowAmount[] = [];
  for (const text of texts) {
    const space = text.indexOf(' ');
    const at = parseInstant(text.slice(0, space));
    if (at === undefined) continue;
    const [, name, amount] = /^(\w+):(\d+)$/.exec(text.slice(space + 1)) ?? [];
    const [database, tally] = parseTally(text.slice(space + 1)) ?? [];
    if (name !== undefined) amounts.push({ at, name, amount: Number(amount) });
    else if (database !== undefined && tally) rows.push({ at, database, tally });
  }
  return { rows, amounts };
}

/** The annotation's texts. Each reader skips those that are not in its form. */
export function storedFloorTexts({ object }: RestorePoint): readonly string[] {
  const text = object.metadata.annotations?.[FLOORS_ANNOTATION];
  return text === undefined ? [] : (StoredFloors.safeParse(parseJson(text)).data ?? []);
}

const parsed = new WeakMap<RestorePoint, LowPoints>();

function storedLowPoints(backup: RestorePoint): LowPoints {
  return parsed.getOrInsertComputed(backup, () => parseLowPoints(storedFloorTexts(backup)));
}

const NO_POINTS: LowPoints = { rows: [], amounts: [] };

/** The stored low points of the eight days up to the Backup, and its own figures. */
function lowPointsUpTo(backup: RestorePoint): LowPoints {
  const at = backup.takenAt;
  if (at === undefined) return NO_POINTS;
  const { rows, amounts } = storedLowPoints(backup);
  const isRecent = (point: { readonly at: Instant }): boolean => at - point.at <= FLOOR_SECONDS;
  const ownRows = Array.from(talliesOf(backup), ([database, tally]) => ({ at, database, tally }));
  const ownAmounts = Object.entries(amountsOf(backup)).flatMap(([name, amount]) =>
    amount === undefined ? [] : { at, name, amount },
  );
  return {
    rows: [...rows.filter(isRecent), ...ownRows],
    amounts: [...amounts.filter(isRecent), ...ownAmounts],
  };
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
function lowPointsBefore(earlier: RestorePoint, later: RestorePoint | undefined): LowPoints {
  const stored = later ? storedLowPoints(later) : NO_POINTS;
  return stored.rows.length + stored.amounts.length > 0 ? stored : lowPointsUpTo(earlier);
}

/**
 * The floor of each database that the earlier Backup has a tally of.
 * @param later without it, the floors are those of the eight days up to the earlier one, whatever came later
 */
export function floorsOf(earlier: RestorePoint, later?: RestorePoint): ReadonlyMap<string, Tally> {
  const floors = new Map(talliesOf(earlier));
  for (const { database, tally } of lowPointsBefore(earlier, later).rows) {
    const floor = floors.get(database);
    if (floor !== undefined) floors.set(database, lowerOf(floor, tally));
  }
  return floors;
}

/** The floor of one of `amountsOf`, as in `floorsOf`. Undefined if the earlier Backup has not recorded that amount. */
export function amountFloor(
  name: keyof Amounts,
  earlier: RestorePoint,
  later?: RestorePoint,
): number | undefined {
  const own = amountsOf(earlier)[name];
  if (own === undefined) return undefined;
  const points = lowPointsBefore(earlier, later).amounts.filter((one) => one.name === name);
  return Math.min(own, ...points.map(({ amount }) => amount));
}

/**
 * Leaves out each low point that is no lower than the later ones, and joins those of one day under the earliest time.
 * A database thus has at most nine, however often it is backed up.
 * @param points of one database, or of one amount
 * @param lower gives the first point the lower figures of both
 */
function compactedTexts<Point extends { readonly at: Instant }>(
  points: readonly Point[],
  lower: (point: Point, other: Point) => Point,
  figuresText: (point: Point) => string,
): readonly string[] {
  const kept: Point[] = [];
  for (const point of points.toSorted((a, b) => b.at - a.at)) {
    const next = kept[0];
    const low = lower(point, next ?? point);
    if (next !== undefined && figuresText(low) === figuresText(next)) continue;
    const isSameDay = next !== undefined && Math.floor(next.at / DAY) === Math.floor(point.at / DAY);
    kept.splice(0, isSameDay ? 1 : 0, low);
  }
  return kept.map((point) => `${formatInstant(point.at)} ${figuresText(point)}`);
}

function rowsTexts(points: readonly LowRows[]): readonly string[] {
  const lower = (a: LowRows, b: LowRows): LowRows => ({ ...a, tally: lowerOf(a.tally, b.tally) });
  const groups = Map.groupBy(points, ({ database }) => database).values();
  return [...groups].flatMap((group) =>
    compactedTexts(group, lower, (one) => tallyText(one.database, one.tally)),
  );
}

function amountsTexts(points: readonly LowAmount[]): readonly string[] {
  const lower = (a: LowAmount, b: LowAmount): LowAmount => ({ ...a, amount: Math.min(a.amount, b.amount) });
  const groups = Map.groupBy(points, ({ name }) => name).values();
  return [...groups].flatMap((group) => compactedTexts(group, lower, (one) => `${one.name}:${one.amount}`));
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
  // An amount belongs to no database, so only the restore of a whole Backup replaces it.
  const covers = (restore: PastRestore, database?: string): boolean =>
    restore.database === undefined || restore.database === database;
  const isLatest = (at: number, database?: string): boolean =>
    !restores.some((one) => covers(one, database) && at < one.startedAt);
  const own = lowPointsUpTo(previous);
  const rows = own.rows.filter(
    ({ at, database }) => !lacksDatabase(database, previous.contents) && isLatest(at, database),
  );
  const amounts = own.amounts.filter(({ at }) => isLatest(at));
  for (const restore of restores.filter(({ startedAt }) => startedAt > previous.takenAt)) {
    const source = backups.find(({ key }) => key.name === restore.backup);
    const restored = source ? lowPointsUpTo(source) : NO_POINTS;
    const counts = (database?: string): boolean =>
      covers(restore, database) && isLatest(restore.startedAt, database);
    rows.push(...restored.rows.filter(({ database }) => counts(database)));
    amounts.push(...restored.amounts.filter(() => counts()));
  }
  return [...rowsTexts(rows), ...amountsTexts(amounts)];
}
