import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Place } from '#core/object/object.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { ColorRole, TextOptions } from '#render/text/palette.ts';
import { hanging } from '#render/text/wrap.ts';
import type { ManifestEdit } from '#review/diff/compare/fields/manifest-edit.ts';
import type { Diff, ScheduleDiff, Tripped } from '#review/diff/diff.ts';
import { changeWord, linesOf, type ObjectDiff } from './change-groups.ts';
import { changedLines, likenessOfEdit } from './changed-lines.ts';
import { acrossTargets, condensed } from './condense.ts';
import { coverageLines } from './coverage-lines.ts';
import { type EffectLine, looseProblems, looseProblemText, sentenceOf } from './effect-lines.ts';
import { fieldLines } from './field-summary.ts';
import { acknowledgementLines, failureText, guardText } from './guard-lines.ts';
import {
  basisText,
  imageUpdatesText,
  isUnchanged,
  sidesText,
  totalsLines,
  unchangedHeadline,
} from './totals-lines.ts';
import { unresolvedLines } from './unresolved-lines.ts';

const LABEL = 14;
const MAX_UNRESOLVED = 50;
const TONES: Readonly<Record<ScheduleDiff['change'], ColorRole>> = {
  added: 'good',
  removed: 'bad',
  changed: 'warning',
  affected: 'accent',
};
const LINE_TONES: Readonly<Record<string, ColorRole>> = { '+': 'good', '-': 'bad' };

function line(effect: EffectLine, { palette, width }: TextOptions): string {
  const { label, guard } = effect;
  const padded = `    ${label}`.padEnd(LABEL);
  const wrapped = hanging(padded, sentenceOf(effect), width);
  return guard === undefined ? wrapped : palette.bad(padded) + wrapped.slice(padded.length);
}

function placeText({ place }: ObjectDiff): string {
  return place === undefined ? '' : `  ${maskedText(place.file)}:${place.line}`;
}

function placeOf(place: Place | undefined): string {
  return place === undefined ? '' : `${maskedText(place.file)}:${place.line}:${place.column}: `;
}

/** Renders a problem that belongs to no compared object. */
function looseText(problem: Diagnostic, { palette, width }: TextOptions): string {
  const isError = problem.severity === 'error';
  const label = isError ? 'broken' : 'warning';
  const text = hanging(`${label}  `, `${placeOf(problem.place)}${looseProblemText(problem)}`, width);
  return `${palette[isError ? 'bad' : 'warning'](label)}${text.slice(label.length)}`;
}

/** The terminal leaves out the content of a new object, which can fill many screens. */
function editText(edit: ManifestEdit | undefined, { palette }: TextOptions): readonly string[] {
  if (edit?.before === undefined) return [];
  return changedLines(edit).map((text) => {
    const tone = LINE_TONES[text.charAt(0)] ?? 'faint';
    return `    ${palette[tone](escapeText(text))}`;
  });
}

function block(one: ObjectDiff, options: TextOptions): string {
  const { palette } = options;
  const head = `${palette[TONES[one.change]](changeWord(one))}  ${palette.strong(objectText(one.key))}${one.target === undefined ? '' : ` in ${maskedText(one.target)}`}${palette.faint(placeText(one))}`;
  const short = fieldLines(one.fields);
  const fields = (short ?? []).map((text, index) => ({ label: index === 0 ? 'fields' : '', text }));
  const effects = [...linesOf(one), ...fields].map((each) => line(each, options));
  return [head, ...effects, ...(short ? [] : editText(one.edit, options))].join('\n');
}

function guardLines(
  comparison: Diff,
  tripped: readonly Tripped[],
  { palette, width }: TextOptions,
): readonly string[] {
  const accepted = (comparison.accepted ?? []).map(
    (one) => `${palette.good('acknowledged')}  ${guardText(one)} (commit ${one.commit})`,
  );
  if (tripped.length === 0) return accepted;
  return [
    ...accepted,
    palette.strong(hanging('', `${failureText(comparison, tripped)}.`, width)),
    ...tripped.map((one) => `${palette.bad('guard')}  ${guardText(one)}`),
    '',
    ...acknowledgementLines(comparison, tripped),
  ];
}

/** Renders a comparison for a terminal. */
export function diffText(diff: Diff, tripped: readonly Tripped[], options: TextOptions): string {
  const { comparison, target } = condensed(diff);
  const images = imageUpdatesText(comparison, escapeText);
  if (isUnchanged(comparison))
    return [`${unchangedHeadline(comparison)}: ${sidesText(comparison)}.`, ...images, ''].join('\n');
  const { palette } = options;
  const basis = basisText(comparison);
  const head = [
    palette.strong(sidesText(comparison)),
    ...(target === undefined ? [] : [`Target: ${maskedText(target)}`]),
    '',
    ...[...totalsLines(comparison), ...images].map((text) => hanging('', text, options.width)),
  ];
  const blockOf = (one: ObjectDiff): string => block(one, options);
  const likenessOf = ({ target: _target, edit, ...one }: ObjectDiff) => [
    blockOf(one),
    edit?.before === undefined ? [] : likenessOfEdit({ ...one, edit }),
  ];
  const blocks = acrossTargets([...comparison.schedules, ...comparison.referents], likenessOf).map(blockOf);
  const loose = looseProblems(comparison).map((one) => looseText(one, options));
  const unresolved = unresolvedLines(comparison, tripped, MAX_UNRESOLVED).map(
    ({ place, text, values, edit }) =>
      [
        `${palette.warning('unresolved')}${place === undefined ? '' : `  ${place}`}`,
        hanging('    ', text, options.width),
        ...values.map((value) => `    ${value}`),
        ...editText(edit, options),
      ].join('\n'),
  );
  const data = coverageLines(comparison, MAX_UNRESOLVED).map(
    ({ label, isSerious, name = '', place = '', text }) => {
      const title = `${palette[isSerious ? 'bad' : 'warning'](label.toLowerCase())}  ${palette.strong(name)}  ${palette.faint(place)}`;
      return `${title.trimEnd()}\n${hanging('    ', text, options.width)}`;
    },
  );
  const assumptions = basis === undefined ? [] : [hanging('', basis, options.width)];
  const guards = guardLines(comparison, tripped, options);
  return `${[head.join('\n'), ...unresolved, ...data, ...loose, ...blocks, ...assumptions, ...(guards.length === 0 ? [] : [guards.join('\n')])].join('\n\n')}\n`;
}
