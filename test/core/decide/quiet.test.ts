import { expect, test } from 'vitest';
import { canSkipReadingRuns } from '#core/decide/quiet.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { tick } from '#test/support/given-tick.ts';
import { memberObjects } from '#test/support/group-members.ts';

const TTL = { spec: { jobTemplate: { spec: { ttlSecondsAfterFinished: 30 } } } };

test.each([
  ['no due slot', true, {}],
  ['a due slot', false, { spec: { schedule: '30 * * * *' } }],
  ['a pause', true, { metadata: { annotations: { 'minutehand.dev/suspend': 'true' } } }],
  [
    'a pause and a due slot',
    false,
    { metadata: { annotations: { 'minutehand.dev/suspend': 'true' } }, spec: { schedule: '30 * * * *' } },
  ],
  ['a time to live and no result of its last slot', false, TTL],
  [
    'a time to live and a success of its last slot',
    true,
    { ...TTL, status: { lastSuccessfulTime: '2027-03-02T03:00:00Z' } },
  ],
])('a tick can skip the Jobs of a handed-over CronJob with %s: %s', (_title, expected, patch) => {
  const [cronJob] = memberObjects([{ name: 'a', cron: '0 * * * *', last: '03:00' }]);
  const [entry] = tick('2027-03-02T03:30:00Z', [mergePatched(cronJob, patch)]).entries.values();
  expect(canSkipReadingRuns(entry, { status: undefined })).toBe(expected);
});
