import {
  type UnresolvedChange,
  unresolvedSentence,
  valueChangeText,
} from '#analysis/diff/compare/unresolved-changes.ts';
import type { Diff } from '#analysis/diff/diff.ts';
import { showsSchedule } from '#analysis/diff/relevance.ts';
import { listed, plural } from '#core/text/plural.ts';
import { maskedText } from '#render/text/masked-text.ts';

const MAX_VALUES = 20;
const MAX_KEYS = 5;

export interface UnresolvedLine {
  readonly place?: string;
  readonly text: string;
  readonly values: readonly string[];
  readonly edit?: UnresolvedChange['edit'];
}

export function unresolvedHeadline({ unresolved }: Diff): readonly string[] {
  if (unresolved.length === 0) return [];
  if (unresolved.every(({ change }) => change === 'unknown'))
    return [`Not evaluated: ${plural(unresolved.length, 'input')} that can affect schedules.`];
  const changes = unresolved.filter(({ reason }) => reason !== 'target-not-found');
  const lost = unresolved.length - changes.length;
  const touching = changes.filter(showsSchedule).length;
  const others = changes.length - touching;
  const parts = [
    ...(lost > 0 ? [`${plural(lost, 'target that is', 'targets that are')} no longer found`] : []),
    ...(touching > 0
      ? [plural(touching, 'change that touches a schedule', 'changes that touch a schedule')]
      : []),
    ...(others > 0 ? [`${plural(others, 'change')} with no sign of a schedule`] : []),
  ];
  return [`Not evaluated: ${parts.join(', and ')}.`];
}

function keysText({ keys }: UnresolvedChange): string {
  return listed(
    keys.map((key) => key.replace(/^spec\.values\./, '')),
    MAX_KEYS,
  );
}

/** Describes a change that could not be evaluated. Values are omitted unless it involves a schedule. */
function lineOf(one: UnresolvedChange): UnresolvedLine {
  const place = maskedText(`${one.file}:${one.line}`);
  if (one.edit) {
    // The lines of a template do not show the edited values.
    const values =
      one.reason === 'unsupported-kind' ? [] : one.values.slice(0, MAX_VALUES).map(valueChangeText);
    return {
      place,
      text: maskedText(unresolvedSentence(one)),
      values: values.map(maskedText),
      edit: one.edit,
    };
  }
  if (!showsSchedule(one) && one.keys.length > 0 && !one.isBehindFailedBuild)
    return {
      place,
      text: maskedText(`${unresolvedSentence({ ...one, message: keysText(one) })} (${one.reason})`),
      values: [],
    };
  const values = one.values.slice(0, MAX_VALUES).map((value) => maskedText(valueChangeText(value)));
  const rest = one.values.length - values.length;
  if (rest > 0) values.push(`and ${plural(rest, 'more value')}`);
  if (values.length === 0 && one.keys.length > 0) values.push(maskedText(`changed: ${keysText(one)}`));
  return { place, text: maskedText(unresolvedSentence(one)), values };
}

/** Whether the report already lists the entry as an error or a warning. */
function isListedAsProblem({ message, values }: UnresolvedChange, { broken }: Diff): boolean {
  return values.length === 0 && broken.some(({ what }) => what.endsWith(message));
}

/** One line per entry, up to a limit. Version bumps with no sign of a schedule share one line. */
export function unresolvedLines(diff: Diff, limit: number): readonly UnresolvedLine[] {
  const unresolved = diff.unresolved.filter((one) => !isListedAsProblem(one, diff));
  const { bumps = [], edits = [] } = Object.groupBy(unresolved, (one) =>
    one.versionOnly && !one.touchesSchedule ? 'bumps' : 'edits',
  );
  const lines = edits.slice(0, limit).map(lineOf);
  if (edits.length > limit)
    lines.push({ text: `${edits.length - limit} more; -o json lists all`, values: [] });
  const names = [...new Set(bumps.map(({ object, file }) => maskedText(object?.name ?? file)))];
  if (names.length > 0)
    lines.push({
      text: `only the version changed: ${listed(names)}; a new version can bring new schedules`,
      values: [],
    });
  return lines;
}
