import { nextSlotOfVerdict } from '#core/model/verdict.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ScheduleDiff } from '#review/diff/diff.ts';

/** Returns a changed next slot if the head has no slots in the window. `before` is unset if the base has some. */
export function nextBeyond({
  before,
  after,
  firings,
  unknown,
  follower,
}: ScheduleDiff): Readonly<Record<'before' | 'after', Instant | undefined>> | undefined {
  if (unknown !== undefined || firings.after > 0) return undefined;
  const next = follower ?? { before: nextSlotOfVerdict(before), after: nextSlotOfVerdict(after) };
  const old = firings.before > 0 ? undefined : next.before;
  return old === next.after ? undefined : { before: old, after: next.after };
}
