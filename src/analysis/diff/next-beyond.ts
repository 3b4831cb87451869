import { nextSlotOfVerdict } from '#core/model/verdict.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ScheduleDiff } from './diff.ts';

export interface NextSlotChange {
  /** Omitted if the base has slots in the window or has no next slot. */
  readonly before?: Instant;
  readonly after?: Instant;
}

type ComparedSides = Pick<ScheduleDiff, 'before' | 'after' | 'firings' | 'unknown'>;

/** Returns a changed next slot if the head has no slots in the window. */
export function nextBeyond({ before, after, firings, unknown }: ComparedSides): NextSlotChange | undefined {
  if (unknown !== undefined || firings.after > 0) return undefined;
  const old = firings.before > 0 ? undefined : nextSlotOfVerdict(before);
  const fresh = nextSlotOfVerdict(after);
  if (old === fresh) return undefined;
  return { ...(old === undefined ? {} : { before: old }), ...(fresh === undefined ? {} : { after: fresh }) };
}
