import { expect, test } from 'vitest';
import { withRestore } from '#backups/restore/past-restores.ts';
import { at } from '#test/support/given-tick.ts';

const timeOf = (hour) => `2027-03-01T0${hour}:00:00Z`;

test.each([
  [[1], 1, [1]],
  [[2], 1, [1, 2]],
  [[0, 1, 2, 3, 4, 5, 6, 7, 8], 9, [0, 2, 3, 4, 5, 6, 7, 8, 9]],
])('a Backup with restores at the hours %j and then at %i records %j', (earlier, hour, expected) => {
  const backup = { metadata: { annotations: { 'minutehand.dev/restored-at': earlier.map(timeOf).join() } } };
  expect(withRestore(backup, { startedAt: at(timeOf(hour)) })).toBe(expected.map(timeOf).join());
});
