import { expect, test } from 'vitest';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import { postponeOverLimit } from '#backups/driver/queue/admission.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import { driverInput } from '#core/reconcile/orders.ts';
import { formatInstant } from '#core/time/instant.ts';
import { backup, backupJob, batchJob, GROUP, inputOf, jobEnd } from '#test/backups/driver/support/given.ts';
import { Series, TERMINATING } from '#test/backups/support/series.ts';
import { at } from '#test/support/given-tick.ts';

const NOW = '2026-11-29T12:00:00Z';
const ago = (seconds) => formatInstant(at(NOW) - seconds);

function status(reason, age = 0, startedAge = age) {
  return {
    phase: 'Running',
    startedAt: ago(startedAge),
    conditions: [
      { type: 'Ready', reason, message: 'Job nightly-1-backup was created', lastTransitionTime: ago(age) },
    ],
  };
}

function underTest(mark = {}) {
  const requestedAt = ago(5000);
  const annotations = {
    'minutehand.dev/verify-request': requestedAt,
    'minutehand.dev/verify-queue': JSON.stringify({ requestedAt, ...mark }),
  };
  return backup(undefined, { metadata: { annotations } });
}

const ready = (state = status('Queued')) =>
  backupJob(state, { metadata: { name: 'own', namespace: 'books', creationTimestamp: ago(1000) } });
const running = (age = 0) => [backupJob(status('JobCreated', age)), batchJob()];
const decidedEarlier = (state, reason) => ({
  settings: { earlierOrders: new Map([[keyId(keyOf(backupJob())), { state, reason }]]) },
});
const WAITING = { wait: { message: '', isBlocked: false, seenAt: NOW } };
const JOBS_UNREADABLE = { unreadable: ['batch/Job'], pods: { state: 'unreadable', reason: '403' } };
const SHARDED = { settings: { isSharded: true } };

/** The tick selects only `own`. The other runs are older. */
function postponement(others, { own = ready(), limit = 1, settings = {}, ...given } = {}) {
  const input = inputOf({
    objects: [own, backup(undefined, { metadata: { name: 'old' } }), ...others],
    now: NOW,
    ...given,
  });
  const selected = driverInput({ ...input, settings, isSelected: (one) => one === own }, JOB_DRIVER);
  return postponeOverLimit([own], limit, { ...input, ...selected }).get(own);
}

test.each([
  ['no other run', 'starts', []],
  ['unreadable Backups', 'waits', [], { unreadable: [`${GROUP}/Backup`] }],
  ['unreadable BackupJobs', 'waits', [], { unreadable: [`${GROUP}/BackupJob`] }],
  ['a running backup', 'waits', running()],
  [
    'a terminating backup whose Job still runs',
    'waits',
    [backupJob(status('JobCreated'), { metadata: TERMINATING }), batchJob()],
  ],
  [
    'a backup whose Job is terminating',
    'waits',
    [backupJob(status('JobCreated')), batchJob({}, { metadata: TERMINATING })],
  ],
  [
    'a backup whose Job is complete',
    'starts',
    [backupJob(status('JobCreated')), batchJob(jobEnd('Complete'))],
  ],
  [
    'a backup whose Job has another owner',
    'starts',
    [backupJob(status('JobCreated')), batchJob({}, { owner: 'earlier' })],
  ],
  ['a running backup and a second place', 'starts', running(), { limit: 2 }],
  ['a backup whose Job has failed', 'starts', [backupJob(status('JobCreated')), batchJob(jobEnd('Failed'))]],
  ['a failed backup whose Job still runs', 'starts', [backupJob({ phase: 'Failed' }), batchJob()]],
  ['a Job without its strategy', 'starts', [backupJob(status('JobCreated')), batchJob({}, { pinned: '' })]],
  ['a created Job that is unreadable', 'waits', running(), JOBS_UNREADABLE],
  ['a new BackupJob and unreadable Jobs', 'starts', [backupJob()], JOBS_UNREADABLE],
  [
    'a rejected Backup and unreadable Jobs',
    'starts',
    [backupJob(status('BackupCreateRejected'))],
    JOBS_UNREADABLE,
  ],
  ['a backup that was queued 600 s ago', 'waits', [backupJob(status('Queued', 600))]],
  ['a backup that was queued 601 s ago', 'starts', [backupJob(status('Queued', 601))], { own: ready({}) }],
  ['an interrupted start', 'starts', [backupJob(status('JobStarting'))]],
  ["another shard's first create", 'waits', [backupJob(status('JobStarting'))], SHARDED],
  ["another shard's repeated create", 'starts', [backupJob(status('JobStarting', 0, 60))], SHARDED],
  ["another shard's new BackupJob", 'starts', [backupJob()], SHARDED],
  [
    "another shard's unrecorded Job and a second place",
    'starts',
    [backupJob(status('JobStarting')), batchJob()],
    { ...SHARDED, limit: 2 },
  ],
  ['a backup that this tick has started', 'waits', [backupJob()], decidedEarlier('started', 'BackupStarted')],
  ['a backup that this tick has queued', 'waits', [backupJob()], decidedEarlier('pending', 'Queued')],
  [
    'a backup that this tick has superseded',
    'starts',
    [backupJob(status('Queued'))],
    decidedEarlier('finished', 'Superseded'),
  ],
  ['a queued test', 'waits', [underTest(WAITING)]],
  ['a test without a Job', 'starts', [underTest()]],
  ['a test whose Job is unreadable', 'waits', [underTest()], JOBS_UNREADABLE],
  [
    'a queued test, unreadable Jobs and a second place',
    'starts',
    [underTest(WAITING)],
    { ...JOBS_UNREADABLE, limit: 2 },
  ],
])('with %s, a ready backup %s', (_title, expected, others, given = {}) => {
  expect(postponement(others, given) ? 'waits' : 'starts').toBe(expected);
});

test.each([
  ['Queued', 299, false],
  ['Queued', 300, true],
  ['QueueBlocked', 0, true],
  ['JobCreateRejected', 300, false],
])('a waiting backup that was marked %s %i s ago is written again: %s', (reason, age, needsWrite) => {
  expect(postponement(running(), { own: ready(status(reason, age)) })).toMatchObject({
    needsWrite,
    position: 1,
  });
});

test.each([
  [6 * 3600, {}, false],
  [6 * 3600 + 1, {}, true],
  [6 * 3600 + 1, { 'max-duration': '7h' }, false],
])(
  'a backup that has run for %i s under a Plan with %j blocks the queue: %s',
  (age, annotations, expected) => {
    const { plan } = new Series(annotations, { name: 'nightly' });
    expect(postponement([...running(age), plan]).wait.isBlocked).toBe(expected);
  },
);

test.each([
  [899, 'ImagePullBackOff', 0, 'waits'],
  [900, 'ImagePullBackOff', 0, 'starts'],
  [900, 'ImagePullBackOff', 1, 'waits'],
  [900, 'container dump exited with 1', 0, 'waits'],
])(
  'behind a Job of %i s with the recorded cause "%s" and %i ready pods, a backup %s',
  (age, cause, count, expected) => {
    const state = status('JobCreated', age);
    state.conditions[0].message += `, but has no ready pod: ${cause}`;
    const found = postponement([backupJob(state), batchJob({ ready: count })], {
      pods: JOBS_UNREADABLE.pods,
    });
    expect(found ? 'waits' : 'starts').toBe(expected);
  },
);
