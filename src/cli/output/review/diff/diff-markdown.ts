import type { ObjectKey, Place } from '#core/object/object.ts';
import { grouped, listed, plural } from '#core/text/plural.ts';
import { codeBlock, codeSpan, diffBlock } from '#render/markdown/code.ts';
import { commentMarker } from '#render/markdown/comment-marker.ts';
import { collapsibleSection } from '#render/markdown/details.ts';
import { escapeMarkdown } from '#render/markdown/escape-markdown.ts';
import {
  type FitOptions,
  type FittedMarkdown,
  fitMarkdown,
  type MarkdownSection,
} from '#render/markdown/fit-markdown.ts';
import { messageMarkdown } from '#render/markdown/message-markdown.ts';
import type { ScheduleWords } from '#render/text/schedule-words.ts';
import type { ManifestEdit } from '#review/diff/compare/fields/manifest-edit.ts';
import type { Diff, Tripped } from '#review/diff/diff.ts';
import { isRelevant, isRelevantInput, showsSchedule, tripsGuard } from '#review/diff/relevance.ts';
import {
  type ChangeGroup,
  changeWord,
  groupChanges,
  groupName,
  objectNameCodeSpan,
  type RankedChange,
  rankedChanges,
} from './change-groups.ts';
import { changeTable } from './change-table.ts';
import { changedLines, likenessOfEdit } from './changed-lines.ts';
import { condensed } from './condense.ts';
import { coverageHeadline, coverageLines } from './coverage-lines.ts';
import { type EffectLine, looseProblems, looseProblemText, sentenceOf } from './effect-lines.ts';
import { acknowledgementLines, failureText, guardText } from './guard-lines.ts';
import {
  basisText,
  countRenames,
  dueRunCounts,
  imageUpdatesText,
  peakLine,
  sidesText,
  totalsLines,
  unchangedHeadline,
} from './totals-lines.ts';
import { unresolvedHeadline, unresolvedLines } from './unresolved-lines.ts';

export interface CommentOptions extends FitOptions {
  /** Distinguishes multiple comments on one pull request. */
  readonly id: string;
  readonly words?: ScheduleWords;
}

/** Ends the line after the marker. With it, comment.sh posts no new comment. */
const UNRELATED_MARKER = '<!-- minutehand:unrelated -->';
const PROBLEM_LABELS = { error: 'Broken', warning: 'Warning', note: 'Note' } as const;
const MAX_LISTED = 100;
const MAX_UNRESOLVED = 15;
/** Up to this many sections are shown without a click. */
const FEW_SECTIONS = 3;

function nameOf(key: ObjectKey): string {
  return `${escapeMarkdown(key.kind)} ${objectNameCodeSpan(key)}`;
}

/** Standard input and a renderer's output have the file name `-`, which tells the reader nothing. */
function placeText(place: Pick<Place, 'file' | 'line'> | undefined): string {
  return place === undefined || place.file === '-' ? '' : ` (${codeSpan(`${place.file}:${place.line}`)})`;
}

function sentence(line: EffectLine): string {
  return sentenceOf(line, messageMarkdown, ({ kind, name }) => `${escapeMarkdown(kind)} ${codeSpan(name)}`);
}

function bullet(line: EffectLine): string {
  return line.label === '' ? `- ${sentence(line)}` : `- **${line.label}**: ${sentence(line)}`;
}

function editBlock(edit: ManifestEdit | undefined): string {
  const lines = changedLines(edit);
  return lines.length === 0 ? '' : diffBlock(lines.join('\n'));
}

/** Objects with the same effects and the same changed lines share a section. */
function likenessOf({ one, lines }: RankedChange): readonly string[] {
  return [...lines.map(bullet), ...likenessOfEdit(one)];
}

function unsupportedSections({ unresolved }: Diff, rank: number): readonly MarkdownSection[] {
  return unresolved.flatMap(({ change, object, file, line, edit }) => {
    if (edit === undefined) return [];
    const title = `${change} ${object ? nameOf(object) : 'file'}${placeText({ file, line })}`;
    return { rank, title, full: editBlock(edit), brief: '' };
  });
}

