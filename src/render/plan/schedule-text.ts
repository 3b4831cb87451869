import type { OrderChanges, RetentionChanges, ScheduleChanges } from '#core/change/change-set.ts';
import type { Change, OrderChange } from '#core/model/change.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { ColorRole, TextOptions } from '#render/text/palette.ts';
import { hanging } from '#render/text/wrap.ts';
import { changeText } from './change-text.ts';
import { colorOfOrderState } from './order-tone.ts';
import { VERDICT_STYLES, verdictWord } from './verdict-style.ts';
import { nextText, type VerdictView, verdictFacts } from './verdict-text.ts';

const INDENT = '    ';
const LABEL = 16;

/** Only the label is coloured, so that escape sequences do not affect wrapping. */
export function labelled(
  label: string,
  text: string,
  options: TextOptions,
  tone: ColorRole = 'faint',
): string {
  const padded = `${INDENT}${label.padEnd(LABEL)}`;
  const plain = hanging(padded, text, options.width);
  return INDENT + options.palette[tone](label) + plain.slice(INDENT.length + label.length);
}

function headingText({ verdict, key }: ScheduleChanges, { palette }: TextOptions): string {
  const reason = verdict.reason === undefined ? '' : ` (${escapeText(verdict.reason)})`;
  return `${verdictWord(verdict.code, palette)}  ${palette.strong(objectText(key))}${reason}`;
}

function changeLines(changes: readonly (Change | OrderChange)[], options: TextOptions): readonly string[] {
  return changes.flatMap((change) => {
    const { label, tone, lines } = changeText(change);
    return lines.map((line, index) => labelled(index === 0 ? label : '', line, options, tone));
  });
}

export function retentionText({ key, changes }: RetentionChanges, options: TextOptions): string {
  const { palette } = options;
  const heading = `${palette.warning('prunes')}  ${palette.strong(objectText(key))}`;
  return [heading, ...changeLines(changes, options)].join('\n');
}

/** Renders an order's state, reason and changes. */
export function orderChangesText(
  { key, state, reason, detail, changes }: OrderChanges,
  options: TextOptions,
): string {
  const { palette } = options;
  const why = reason === undefined ? '' : ` (${escapeText(reason)})`;
  const heading = `${palette[colorOfOrderState(state)](state)}  ${palette.strong(objectText(key))}${why}`;
  const facts = detail === undefined ? [] : [labelled('because', escapeText(detail), options)];
  return [heading, ...facts, ...changeLines(changes, options)].join('\n');
}

/** Renders a schedule's verdict, slots and changes. */
export function scheduleText(schedule: ScheduleChanges, view: VerdictView, options: TextOptions): string {
  const { verdict, changes } = schedule;
  const creates = changes.some(({ verb }) => verb === 'create');
  const facts = verdictFacts(verdict, view)
    .filter(({ label }) => !(creates && label === 'run'))
    .map(({ label, text }) => labelled(label, text, options));
  const written = changeLines(changes, options);
  const next = VERDICT_STYLES[verdict.code].hasNext
    ? [labelled('next', nextText(verdict, view), options)]
    : [];
  return [headingText(schedule, options), ...facts, ...written, ...next].join('\n');
}
