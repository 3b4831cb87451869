import { grouped, listed, plural } from '#core/text/plural.ts';
import { spanText } from '#core/time/span-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { PeakChange, PeakMinute } from '#review/diff/compare/firings/peaks.ts';
import { startsAtOnce } from '#review/diff/compare/on-merge/fires-now.ts';
import type { Diff, StatusBasis } from '#review/diff/diff.ts';
import { coverageHeadline } from './coverage-lines.ts';
import { firingsPerDayText } from './effect-lines.ts';
import { unresolvedHeadline } from './unresolved-lines.ts';

const MAX_LANES = 5;

const MAX_IMAGES = 5;

export function isUnchanged({
  schedules,
  referents,
  broken,
  unresolved,
  coverage = [],
  deletions = [],
}: Diff): boolean {
  return (
    schedules.length +
      referents.length +
      broken.length +
      unresolved.length +
      coverage.length +
      deletions.length ===
    0
  );
}

export function sidesText({ base, head, now, until }: Diff): string {
  return `${escapeText(base)} → ${escapeText(head)}, as of ${utcText(now)}, over ${spanText(until - now)}`;
}

const TAKEN = 'is assumed to have run all its slots, or to have missed the last one if suspended';
const BASES: Readonly<Record<StatusBasis, string | undefined>> = {
  recorded: undefined,
  declared: `A schedule whose manifest has no status ${TAKEN}.`,
  assumed: `Without --statuses, each schedule ${TAKEN}.`,
};

/** The assumption matters only for the runs that the merge starts. */
export function basisText(comparison: Diff): string | undefined {
  const { atOnce, later } = dueRunCounts(comparison);
  return atOnce + later > 0 ? BASES[comparison.basis] : undefined;
}

export function unchangedHeadline({ totals: { unchanged } }: Diff): string {
  return unchanged === 0
    ? 'No schedule was found on either side, so no firings were checked'
    : `No change to the firings of ${plural(unchanged, 'schedule')}`;
}

/** Returns one sentence, or none. @param quote escapes an image's name for the output */
export function imageUpdatesText({ imageUpdates = [] }: Diff, quote: (text: string) => string): string[] {
  if (imageUpdates.length === 0) return [];
  const updates = imageUpdates.map(({ before, after }) => `${quote(before)} → ${quote(after)}`);
  return [`${updates.length === 1 ? 'New image' : 'New images'}: ${listed(updates, MAX_IMAGES)}.`];
}

/** The totals of a condensed comparison count these as changed. */
export function countRenames({ schedules }: Diff): number {
  return schedules.filter(({ renamedFrom }) => renamedFrom).length;
}

function countsText(comparison: Diff): string {
  const { totals, referents } = comparison;
  const renamed = countRenames(comparison);
  const { added, removed, changed, affected, unchanged } = totals;
  const parts = [
    ['changed', changed - renamed],
    ['renamed', renamed],
    ['added', added],
    ['removed', removed],
    ['affected', affected],
    ['unchanged', unchanged],
  ] as const;
  const shownItems = parts
    .filter(([, count]) => count > 0)
    .map(([word, count]) => `${grouped(count)} ${word}`);
  const others = referents.length === 0 ? '' : `; ${plural(referents.length, 'other object')}`;
  return `Schedules: ${shownItems.length === 0 ? 'none' : shownItems.join(', ')}${others}.`;
}

function startsText(comparison: Diff): string {
  const { totals, days } = comparison;
  const { atOnce, later } = dueRunCounts(comparison);
  const { firingsBefore, firingsAfter, firingsAdded, firingsRemoved, firingsMoved } = totals;
  const changes = [
    ['added', firingsAdded],
    ['removed', firingsRemoved],
    ['moved', firingsMoved],
  ] as const;
  const shownItems = changes
    .filter(([, count]) => count > 0)
    .map(([word, count]) => `${grouped(count)} ${word}`);
  const perDay = days.length === 0 ? '' : ` By day: ${firingsPerDayText(days)}.`.replace('….', '…');
  const now = `${atOnce === 0 ? '' : `, and ${grouped(atOnce)} on merge`}${later === 0 ? '' : `, and ${grouped(later)} extra`}`;
  const changed = shownItems.length === 0 ? '' : ` (${shownItems.join(', ')})`;
  return `Starts: ${grouped(firingsBefore)} → ${grouped(firingsAfter)}${changed}${now}.${perDay}`;
}

function peakText(peak: PeakMinute | undefined): string {
  return peak === undefined ? 'none' : `${grouped(peak.starts)} at ${utcText(peak.at)}`;
}

export function peakLine({ lane, before, after }: PeakChange): string {
  const where = lane === undefined ? '' : ` on ${objectText(lane)}`;
  const same = before?.starts === after?.starts;
  return `Most starts in one minute${where}: ${same ? peakText(after) : `${peakText(before)} → ${peakText(after)}`}.`;
}

/** Counts the due runs that start on merge, and those that start when their controller next wakes. */
export function dueRunCounts({ schedules }: Diff): { readonly atOnce: number; readonly later: number } {
  const due = schedules.flatMap(({ merge }) => merge.firesNow ?? []);
  return {
    atOnce: due.filter(startsAtOnce).length,
    later: due.filter(({ startsBy }) => startsBy !== undefined).length,
  };
}

function dangerText(comparison: Diff): string | undefined {
  const { cancels, prunes, invalid, neverFires } = comparison.totals;
  const { atOnce, later } = dueRunCounts(comparison);
  const parts = [
    [atOnce, plural(atOnce, 'schedule fires now', 'schedules fire now')],
    [later, `${plural(later, 'schedule gets', 'schedules get')} an extra run later`],
    [cancels, `${plural(cancels, 'run is', 'runs are')} cancelled`],
    [prunes, `${plural(prunes, 'run is', 'runs are')} pruned`],
    [invalid, `${plural(invalid, 'object')} would be invalid`],
    [neverFires, `${plural(neverFires, 'schedule')} would never fire`],
  ] as const;
  const shownItems = parts.filter(([count]) => count > 0).map(([, text]) => text);
  return shownItems.length === 0 ? undefined : `On merge: ${listed(shownItems, shownItems.length)}.`;
}

/** Returns the summary lines, starting with the dangerous effects. */
export function totalsLines(comparison: Diff): readonly string[] {
  const danger = dangerText(comparison);
  const lanes = comparison.peaks.length - 1;
  return [
    ...coverageHeadline(comparison),
    ...unresolvedHeadline(comparison),
    ...(danger === undefined ? [] : [danger]),
    countsText(comparison),
    startsText(comparison),
    ...comparison.peaks.slice(0, MAX_LANES + 1).map(peakLine),
    ...(lanes > MAX_LANES
      ? [
          `The peaks of ${plural(lanes - MAX_LANES, 'more repository or cluster', 'more repositories and clusters')} differ.`,
        ]
      : []),
  ];
}
