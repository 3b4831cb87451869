import type { Instant } from '#core/time/instant.ts';

/** The lifetime of a part. */
export interface PartSpan {
  readonly name: string;
  readonly place?: number;
  readonly from: Instant;
  /** Omitted while the part is running. */
  readonly until?: Instant;
  readonly end: 'succeeded' | 'failed' | 'stopped' | 'running';
  readonly exitCode?: number;
  /** The pod failed because of a disruption. */
  readonly disrupted?: true;
  /** The number of container restarts. */
  readonly restarts: number;
}

/** A mutable span. */
export type OpenSpan = { -readonly [Member in keyof PartSpan]: PartSpan[Member] };

/** The span limit shared by all orders. */
export interface SpanRoom {
  left: number;
}

/** The spans of an order that are reported individually. */
export interface KeptSpans {
  readonly add: (span: OpenSpan) => void;
  /** In start order. */
  readonly all: () => readonly OpenSpan[];
}

/** The limit per order, so that one large order cannot use up the shared limit. */
const MOST_SPANS = 500;

/**
 * Keeps all attempts of the lowest indexes, because a partial row would hide failures. At the limit, the
 * highest index is dropped.
 */
export function keepSpans(room: SpanRoom): KeptSpans {
  let spans: OpenSpan[] = [];
  const counts = new Map<number, number>();
  /** Indexes at or above this are dropped. */
  let ceiling = Number.POSITIVE_INFINITY;

  const isFull = (): boolean => spans.length >= MOST_SPANS || room.left === 0;

  function keep(span: OpenSpan): void {
    room.left -= 1;
    spans.push(span);
    if (span.place !== undefined) counts.set(span.place, (counts.get(span.place) ?? 0) + 1);
  }

  function dropHighest(highest: number): void {
    ceiling = highest;
    room.left += counts.get(highest) ?? 0;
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
    add(span) {
      if (span.place !== undefined) keepInPlace(span, span.place);
      else if (!isFull()) keep(span);
    },
    all: () => spans,
  };
}
