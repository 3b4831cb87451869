import { grouped, listed, plural } from '#core/text/plural.ts';
import { spanText } from '#core/time/span-text.ts';
import { codeSpan } from '#render/markdown/code.ts';
import { escapeMarkdown } from '#render/markdown/escape-markdown.ts';
import { truncateCodeUnits } from '#render/markdown/inert.ts';
import { messageMarkdown } from '#render/markdown/message-markdown.ts';
import { table } from '#render/markdown/table.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import { NO_WORDS, type ScheduleWords } from '#render/text/schedule-words.ts';
import type { GuardName, ScheduleDiff, Timetable } from '#review/diff/diff.ts';
import {
  groupChanges,
  groupName,
  isScheduleDiff,
  type ObjectDiff,
  type RankedChange,
} from './change-groups.ts';
import { type EffectLine, groupByTimeShift, timeShiftText } from './effect-lines.ts';
import { fieldSummary } from './field-summary.ts';

const MAX_ROWS = 15;
const FEW_ROWS = 6;
const MAX_EXPRESSIONS = 3;
const MAX_QUOTES = 2;
const MAX_TEXT = 160;
/** A problem ends with its remedy, so only a very long one is cut. */
const MAX_QUOTE = 1000;
const MAX_VALUE = 40;

const COLUMNS = ['Object', 'Before', 'After', 'Effect'].map((title) => ({ title }));

const DANGERS: Readonly<Partial<Record<GuardName, string>>> = {
  cancels: 'cancels runs',
  invalid: 'invalid',
  'fires-now': 'fires on merge',
  'likely-mistake': 'likely mistake',
  'never-fires': 'never fires',
  stops: 'stops',
  prunes: 'prunes runs',
};

/** Effects that the table quotes, because no other cell shows them. */
const QUOTED = [
  'renamed',
  'manual',
  'on merge',
  'broken',
  'warning',
  'unknown',
  'starts',
  'held',
  'released',
  'not now',
  'turns',
  'after',
];

/** Fields that the columns Before and After show. */
const TIMING_FIELD =
  /^\/spec\/(?:.*\/)?(?:schedule|cron|timezone|jitter|suspend|paused)$|^\/metadata\/annotations\/minutehand\.dev~1(?:cron|except)$/i;

function timetableText({ triggers, suspended }: Timetable, words: ScheduleWords): string {
  const texts = triggers.map(({ name, expression, plain, zone = 'UTC', jitterSeconds }) =>
    [
      ...(triggers.length > 1 ? [`${escapeMarkdown(name)}:`] : []),
      codeSpan(truncateCodeUnits(maskedText(expression), MAX_TEXT)),
      ...(zone === 'UTC' || expression.includes('TZ=')
        ? []
        : [escapeMarkdown(truncateCodeUnits(maskedText(zone), MAX_VALUE))]),
      ...(jitterSeconds > 0 ? [`+ ${spanText(jitterSeconds)} jitter`] : []),
      ...(words.has(plain) ? [`(${words.get(plain)})`] : []),
    ].join(' '),
  );
  return `${listed(texts)}${suspended ? ' (suspended)' : ''}`;
}

/** Only an expression that changes gets its words. */
function timingCells(one: ObjectDiff, known = NO_WORDS): readonly [string, string] {
  if (!isScheduleDiff(one)) return ['', ''];
  const words = hasNewExpression(one) ? known : NO_WORDS;
  const { before, after } = one.timetables;
  return [before ? timetableText(before, words) : '', after ? timetableText(after, words) : ''];
}

/** Two long calendars can differ only in the part that their cells cut off. */
function hasNewExpression(one: ObjectDiff): boolean {
  if (!isScheduleDiff(one)) return false;
  const { before, after } = one.timetables;
  const expressions = (side?: Timetable) => side?.triggers.map(({ expression }) => expression).join('\n');
  return expressions(before) !== expressions(after);
}

