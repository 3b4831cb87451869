import { CRON_ANNOTATION } from '#core/object/annotations.ts';
import { splitWords } from './blanks.ts';
import { MAX_BUSINESS_DAY } from './business-day.ts';
import { CALENDAR_DIALECT, type Dialect } from './dialect.ts';
import { extendedDayOf } from './extended-days.ts';
import {
  DAYS,
  type FieldName,
  type FieldSpec,
  HOURS,
  MINUTES_LOW,
  MONTH_NAMES,
  MONTHS,
  numberAt,
  valueAt,
  WEEKDAY_NAMES,
  WEEKDAYS_TO_6,
  WEEKDAYS_TO_7,
} from './field.ts';
import { fieldCountFix } from './field-count.ts';
import { macroError } from './macro.ts';
import { quote, type TimingProblem } from './problem.ts';

/** Explains why an expression is invalid. The text has no zone prefix, and `H` is not yet substituted. */
export function cronSyntaxProblem(text: string, dialect: Dialect): TimingProblem {
  const fields = splitWords(text);
  if (fields[0]?.startsWith('@')) return macroError(text, dialect);
  if (fields.length !== 5) return wrongCount(fields, dialect);
  const problem = firstElementError(fields, dialect);
  if (problem !== undefined) return problem;
  return {
    code: 'InvalidSchedule',
    text,
    what: `the schedule ${quote(text)} is invalid`,
    why: 'five fields are minute, hour, day of month, month and day of week',
    fix: 'use, for example, `0 3 * * *`',
  };
}

function specsOf(dialect: Dialect): readonly FieldSpec[] {
  return [MINUTES_LOW, HOURS, DAYS, MONTHS, dialect.sundayAsSeven ? WEEKDAYS_TO_7 : WEEKDAYS_TO_6];
}

function wrongCount(fields: readonly string[], dialect: Dialect): TimingProblem {
  return {
    code: 'InvalidSchedule',
    text: fields.join(' '),
    what: fields.length === 0 ? 'the schedule is empty' : `expected exactly 5 fields, found ${fields.length}`,
    why: 'a schedule is minute, hour, day of month, month and day of week, separated by spaces',
    fix: fieldCountFix(fields, { dialect, accepts }),
  };
}

function firstElementError(fields: readonly string[], dialect: Dialect): TimingProblem | undefined {
  for (const [index, spec] of specsOf(dialect).entries()) {
    const field = fields[index] ?? '';
    if (field === 'H' && dialect.hash) continue;
    for (const element of field.split(',')) {
      const problem = element === '' ? undefined : elementError(element, spec, dialect);
      if (problem !== undefined) return problem;
    }
  }
  return undefined;
}

function accepts(fields: readonly string[], dialect: Dialect): boolean {
  return firstElementError(fields, dialect) === undefined;
}

/** Explains why a list element of a cron field is invalid. The most likely causes are checked first. */
function elementError(element: string, spec: FieldSpec, dialect: Dialect): TimingProblem | undefined {
  if (extendedDayOf(spec.name, element, dialect) !== undefined) return undefined;
  const reason = foreignSyntax(element, spec, dialect) ?? wrongShape(element) ?? wrongEnds(element, spec);
  if (reason === undefined) return undefined;
  const [why, fix] = reason;
  const what = `${spec.name} \`${element}\` is invalid`;
  return { code: 'InvalidSchedule', field: spec.name, text: element, what, why, fix };
}

type Reason = readonly [why: string, fix: string];

const CALENDAR_FIX = `a Plan or a handed-over CronJob accepts this syntax in the annotation ${CRON_ANNOTATION} (docs/guides/scheduling.md)`;

const PLAIN_DAYS_ONLY: Reason = [
  'this field does not support last, nth and counted days (`L`, `LW`, `#`, `DATE/n`)',
  `use plain days, such as \`28\` for a day that every month has; ${CALENDAR_FIX}`,
];

const BUSINESS_DAYS: Reason = [
  `a business day is \`B#1\` to \`B#${MAX_BUSINESS_DAY}\`, or \`B#-1\` to \`B#-${MAX_BUSINESS_DAY}\` from the end of the month`,
  'use a form such as `B#4`, or `B#-1` for the last one, without a range or a step',
];

