import { expect, test } from 'vitest';
import { isHeldRepeat, mayBeLeftOver, restoreBlocker } from '#backups/restore/open-restores.ts';
import { backup, GROUP, inputOf, restoreJob } from '#test/backups/driver/support/given.ts';
import { TERMINATING } from '#test/backups/support/series.ts';

const time = (clock) => `2026-11-29T${clock}Z`;
const OWN = { 'minutehand.dev/owner-uid': 'uid-order' };
const IMPORTED = { ...OWN, 'minutehand.dev/imported': time('03:00:00') };
const applied = (uid) => ({
  ...OWN,
  'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({ metadata: { uid } }),
});

function dated(annotations, taken, created) {
  return backup(undefined, {
    metadata: { uid: 'uid-backup', annotations, creationTimestamp: time(created) },
    spec: { takenAt: time(taken) },
  });
}

test.each([
  ['an imported', '02:58:00', '02:59:00', true, IMPORTED],
  ['an imported and owned', '02:58:00', '02:59:00', true, { 'minutehand.dev/recovered': time('02:59:00') }],
  ['an own', '02:59:00', '03:00:30', false, OWN],
  ['an own', '01:00:00', '02:00:00', false, OWN],
  ['a copied', '01:00:00', '02:00:01', true, OWN],
  ['an edited', '02:58:00', '02:59:00', false, applied(undefined)],
  ['a copied', '02:58:00', '02:59:00', true, applied('old')],
])(
  'for %s Backup that was taken at %s and created at %s, a RestoreJob from 03:00 may be left over: %s',
  (_title, taken, created, expected, annotations) => {
    expect(mayBeLeftOver(restoreJob(), dated(annotations, taken, created))).toBe(expected);
  },
);

const annotated = (key, value) =>
  restoreJob({}, { metadata: { annotations: { [`minutehand.dev/${key}`]: value } } });
const waiting = (reason) => restoreJob({ conditions: [{ type: 'Ready', status: 'False', reason }] });

test.each([
  ['is new', true, restoreJob()],
  ['is pending', true, restoreJob({ phase: 'Pending' })],
  ['is running', false, restoreJob({ phase: 'Running' })],
  ['is manual', true, annotated('manual', 'true')],
  ['is confirmed with its uid', false, annotated('confirm-restore', 'uid-restore')],
  ["names the Backup's uid", false, annotated('confirm-restore', 'uid-backup')],
  ['is confirmed with another uid', true, annotated('confirm-restore', 'uid-earlier')],
  ['may have run', false, waiting('RestoreInDoubt')],
])('a RestoreJob for an import that %s is held as a repeat: %s', (_title, expected, restore) => {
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
  ['a restore that awaits confirmation', 'free', [waiting('RestoreAlreadyRequested'), backup()]],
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
