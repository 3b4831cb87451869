import { expect, test } from 'vitest';
import { isHeldRepeat, predatesImport, restoreBlocker } from '#backups/restore/open-restores.ts';
import { backup, GROUP, inputOf, restoreJob } from '#test/backups/driver/support/given.ts';
import { TERMINATING } from '#test/backups/support/series.ts';

const time = (clock) => `2026-11-29T${clock}Z`;
const OWN = { 'minutehand.dev/owner-uid': 'uid-order' };
const IMPORTED = { ...OWN, 'minutehand.dev/imported': time('03:00:00') };
const APPLIED = { ...OWN, 'kubectl.kubernetes.io/last-applied-configuration': '{}' };

function dated(annotations, taken, created) {
  return backup(undefined, {
    metadata: { annotations, creationTimestamp: time(created) },
    spec: { takenAt: time(taken) },
  });
}

test.each([
  ['an imported', '02:59:00', '02:59:59', false, IMPORTED],
  ['an imported', '02:59:00', '03:00:00', true, IMPORTED],
  ['an own', '01:00:00', '03:00:00', false, OWN],
  ['an own', '02:55:00', '03:00:01', false, OWN],
  ['an own', '02:54:59', '03:00:01', true, OWN],
  ['an applied', '02:55:00', '03:00:01', true, APPLIED],
  ['an unmarked', '02:55:00', '03:00:01', true, {}],
])(
  'a RestoreJob from 03:00 predates %s Backup that was taken at %s and created at %s: %s',
  (_title, taken, created, expected, annotations) => {
    expect(predatesImport(restoreJob(), dated(annotations, taken, created))).toBe(expected);
  },
);

const annotated = (key, value) =>
  restoreJob({}, { metadata: { annotations: { [`minutehand.dev/${key}`]: value } } });
const waiting = (reason) => restoreJob({ conditions: [{ type: 'Ready', status: 'False', reason }] });

test.each([
  ['is new', true, restoreJob()],
  ['is pending', true, restoreJob({ phase: 'Pending' })],
  ['is running', false, restoreJob({ phase: 'Running' })],
  ['is manual', false, annotated('manual', 'true')],
  ['is confirmed with its uid', false, annotated('confirm-restore', 'uid-restore')],
  ['is confirmed with another uid', true, annotated('confirm-restore', 'uid-earlier')],
  ['may have run', false, waiting('RestoreInDoubt')],
])('a RestoreJob that predates an import and %s is held as a repeat: %s', (_title, expected, restore) => {
  expect(isHeldRepeat(restore, dated(IMPORTED, '01:00:00', '03:00:10'))).toBe(expected);
});

const runningInto = (kind, name, apiGroup = '') =>
  restoreJob(
    { phase: 'Running' },
    { spec: { backupRef: { name: 'nightly-1' }, targetApplicationRef: { apiGroup, kind, name } } },
  );

test.each([
  ['a new restore', 'held', [restoreJob(), backup()]],
  ['a terminating restore', 'held', [restoreJob({ phase: 'Running' }, { metadata: TERMINATING }), backup()]],
  [
    'a restore of a terminating Backup',
    'held',
    [restoreJob({ phase: 'Running' }), backup(undefined, { metadata: TERMINATING })],
  ],
  ['a pending restore', 'held', [restoreJob({ phase: 'Pending' }), backup()]],
  ['a pending restore that awaits its Backup', 'free', [restoreJob({ phase: 'Pending' })]],
  ['a restore in an unknown phase', 'held', [restoreJob({ phase: 'Paused' }), backup()]],
  [
    'a restore in another namespace',
    'free',
    [restoreJob({ phase: 'Running' }, { metadata: { namespace: 'books' } })],
  ],
  ['a restore into another kind', 'free', [runningInto('Postgres', 'sessions'), backup()]],
  ['a restore into another group', 'free', [runningInto('Redis', 'sessions', 'example.org'), backup()]],
  ['a failed restore', 'free', [restoreJob({ phase: 'Failed' }), backup()]],
  ['a finished restore', 'free', [restoreJob({ phase: 'Succeeded' }), backup()]],
  ['a restore that awaits confirmation', 'free', [waiting('RestorePredatesBackup'), backup()]],
  ['a restore that predates an import', 'free', [restoreJob(), dated(IMPORTED, '01:00:00', '03:00:10')]],
  ['a restore into another application', 'free', [runningInto('Redis', 'carts'), backup()]],
  ['a restore that awaits its Backup', 'free', [restoreJob()]],
  ['a running restore of a deleted Backup', 'held', [restoreJob({ phase: 'Running' })]],
  ['a restore of a deleted Backup into the application', 'held', [runningInto('Redis', 'sessions')]],
  ['a restore of a deleted Backup into another name', 'free', [runningInto('Redis', 'carts')]],
  ['a restore of a deleted Backup into another kind', 'free', [runningInto('Postgres', 'sessions')]],
  ['a restore of an unreadable Backup', 'held', [restoreJob()], [`${GROUP}/Backup`]],
  ['unreadable RestoreJobs', 'unreadable', [], [`${GROUP}/RestoreJob`]],
])('with %s, a backup of the application is %s', (_title, expected, objects, unreadable = []) => {
  const application = { apiGroup: 'apps.cozystack.io', kind: 'Redis', name: 'sessions' };
  const blocker = restoreBlocker(inputOf({ objects, unreadable }).referents, 'shop', application);
  expect(blocker?.code ?? 'free').toBe(expected);
});
