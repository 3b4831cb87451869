import { expect, test } from 'vitest';
import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { readyReasonOf } from '#backups/api/ready-reasons.ts';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import { keyOf } from '#core/object/key.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { backup, backupJob, batchJob, inputOf, restoreJob } from '#test/backups/driver/support/given.ts';
import { READY } from '#test/backups/driver/support/states.ts';
import { AT, TERMINATING } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';

/** Decides from the objects, and applies that to a store which `meanwhile` has changed. */
async function applyAfter(objects, meanwhile) {
  const store = memoryStore({ objects: [...READY, ...objects] });
  const input = inputOf({ objects: store.objects() });
  const reconciliation = reconcile({
    ...input,
    settings: { ...input.settings, events: 'off' },
    kinds: [],
    drivers: [JOB_DRIVER],
  });
  meanwhile(store);
  const report = await applyChangeSet(store, reconciliation, { isStopped: () => store.isStopped === true });
  return { report, stored: Object.groupBy(store.objects(), ({ kind }) => kind) };
}

const failing = (write, kind) => (store) => store.failWrite(write, { kind, message: 'no' });
const stoppingAt = (write) => (store) =>
  store.beforeWrite(write, () => Object.assign(store, { isStopped: true }));
const editing = (object, metadata) => (store) =>
  store.edit(keyOf(object), (one) => mergePatched(one, { metadata }));
const both = (first, second) => (store) => {
  first(store);
  second(store);
};

/** Positions of the writes that start a restore, counted from 1. */
const [STATUS, CLAIM, RECORD] = [1, 2, 3];

test.each([
  ['the Backup gets a label', 1, editing(backup(), { labels: { team: 'a' } })],
  [
    'the Backup is marked for deletion',
    0,
    editing(backup(), { annotations: { 'minutehand.dev/deleting': AT } }),
  ],
  ['the Backup is re-created', 0, editing(backup(), { uid: 'new' })],
  ['the Backup is deleted', 0, (store) => store.remove(keyOf(backup()))],
  ['the RestoreJob is edited', 0, editing(restoreJob(), { labels: { team: 'a' } })],
  ['the RestoreJob is not found', 0, failing(STATUS, 'gone')],
  ['the write to the Backup times out', 0, failing(CLAIM, 'transient')],
  ['the write to the Backup is forbidden', 0, failing(CLAIM, 'forbidden')],
  ['the record is forbidden', 1, failing(RECORD, 'forbidden')],
  ['the record is invalid', 1, failing(RECORD, 'invalid')],
  ['the record times out', 0, failing(RECORD, 'transient')],
  ['the tick is stopped', 0, stoppingAt(RECORD)],
])('if %s after the read, a restore gets %i Jobs', async (_title, count, meanwhile) => {
  const { report, stored } = await applyAfter([backup(), restoreJob()], meanwhile);
  expect(stored.Job ?? []).toHaveLength(count);
  expect(report.partial).toBe(count === 0);
});

const CREATE = 2;

test.each([
  ['finds its own Job', 'JobCreated', 'started', (store) => store.put(batchJob())],
  [
    "finds another owner's Job",
    'BackupFailed',
    'failed',
    (store) => store.put(batchJob({}, { owner: 'other' })),
  ],
  [
    'finds a terminating Job',
    'JobStarting',
    'started',
    (store) => store.put(batchJob({}, { metadata: TERMINATING })),
  ],
  ['is forbidden', 'JobCreateRejected', 'waiting', failing(CREATE, 'forbidden')],
  ['times out', 'JobCreateRejected', 'waiting', failing(CREATE, 'transient')],
  ['is invalid', 'BackupFailed', 'failed', failing(CREATE, 'invalid')],
  [
    'is invalid, and the next write times out',
    'JobStarting',
    'started',
    both(failing(CREATE, 'invalid'), failing(CREATE + 1, 'transient')),
  ],
  [
    'is invalid, and the tick is stopped',
    'JobStarting',
    'started',
    both(failing(CREATE, 'invalid'), stoppingAt(CREATE)),
  ],
])(
  'if the create %s, a BackupJob has the reason %s and is reported as %s',
  async (_title, reason, state, meanwhile) => {
    const { report, stored } = await applyAfter([backupJob()], meanwhile);
    expect([readyReasonOf(stored.BackupJob[0]), report.works[0].state]).toEqual([reason, state]);
  },
);

test.each([
  ['forbidden', '02:30:30', 'Running'],
  ['forbidden', '02:30:29', 'Failed'],
  ['transient', '02:30:29', 'Running'],
])('at 03:00:30, a BackupJob whose creates are %s since %s is %s', async (kind, time, phase) => {
  const status = {
    phase: 'Running',
    startedAt: `2026-11-29T${time}Z`,
    conditions: [{ type: 'Ready', reason: 'JobCreateRejected' }],
  };
  const { stored } = await applyAfter([backupJob(status)], failing(1, kind));
  expect(stored.BackupJob[0].status.phase).toBe(phase);
});

test.each([
  ['gone', false],
  ['transient', true],
])("a repair of a Backup's status that fails as %s makes the tick partial: %s", async (kind, expected) => {
  const imported = backup({}, { metadata: { annotations: { 'minutehand.dev/artifact': '{}' } } });
  expect((await applyAfter([imported], failing(1, kind))).report.partial).toBe(expected);
});
