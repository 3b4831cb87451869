import type { AwaitedBackfill, Backfill } from '#core/manual/backfill.ts';
import { plural } from '#core/text/plural.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { utcText } from '#render/text/moment-text.ts';

export interface BackfillRange {
  readonly from: Instant;
  readonly to: Instant;
  readonly maxCreates: number;
  readonly maxCreatesPerLane?: number | undefined;
}

function leftText({ left, leftBy }: Backfill, range: BackfillRange): string[] {
  if (leftBy === undefined) return [];
  const stays = left === 1 ? 'is' : 'are';
  const reasons = {
    budget: `--max-creates is ${range.maxCreates}`,
    lane: `budgets.maxCreatesPerLane is ${range.maxCreatesPerLane}`,
    concurrency: 'its concurrencyPolicy lets one slot run at a time; --despite-running starts all at once',
  };
  return [`${plural(left, 'missing run')} ${stays} left: ${reasons[leftBy]}.`];
}

function stopText({ stopped, failedSlot }: AwaitedBackfill): string[] {
  if (stopped === undefined) return [];
  const why = `The backfill stopped: ${escapeText(stopped)}.`;
  if (failedSlot === undefined) return [why];
  return [
    why,
    `To repeat that slot, delete its run if it still exists, and start at ${formatInstant(failedSlot)}.`,
  ];
}

/** Summarizes the existing and missing runs in a range. */
export function backfillText(backfill: Backfill, range: BackfillRange, awaited?: AwaitedBackfill): string {
  const { slots, settled, left, unmet, reconciliation } = backfill;
  const { creates } = reconciliation.changeSet.counts;
  const which = `from ${utcText(range.from)} to ${utcText(range.to)}`;
  const work = awaited
    ? `${awaited.succeeded.length} succeeded, ${plural(left, 'run')} left`
    : `${plural(creates, 'run')} to create`;
  const lines = [
    `${plural(slots, 'slot')} ${which}: ${settled} already handled, ${work}.`,
    ...(awaited ? stopText(awaited) : leftText(backfill, range)),
    ...unmet.map((why) => `Not created: ${escapeText(why)}.`),
  ];
  return `${lines.join('\n')}\n`;
}
