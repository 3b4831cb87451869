import type { Backfill } from '#core/manual/backfill.ts';
import { plural } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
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
  const [stays, it] = left === 1 ? ['is', 'it'] : ['are', 'them'];
  const reasons = {
    budget: `--max-creates is ${range.maxCreates}`,
    lane: `budgets.maxCreatesPerLane is ${range.maxCreatesPerLane}`,
    concurrency: 'its concurrencyPolicy lets one slot run at a time; --despite-running starts all at once',
  };
  return [
    `${plural(left, 'missing run')} ${stays} left: ${reasons[leftBy]}. Run the command again later to create ${it}.`,
  ];
}

/** Summarizes the existing and missing runs in a range. */
export function backfillText(backfill: Backfill, range: BackfillRange): string {
  const { slots, settled, unmet, reconciliation } = backfill;
  const { creates } = reconciliation.changeSet.counts;
  const which = `from ${utcText(range.from)} to ${utcText(range.to)}`;
  const lines = [
    `${plural(slots, 'slot')} ${which}: ${settled} already handled, ${plural(creates, 'run')} to create.`,
    ...leftText(backfill, range),
    ...unmet.map((why) => `Not created: ${escapeText(why)}.`),
  ];
  return `${lines.join('\n')}\n`;
}