const INTERVALS: Reason = [
  'an interval is a date that exists, as YYYY-MM-DD, and a step of 1 to 999 days',
  'use a form such as `2027-01-04/14`; for a single run, name the day and the month, and exclude the other years',
];

function countedDayReason(element: string, spec: FieldSpec): Reason | undefined {
  const isBusinessDay = /^(?:B(?:$|[#\d-])|-?\d+B$)/i.test(element);
  if (!isBusinessDay && !/^\d{4}-\d/.test(element)) return undefined;
  if (spec.name !== 'day of month')
    return ['`B#n` and `DATE/n` are days of the month', 'put it in the third field, as in `0 9 B#4 * *`'];
  return isBusinessDay ? BUSINESS_DAYS : INTERVALS;
}

function foreignSyntax(element: string, spec: FieldSpec, dialect: Dialect): Reason | undefined {
  const { hash, extendedDays } = dialect;
  if (/^h(?:$|[(/#-])|-h(?:$|\/)/i.test(element)) {
    if (!hash) {
      return [
        'only SnapshotSchedule supports `H` in its spec',
        `use a number from ${spec.min} to ${spec.max}; ${CALENDAR_FIX}`,
      ];
    }
    return ['`H` must be upper case and alone in its field', 'use `H`, without range, step or list'];
  }
  const upper = element.toUpperCase();
  if (extendedDayOf(spec.name, upper, dialect))
    return ['`L`, `LW` and `B` must be upper case', `use \`${upper}\``];
  if (!extendedDays && extendedDayOf(spec.name, upper, CALENDAR_DIALECT)) return PLAIN_DAYS_ONLY;
  const counted = dialect.calendarDays ? countedDayReason(element, spec) : undefined;
  if (counted !== undefined) return counted;
  if (upper === 'LW' && spec.name === 'day of month')
    return ['this field does not support `LW`', CALENDAR_FIX];
  if (/^(?:\d+W|L?W|WL)$/i.test(element))
    return [
      'nearest weekday (`W`) is not supported',
      'use days or weekdays, or `B#n` in a calendar for the nth business day',
    ];
  if (element.includes('~')) return ['random ranges (`~`) are not supported', 'use a number'];
  if (!/#|^L(?:$|[-/])|L$/i.test(element) || valueAt(element, 0, element.length, spec) >= 0) return undefined;
  if (extendedDays) return extendedReason(spec);
  return PLAIN_DAYS_ONLY;
}

function extendedReason(spec: FieldSpec): Reason {
  switch (spec.name) {
    case 'day of month':
      return [
        '`L` is the last day of the month, and takes no offset, range or step',
        'run on a range of days and check the date in the container, or count business days with `B#-n` in a calendar',
      ];
    case 'day of week':
      return [
        'a weekday of the month is `n#k` with k from 1 to 5, or `nL` for the last one',
        'use, for example, `5#2`, the second Friday, or `5L`, the last one',
      ];
    case 'minute':
    case 'hour':
    case 'month':
      return ['`L` and `#` are for the two day fields', `use a number from ${spec.min} to ${spec.max}`];
  }
}

function wrongShape(element: string): Reason | undefined {
  const [range = '', step, ...more] = element.split('/');
  if (more.length > 0) return ['it has more than one slash', 'use one step, such as `*/5`'];
  if (range === '') return ['a step needs a range before it', `use \`*/${step ?? ''}\``];
  if (step === undefined) return undefined;
  const value = numberAt(step, 0, step.length);
  if (value === 0) return ['the step cannot be 0', 'use a step of 1 or more'];
  return value > 0 ? undefined : ['the step must be a positive integer', 'use a step such as `*/5`'];
}

function wrongEnds(element: string, spec: FieldSpec): Reason | undefined {
  const [range = '', step] = element.split('/');
  const ends = range.split('-');
  if (ends[0] === '*' || ends[0] === '?') return undefined;
  if (ends.length > 2) return ['a range has one hyphen', 'use a range such as `1-5`'];
  if (/^[0-6]-7$/.test(range) && spec.name === 'day of week' && step === undefined) return toSeven(range);
  for (const end of ends) {
    const reason = wrongValue(end, spec);
    if (reason !== undefined) return reason;
  }
  const [low = 0, high = spec.most] = ends.map((end) => valueAt(end, 0, end.length, spec));
  return low <= high ? undefined : wrapped(ends, step, spec);
}

function toSeven(range: string): Reason {
  const days = range.startsWith('0') ? '0-6' : range.startsWith('6') ? '6,0' : `${range[0]}-6,0`;
  return ['weekdays go from 0 to 6, Sunday is 0', `use \`${days}\``];
}

function wrongValue(text: string, spec: FieldSpec): Reason | undefined {
  const value = valueAt(text, 0, text.length, spec);
  const bounds = `${spec.min} to ${spec.most}`;
  if (value >= spec.min && value <= spec.most) return undefined;
  if (value === 7 && spec.name === 'day of week')
    return [`weekdays go from ${bounds}, Sunday is 0`, 'use `0` or `sun`'];
  if (value === 24 && spec.name === 'hour') return [`hours go from ${bounds}, midnight is 0`, 'use `0`'];
  if (/^\+?\d+$/.test(text)) return [`\`${text}\` is not in ${bounds}`, `use a value from ${bounds}`];
  if (text === '') return ['an end of the range is missing', 'use both ends, such as `1-5`'];
  return wrongName(text, spec) ?? [`\`${text}\` is not a number`, `use a value from ${bounds}`];
}

function wrongName(text: string, spec: FieldSpec): Reason | undefined {
  const start = text.slice(0, 3).toLowerCase();
  const names = NAMES[spec.name] ?? [];
  if (/^[a-z]{4,}$/i.test(text) && names.includes(start)) {
    const rest = text.slice(3, 6).toLowerCase();
    const instead = names.includes(rest) ? `${start},${rest}` : start;
    return ['names have three letters, and a list has commas', `use \`${instead}\``];
  }
  if (!/^[a-z]+$/i.test(text)) return undefined;
  if (names.length > 0)
    return [
      `\`${text}\` is not one of ${names.join(', ')}`,
      `use a name or a value from ${spec.min} to ${spec.most}`,
    ];
  return ['names are for months and weekdays', `use a value from ${spec.min} to ${spec.most}`];
}

const NAMES: Partial<Record<FieldName, readonly string[]>> = {
  month: MONTH_NAMES,
  'day of week': WEEKDAY_NAMES,
};

/** Ranges do not wrap around. Suggests an equivalent pair of ranges or list. */
function wrapped(ends: readonly string[], step: string | undefined, spec: FieldSpec): Reason {
  const [low = '', high = ''] = ends;
  const why = 'the range ends before it begins, and ranges do not wrap';
  if (Number(low) > spec.max) return [why, `use \`0-${high}${step === undefined ? '' : `/${step}`}\``];
  const fix = step === undefined ? twoRanges(low, high, spec) : stepped(ends, Number(step), spec);
  return [why, `use \`${fix}\``];
}

function twoRanges(low: string, high: string, spec: FieldSpec): string {
  const names = /^[a-z]/i.test(low) ? (NAMES[spec.name] ?? []) : [];
  const first = names[0] ?? String(spec.min);
  const last = names[names.length - 1] ?? String(spec.max);
  const second = high.toLowerCase() === first ? high : `${first}-${high}`;
  return low.toLowerCase() === last ? `${low},${second}` : `${low}-${last},${second}`;
}

/** Starts the second range at the first range's next step. */
function stepped(ends: readonly string[], step: number, spec: FieldSpec): string {
  const [low = 0, high = 0] = ends.map((end) => valueAt(end, 0, end.length, spec));
  const first = `${low}-${spec.max}/${step}`;
  const onwards = spec.max - ((spec.max - low) % step) + step - (spec.max - spec.min + 1);
  return onwards > high ? first : `${first},${onwards}-${high}/${step}`;
}
