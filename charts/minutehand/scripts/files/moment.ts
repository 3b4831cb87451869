// Takes one moment of a busy directory, without its subdirectories. A store such as LevelDB or bbolt recovers from any
// one moment, as it does from a crash, but not from files or pages of different times.
import { type BigIntStats, readdirSync, readlinkSync } from 'node:fs';
import { type Attributes, attributesOf } from '../files/attributes.ts';
import { type OpenFile, openFile, statOfOpen } from '../files/bytes.ts';
import type { Copy, Store } from '../files/copies.ts';
import { childOf, type Path } from '../files/paths.ts';
import { unless } from '../files/step.ts';
import { reading, statOf } from '../files/tree.ts';

/** Writes through mmap can leave a file's time unchanged for 30 s. */
const BUSY_MILLISECONDS = 60_000;
export const READ_ATTEMPTS = 5;

export const isBusy = (stat: BigIntStats): boolean =>
  Math.abs(Date.now() - Number(stat.mtimeMs)) < BUSY_MILLISECONDS;

export const DIRECTORY_STAMP = 0;

/** One number for each entry, because there can be millions. It is positive for a file. */
export function stampOf(stat: BigIntStats): number {
  if (stat.isDirectory()) return DIRECTORY_STAMP;
  const sum = Number(BigInt.asUintN(52, stat.ctimeNs + stat.mtimeNs + stat.size + stat.ino)) + 1;
  return stat.isFile() ? sum : -sum;
}

export const linkAt = (path: Path): Path | undefined =>
  unless(['EINVAL'], () => reading(path, (file) => readlinkSync(file, 'latin1')));

/** An entry as it was at the moment. */
export interface Kept {
  readonly stat: BigIntStats;
  readonly isBusy?: boolean;
  readonly attributes?: Attributes | undefined;
  readonly link?: Path | undefined;
  readonly copy?: Copy | undefined;
  file?: OpenFile | undefined;
}

export class Moment {
  readonly path: Path;
  readonly stamps = new Map<string, number>();
  readonly kept = new Map<string, Kept>();
  /** The busy files for whose copies there is no room. They are no part of the moment. */
  readonly uncopied = new Set<string>();
  /** In the order in which they are copied. */
  readonly #busy = new Set<string>();
  readonly #ignored = new Set<string>();
  /** The copies that have turned out to differ from their files. */
  readonly #stale = new Set<string>();
  readonly #store: Store;
  readonly #isIgnored: (path: Path) => boolean;

  /** @param busy names to copy, whatever their times */
  constructor(path: Path, store: Store, isIgnored: (path: Path) => boolean, busy: Iterable<string> = []) {
    [this.path, this.#store, this.#isIgnored] = [path, store, isIgnored];
    for (const name of busy) this.#busy.add(name);
  }

  #statOf(name: string): BigIntStats | undefined {
    return statOf(childOf(this.path, name));
  }

  #names(): readonly string[] {
    return (reading(this.path, (file) => readdirSync(file, 'latin1')) ?? []).filter((name) => {
      if (this.stamps.has(name)) return true;
      if (!this.#ignored.has(name) && this.#isIgnored(childOf(this.path, name))) this.#ignored.add(name);
      return !this.#ignored.has(name);
    });
  }

  #drop(name: string): void {
    const { file, copy } = this.kept.get(name) ?? {};
    this.#store.close(file);
    this.#store.remove(copy);
    for (const one of [this.kept, this.stamps, this.uncopied, this.#busy, this.#stale]) one.delete(name);
  }

  #set(name: string, kept: Kept): void {
    this.stamps.set(name, stampOf(kept.stat));
    this.kept.set(name, kept);
  }

  /** A quiet file is held open, so that a compaction cannot delete it. Half of the descriptors stay for other directories. */
  #add(name: string): void {
    const stat = this.#statOf(name);
    if (stat === undefined) return;
    this.stamps.set(name, stampOf(stat));
    if (stat.isDirectory()) return;
    if (isBusy(stat)) this.#busy.add(name);
    else if (stat.isFile() && this.kept.size < this.#store.freeDescriptors)
      this.#set(name, { stat, file: this.#store.open(childOf(this.path, name)) });
  }

