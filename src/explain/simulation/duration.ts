import { createdAt } from '#core/decide/stuck-run.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import type { OrderSummary } from './orders/order-recorder.ts';

/** A schedule's run duration and its source. */
export interface RunDuration {
  readonly seconds: number;
  /** `parts` means that the duration was measured from the simulated pods. */
  readonly from: 'given' | 'history' | 'assumed' | 'parts';
  readonly runs?: number;
}

export interface Durations {
  /** Durations by kind id. They override the history. */
  readonly given: ReadonlyMap<string, number>;
  /** The fallback duration. */
  readonly assumedSeconds: number;
}

type StartOf = (run: KubeObject) => Instant | undefined;

/** Measures from creation to end, which is how long a run can hold a slot. */
function secondsOf({ object, finishedAt }: Run, startOf?: StartOf): number | undefined {
  const created = startOf?.(object) ?? createdAt(object);
  if (created === undefined || finishedAt === undefined || finishedAt < created) return undefined;
  return finishedAt - created;
}

function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const low = sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
  const high = sorted[Math.floor(sorted.length / 2)] ?? 0;
  return Math.round((low + high) / 2);
}

/** Returns the median duration of the finished managed Jobs, or else the one from the history. */
export function measuredDuration(
  orders: readonly OrderSummary[],
  initial: RunDuration | undefined,
): RunDuration | undefined {
  const took = orders.flatMap(({ made, endedAt }) =>
    made === undefined || endedAt === undefined ? [] : endedAt - made,
  );
  if (took.length > 0) return { seconds: median(took), from: 'parts', runs: took.length };
  return initial?.from === 'history' ? initial : undefined;
}

/**
 * Uses the given duration, or else the median of finished runs, or else the fallback.
 * @param startOf replaces the creation time of a run whose wait is simulated separately
 */
export function durationOf(
  { id }: Pick<ScheduleKind, 'id'>,
  runs: readonly Run[],
  { given, assumedSeconds }: Durations,
  startOf?: StartOf,
): RunDuration {
  const seconds = given.get(id);
  if (seconds !== undefined) return { seconds, from: 'given' };
  const known = runs.flatMap((run) => secondsOf(run, startOf) ?? []);
  if (known.length === 0) return { seconds: assumedSeconds, from: 'assumed' };
  return { seconds: median(known), from: 'history', runs: known.length };
}
