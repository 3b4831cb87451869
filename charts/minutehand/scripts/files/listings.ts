// Lists all directories before any file is streamed. Each directory has a moment of its own, because a whole claim with
// a log or with steady uploads never stands still.
import { basename, dirname } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { attributesOf } from '../files/attributes.ts';
import type { Store } from '../files/copies.ts';
import { DIRECTORY_STAMP, isBusy, type Kept, Moment, stampOf } from '../files/moment.ts';
import { childOf, type Path } from '../files/paths.ts';
import { namesIn, statOf } from '../files/tree.ts';

const PATIENCE_MILLISECONDS = 60_000;
/** A try right after another one has the least to copy. */
const TRIES_IN_A_TURN = 3;

export interface Listing {
  /** Sorted, and with a stamp for each. */
  readonly names: readonly string[];
  readonly stamps: readonly number[];
  /** Only for a busy directory, which itself has the name ".". */
  readonly kept?: ReadonlyMap<string, Kept>;
  readonly uncopied?: ReadonlySet<string>;
}

/** The last one comes first, as a stack needs them. */
export function directoriesIn(directory: Path, { names, stamps }: Listing): readonly Path[] {
  return names
    .filter((_, index) => stamps[index] === DIRECTORY_STAMP)
    .map((name) => childOf(directory, name))
    .reverse();
}

/** What an earlier attempt has found out. */
export interface Experience {
  /** The entries that changed after they were listed. */
  readonly changed: readonly Path[];
  /** The directories that did not stand still. */
  readonly restless: readonly Path[];
}

export class Listings {
  readonly restless: Path[] = [];
  readonly rewritten: Path[] = [];
  /** The entries that were deleted or moved between two listings of their directory. */
  readonly vanished: Path[] = [];
  readonly #listings = new Map<Path, Listing>();
  readonly #pending: Path[] = [];
  /** The directories that have not yet stood still, with their deadlines. */
  readonly #waiting = new Map<Moment, number | undefined>();
  readonly #store: Store;
  readonly #isIgnored: (path: Path) => boolean;
  readonly #earlier: Experience | undefined;
  readonly #changed: ReadonlyMap<Path, readonly Path[]>;

  constructor(store: Store, isIgnored: (path: Path) => boolean, earlier?: Experience) {
    [this.#store, this.#isIgnored, this.#earlier] = [store, isIgnored, earlier];
    this.#changed = Map.groupBy(earlier?.changed ?? [], dirname);
  }

  /** Returns undefined if the directory is busy. The stamps show later whether a quiet one has stayed so. */
  #quietListing(directory: Path): Listing | undefined {
    const names = namesIn(directory).filter((name) => !this.#isIgnored(childOf(directory, name)));
    const stamps: number[] = [];
    for (const name of names) {
      const stat = statOf(childOf(directory, name));
      if (stat === undefined || (!stat.isDirectory() && isBusy(stat))) return undefined;
      stamps.push(stampOf(stat));
    }
    // An array that has grown keeps spare room.
    return { names: names.slice(), stamps: stamps.slice() };
  }

  #add(directory: Path, listing: Listing): void {
    this.#listings.set(directory, listing);
    for (const path of directoriesIn(directory, listing))
      if (!this.#listings.has(path)) this.#pending.push(path);
  }

  #takeTurn(moment: Moment, deadline?: number): void {
    const { path, stamps, kept, uncopied } = moment;
    let isTaken = false;
    for (let left = TRIES_IN_A_TURN; left > 0 && !isTaken; left--) isTaken = moment.take();
    const isLate = performance.now() > (deadline ?? Infinity) || this.#earlier?.restless.includes(path);
    if (!isTaken && !isLate) {
      this.#waiting.set(moment, deadline);
      return;
    }
    this.#waiting.delete(moment);
    if (!isTaken) {
      this.restless.push(path);
      for (const one of moment.giveUp()) this.rewritten.push(one);
    }
    const stat = statOf(path);
    if (stat?.isDirectory()) kept.set('.', { stat, attributes: attributesOf(path) });
    const names = [...stamps.keys()].sort();
    this.#add(path, { names, stamps: names.map((name) => stamps.get(name) ?? 0), kept, uncopied });
  }

  #visit(directory: Path): void {
    const [stat, changed] = [statOf(directory), this.#changed.get(directory)?.map((one) => basename(one))];
    if (!stat?.isDirectory()) return;
    const quiet = isBusy(stat) || changed ? undefined : this.#quietListing(directory);
    if (quiet) this.#add(directory, quiet);
    else this.#takeTurn(new Moment(directory, this.#store, this.#isIgnored, changed));
  }

  /** Lists a directory, and those below it that have no listing yet. A restless one holds up no other. */
  async list(root: Path): Promise<void> {
    this.#pending.push(root);
    while (this.#pending.length + this.#waiting.size > 0) {
      for (let next = this.#pending.pop(); next !== undefined; next = this.#pending.pop()) this.#visit(next);
      const began = performance.now();
      for (const [moment, deadline = began + PATIENCE_MILLISECONDS] of this.#waiting)
        this.#takeTurn(moment, deadline);
      // The pause leaves CPU time to the application, and varies, so that it cannot keep in step with the writes.
      if (this.#waiting.size > 0)
        await setTimeout(Math.random() * Math.min(1000, 10 + performance.now() - began));
    }
  }

  /**
   * Hands a listing over. Returns undefined if the directory had vanished. No attempt follows the second one, so that
   * one lists a quiet directory again if it has changed.
   */
  async take(directory: Path): Promise<Listing | undefined> {
    const listing = this.#listings.get(directory);
    this.#listings.delete(directory);
    if (this.#earlier === undefined || listing === undefined || listing.kept) return listing;
    const changed = listing.names.filter((name, index) => {
      const stat = statOf(childOf(directory, name));
      if (stat === undefined) this.vanished.push(childOf(directory, name));
      return stat === undefined || stampOf(stat) !== listing.stamps[index];
    });
    if (changed.length === 0) return listing;
    await this.list(directory);
    const later = this.#listings.get(directory);
    this.#listings.delete(directory);
    return later;
  }
}
