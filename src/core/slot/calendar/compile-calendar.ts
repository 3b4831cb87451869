import { CRON_ANNOTATION, EXCEPT_ANNOTATION } from '#core/object/annotations.ts';
import { NO_FIELDS } from '#core/slot/fields.ts';
import type { TimingProblem } from '#core/slot/problem.ts';
import type { CompiledTiming, Timing } from '#core/slot/timing.ts';
import {
  annotationProblem,
  type CalendarEntry,
  type EntryProblem,
  locateProblem,
  splitEntries,
} from './entries.ts';
import { withHolidays } from './holidays.ts';
import type { Exclusion } from './minute-set.ts';
import { INTERVAL_PROBLEM, parseExclusion, parseLine } from './parse-entry.ts';

/** The annotations that replace the spec's expression and remove slots. */
export interface CalendarInput {
  readonly cron: string | undefined;
  readonly except: string;
  /** `NAMESPACE/NAME`, which decides the values of `H`. */
  readonly seed: string;
  /** The schedule stays valid after an exclusion without an end has begun. */
  readonly mayEnd: boolean;
}

const MAX_ENTRIES = 100;
const MAX_CACHED_VALUES = 256;

const NO_LINES: EntryProblem = {
  what: `the annotation ${CRON_ANNOTATION} has no expression`,
  why: 'it replaces the expression of the spec',
  fix: 'add a line such as `0 3 L * *`, or remove the annotation',
};

interface SplitValue {
  readonly entries: readonly CalendarEntry[];
  /** The entries on one line, without comments. */
  readonly text: string;
  exclusions?: readonly Exclusion[] | TimingProblem;
}

/** Many schedules have the same value, such as a company's holidays, and a tick opens each several times. */
const values = new Map<string, SplitValue>();

function splitValue(value: string): SplitValue {
  if (values.size > MAX_CACHED_VALUES) values.clear();
  return values.getOrInsertComputed(value, () => {
    const entries = splitEntries(value);
    return { entries, text: entries.map(({ text }) => text).join('; ') };
  });
}

export function hasEntries(value: string): boolean {
  return splitValue(value).entries.length > 0;
}

function withExclusions(expression: string, except: string): string {
  const { text } = splitValue(except);
  return text === '' ? expression : `${expression} except ${text}`;
}

/** The calendar on one line, such as `0 8 * * 1-5; 0 10 * * 6 except 2027-12-24`. */
export function calendarText(specExpression: string, { cron, except }: CalendarInput): string {
  return withExclusions(cron === undefined ? specExpression : splitValue(cron).text, except);
}

function parseEntries<Parsed extends Timing | Exclusion>(
  annotation: string,
  entries: readonly CalendarEntry[],
  parse: (text: string) => Parsed | EntryProblem,
): readonly Parsed[] | TimingProblem {
  if (entries.length > MAX_ENTRIES)
    return annotationProblem(annotation, {
      what: `the annotation ${annotation} has ${entries.length} entries`,
      why: `the limit is ${MAX_ENTRIES}`,
      fix: 'use lists and ranges, and remove dates that have passed',
    });
  const parsed: Parsed[] = [];
  for (const entry of entries) {
    const result = entry.problem ?? parse(entry.text);
    if ('what' in result) return locateProblem(annotation, entry, result);
    parsed.push(result);
  }
  return parsed;
}

function compileLines(spec: Timing, { cron, seed }: CalendarInput): readonly Timing[] | TimingProblem {
  if (cron === undefined) {
    if (spec.kind === 'cron') return [spec];
    const what = `the annotation ${EXCEPT_ANNOTATION} cannot be used with @every`;
    return annotationProblem(EXCEPT_ANNOTATION, { ...INTERVAL_PROBLEM, what });
  }
  const { entries } = splitValue(cron);
  if (entries.length === 0) return annotationProblem(CRON_ANNOTATION, NO_LINES);
  return parseEntries(CRON_ANNOTATION, entries, (text) => parseLine(text, seed, spec));
}

function compileExclusions(except: string): readonly Exclusion[] | TimingProblem {
  const value = splitValue(except);
  value.exclusions ??= parseEntries(EXCEPT_ANNOTATION, value.entries, parseExclusion);
  return value.exclusions;
}

/**
 * Compiles both annotations into one timing, so that callers see one series of slots.
 * @param spec supplies the zone, the DST rule and the lower bound, and the expression if there is no `cron`
 */
export function compileCalendar(spec: Timing, input: CalendarInput): CompiledTiming {
  const parsed = compileLines(spec, input);
  if ('what' in parsed) return { ok: false, problem: parsed };
  const exclusions = compileExclusions(input.except);
  if ('what' in exclusions) return { ok: false, problem: exclusions };
  const lines = parsed.map((line) => withHolidays(line, exclusions));
  const patterns = lines.map(({ fields }) => fields);
  const timing: Timing = {
    ...spec,
    kind: 'cron',
    period: 0,
    expression: calendarText(spec.expression, input),
    // Caches of slots have this in their key, so it includes the exclusions.
    resolved: withExclusions(lines.map(({ resolved }) => resolved).join('; '), input.except),
    notes: input.cron === undefined ? spec.notes : [],
    fields: NO_FIELDS,
    safe: lines.some(({ safe }) => safe),
    never: lines.every(({ never }) => never),
    horizon: Math.max(...lines.map(({ horizon }) => horizon)),
    calendar: { lines, patterns, exclusions, mayEnd: input.mayEnd },
  };
  return { ok: true, timing };
}
