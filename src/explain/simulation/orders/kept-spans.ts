import type { Instant } from '#core/time/instant.ts';

/** The lifetime of a simulated pod. */
export interface PodSpan {
  readonly name: string;
  readonly place?: number;
  readonly from: Instant;
  /** Omitted while the pod is running. */
  readonly until?: Instant;
  readonly end: 'succeeded' | 'failed' | 'stopped' | 'running';
  readonly exitCode?: number;
  /** The pod failed because of a disruption. */
  readonly disrupted?: true;
  readonly restarts: number;
}

export type OpenSpan = { -readonly [Member in keyof PodSpan]: PodSpan[Member] };

/** The number of pod lifetimes that may still be stored, shared by all orders. */
export interface PodSpanBudget {
  left: number;
}

/** The limit per order, so that one large order cannot use up the shared limit. */
const MOST_SPANS = 500;

/**
 * Stores an order's pod lifetimes. At the limit it drops the highest index whole, because a partial one would hide
 * failures.
 */
export function newPodSpanStore(budget: PodSpanBudget) {
  let spans: OpenSpan[] = [];
  const counts = new Map<number, number>();
  /** Indexes at or above this are dropped. */
  let ceiling = Number.POSITIVE_INFINITY;

  const isFull = (): boolean => spans.length >= MOST_SPANS || budget.left === 0;

  function keep(span: OpenSpan): void {
    budget.left -= 1;
    spans.push(span);
    if (span.place !== undefined) counts.set(span.place, (counts.get(span.place) ?? 0) + 1);
  }

  function dropHighest(highest: number): void {
    ceiling = highest;
    budget.left += counts.get(highest) ?? 0;
    counts.delete(highest);
    spans = spans.filter(({ place }) => place !== highest);
  }

  function keepInPlace(span: OpenSpan, place: number): void {
    if (place >= ceiling) return;
    if (!isFull()) {
      keep(span);
      return;
    }
    const highest = Math.max(...counts.keys(), place);
    // If the only remaining index has too many attempts, keep its first ones.
    if (highest === place && counts.size === 1 && counts.has(place)) return;
    dropHighest(highest);
    if (place < highest) keepInPlace(span, place);
  }

  return {
    add(span: OpenSpan): void {
      if (span.place !== undefined) keepInPlace(span, span.place);
      else if (!isFull()) keep(span);
    },
    /** In start order. */
    all: (): readonly OpenSpan[] => spans,
  };
}
