import { grouped } from '#core/text/plural.ts';
import { spanText } from '#core/time/span-text.ts';
import type { HistoryState, SlotOutcome, SlotRecord } from '#health/history/records.ts';
import type { HistorySummary } from '#health/history/summary.ts';
import { utcText } from '#render/text/moment-text.ts';

export const OUTCOME_SYMBOLS: Readonly<Record<SlotOutcome, string>> = {
  succeeded: '✓',
  failed: '✕',
  running: '…',
  missed: '!',
  skipped: '-',
  unknown: '?',
};

export function outcomeName(outcome: SlotOutcome): string {
  return outcome === 'unknown' ? 'not recorded' : outcome;
}

/** For example `95% of 20`. Only a record without a failure shows 100%. */
export function successRateText({ counts, successRate }: HistorySummary): string | undefined {
  const total = counts.succeeded + counts.failed + counts.missed;
  return successRate === undefined
    ? undefined
    : `${Math.floor((100 * counts.succeeded) / total)}% of ${grouped(total)}`;
}

export function slotRangeText({ slot, last, count }: SlotRecord): string {
  return count === 1 ? utcText(slot) : `${utcText(slot)} to ${utcText(last)}`;
}

/** Describes a record without its time and cause. */
export function outcomeText(record: SlotRecord): string {
  const { outcome, slot, count, isManual, startedAt = slot, seconds } = record;
  const unit = isManual ? 'manual run' : 'slot';
  const subject = count > 1 ? `${grouped(count)} ${unit}s ` : isManual ? `${unit} ` : '';
  const delay = count === 1 && startedAt - slot >= 60 ? `, started ${spanText(startedAt - slot)} late` : '';
  const took = seconds === undefined ? '' : `, took ${count > 1 ? 'up to ' : ''}${spanText(seconds)}`;
  return `${subject}${outcomeName(outcome)}${delay}${took}`;
}

/**
 * Says that the run history could not be used in full. The text is not escaped.
 * @param isNeeded the answer depends on the history, so that it matters if there is none
 */
export function historyStateText(history: HistoryState | undefined, isNeeded = true): string | undefined {
  if (history?.state === 'missing' && !isNeeded) return undefined;
  return history?.message && `Runs that were deleted may be missing here, because ${history.message}.`;
}
