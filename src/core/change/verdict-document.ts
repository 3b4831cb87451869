import type { SkippedSlots, Verdict } from '#core/model/verdict.ts';
import { formatInstant } from '#core/time/instant.ts';
import type { VerdictDocument } from '#schemas/schema-parts.ts';
import { maskText, newMask } from './mask.ts';

function toOlder({ count, oldest }: SkippedSlots): { readonly count: number; readonly oldest: string } {
  return { count, oldest: formatInstant(oldest) };
}

export function toVerdictDocument(verdict: Verdict): VerdictDocument {
  const { code, reason, slot, lateSeconds, superseded, expired, next, nextUntil } = verdict;
  const { runs, actor, foreseen, detail } = verdict;
  return {
    code,
    ...(reason === undefined ? {} : { reason }),
    ...(slot === undefined ? {} : { slot: formatInstant(slot) }),
    ...(lateSeconds === undefined ? {} : { lateSeconds }),
    ...(superseded === undefined ? {} : { superseded: toOlder(superseded) }),
    ...(expired === undefined ? {} : { expired: toOlder(expired) }),
    next: next === undefined ? null : formatInstant(next),
    ...(nextUntil === undefined ? {} : { nextUntil: formatInstant(nextUntil) }),
    ...(runs === undefined ? {} : { runs }),
    ...(actor === undefined ? {} : { actor }),
    ...(foreseen === undefined ? {} : { foreseen: toVerdictDocument(foreseen) }),
    ...(detail === undefined ? {} : { detail: maskText(detail, newMask()) }),
  };
}
