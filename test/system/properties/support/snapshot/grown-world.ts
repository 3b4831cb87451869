import * as fc from 'fast-check';
import type { KubeObject } from '#core/object/object.ts';
import { type Instant, instant, parseInstant } from '#core/time/instant.ts';
import { type InitialState, someInitialState } from './arbitraries.ts';
import { newCluster } from './cluster.ts';
import { prepare, runUncheckedStep } from './history.ts';
import { type Step, someStep } from './step.ts';

/** A cluster after a random history, just before its next tick. */
export interface AgedCluster {
  readonly objects: readonly KubeObject[];
  readonly now: Instant;
}

export interface ShortHistory {
  readonly beginning: InitialState;
  readonly start: Instant;
  readonly steps: readonly Step[];
}

const STARTS = ['2026-03-28T20:00:20Z', '2026-10-24T20:00:20Z', '2026-06-10T08:00:20Z'] as const;

export const someStart = fc.constantFrom(...STARTS).map((text) => parseInstant(text) ?? instant(0));

/** Short random histories with faults. */
export const someShortHistory: fc.Arbitrary<ShortHistory> = fc.record({
  beginning: someInitialState,
  start: someStart,
  steps: fc.array(someStep(true), { minLength: 15, maxLength: 40, size: 'max' }),
});

/** After an hour, every frequent schedule is due again. */
const REST = 3600;

/** Runs the history, and stops before the last step's tick, which is an hour late. */
export async function ageCluster({ beginning, start, steps }: ShortHistory): Promise<AgedCluster> {
  const cluster = newCluster(beginning, start);
  for (const step of steps.slice(0, -1)) await runUncheckedStep(cluster, step);
  const last = steps.at(-1);
  if (last !== undefined) prepare(cluster, { ...last, advance: last.advance + REST });
  return { objects: cluster.store.objects(), now: cluster.now };
}
