import type { Usage } from '#test/cluster/support/tick-process.ts';
import { type Measurement, median } from './section.ts';

/** One run of a process. Only Minutehand reports its usage. */
export interface ProcessSample extends Partial<Usage> {
  readonly milliseconds: number;
}

/** The elapsed times, and a note with the memory, the median CPU time and the remarks. */
export function summarize(
  samples: readonly ProcessSample[],
  ...remarks: readonly string[]
): Pick<Measurement, 'runs' | 'note'> {
  const runs = samples.map((sample) => sample.milliseconds);
  const peaks = samples.flatMap((sample) => sample.peak ?? []);
  if (peaks.length === 0) return { runs };
  const cpu = median(samples.flatMap((sample) => sample.cpu ?? []));
  const memory = `peak ${Math.max(...peaks).toFixed(0)} MiB (median ${median(peaks).toFixed(0)})`;
  return { runs, note: [memory, `CPU ${cpu.toFixed(0)} ms`, ...remarks].join(', ') };
}
