import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DIALECTS } from '#core/slot/dialect.ts';
import { compileTiming } from '#core/slot/timing.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import type { DialectName } from './support/compiled.ts';
import { compiled, problemOf } from './support/compiled.ts';

describe('an invalid cron expression', () => {
  it.each([
    ['0 6 * * 7', 'kubernetes', 'day of week', '7', 'use `0` or `sun`'],
    ['0 6 * * 1-7', 'plan', 'day of week', '1-7', 'use `1-6,0`'],
    ['0 6 * * 0-7', 'defrag', 'day of week', '0-7', 'use `0-6`'],
    ['0 24 * * *', 'kubernetes', 'hour', '24', 'use `0`'],
    ['60 * * * *', 'kubernetes', 'minute', '60', 'use a value from 0 to 59'],
    ['0 22-2 * * *', 'kubernetes', 'hour', '22-2', 'use `22-23,0-2`'],
    ['0 23-2 * * *', 'kubernetes', 'hour', '23-2', 'use `23,0-2`'],
    ['0 22-0 * * *', 'kubernetes', 'hour', '22-0', 'use `22-23,0`'],
    ['0 20-5/3 * * *', 'kubernetes', 'hour', '20-5/3', 'use `20-23/3,2-5/3`'],
    ['0 0 * * fri-mon', 'kubernetes', 'day of week', 'fri-mon', 'use `fri-sat,sun-mon`'],
    ['0 0 * nov-feb *', 'kubernetes', 'month', 'nov-feb', 'use `nov-dec,jan-feb`'],
    ['0 0 * * monday', 'kubernetes', 'day of week', 'monday', 'use `mon`'],
    ['0 0 * * MONTUE', 'kubernetes', 'day of week', 'MONTUE', 'use `mon,tue`'],
    ['*/0 * * * *', 'kubernetes', 'minute', '*/0', 'use a step of 1 or more'],
    ['/5 * * * *', 'kubernetes', 'minute', '/5', 'use `*/5`'],
    [
      'H 2 * * *',
      'kubernetes',
      'minute',
      'H',
      expect.stringMatching(/^use a number from 0 to 59; .*minutehand.dev\/cron/),
    ],
    ['H/15 2 * * *', 'kopiur', 'minute', 'H/15', 'use `H`, without range, step or list'],
    ['h 2 * * *', 'kopiur', 'minute', 'h', 'use `H`, without range, step or list'],
    [
      '0 6 * * 5#6',
      'kopiur',
      'day of week',
      '5#6',
      'use, for example, `5#2`, the second Friday, or `5L`, the last one',
    ],
    [
      '0 6 LW * *',
      'kopiur',
      'day of month',
      'LW',
      'a Plan or a handed-over CronJob accepts this syntax in the annotation minutehand.dev/cron (docs/guides/scheduling.md)',
    ],
    ['0 0 * * 8', 'kopiur', 'day of week', '8', 'use a value from 0 to 7'],
  ] as const)(
    '%s in dialect %s is rejected with the field %s, the text %s and a fix',
    (expression, dialect, field, text, fix) => {
      const problem = problemOf(expression, { dialect });
      expect(problem).toMatchObject({ code: 'InvalidSchedule', field, text, fix });
      expect(problem.what).toBe(`${field} \`${text}\` is invalid`);
      expect(problem.why.length).toBeGreaterThan(10);
    },
  );

  it.each([
    [
      '0 0 6 * * *',
      'kubernetes',
      'expected exactly 5 fields, found 6',
      'there is no field for seconds; use `0 6 * * *`',
    ],
    [
      '0 9 ? * 2-6 *',
      'kubernetes',
      'expected exactly 5 fields, found 6',
      'this is the syntax of AWS, which adds a year and counts Sunday as 1; use `0 9 * * 1-5`',
    ],
    [
      '10 */6 * * * *',
      'kubernetes',
      'expected exactly 5 fields, found 6',
      'if the first field means seconds, use `*/6 * * * *`; runs then start 10 seconds earlier; if the last field is extra, use `10 */6 * * *`',
    ],
    [
      '',
      'kubernetes',
      'the schedule is empty',
      'use `*` for a field that may have any value, as in `0 3 * * *`',
    ],
    ['@every 1h', 'plan', 'the shortcut `@every 1h` is invalid', 'use a step, such as `*/30 * * * *`'],
    ['@every 1h', 'defrag', 'the shortcut `@every 1h` is invalid', 'use a step, such as `*/30 * * * *`'],
    ['@every 2d', 'kubernetes', 'the shortcut `@every 2d` is invalid', 'use `@every 48h`'],
    ['@Daily', 'kubernetes', 'the shortcut `@Daily` is invalid', 'use `@daily`'],
    [
      'tz=UTC 0 3 * * *',
      'kubernetes',
      'expected exactly 5 fields, found 6',
      'set the zone in the timeZone field',
    ],
    [
      'TZ=UTC 0 3 * * *',
      'kopiur',
      'the zone prefix `TZ=UTC` is not supported by this kind',
      'remove the prefix and set schedule.timezone',
    ],
    ['TZ=UTC', 'plan', 'the zone prefix `TZ=UTC` has no schedule after it', 'use `TZ=UTC 0 3 * * *`'],
  ] as const)('%j in dialect %s is rejected with: %s', (expression, dialect, what, fix) => {
    expect(problemOf(expression, { dialect })).toMatchObject({ what, fix });
  });

  it('with H in a CronJob is rejected with a hint that SnapshotSchedule supports H', () => {
    expect(problemOf('H 2 * * *').why).toContain('SnapshotSchedule');
  });

  it('is rejected by its length if it has more than 1,000 characters', () => {
    const problem = problemOf(`${'0,'.repeat(500)}0 0 * * *`);
    expect(problem).toMatchObject({ code: 'InvalidSchedule', what: 'the schedule has 1009 characters' });
    expect(
      compileTiming({ expression: `${'0,'.repeat(490)}0 0 * * *`, dialect: DIALECTS.plan, zone: 'UTC' }).ok,
    ).toBe(true);
  });

  it('is rejected if its jitter window spans more than a million slots', () => {
    const year = 365 * 86_400;
    expect(problemOf('* * * * *', { jitterSeconds: 3 * year })).toMatchObject({
      code: 'UnsupportedSchedule',
    });
    expect(compiled('0 3 * * *', { jitterSeconds: 3 * year, seed: 'uid' }).spread?.window).toBe(3 * year);
  });

  const letters = fc.string({ unit: fc.constantFrom(...'0123456789*?/-,#LWHhTZ=@ \tmonjan~+') });
  const dialects = fc.constantFrom<DialectName>('kubernetes', 'defrag', 'plan', 'kopiur');

  it('always gets a reason and a fix, for random input', async () => {
    await fc.assert(
      fc.property(
        letters,
        fc.array(letters, { minLength: 5, maxLength: 5 }),
        dialects,
        (text, fields, dialect) => {
          for (const expression of [text, fields.join(' ')]) {
            const result = compileTiming({
              expression,
              dialect: DIALECTS[dialect],
              zone: 'UTC',
            });
            if (result.ok) continue;
            expect(result.problem.what).not.toContain('the schedule `');
            expect(result.problem.why).not.toBe('');
            expect(result.problem.fix ?? '').not.toBe('');
          }
        },
      ),
      { numRuns: 400 * RANDOM_FACTOR },
    );
  });
});

describe('the note on restricting both day of month and day of week', () => {
  it.each(['0 9 1-7 * 1', '0 0 13 * 5', '0 0 1-31 * 1', '0 0 */2 * 1'])(
    '%s gets a note that it fires when either field matches',
    (expression) => {
      const [note] = compiled(expression).notes;
      expect(note?.code).toBe('EitherDayField');
      expect(note?.what).toContain('when either matches');
    },
  );

  it.each(['0 9 * * 1', '0 9 1 * *', '0 9 */1 * 1', '@weekly', '0 9 ? * 1'])(
    '%s gets no note',
    (expression) => {
      expect(compiled(expression).notes).toEqual([]);
    },
  );
});
