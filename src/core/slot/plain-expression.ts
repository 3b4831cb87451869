/**
 * Selects the schedules that get a description in words, such as "At 03:00, every day". The library cronstrue writes
 * it. Each field has a form, such as a list or a range, and only forms whose words are right and cannot be misread are
 * accepted.
 */

import { splitWords } from './blanks.ts';
import { DAYS, type FieldSpec, HOURS, MINUTES_LOW, MONTHS, valueAt, WEEKDAYS_TO_7 } from './field.ts';
import { macroFields } from './macro.ts';
import { withoutZonePrefix } from './prefix.ts';
import { linesOf, type Timing } from './timing.ts';

type Form = 'all' | 'one' | 'list' | 'range' | 'step';

interface Field {
  readonly form: Form;
  /** With plain numbers only. */
  readonly text: string;
}

const ALL: Field = { form: 'all', text: '*' };
/** The parser has two specs for the minute, one for each half of its bits. Both have the range 0 to 59. */
const MINUTES = MINUTES_LOW;
/** The weekdays have the range 0 to 6, and also accept 7 for Sunday. */
const WEEKDAYS = WEEKDAYS_TO_7;
const TIME_SPECS = [MINUTES, HOURS];
/** The range and the value names of each field, in the order of an expression. */
const SPECS = [...TIME_SPECS, DAYS, MONTHS, WEEKDAYS];
/** A number, or a name such as `MON`. */
const VALUE = /^(?:\d{1,2}|[a-z]{3})$/i;
/** What `valueAt` returns for a word that is neither a number nor a name of the field. */
const NO_VALUE = -1;

/**
 * For each form of the hour, the accepted forms of the minute. Others give words such as "Every 10 minutes, at 09:00
 * and 12:00".
 */
const MINUTE_FORMS: Readonly<Record<Form, readonly Form[]>> = {
  all: ['all', 'one', 'list', 'range', 'step'],
  one: ['all', 'one', 'range', 'step'],
  list: ['one'],
  range: ['all', 'one', 'list', 'step'],
  step: ['one', 'list'],
};

/**
 * A step starts again with each hour, day or year, so "every N" is true only if N divides that: a step of 7 minutes
 * runs at :56 and again at :00. Steps in the day of month or of week are never accepted.
 */
function readStep(step: number, spec: FieldSpec): Field | undefined {
  if (step === 1) return ALL;
  const period = spec.max - spec.min + 1;
  const isEven = spec !== DAYS && spec !== WEEKDAYS && step < period && period % step === 0;
  return isEven ? { form: 'step', text: `*/${step}` } : undefined;
}

/** Returns undefined if a word is no value of the field, or if a value is repeated. */
function readValues(words: readonly string[], spec: FieldSpec): readonly number[] | undefined {
  const values = words.map((word) => (VALUE.test(word) ? valueAt(word, 0, word.length, spec) : NO_VALUE));
  if (values.includes(NO_VALUE)) return undefined;
  // Both 0 and 7 are Sunday, so `0,7` repeats a value.
  const distinct = new Set(values.map((value) => (spec === WEEKDAYS && value === 7 ? 0 : value)));
  return distinct.size < values.length ? undefined : values;
}

function readField(text: string, spec: FieldSpec): Field | undefined {
  if (text === '*' || text === '?') return ALL;
  // `0/15` is the same as `*/15` in the minute and the hour, whose values begin at 0.
  const [, start, step] = /^([*0])\/(\d+)$/.exec(text) ?? [];
  if (start === '*' || (start === '0' && TIME_SPECS.includes(spec))) return readStep(Number(step), spec);
  // `L` is the last day of the month, `5L` its last Friday, and `5#2` its second Friday.
  if (spec === DAYS && text === 'L') return { form: 'one', text };
  if (spec === WEEKDAYS && /^[0-6](?:L|#[1-5])$/.test(text)) return { form: 'one', text };
  return readListOrRange(text, spec);
}

function readListOrRange(text: string, spec: FieldSpec): Field | undefined {
  const list = readValues(text.split(','), spec);
  if (list !== undefined)
    return { form: list.length === 1 ? 'one' : 'list', text: list.toSorted((a, b) => a - b).join(',') };
  const [from = 0, to = 0, ...more] = readValues(text.split('-'), spec) ?? [];
  return from < to && more.length === 0 ? { form: 'range', text: `${from}-${to}` } : undefined;
}

/** Returns the five fields that have the same slots as the timing, or undefined if it gets no words. */
export function plainExpression(timing: Timing): string | undefined {
  // The words would not show `H` or jitter, or that a day matches if either of the two day fields does.
  const matchesEitherDay = linesOf(timing).some(({ fields }) => fields.either);
  if (timing.seeded || matchesEitherDay) return undefined;
  // A date such as 30 February has no slots to describe.
  if (timing.never) return undefined;
  const written = withoutZonePrefix(timing.expression).trim();
  const words = splitWords(macroFields(written) ?? written);
  // A calendar's `expression` has all its lines and exclusions, as in `0 3 * * * except 2027-12-24`. So this also
  // rejects a calendar that has more than one line, or any exclusion.
  if (words.length !== SPECS.length) return undefined;
  const [minute, hour, day, month, weekday] = SPECS.map((spec, at) => readField(words[at] ?? '', spec));
  if (!(minute && hour && day && month && weekday)) return undefined;
  if (!MINUTE_FORMS[hour.form].includes(minute.form)) return undefined;
  if (day.form !== 'all' && weekday.form !== 'all') return undefined;
  // "At 03:00, every 3 months" would hide that it runs on each day of those months.
  if (month.form === 'step' && day.form === 'all') return undefined;
  return [minute, hour, day, month, weekday].map(({ text }) => text).join(' ');
}
