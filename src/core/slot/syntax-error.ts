import { splitWords } from './blanks.ts';
import type { Dialect } from './dialect.ts';
import { elementError } from './element-error.ts';
import { DAYS, type FieldSpec, HOURS, MINUTES_LOW, MONTHS, WEEKDAYS_TO_6, WEEKDAYS_TO_7 } from './field.ts';
import { macroError } from './macro.ts';
import { quote, type TimingProblem } from './problem.ts';

/** Explains why an expression is invalid. The text has no zone prefix, and `H` is not yet substituted. */
export function cronSyntaxProblem(text: string, dialect: Dialect): TimingProblem {
  const fields = splitWords(text);
  if (fields[0]?.startsWith('@')) return macroError(text, dialect);
  if (fields.length !== 5) return wrongCount(fields, dialect.zoneField);
  for (const [index, spec] of specsOf(dialect).entries()) {
    const field = fields[index] ?? '';
    if (field === 'H' && dialect.hash) continue;
    for (const element of field.split(',')) {
      const problem = element === '' ? undefined : elementError(element, spec, dialect);
      if (problem !== undefined) return problem;
    }
  }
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

function wrongCount(fields: readonly string[], zoneField: string): TimingProblem {
  return {
    code: 'InvalidSchedule',
    text: fields.join(' '),
    what: fields.length === 0 ? 'the schedule is empty' : `expected exactly 5 fields, found ${fields.length}`,
    why: 'a schedule is minute, hour, day of month, month and day of week, separated by spaces',
    fix: countFix(fields, zoneField),
  };
}

function countFix(fields: readonly string[], zoneField: string): string {
  if (/^(?:cron_)?tz=/i.test(fields[0] ?? '')) {
    return zoneField === '' ? 'use an upper-case prefix: `CRON_TZ=`' : `set the zone in ${zoneField}`;
  }
  if (fields.length === 6) {
    const [without, shortened] = [fields.slice(1), fields.slice(0, 5)].map((five) => quote(five.join(' ')));
    if (fields[0] === '0') return `there is no field for seconds; use ${without}`;
    // The extra field may be the first or the last, so suggest both readings.
    return `use ${without} if the first field means seconds (not supported), or ${shortened} if the last field is extra`;
  }
  if (fields.length === 7) {
    return `there are no fields for seconds and years; use ${quote(fields.slice(1, 6).join(' '))}`;
  }
  if (fields.length < 5) return 'use `*` for a field that may have any value, as in `0 3 * * *`';
  return 'use exactly five fields';
}
