/** Stores the gaps on the Lease of the ticks, as ISO 8601 intervals with spaces between them. */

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

/** A Lease that has never had a gap gets no annotation. */
export function gapAnnotations(lease: KubeObject, gaps: readonly Period[]): Record<string, string> {
  const text = gaps.map(({ from, to }) => `${formatInstant(from)}/${formatInstant(to)}`).join(' ');
  const stored = lease.metadata.annotations?.[GAPS_ANNOTATION] ?? '';
  return text === stored ? {} : { [GAPS_ANNOTATION]: text };
}