function sectionOf(group: ChangeGroup<unknown>): MarkdownSection {
  const { first, members } = group;
  const shared = `${first.lines.map(bullet).join('\n')}\n\n${editBlock(first.one.edit)}`.trim();
  const [line] = first.lines;
  const places = members.map(
    ({ key, target, place }) =>
      `${objectNameCodeSpan(key)}${target === undefined ? '' : ` in ${codeSpan(target)}`}${placeText(place)}`,
  );
  const isOne = members.length === 1;
  return {
    rank: first.rank,
    title: `${changeWord(first.one)} ${groupName(group)}${isOne ? placeText(first.one.place) : ''}`,
    full: isOne ? shared : `${shared}\n\nApplies to ${listed(places, MAX_LISTED)}.`.trim(),
    brief: line === undefined ? '' : `${line.label} ${sentence(line)}`,
  };
}

/** States the result in one line. */
function headline(comparison: Diff, tripped: readonly Tripped[]): string {
  if (tripped.length > 0) return `## ${escapeMarkdown(failureText(comparison, tripped))}`;
  const { totals, referents } = comparison;
  const { atOnce, later } = dueRunCounts(comparison);
  const renamed = countRenames(comparison);
  const counts = [
    [totals.changed + totals.affected - renamed, 'changed'],
    [renamed, 'renamed'],
    [totals.added, 'added'],
    [totals.removed, 'removed'],
    [atOnce, atOnce === 1 ? 'fires on merge' : 'fire on merge'],
    [later, later === 1 ? 'gets an extra run' : 'get an extra run'],
  ] as const;
  const parts = [
    ...counts
      .filter(([count]) => count > 0)
      .map(([count, word], index) => `${index === 0 ? plural(count, 'schedule') : grouped(count)} ${word}`),
    ...(totals.invalid > 0 ? [plural(totals.invalid, 'object is invalid', 'objects are invalid')] : []),
  ];
  if (parts.length === 0 && referents.length > 0)
    parts.push(`${plural(referents.length, 'related object')} changed`);
  const isQuiet = !comparison.unresolved.some(showsSchedule);
  if (parts.length === 0 && isQuiet) parts.push('No schedule change found');
  const changes = parts.length > 0 ? [`${parts.join(', ')}.`] : [];
  const deletesData = comparison.deletions?.some(({ effect }) => effect !== 'resets-schedule');
  const result = [
    ...(deletesData ? [] : changes),
    ...coverageHeadline(comparison),
    ...(deletesData ? changes : []),
    ...unresolvedHeadline(comparison),
  ].join(' ');
  return `## ${escapeMarkdown(result.replace(/\.$/, ''))}`;
}

/** Shows values with the same edit once, but names every switch. Each value has the form `path: edit`. */
function valueBullets(values: readonly string[]): readonly string[] {
  const byEdit = Map.groupBy(values, (value) => {
    const [edit = value] = /: .* → .*/.exec(value) ?? [];
    return /\b(?:true|false)\b/.test(edit) ? value : edit;
  });
  return [...byEdit.values()].map(
    ([first = '', ...rest]) =>
      `  - ${codeSpan(first)}${rest.length === 0 ? '' : ` and the same edit in ${plural(rest.length, 'more value')}`}`,
  );
}

function problemBullets(comparison: Diff): readonly string[] {
  const shown = looseProblems(comparison).slice(0, MAX_LISTED);
  return shown.map(
    (one) =>
      `- **${PROBLEM_LABELS[one.severity]}**${placeText(one.place)}: ${messageMarkdown(looseProblemText(one))}`,
  );
}

