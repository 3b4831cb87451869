import { IANAZone } from 'luxon';

/*
 * A reference model that finds base slots by testing the local time of every minute. It applies the safe
 * DST rule to expressions whose minute and hour are plain numbers. It is deliberately slow and simple, and
 * shares no code with `src/core/slot`.
 */

interface Field {
  readonly values: ReadonlySet<number>;
  readonly star: boolean;
}

interface Line {
  readonly minute: Field;
  readonly hour: Field;
  readonly day: Field;
  readonly month: Field;
  readonly weekday: Field;
  /** Minute and hour are one plain number each. */
  readonly fixed: boolean;
  readonly zone: string;
  /** Base slots by UTC day. */
  readonly days: Map<number, readonly number[]>;
}

const BOUNDS = [
  [0, 59],
  [0, 23],
  [1, 31],
  [1, 12],
  [0, 7],
] as const;

function readElement(text: string, [low, high]: readonly [number, number]): number[] {
  const [range = '', stepText] = text.split('/');
  const [fromText = '', toText] = range.split('-');
  const open = range === '*' || range === '?';
  const from = open ? low : Number(fromText);
  const alone = stepText === undefined ? from : high;
  const to = open ? high : toText === undefined ? alone : Number(toText);
  const values: number[] = [];
  for (let value = from; value <= to; value += Number(stepText ?? 1)) values.push(value);
  return values;
}

function readField(text: string, bounds: readonly [number, number]): Field {
  const elements = text.split(',');
  return {
    values: new Set(elements.flatMap((element) => readElement(element, bounds))),
    star: elements.some((element) => ['*', '?', '*/1'].includes(element)),
  };
}

function readLine(expression: string, zone: string): Line {
  const texts = expression.trim().split(/\s+/);
  const [minute, hour, day, month, weekday] = BOUNDS.map((bounds, at) => readField(texts[at] ?? '', bounds));
  if (!minute || !hour || !day || !month || !weekday) throw new Error(`not five fields: ${expression}`);
  // Sunday is 0 and 7.
  const weekdays = new Set([...weekday.values].map((value) => value % 7));
  const fixed = /^\d+ \d+ /.test(texts.join(' '));
  return {
    minute,
    hour,
    day,
    month,
    weekday: { ...weekday, values: weekdays },
    fixed,
    zone,
    days: new Map(),
  };
}

const MINUTES = 1440;

/** For each UTC minute of a day: its local time, and the latest local time reached before it. */
interface CivilDay {
  readonly local: readonly number[];
  readonly reached: readonly number[];
}

const civilDays = new Map<string, CivilDay>();

/** The UTC offset of each minute in a few days. No zone changes its offset and changes it back within them. */
function offsetsBetween(zone: string, from: number, to: number): (minute: number) => number {
  const rules = IANAZone.create(zone);
  const offsetAt = (minute: number): number => rules.offset(minute * 60_000);
  const [before, after] = [offsetAt(from), offsetAt(to)];
  let change = from;
  if (before !== after) while (offsetAt(change) === before) change += 15;
  return (minute) => (minute < change ? before : after);
}

/** Longer than any clock change. */
const BEFORE = 2 * MINUTES;

function civilDay(zone: string, day: number): CivilDay {
  const id = `${zone} ${day}`;
  const known = civilDays.get(id);
  if (known !== undefined) return known;
  const first = day * MINUTES;
  const offsetAt = offsetsBetween(zone, first - BEFORE, first + MINUTES);
  let latest = Number.NEGATIVE_INFINITY;
  for (let minute = first - BEFORE; minute < first; minute++)
    latest = Math.max(latest, minute + offsetAt(minute));
  const local: number[] = [];
  const reached: number[] = [];
  for (let minute = first; minute < first + MINUTES; minute++) {
    const civil = minute + offsetAt(minute);
    local.push(civil);
    reached.push(latest);
    latest = Math.max(latest, civil);
  }
  const made = { local, reached };
  civilDays.set(id, made);
  return made;
}

function matches({ minute, hour, day, month, weekday }: Line, civil: number): boolean {
  if (!minute.values.has(civil % 60) || !hour.values.has(Math.floor(civil / 60) % 24)) return false;
  const date = new Date(civil * 60_000);
  if (!month.values.has(date.getUTCMonth() + 1)) return false;
  const days = [day.values.has(date.getUTCDate()), weekday.values.has(date.getUTCDay())];
  return day.star || weekday.star ? days.every(Boolean) : days.some(Boolean);
}

/** A fixed time that a clock change skips runs right after the gap. */
function leapsOver(line: Line, reached: number, civil: number): boolean {
  for (let missing = reached + 1; missing < civil; missing++) if (matches(line, missing)) return true;
  return false;
}

function isBase(line: Line, civil: number, reached: number): boolean {
  if (!line.fixed) return matches(line, civil);
  // A repeated time runs only at its first occurrence.
  return civil > reached && (matches(line, civil) || leapsOver(line, reached, civil));
}

function basesOfDay(line: Line, day: number): readonly number[] {
  const known = line.days.get(day);
  if (known !== undefined) return known;
  const { local, reached } = civilDay(line.zone, day);
  const bases: number[] = [];
  for (const [index, civil] of local.entries()) {
    if (isBase(line, civil, reached[index] ?? civil)) bases.push((day * MINUTES + index) * 60);
  }
  line.days.set(day, bases);
  return bases;
}

const lines = new Map<string, Line>();

/** Yields every base slot in [from, to] in order. Every `H` must already be resolved. */
export function* basesFrom(expression: string, zone: string, from: number, to: number): Generator<number> {
  const id = `${zone} ${expression}`;
  const line = lines.get(id) ?? readLine(expression, zone);
  lines.set(id, line);
  const last = Math.floor(to / 86_400);
  for (let day = Math.floor(from / 86_400); day <= last; day++) {
    for (const base of basesOfDay(line, day)) if (base >= from && base <= to) yield base;
  }
}