function firingEffects({ firings, change }: ScheduleDiff, windowSeconds: number): readonly string[] {
  const { before, after, added, removed, moved } = firings;
  // This is no rate: a monthly schedule can have one firing in the window.
  const period = `in the next ${spanText(windowSeconds)}`;
  if (change === 'added' || change === 'removed')
    return before + after === 0
      ? []
      : [`${change === 'removed' ? 'had ' : ''}${plural(Math.max(before, after), 'firing')} ${period}`];
  if (before !== after) return [`${grouped(before)} → ${plural(after, 'firing')} ${period}`];
  const [[distance, group] = [0, []]] = groupByTimeShift(moved);
  const others = added.length + removed.length + moved.length - group.length;
  if (group.length <= others) return others === 0 ? [] : ['fires at other times'];
  if (distance === 0) return ['the range of start times changes'];
  return [`${others > 0 ? 'mostly ' : ''}moves ${timeShiftText(distance)}`];
}

function delayedRunEffects(one: ObjectDiff): readonly string[] {
  const startsBy = isScheduleDiff(one) ? one.merge.firesNow?.startsBy : undefined;
  return startsBy === undefined ? [] : [`**extra run** by ${utcText(startsBy)}`];
}

function quote({ label, text }: EffectLine): string {
  return messageMarkdown(
    truncateCodeUnits(label === 'warning' || label === 'renamed' ? `${label} ${text}` : text, MAX_QUOTE),
  );
}

/** Returns the cells After and Effect. */
function cellsOf(change: RankedChange, windowSeconds: number, words: ScheduleWords): readonly string[] {
  const { one, lines } = change;
  const [before, after] = timingCells(one, words);
  const isTimingShown = before !== after && before !== '' && after !== '';
  const effects = [
    ...new Set(lines.flatMap(({ guard }) => (guard && DANGERS[guard] ? `**${DANGERS[guard]}**` : []))),
    ...delayedRunEffects(one),
    ...(one.change === 'added' || one.change === 'removed' ? [one.change] : []),
    ...lines
      .filter(({ label }) => QUOTED.includes(label))
      .slice(0, MAX_QUOTES)
      .map(quote),
    ...lines.filter(({ label }) => label === 'handover').map(quote),
    ...(isScheduleDiff(one) ? firingEffects(one, windowSeconds) : []),
    ...lines.filter(({ label }) => label === 'later').map(quote),
    ...(lines.some(({ label }) => label === 'clocks') ? ['differs at a clock change'] : []),
    ...fieldSummary(one.fields.filter(({ path }) => !(isTimingShown && TIMING_FIELD.test(path)))),
  ];
  // If no effect above applies, show the first remaining one: the next slot or a fixed problem.
  const rest = lines.slice(0, 1).map(({ label, text }) => quote({ label, text: `${label} ${text}` }));
  return [
    before === after && after !== '' && !hasNewExpression(one) ? 'same' : after,
    (effects.length > 0 ? effects : rest).join('; '),
  ];
}

/** Renders one row per distinct change. A referent that is added or removed together with its schedule gets no row. */
export function changeTable(
  changes: readonly RankedChange[],
  windowSeconds: number,
  words = NO_WORDS,
): readonly string[] {
  const present = new Set(changes.flatMap(({ one }) => (isScheduleDiff(one) ? one.change : [])));
  const notable = changes.filter(
    ({ one, lines }) =>
      isScheduleDiff(one) || lines.length + one.fields.length > 0 || !present.has(one.change),
  );
  const exact = groupChanges(notable, (change) =>
    cellsOf(change, windowSeconds, words).concat(timingCells(change.one)),
  );
  // In a long table, changes with the same result share a row, whatever their expressions were.
  const groups =
    exact.length <= FEW_ROWS
      ? exact
      : groupChanges(notable, (change) => cellsOf(change, windowSeconds, words));
  if (groups.length === 0) return [];
  const rows = groups.slice(0, MAX_ROWS).map((group) => {
    const cellsBefore = (said: ScheduleWords) =>
      new Set(group.members.map((one) => timingCells(one, said)[0]));
    // Several expressions with their words would not fit into one cell.
    const before = cellsBefore(cellsBefore(NO_WORDS).size === 1 ? words : NO_WORDS);
    return [groupName(group), listed([...before], MAX_EXPRESSIONS), ...group.shared.slice(0, 2)];
  });
  const rest = groups.slice(MAX_ROWS).flatMap(({ members }) => members).length;
  return [
    table(COLUMNS, rows).trimEnd(),
    ...(rest > 0 ? [`The details list ${plural(rest, 'more object')}.`] : []),
  ];
}
