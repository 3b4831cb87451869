import { listed, plural } from '#core/text/plural.ts';
import { maskedText } from '#render/text/masked-text.ts';
import {
  type UnresolvedChange,
  unresolvedSentence,
  type ValueChange,
  valueChangeText,
} from '#review/diff/compare/unresolved/unresolved-changes.ts';
import type { Diff, Tripped } from '#review/diff/diff.ts';
import { mayDeleteStorage, showsSchedule, tripsGuard } from '#review/diff/relevance.ts';

const MAX_VALUES = 20;
const MAX_KEYS = 5;
const MAX_KEYS_OF_GUARD = 20;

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
  const rest = changes.filter((one) => !showsSchedule(one));
  const withStorage = rest.filter(mayDeleteStorage).length;
  const unfetched = rest.filter((one) => !mayDeleteStorage(one) && one.isDownloadFailed).length;
  const others = rest.length - withStorage - unfetched;
  const parts = [
    ...(lost > 0 ? [`${plural(lost, 'target that is', 'targets that are')} no longer found`] : []),
    ...(touching > 0
      ? [plural(touching, 'change that touches a schedule', 'changes that touch a schedule')]
      : []),
    ...(withStorage > 0 ? [`${plural(withStorage, 'change')} that may delete storage`] : []),
    ...(unfetched > 0 ? [`${plural(unfetched, 'change')} whose chart could not be fetched`] : []),
    ...(others > 0 ? [`${plural(others, 'change')} with no sign of a schedule`] : []),
  ];
  return [`Not evaluated: ${parts.join(', and ')}.`];
}

function valueLines(values: readonly ValueChange[]): readonly string[] {
  const lines = values.slice(0, MAX_VALUES).map(valueChangeText);
  const rest = values.length - lines.length;
  return rest > 0 ? [...lines, `and ${plural(rest, 'more value')}`] : lines;
}

function shortKey(key: string): string {
  return key.replace(/^spec\.values\./, '');
}

function storageLines(blocks: readonly string[]): readonly string[] {
  return blocks.length === 0
    ? []
    : [`storage removed or replaced: ${listed(blocks.map(shortKey), MAX_KEYS)}`];
}

/** Names the other changed keys if the input trips a guard, or if there are no lines or times of a schedule to show. */
function detailsOf(one: UnresolvedChange, isTripped: boolean): readonly string[] {
  // The changed lines of a manifest show its values. Those of a template do not.
  if (one.edit && one.reason === 'unsupported-kind') return [];
  const { switches = [], lostStorage = [] } = one;
  const values = showsSchedule(one) ? one.values : [];
  const lines = [...valueLines(values), ...valueLines(switches), ...storageLines(lostStorage)];
  if (!isTripped && (one.edit || values.length > 0)) return lines;
  const shown = new Set([...values, ...switches].map(({ path }) => path));
  const keys = one.keys.filter((key) => !shown.has(key)).map(shortKey);
  if (keys.length === 0) return lines;
  return [...lines, `changed: ${listed(keys, isTripped ? MAX_KEYS_OF_GUARD : MAX_KEYS)}`];
}

function lineOf(one: UnresolvedChange, diff: Diff, tripped: readonly Tripped[]): UnresolvedLine {
  const place = maskedText(`${one.file}:${one.line}`);
  const text = maskedText(unresolvedSentence(one, diff.unresolved));
  return { place, text, values: detailsOf(one, tripsGuard(one, tripped)).map(maskedText), edit: one.edit };
}

/** Whether the report already lists the entry as an error or a warning. */
function isListedAsProblem({ message, values }: UnresolvedChange, { broken }: Diff): boolean {
  return values.length === 0 && broken.some(({ what }) => what.endsWith(message));
}

/** One line per entry, up to a limit. */
export function unresolvedLines(
  diff: Diff,
  tripped: readonly Tripped[],
  limit: number,
): readonly UnresolvedLine[] {
  const unresolved = diff.unresolved.filter((one) => !isListedAsProblem(one, diff));
  const lines = unresolved.slice(0, limit).map((one) => lineOf(one, diff, tripped));
  const rest = unresolved.length - limit;
  return rest > 0 ? [...lines, { text: `${rest} more; -o json lists all`, values: [] }] : lines;
}
