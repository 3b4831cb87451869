// Sums up the files of a Backup. A tick compares these figures with the previous Backup's, to see whether data was lost.
import type { BigIntStats } from 'node:fs';

const DAY_SECONDS = 86_400;
const IN_USE_SECONDS = 8 * DAY_SECONDS;
const RECORDED_DAYS = 32;

const secondsOf = (milliseconds: bigint): number => Math.max(0, Math.floor(Number(milliseconds) / 1000));

/** An intact SQLite database. */
interface Database {
  readonly hadLog: boolean;
  /** The names of its tables. */
  readonly schema: string;
}

export function isInUse({ mtimeMs }: BigIntStats, hadLog: boolean): boolean {
  return hadLog || Date.now() / 1000 - secondsOf(mtimeMs) <= IN_USE_SECONDS;
}

export class Census {
  count = 0;
  #sqlite = 0;
  #oldest = Infinity;
  #untouchedSince = Infinity;
  /** Leaves out the databases, because an application writes to them even when it has lost its data. */
  readonly #days = new Set<number>();
  /** A copy of a database has the same schema, so deleting the copy changes nothing. */
  readonly #schemasInUse = new Set<string>();

  add(stat: BigIntStats, database?: Database): void {
    const { mtimeMs, ctimeMs } = stat;
    const written = secondsOf(mtimeMs);
    this.count++;
    this.#oldest = Math.min(this.#oldest, written);
    this.#untouchedSince = Math.min(this.#untouchedSince, secondsOf(ctimeMs));
    if (database === undefined) {
      this.#days.add(Math.floor(written / DAY_SECONDS));
      return;
    }
    this.#sqlite++;
    if (isInUse(stat, database.hadLog)) this.#schemasInUse.add(database.schema);
  }

  /** The member `files` of the Backup's contents. */
  toJSON(): object {
    const today = Date.now() / 1000 / DAY_SECONDS;
    // Files with dates in the future would push out the days that tell something.
    const days = [...this.#days].filter((day) => day <= today).sort((a, b) => b - a);
    return {
      count: this.count,
      sqlite: this.#sqlite,
      inUse: this.#schemasInUse.size,
      days: days.slice(0, RECORDED_DAYS),
      ...(this.count > 0 && { oldest: this.#oldest, untouchedSince: this.#untouchedSince }),
    };
  }
}
