import { resolve } from 'node:path';

/** The output of `npm run build`. */
export const BUNDLE = resolve(import.meta.dirname, '..', '..', 'dist', 'minutehand.mjs');

/** Several runs of one subject in one scenario. The table shows their median. */
export interface Measurement {
  readonly scenario: string;
  readonly subject: string;
  /** The milliseconds of each run. */
  readonly runs: readonly number[];
  /** `cpu` is CPU time, which other processes barely affect. Defaults to `wall`. */
  readonly clock?: 'cpu' | 'wall';
  /** How many items a run handled; ratios are per item. */
  readonly items: number;
  readonly note?: string;
}

/** A section of the benchmark. The first subject of each scenario is the baseline. */
export interface Section {
  readonly name: string;
  /** Whether `--baseline` runs the whole section again. The others alternate the builds themselves, or use no bundle. */
  readonly repeatsWithBaseline?: true;
  /** The section prints its own tables, so its measurements are only in the JSON output. */
  readonly printsTables?: true;
  /** @param say prints a note, such as why a measurement is skipped */
  readonly run: (say: (line: string) => void, bundle: string) => Promise<readonly Measurement[]>;
}

/** A build of the program, and what the table adds to the names of its subjects. */
export interface NamedBuild {
  readonly bundle: string;
  readonly suffix: string;
}

/** This build, and the one that `--baseline` names. */
export function buildsWith(baseline: string | undefined): readonly NamedBuild[] {
  const current = { bundle: BUNDLE, suffix: '' };
  return baseline === undefined ? [current] : [current, { bundle: baseline, suffix: ', --baseline' }];
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  const upper = sorted[middle] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? Number.NaN) + upper) / 2;
}

/** The CPU time of this thread so far, in milliseconds. */
export function threadMilliseconds(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

/** The CPU clock may have a resolution of several milliseconds, so short work is repeated for this long. */
const LEAST_MILLISECONDS = 100;

function timed(work: () => void): number {
  const start = threadMilliseconds();
  for (let times = 1; ; times++) {
    work();
    const took = threadMilliseconds() - start;
    if (took >= LEAST_MILLISECONDS) return took / times;
  }
}

/** The CPU milliseconds of each run, after `unmeasured` warm-up runs. */
export function measureCpuTime(runs: number, unmeasured: number, work: () => void): number[] {
  return Array.from({ length: runs + unmeasured }, () => timed(work)).slice(unmeasured);
}
