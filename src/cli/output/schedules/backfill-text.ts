import type { AppliedBackfill } from '#app/schedules/backfill.ts';
import type { CommonFlags } from '#cli/args/flags.ts';
import { followUp } from '#cli/output/follow-up.ts';
import {
  backfillSlotsText,
  repeatFailuresText,
  repeatSuccessesText,
} from '#cli/output/health/backfill-slots-text.ts';
import { applyReportText, SERVER_DRY_RUN_FOOTER } from '#cli/output/tick/apply-text.ts';
import { planText } from '#cli/output/tick/plan-text.ts';
import type { AwaitedBackfill, Backfill } from '#core/manual/backfill.ts';
import { plural } from '#core/text/plural.ts';
import { formatDuration } from '#core/time/duration.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import type { TextOptions } from '#render/text/palette.ts';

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
function backfillText(backfill: Backfill, range: BackfillRange, awaited?: AwaitedBackfill): string {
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

type Flags = CommonFlags & {
  readonly wait?: number | undefined;
  readonly 'max-creates'?: number | undefined;
  readonly repeat?: boolean | undefined;
  readonly 'despite-exclusion'?: boolean | undefined;
  readonly 'despite-running'?: boolean | undefined;
};

export function backfillResultText(
  flags: Flags,
  { planned, range, report, awaited, slotDetails, zone }: AppliedBackfill,
  style: TextOptions,
): string {
  const dryRun = flags['dry-run'] === 'server';
  const slots = backfillSlotsText(slotDetails, zone, style);
  const summary =
    slots +
    backfillText(planned, range, awaited) +
    repeatSuccessesText(slotDetails, flags.repeat === true) +
    repeatFailuresText(slotDetails, flags.context);
  const applied = report
    ? applyReportText(report, { ...style, dryRun })
    : 'This was a dry run: nothing was written.\n';
  if (awaited) return report?.partial ? summary + applied : summary;
  return `${planText(planned.reconciliation, style)}\n${summary}${applied}${dryRun ? SERVER_DRY_RUN_FOOTER : ''}`;
}

export function continuationText(flags: Flags, name: string, { key, rest }: AppliedBackfill): string {
  if (rest === undefined) return '';
  const words = ['backfill', name, '--from', formatInstant(rest.from), '--to', formatInstant(rest.to)];
  if (flags['max-creates'] !== undefined) words.push('--max-creates', String(flags['max-creates']));
  if (flags.repeat) words.push('--repeat');
  if (flags['despite-exclusion']) words.push('--despite-exclusion');
  if (flags['despite-running']) words.push('--despite-running');
  if (flags.wait !== undefined) words.push('--wait', formatDuration(flags.wait));
  if (flags['dry-run'] !== undefined) words.push(`--dry-run=${flags['dry-run']}`);
  return `To continue: ${followUp(words, { ...flags, namespace: key.namespace })}\n`;
}
