import type { BaseSchedule, Decision, Finding } from '#core/kind/kind.ts';
import { countBits } from '#core/slot/bits.ts';
import { splitWords } from '#core/slot/blanks.ts';
import type { Timing, TimingProblem } from '#core/slot/timing.ts';

type TimedSchedule = Pick<BaseSchedule, 'timing'>;

function problemFinding(schedule: TimedSchedule, problem: TimingProblem): Finding {
  const path = problem.code === 'UnknownTimeZone' ? schedule.timing.zonePath : schedule.timing.expressionPath;
  const fix = problem.fix === undefined ? {} : { fix: problem.fix };
  return { code: problem.code, severity: 'error', path, what: problem.what, why: problem.why, ...fix };
}

function neverFinding(schedule: TimedSchedule, timing: Timing): Finding {
  return {
    code: 'NeverFires',
    severity: 'error',
    path: schedule.timing.expressionPath,
    what: `the schedule ${JSON.stringify(timing.expression)} does not match any future time`,
    why: 'no run would ever be started',
    fix: 'use a date that exists and at least one value in every field',
  };
}

/** The API server now rejects a TZ prefix in a CronJob schedule, but still honours stored ones. */
function prefixFindings(schedule: TimedSchedule, timing: Timing): Finding[] {
  if (!timing.storedPrefix) return [];
  const [prefix = ''] = timing.expression.split(' ');
  return [
    {
      code: 'UnsupportedSchedule',
      severity: 'error',
      path: schedule.timing.expressionPath,
      what: `the schedule begins with the zone prefix ${JSON.stringify(prefix)}; ${timing.zone.name} is used`,
      why: 'the API server rejects this on create; an existing schedule still works, and its time zone field is ignored',
      fix: 'remove the prefix and set the time zone field',
    },
  ];
}

function minutesOf({ fields }: Timing): number {
  return countBits(fields.minutesLow) + countBits(fields.minutesHigh);
}

function fieldsOf({ expression }: Timing): readonly string[] {
  return splitWords(expression).filter((word) => !word.includes('TZ='));
}

/** Matches `* 3 * * *` and `* * * * 0`. A range such as `* 9-17 * * *` is a deliberate period of activity. */
function everyMinuteFinding(
  { timing: { expressionPath } }: TimedSchedule,
  timing: Timing,
): Finding | undefined {
  const [minute, hour = '', ...days] = fieldsOf(timing);
  const named = hour === '*' ? days.filter((field) => field !== '*' && field !== '?') : [hour];
  if (minute !== '*' || named.length === 0 || named.some((field) => /-|^\*\/1$/.test(field)))
    return undefined;
  return {
    code: 'EveryMinute',
    severity: 'warning',
    path: expressionPath,
    what: 'the minute field is *, so the schedule fires 60 times in each hour that matches',
    why: 'a * matches every value, even if a later field is restricted',
    fix: 'set the minute to a number such as 0, or to 0-59 if every minute is intended',
  };
}

/** The first three fields, with the number of their values and the period after which they restart. */
const STEP_FIELDS = [
  { name: 'minute', size: 60, period: 'hour' },
  { name: 'hour', size: 24, period: 'day' },
  { name: 'day', size: 31, period: 'month' },
] as const;

function largeStepFindings({ timing: { expressionPath } }: TimedSchedule, timing: Timing): Finding[] {
  const fields = fieldsOf(timing);
  return STEP_FIELDS.flatMap(({ name, size, period }, index): Finding[] => {
    const field = fields[index] ?? '';
    if (!(Number(/^\*\/(\d+)$/.exec(field)?.[1]) > size)) return [];
    const what = `the ${name} field ${field} matches once every ${period}`;
    const why = `a step restarts every ${period}, so it cannot span several`;
    const fix = 'use a single value, and put the interval in a later field';
    return [{ code: 'StepTooLarge', severity: 'warning', path: expressionPath, what, why, fix }];
  });
}

function oftenFindings(
  { timing: { oftenBecause, expressionPath } }: TimedSchedule,
  timing: Timing,
): Finding[] {
  const minutes = oftenBecause === undefined ? 0 : minutesOf(timing);
  if (oftenBecause === undefined || minutes <= 1) return [];
  return [
    {
      code: 'FiresOften',
      severity: 'warning',
      path: expressionPath,
      what: `the schedule ${JSON.stringify(timing.expression)} fires ${minutes} times an hour`,
      why: oftenBecause,
    },
  ];
}

function noteFindings(schedule: TimedSchedule, timing: Timing): Finding[] {
  const notes = timing.notes.map(
    (note): Finding => ({
      code: note.code,
      severity: 'note',
      path: schedule.timing.expressionPath,
      what: note.what,
    }),
  );
  const everyMinute = everyMinuteFinding(schedule, timing);
  return [
    ...prefixFindings(schedule, timing),
    ...(everyMinute ? [everyMinute] : oftenFindings(schedule, timing)),
    ...largeStepFindings(schedule, timing),
    ...notes,
  ];
}

export function timingFindings(schedule: TimedSchedule, decision: Decision): readonly Finding[] {
  switch (decision.state) {
    case 'deleting':
      return [];
    case 'badTiming':
      return [problemFinding(schedule, decision.problem)];
    case 'never':
      return [neverFinding(schedule, decision.timing)];
    default:
      return decision.timing === undefined ? [] : noteFindings(schedule, decision.timing);
  }
}
