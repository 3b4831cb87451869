import { expect, it } from 'vitest';
import { enumerateSlots, firstAfter } from '#core/slot/search.ts';
import { at, compiled, formatOrNull } from '#test/core/slot/support/compiled.ts';

/** robfig/cron gets these clock changes wrong. Each case expects the correct slot. */

it.each([
  [
    'a 30-minute clock change does not skip the rest of the day',
    '0 3 * * *',
    'Australia/Lord_Howe',
    '2026-10-03T12:00Z',
    '2026-10-03T16:00:00Z',
  ],
  [
    'a Thursday job does not fire on Friday after a midnight gap',
    '0 6 * * 4',
    'Africa/Cairo',
    '2027-04-29T20:30Z',
    '2027-05-06T03:00:00Z',
  ],
  [
    'a change inside an hour does not fire in the wrong hour',
    '45 2 * * *',
    'Pacific/Chatham',
    '2026-09-26T13:00Z',
    '2026-09-27T13:00:00Z',
  ],
  [
    'a midnight gap on the first of the month does not skip the month',
    '0 9 1 10 *',
    'America/Asuncion',
    '2017-08-15T02:00Z',
    '2017-10-01T12:00:00Z',
  ],
  [
    'the first occurrence of a repeated hour fires first',
    '16 3 * * *',
    'Pacific/Chatham',
    '2027-04-03T12:00Z',
    '2027-04-03T13:31:00Z',
  ],
  [
    'the second occurrence of a repeated hour fires next',
    '16 3 * * *',
    'Pacific/Chatham',
    '2027-04-03T13:31Z',
    '2027-04-03T14:31:00Z',
  ],
  [
    'the search continues past a day that the zone skipped',
    '0 0 30 12 *',
    'Pacific/Apia',
    '2011-12-28T00:00Z',
    '2012-12-29T10:00:00Z',
  ],
])('%s: %s in %s after %s', (_, expression, zone, after, next) => {
  expect(formatOrNull(firstAfter(compiled(expression, { zone }), at(after)))).toBe(next);
});

it('a schedule in Pacific/Chatham fires in both occurrences of the repeated hour, in order', () => {
  const timing = compiled('*/20 3 * * *', { zone: 'Pacific/Chatham' });
  const slots = enumerateSlots(timing, at('2027-04-03T12:00Z'), at('2027-04-04T00:00Z'), 20);
  expect(slots.map(formatOrNull)).toEqual([
    '2027-04-03T13:15:00Z',
    '2027-04-03T13:35:00Z',
    '2027-04-03T13:55:00Z',
    '2027-04-03T14:15:00Z',
    '2027-04-03T14:35:00Z',
    '2027-04-03T14:55:00Z',
  ]);
});
