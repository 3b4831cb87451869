import { expect, test } from 'vitest';
import { formatInstant } from '#core/time/instant.ts';
import { snapshotSchedule } from '#schedules/snapshot-schedule/index.ts';
import { readManualRun, readOther, readRun } from '#schedules/snapshot-schedule/observe.ts';
import { TERMINATING } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { schedule, snapshot } from '#test/schedules/snapshot-schedule/world.ts';
import { at } from '#test/support/given-tick.ts';

const SLOT = '2026-06-09T03:00:00Z';
const END = '2026-06-09T03:10:00Z';
const RUNNING = snapshot('a', SLOT, { phase: 'Running' });
const MANUAL = mergePatched(RUNNING, {
  metadata: { labels: null, annotations: { 'minutehand.dev/manual': 'true' } },
});
const NO_CAPACITY = [{ type: 'RepositorySlotAvailable', status: 'False' }];

test.each([
  [{ phase: 'Pending', conditions: NO_CAPACITY }, 'parked', true],
  [{ phase: 'Running', conditions: NO_CAPACITY }, 'parked', undefined],
  [{ phase: 'Pending' }, 'parked', undefined],
  [{ snapshot: {} }, 'kept', true],
  [{ snapshot: null }, 'kept', undefined],
  [{}, 'kept', undefined],
  [{ timing: { endTime: END } }, 'historyTime', at(END)],
  [{}, 'historyTime', at(SLOT)],
  [{}, 'createdAt', at(SLOT)],
  [{}, 'slot', at(SLOT)],
])('a Snapshot with the status %j has %s: %s', (status, field, expected) => {
  expect(readRun(snapshot('a', SLOT, status), schedule('nightly'))[field]).toBe(expected);
});

test.each([
  [{}, true],
  [{ namespace: 'other' }, undefined],
  [{ annotations: { 'minutehand.dev/owner-uid': 'other' } }, undefined],
  [{ annotations: { 'minutehand.dev/manual': null } }, undefined],
])('a manual Snapshot that is changed by %j is a manual run of its schedule: %s', (metadata, expected) => {
  expect(readManualRun(mergePatched(MANUAL, { metadata }), schedule('nightly'))?.manual).toBe(expected);
});

test.each([
  [{}, true],
  [{ metadata: TERMINATING }, false],
  [{ status: { phase: 'Pending' } }, false],
  [{ spec: { policyRef: { name: 'files' } } }, false],
  [{ spec: { policyRef: { namespace: 'other' } } }, false],
])('a running Snapshot that is changed by %j holds another schedule of its policy: %s', (patch, expected) => {
  expect(readOther(mergePatched(RUNNING, patch), schedule('weekly'), new Set(['pg'])) !== undefined).toBe(
    expected,
  );
});

test.each([
  [undefined, undefined, []],
  [SLOT, undefined, [SLOT]],
  [SLOT, at(SLOT), []],
])(
  'with the last slot %s and the last success %s, a tick looks up the Snapshots of %j',
  (last, recordedSuccess, expected) => {
    const object = { status: { lastSchedule: { at: last } } };
    expect(
      snapshotSchedule.completed.awaited({ object, recordedSuccess }, (slot) => [formatInstant(slot)]),
    ).toEqual(expected);
  },
);
