import { listed, plural } from '#core/text/plural.ts';
import { maskedText } from '#render/text/masked-text.ts';
import {
  type UnresolvedChange,
  unresolvedSentence,
  valueChangeText,
} from '#review/diff/compare/unresolved-changes.ts';
import type { Diff } from '#review/diff/diff.ts';
import { showsSchedule } from '#review/diff/relevance.ts';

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

/** Names the changed keys if there are no lines or values of a schedule to show. */
function detailsOf(one: UnresolvedChange): readonly string[] {
  // The changed lines of a manifest show its values. Those of a template do not.
  if (one.edit && one.reason === 'unsupported-kind') return [];
  const values = showsSchedule(one) ? one.values.map(valueChangeText) : [];
  const rest = values.splice(MAX_VALUES).length;
  if (rest > 0) values.push(`and ${plural(rest, 'more value')}`);
  if (one.edit || values.length > 0 || one.keys.length === 0) return values;
  const keys = one.keys.map((key) => key.replace(/^spec\.values\./, ''));
  return [`changed: ${listed(keys, MAX_KEYS)}`];
}

function lineOf(one: UnresolvedChange): UnresolvedLine {
  const place = maskedText(`${one.file}:${one.line}`);
  const text = maskedText(unresolvedSentence(one));
  return { place, text, values: detailsOf(one).map(maskedText), edit: one.edit };
}

/** Whether the report already lists the entry as an error or a warning. */
function isListedAsProblem({ message, values }: UnresolvedChange, { broken }: Diff): boolean {
  return values.length === 0 && broken.some(({ what }) => what.endsWith(message));
}

/** One line per entry, up to a limit. */
export function unresolvedLines(diff: Diff, limit: number): readonly UnresolvedLine[] {
  const unresolved = diff.unresolved.filter((one) => !isListedAsProblem(one, diff));
  const lines = unresolved.slice(0, limit).map(lineOf);
  const rest = unresolved.length - limit;
  return rest > 0 ? [...lines, { text: `${rest} more; -o json lists all`, values: [] }] : lines;
}
