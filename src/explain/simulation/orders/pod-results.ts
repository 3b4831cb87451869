import type { RunEnd } from '#core/run/lifecycle.ts';
import type { SimulatedPodExit } from '#core/run/pod-simulator.ts';

/** The configured duration and result of a simulated pod. */
export interface ConfiguredPodResult {
  readonly seconds: number;
  readonly end: SimulatedPodExit;
}

export interface IndexRange {
  readonly first: number;
  readonly last: number;
}

/** Results for simulated pods, in start order. The last one repeats. */
export interface PartRule {
  /** The name of an order or its schedule. Defaults to all orders. */
  readonly order?: string;
  /** The indexes to match. Each index goes through the results separately. */
  readonly places?: readonly IndexRange[];
  readonly ends: readonly [ConfiguredPodResult, ...ConfiguredPodResult[]];
}

export interface PodResultRules {
  readonly rules: readonly PartRule[];
  /** The default duration of a pod. */
  readonly seconds: number;
  readonly outcome: RunEnd;
}

export interface PodAttempt {
  /** The names that rules can match: the order's and its schedule's. */
  readonly names: readonly string[];
  readonly place: number | undefined;
  /** The number of earlier pods with this index, or in the order if it is not indexed. */
  readonly before: number;
}

function isFor({ order, places }: PartRule, { names, place }: PodAttempt): boolean {
  const isNamed = order === undefined || names.includes(order);
  const isThere =
    places === undefined ||
    (place !== undefined && places.some(({ first, last }) => place >= first && place <= last));
  return isNamed && isThere;
}

function closeness({ order, places }: PartRule): number {
  return (order === undefined ? 0 : 1) + (places === undefined ? 0 : 2);
}

/**
 * Returns a pod's result from the most specific rule (index, then order, then global). The last one wins ties.
 * @param seconds the default duration
 */
export function resultOfPod(
  { rules, outcome }: PodResultRules,
  turn: PodAttempt,
  seconds: number,
): ConfiguredPodResult {
  const matching = rules.filter((rule) => isFor(rule, turn));
  const best = matching.sort((a, b) => closeness(a) - closeness(b)).at(-1);
  if (best === undefined) return { seconds, end: { exitCode: outcome === 'failed' ? 1 : 0 } };
  return best.ends[turn.before] ?? best.ends.at(-1) ?? best.ends[0];
}
