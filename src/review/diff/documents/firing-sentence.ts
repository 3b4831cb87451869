import { countWithNoun } from '#core/text/plural.ts';
import { formatInstant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import type { Firing } from '#review/diff/compare/firings/firings.ts';
import type { RunGap } from '#review/diff/compare/on-merge/run-gap.ts';
import type { ScheduleDiff } from '#review/diff/diff.ts';
import { nextBeyond } from './next-beyond.ts';

function at({ slot, until }: Firing): string {
  if (until === undefined) return formatInstant(slot);
  return `a time between ${formatInstant(slot)} and ${formatInstant(until)}`;
}

function listedFirings(verb: string, firings: readonly Firing[]): readonly string[] {
  const [first] = firings;
  if (first === undefined) return [];
  const which = firings.length === 1 ? ',' : ', the first one';
  return [`${verb} ${countWithNoun(firings.length, 'firing')}${which} at ${at(first)}`];
}

function nextSlot(one: ScheduleDiff): readonly string[] {
  const { before, after } = nextBeyond(one) ?? {};
  if (after === undefined) return [];
  return before === undefined
    ? [`sets its next slot to ${formatInstant(after)}`]
    : [`moves its next slot from ${formatInstant(before)} to ${formatInstant(after)}`];
}

function movedFirings({ firings: { moved } }: ScheduleDiff): readonly string[] {
  const [first] = moved;
  if (first === undefined) return [];
  const which = moved.length === 1 ? '' : ', the first one';
  return [`moves ${countWithNoun(moved.length, 'firing')}${which} from ${at(first.from)} to ${at(first.to)}`];
}

/** Describes changes to a schedule's slots, other than stopping it. Undefined if there are none. */
export function firingSentence(one: ScheduleDiff): string | undefined {
  const { firings, merge, runsBefore, runsAfter } = one;
  const isOtherwise = runsBefore !== runsAfter && firings.before > 0 && firings.after > 0;
  const parts = [
    ...movedFirings(one),
    ...listedFirings('adds', firings.added),
    ...listedFirings('removes', firings.removed),
    ...nextSlot(one),
    ...(isOtherwise
      ? [`makes each firing start ${countWithNoun(runsAfter, 'run')} instead of ${runsBefore}`]
      : []),
    ...(merge.noLongerFires === undefined
      ? []
      : [`skips the slot ${formatInstant(merge.noLongerFires)}, which is due`]),
    ...(merge.holds === undefined ? [] : [`holds the slot ${formatInstant(merge.holds)}`]),
    ...(merge.releases === undefined ? [] : [`no longer holds the slot ${formatInstant(merge.releases)}`]),
  ];
  return parts.length === 0 ? undefined : `merging this ${parts.join('; ')}`;
}

/** Such as `6h between the last run and the next, instead of 1d`. */
export function gapSentence({ from, to, beforeSeconds, mistake }: RunGap): string {
  const gap = `${spanText(to - from)} between the last run and the next, instead of ${spanText(beforeSeconds)}`;
  return mistake?.effect === 'month-without-run' ? `${gap}, so a month has no run` : gap;
}
