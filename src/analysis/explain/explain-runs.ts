import { MANUAL_ANNOTATION } from '#core/object/annotations.ts';
import { compareText } from '#core/object/key.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { type Instant, later } from '#core/time/instant.ts';
import type { Explanation, LastRun, ManualRun, RunSummary } from './explanation.ts';

export function summarizeRun({ object, phase, phaseText, terminating }: Run): RunSummary {
  return { name: object.metadata.name, phase, phaseText, terminating };
}

export function lastRun(runs: readonly Run[]): LastRun | undefined {
  const own = runs.flatMap((run) => (run.manual || run.slot === undefined ? [] : [{ run, slot: run.slot }]));
  const latest = own.reduce<(typeof own)[number] | undefined>(
    (best, one) => (best === undefined || one.slot > best.slot ? one : best),
    undefined,
  );
  if (latest === undefined) return undefined;
  const { run, slot } = latest;
  return { ...summarizeRun(run), slot, finishedAt: run.finishedAt };
}

/** Falls back to the manual annotation for kinds that do not distinguish manual runs. */
function isManualRun({ manual, object }: Run): boolean {
  return manual || object.metadata.annotations?.[MANUAL_ANNOTATION] === 'true';
}

function manualRun(run: Run): ManualRun {
  const madeAt = timeOf(readTimeValue(run.object.metadata.creationTimestamp));
  return { ...summarizeRun(run), madeAt, finishedAt: run.finishedAt };
}

/** Sorts newest first, then by name. Runs without a creation time come last. */
function compareMade(a: ManualRun, b: ManualRun): number {
  const [at, bt] = [a.madeAt ?? 0, b.madeAt ?? 0];
  return bt - at || compareText(a.name, b.name);
}

/** Returns the manual runs and the names of all unfinished runs. */
export function manualAndActiveRuns(runs: readonly Run[]): Pick<Explanation, 'byHand' | 'active'> {
  return {
    byHand: runs.filter(isManualRun).map(manualRun).sort(compareMade),
    active: runs
      .filter((run) => !isFinished(run))
      .map(({ object }) => object.metadata.name)
      .sort(compareText),
  };
}

/** Returns the latest success from the runs or, for pruned runs, from the status. */
export function lastSuccess(recorded: Instant | undefined, runs: readonly Run[]): Instant | undefined {
  return runs
    .filter(({ phase }) => phase === 'succeeded')
    .map(({ finishedAt }) => finishedAt)
    .reduce(later, recorded);
}