  /** Brings a busy entry up to date. Its file stays open, so that it can be compared even after it was replaced. */
  #refresh(name: string): void {
    const [path, earlier, seen] = [childOf(this.path, name), this.kept.get(name), this.#statOf(name)];
    const isStale = this.#stale.delete(name);
    if (seen && earlier?.isBusy && !isStale && stampOf(seen) === this.stamps.get(name)) return;
    const file = seen?.isFile() ? this.#store.open(path) : undefined;
    const stat = file && statOfOpen(file);
    if (file === undefined || !stat?.isFile()) {
      this.#store.close(file);
      this.#drop(name);
      if (seen === undefined || seen.isFile()) return;
      this.#set(name, {
        stat: seen,
        isBusy: true,
        link: seen.isSymbolicLink() ? linkAt(path) : undefined,
        attributes: attributesOf(path),
      });
      this.#busy.add(name);
      return;
    }
    const copy = this.#store.copyFor(stat, earlier?.copy);
    if (copy === undefined) {
      this.#store.close(file);
      this.#drop(name);
      this.stamps.set(name, stampOf(stat));
      this.uncopied.add(name);
      return;
    }
    this.#store.close(earlier?.file);
    copy.update(
      file,
      Number(stat.size),
      !isStale && stat.ino === earlier?.stat.ino && stat.size > earlier.stat.size,
    );
    const attributes = attributesOf(file.fd);
    const isHeld = this.#store.freeDescriptors > 0;
    if (!isHeld) this.#store.close(file);
    this.#set(name, { stat, isBusy: true, attributes, copy, file: isHeld ? file : undefined });
  }

  /** The first scan, which copies what has changed. Returns the name that it has looked at last. */
  #update(): string | undefined {
    const names = new Set(this.#names());
    for (const name of [...this.stamps.keys(), ...this.#busy]) if (!names.has(name)) this.#drop(name);
    for (const name of names) if (!this.stamps.has(name) && !this.#busy.has(name)) this.#add(name);
    const busy = [...this.#busy];
    for (const name of busy) this.#refresh(name);
    return busy.at(-1);
  }

  /** The second scan. If only the last file has grown, the moment is the one at which the first scan saw its length. */
  #isUnchanged(last: string | undefined): boolean {
    const changed = [...this.#busy].filter((name) => {
      const [kept, now] = [this.kept.get(name), this.#statOf(name)];
      if (kept === undefined || now === undefined) return true;
      const hasGrown = name === last && now.ino === kept.stat.ino && now.size > kept.stat.size;
      return stampOf(now) !== stampOf(kept.stat) && !hasGrown;
    });
    // The files that change most often are copied last.
    for (const name of changed) if (this.#busy.delete(name)) this.#busy.add(name);
    const names = changed.length === 0 ? this.#names() : undefined;
    return names?.length === this.stamps.size && names.every((name) => this.stamps.has(name));
  }

  /** Times prove nothing: mmap changes bytes without them, and some file systems count whole seconds. */
  #isTorn(name: string): boolean {
    const { copy, file: held } = this.kept.get(name) ?? {};
    if (copy === undefined) return false;
    using opened = held ? undefined : openFile(childOf(this.path, name));
    const file = held ?? opened;
    if (file && statOfOpen(file).isFile() && copy.isStartOf(file)) return false;
    this.#stale.add(name);
    return true;
  }

  /** The scans leave out the quiet files, of which there can be many. One that has changed after all is busy from now on. */
  #areOthersQuiet(): boolean {
    const woken = [...this.stamps].filter(([name, stamp]) => {
      if (stamp === DIRECTORY_STAMP || this.#busy.has(name) || this.uncopied.has(name)) return false;
      const now = this.#statOf(name);
      return now === undefined ? this.kept.get(name)?.file === undefined : stampOf(now) !== stamp;
    });
    for (const [name] of woken) this.#busy.add(name);
    return woken.length === 0;
  }

  #closeCopied(): void {
    for (const kept of this.kept.values().filter(({ copy }) => copy)) {
      this.#store.close(kept.file);
      kept.file = undefined;
    }
  }

  /** Tries once. The moment lies between two equal scans: each byte was read before it, and is the same after it. */
  take(): boolean {
    const isTaken =
      this.#isUnchanged(this.#update()) &&
      [...this.#busy].reverse().filter((name) => this.#isTorn(name)).length === 0 &&
      this.#areOthersQuiet();
    if (isTaken) this.#closeCopied();
    return isTaken;
  }

  /** Settles for a whole copy of each file by itself. Returns the files that are rewritten too often even for that. */
  giveUp(): readonly Path[] {
    this.#areOthersQuiet();
    this.#update();
    const rewritten = [...this.#busy].filter((name) => {
      for (let attempt = 1; this.#isTorn(name); attempt++) {
        if (attempt === READ_ATTEMPTS) return true;
        this.#refresh(name);
      }
      return false;
    });
    this.#closeCopied();
    return rewritten.map((name) => childOf(this.path, name));
  }
}