/** Lists the findings that have no row in the table. */
function findingBullets(comparison: Diff, tripped: readonly Tripped[]): readonly string[] {
  const [peak] = comparison.peaks;
  const unresolved = comparison.unresolved.filter(
    (one) => isRelevantInput(one) || one.isPartlyRendered || tripsGuard(one, tripped),
  );
  const hasRisen = (peak?.after?.starts ?? 0) > Math.max(1, peak?.before?.starts ?? 0);
  return [
    ...tripped.map((one) => `- **Guard tripped**: ${guardText(one, nameOf)}`),
    ...(comparison.accepted ?? []).map(
      (one) => `- **Acknowledged** in commit ${one.commit}: ${guardText(one, nameOf)}`,
    ),
    ...coverageLines(comparison, MAX_UNRESOLVED).map(
      ({ label, name, place, text }) =>
        `- **${label}**${name ? ` ${codeSpan(name)}` : ''}${place ? ` (${codeSpan(place)})` : ''}: ${escapeMarkdown(text)}`,
    ),
    ...problemBullets(comparison),
    ...imageUpdatesText(comparison, codeSpan).map((text) => `- ${text}`),
    ...(peak !== undefined && hasRisen ? [`- ${escapeMarkdown(peakLine(peak))}`] : []),
    ...unresolvedLines({ ...comparison, unresolved }, tripped, MAX_UNRESOLVED).flatMap(
      ({ place, text, values }) => [
        `- **Unresolved**${place === undefined || place.startsWith('-:') ? '' : ` (${codeSpan(place)})`}: ${escapeMarkdown(text)}`,
        ...valueBullets(values),
      ],
    ),
  ];
}

function acknowledgementBlocks(comparison: Diff, tripped: readonly Tripped[]): readonly string[] {
  if (tripped.length === 0) return [];
  const [hint, ...lines] = acknowledgementLines(comparison, tripped);
  return lines.length === 0 ? [hint] : [hint, codeBlock(lines.join('\n'), 'text').trimEnd()];
}

function footOf(comparison: Diff): string {
  const basis = basisText(comparison);
  const lines = [
    `Compared ${sidesText(comparison)}.`,
    ...(basis === undefined ? [] : [basis]),
    ...totalsLines(comparison),
  ];
  return collapsibleSection(
    'Assumptions and totals',
    lines.map((line) => `- ${escapeMarkdown(line)}`).join('\n'),
  );
}

/** The whole comment for a change that concerns no schedule and no data. */
function unrelatedHead(comparison: Diff): string {
  const [counted] = unresolvedHeadline(comparison);
  const result = counted
    ? `${counted} Nothing else changes a schedule.`
    : `${unchangedHeadline(comparison)}.`;
  const line = [result, ...imageUpdatesText(comparison, codeSpan), UNRELATED_MARKER].join(' ');
  return [line, problemBullets(comparison).join('\n')].join('\n\n').trimEnd();
}

/**
 * Renders a pull request comment within the size limit. A no-change comment has no timestamp, so reruns do
 * not modify it.
 */
export function diffMarkdown(
  diff: Diff,
  tripped: readonly Tripped[],
  options: CommentOptions,
): FittedMarkdown {
  const { comparison, target } = condensed(diff);
  const marker = commentMarker('diff', options.id);
  if (!isRelevant(diff, tripped))
    return fitMarkdown({ marker, head: unrelatedHead(comparison), sections: [] }, options);
  const changes = rankedChanges(comparison);
  const findings = findingBullets(comparison, tripped);
  const head = [
    headline(comparison, tripped),
    ...(target === undefined ? [] : [`Target: ${codeSpan(target)}`]),
    ...changeTable(changes, comparison.until - comparison.now, options.words),
    ...(findings.length > 0 ? [findings.join('\n')] : []),
    ...acknowledgementBlocks(comparison, tripped),
  ].join('\n\n');
  const lastRank = changes.at(-1)?.rank ?? 0;
  const sections = [
    ...groupChanges(changes, likenessOf).map(sectionOf),
    ...unsupportedSections(comparison, lastRank),
  ];
  const isOpen = sections.length <= FEW_SECTIONS;
  return fitMarkdown({ marker, head, sections, fold: 'Details', isOpen, foot: footOf(comparison) }, options);
}
