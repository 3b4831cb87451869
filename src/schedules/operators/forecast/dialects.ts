import type { Trigger } from '#core/kind/forecast-kind.ts';
import type { TimingSource } from '#core/model/timing-source.ts';
import { splitWords } from '#core/slot/blanks.ts';
import { DIALECTS, type Dialect } from '#core/slot/dialect.ts';
import {
  DAYS,
  type FieldSpec,
  fieldBits,
  HOURS,
  INVALID_FIELD,
  MINUTES_HIGH,
  MINUTES_LOW,
  MONTHS,
  valueAt,
  WEEKDAYS_TO_7,
} from '#core/slot/field.ts';
import { hasZonePrefix } from '#core/slot/prefix.ts';
import { quote } from '#core/slot/problem.ts';
/** An expression, translated to the five fields that the slot engine reads. */
export interface Translation
  extends Pick<TimingSource, 'expression' | 'dialect' | 'refused'>,
    Pick<Trigger, 'seconds' | 'shiftsGap'> {}

const ROBFIG: Dialect = { ...DIALECTS.defrag, every: true };
const NETRESEARCH: Dialect = { ...ROBFIG, sundayAsSeven: true, bothDays: true };
const FIELDS = [MINUTES_LOW, HOURS, DAYS, MONTHS, WEEKDAYS_TO_7];

function reject(expression: string, what: string, why: string, fix: string): Translation {
  return { expression, dialect: ROBFIG, refused: { code: 'InvalidSchedule', what, why, fix } };
}

function withoutPrefix(expression: string): Translation {
  if (!hasZonePrefix(expression)) return { expression, dialect: ROBFIG };
  return reject(
    expression,
    'a time zone prefix is not supported',
    "this operator uses its controller's time zone",
    'remove the prefix and convert the time, usually to UTC',
  );
}

function parseSeconds(field: string): readonly number[] {
  return [MINUTES_LOW, MINUTES_HIGH].flatMap((spec) => {
    const bits = fieldBits(field, 0, field.length, spec);
    const all = bits === INVALID_FIELD ? [] : [...Array(spec.width).keys()];
    return all.filter((bit) => (bits >> bit) & 1).map((bit) => spec.base + bit);
  });
}

/** `Parse` of robfig/cron v1: seconds come first, and the weekday is optional. */
function secondsFirst(written: string): Translation {
  if (hasZonePrefix(written) || written.startsWith('@')) return withoutPrefix(written);
  const [first = '', ...rest] = splitWords(written);
  const seconds = parseSeconds(first);
  const layout = 'the fields are second, minute, hour, day of month, month and, optionally, day of week';
  const example = 'use six fields, such as `0 0 3 * * *`';
  if (rest.length < 4 || rest.length > 5)
    return reject(written, `expected 5 or 6 fields, found ${rest.length + 1}`, layout, example);
  if (seconds.length === 0) return reject(written, `invalid seconds field ${quote(first)}`, layout, example);
  const fields = [...rest, '*'].slice(0, 5);
  // In v1, a star with a step still counts as unrestricted when the day fields are combined.
  const bothDays = /[*?]/.test(`${fields[2]}${fields[4]}`);
  return { expression: fields.join(' '), dialect: { ...ROBFIG, bothDays }, seconds };
}

/** Expands a range that wraps around, such as `22-2`. Returns undefined if the step is not smaller than the range. */
function unwrap(element: string, spec: FieldSpec): string | undefined {
  const [, from, to, step = '1'] = /^([\w*?]+)(?:-(\w+))?(?:\/(\d+))?$/.exec(element) ?? [];
  if (from === undefined) return element;
  const low = /^[*?]$/.test(from) ? spec.min : valueAt(from, 0, from.length, spec);
  const high = to === undefined ? Math.max(low, spec.max) : valueAt(to, 0, to.length, spec);
  if (Math.min(low, high) < spec.min || Math.max(low, high) > spec.most || Number(step) < 1) return element;
  const size = spec.max - spec.min + 1;
  const length = high - low + 1 + (low > high ? size : 0);
  if (Number(step) > 1 && Number(step) >= length) return undefined;
  if (low <= high) return element;
  const offsets = [...Array(length).keys()].filter((offset) => offset % Number(step) === 0);
  return offsets.map((offset) => ((low - spec.min + offset) % size) + spec.min).join(',');
}

/** `ParseStandard` of netresearch/go-cron. */
function netresearch(written: string): Translation {
  const all = splitWords(written);
  const prefix = all.slice(0, hasZonePrefix(written) ? 1 : 0);
  const common = { expression: written, dialect: NETRESEARCH, shiftsGap: true };
  if (all.length - prefix.length !== FIELDS.length) return common;
  const fields = FIELDS.map((spec, index) =>
    (all[prefix.length + index] ?? '').split(',').map((element) => unwrap(element, spec)),
  );
  const wide = FIELDS[fields.findIndex((elements) => elements.includes(undefined))];
  if (wide === undefined)
    return { ...common, expression: [...prefix, ...fields.map((elements) => elements.join(','))].join(' ') };
  return reject(
    written,
    `the step in the ${wide.name} field of ${quote(written)} is too large`,
    'a step must be smaller than its range',
    'use a single value, such as `0` for `*/24`',
  );
}

/** The cron grammars that a record can name. */
export const TRANSLATORS = {
  robfig3: (expression): Translation => ({ expression, dialect: ROBFIG }),
  'robfig1-seconds': secondsFirst,
  netresearch,
  kubernetes: withoutPrefix,
  kopiur: (expression): Translation => ({ expression, dialect: DIALECTS.kopiur }),
} satisfies Record<string, (written: string) => Translation>;
