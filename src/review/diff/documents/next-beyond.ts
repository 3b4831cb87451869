import { nextSlotOfVerdict } from '#core/model/verdict.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ScheduleDiff } from '#review/diff/diff.ts';

/** Returns a changed next slot if the head has no slots in the window. `before` is unset if the base has some. */
export function nextBeyond({
  before,
  after,
  firings,
  unknown,
}: ScheduleDiff): Readonly<Record<'before' | 'after', Instant | undefined>> | undefined {
  if (unknown !== undefined || firings.after > 0) return undefined;
  const old = firings.before > 0 ? undefined : nextSlotOfVerdict(before);
  const fresh = nextSlotOfVerdict(after);
  return old === fresh ? undefined : { before: old, after: fresh };
}
