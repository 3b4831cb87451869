import { expect, test } from 'vitest';
import { isLost, laterObservation } from '#backups/storage/artifact-state.ts';
import { LOST, Series } from '#test/backups/support/series.ts';

test.each([
  [-1, 'Missing'],
  [0, 'Missing'],
  [1, 'Present'],
])('an artifact that was present %i s after it was missing is %s', (at, expected) => {
  const missing = { state: 'Missing', at: 0 };
  const present = { state: 'Present', at };
  expect([laterObservation(missing, present).state, laterObservation(present, missing).state]).toEqual([
    expected,
    expected,
  ]);
});

const reportsLoss = (s) => ({
  message: `${s.backups[0].status.artifact.uri} does not exist`,
  completedAt: s.time,
});
const TEST_AFTER_LOSS = {
  verification: JSON.stringify({
    result: 'Passed',
    requestedAt: '2027-03-01T05:00:00Z',
    completedAt: '2027-03-01T06:00:00Z',
  }),
};

test.each([
  ['was lost and then restored', false, (s) => s.nights(1, LOST).wait(1).restore(0)],
  ['was lost and is being restored', true, (s) => s.nights(1, LOST).wait(1).restore(0, 'Running')],
  ['was restored and then lost', true, (s) => s.nights(1, LOST).restore(0)],
  ['was lost and then passed a test', false, (s) => s.nights(1, { ...LOST, ...TEST_AFTER_LOSS })],
  [
    'a restore did not find',
    true,
    (s) => s.nights(1).restore(0, 'Failed').patch(s.restores[0], 'status', reportsLoss(s)),
  ],
  ['the next backup did not find', true, (s) => s.nights(1).nights(1, { warnings: reportsLoss(s).message })],
])('a Backup that %s counts as lost: %s', (_title, expected, story) => {
  expect(isLost(story(new Series()).judge().verdicts.at(-1).backup)).toBe(expected);
});
