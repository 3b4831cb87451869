/**
 * Reads and writes the gaps, the periods without a completed tick. They are stored in an annotation of the Lease that
 * ticks lock, as intervals with spaces between them, such as `2027-01-04T20:00:00Z/2027-01-05T06:00:00Z`.
 */

import { GAPS_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant, parseInstant } from '#core/time/instant.ts';
import type { Period } from './period.ts';

/** Leaves out the entries that are not valid. */
export function gapsIn({ metadata }: KubeObject): readonly Period[] {
  const intervals = metadata.annotations?.[GAPS_ANNOTATION]?.split(' ') ?? [];
  return intervals.flatMap((interval) => {
    const [from, to] = interval.split('/').map((time) => parseInstant(time));
    return from !== undefined && to !== undefined && from < to ? { from, to } : [];
  });
}

/**
 * The annotation to write, or none if the Lease already has these gaps. So a Lease that has never had a gap gets none.
 */
export function gapAnnotations(lease: KubeObject, gaps: readonly Period[]): Record<string, string> {
  const text = gaps.map(({ from, to }) => `${formatInstant(from)}/${formatInstant(to)}`).join(' ');
  const stored = lease.metadata.annotations?.[GAPS_ANNOTATION] ?? '';
  return text === stored ? {} : { [GAPS_ANNOTATION]: text };
}
