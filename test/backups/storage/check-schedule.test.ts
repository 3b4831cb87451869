import { expect, test } from 'vitest';
import { checksOn, isCheckDue } from '#backups/storage/check-schedule.ts';

const HOUR = 3600;

/** The Backup was taken at the time 0. */
const check = (hour, fields = {}) => ({
  from: 0,
  to: 0,
  requestedAt: hour * HOUR,
  completedAt: (hour + 1) * HOUR,
  ...fields,
});

test.each([
  ['no check', 20, []],
  ['a check at hour 5', 25, [check(5)]],
  ['checks at the hours 5 and 9', 29, [check(5), check(9)]],
  ['a check of later Backups', 20, [check(5, { from: 1, to: 1 })]],
  ['a check of earlier Backups', 20, [check(5, { from: -1, to: -1 })]],
  ['a check that failed at hour 6', 7, [check(5, { message: 'timeout' })]],
  ['a failed check and a later success', 29, [check(5, { message: 'timeout' }), check(9)]],
])('with %s, the next storage check is due at hour %i', (_title, hour, recorded) => {
  const checks = checksOn(recorded.map((storageCheck) => ({ storageCheck })));
  expect([hour * HOUR - 1, hour * HOUR].map((now) => isCheckDue({ takenAt: 0 }, checks, now))).toEqual([
    false,
    true,
  ]);
});

test('no storage check is due while one is unfinished', () => {
  expect(isCheckDue({ takenAt: 0 }, [check(5, { completedAt: undefined })], 99 * HOUR)).toBe(false);
});

test.each([
  ['Missing', 1, true],
  ['Missing', 0, false],
  ['Present', 1, false],
])(
  'an artifact that was seen %s %i s after its check is checked again at once: %s',
  (state, seconds, expected) => {
    const observation = { state, at: 5 * HOUR + seconds };
    expect(isCheckDue({ takenAt: 0, observation }, [check(5)], 6 * HOUR)).toBe(expected);
  },
);
