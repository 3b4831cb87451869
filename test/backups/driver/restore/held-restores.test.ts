import { expect, test } from 'vitest';
import { CONFIRM_ANNOTATION, RECORD_ANNOTATION } from '#backups/api/annotations.ts';
import { LAST_APPLIED_ANNOTATION } from '#core/object/annotations.ts';
import { backup, jobCreatedStatus, planOrder, restoreJob } from '#test/backups/driver/support/given.ts';
import { READY } from '#test/backups/driver/support/states.ts';
import { AT } from '#test/backups/support/series.ts';

const record = (fields) => ({
  annotations: {
    [RECORD_ANNOTATION]: JSON.stringify({ name: 'back', uid: 'uid-restore', phase: 'Running', ...fields }),
  },
});
const applied = (uid) => ({
  annotations: { [LAST_APPLIED_ANNOTATION]: JSON.stringify({ metadata: { uid } }) },
});
const usedBy = (uid) => ({ annotations: { 'minutehand.dev/restore.back': uid } });
const FROM_VELERO = { labels: { 'velero.io/restore-name': 'all' } };
const confirmed = (uid) => ({ ...FROM_VELERO, annotations: { [CONFIRM_ANNOTATION]: uid } });

test.each([
  ['its own record', 'RestoreStarted', record({})],
  ['its own record of a start', 'RestoreInDoubt', record({ startedAt: AT })],
  ['a record of another uid', 'RestoreInDoubt', record({ uid: 'old' })],
  ['a record of another name', 'RestoreInDoubt', record({ name: 'old' })],
  ['an imported success', 'RestoreCompleted', record({ uid: 'old', phase: 'Succeeded' })],
  ['an imported failure', 'RestoreFailed', record({ uid: 'old', phase: 'Failed' })],
  ['an applied manifest without a uid', 'RestoreStarted', applied(undefined)],
  ['an applied manifest with another uid', 'RestoreInDoubt', applied('old')],
  ["Velero's label", 'RestoreInDoubt', FROM_VELERO],
  ["Velero's label and a confirmation", 'RestoreStarted', confirmed('uid-restore')],
  ["Velero's label and a copied confirmation", 'RestoreInDoubt', confirmed('old')],
  ['a Backup that it has claimed', 'RestoreStarted', {}, usedBy('uid-restore')],
  ['a Backup that a namesake has claimed', 'RestoreAlreadyRequested', {}, usedBy('old')],
])('a RestoreJob with no status and %s gets the reason %s', (_title, reason, metadata, ofBackup = {}) => {
  const objects = [...READY, restoreJob({}, { metadata }), backup(undefined, { metadata: ofBackup })];
  expect(planOrder({ objects }).reason).toBe(reason);
});

test.each(['RestoreInDoubt', 'RestoreAlreadyRequested'])(
  'a RestoreJob stays held as %s after the cause has gone',
  (reason) => {
    const held = restoreJob({ phase: 'Pending', conditions: [{ type: 'Ready', reason }] });
    expect(planOrder({ objects: [...READY, held, backup()] })).toMatchObject({ state: 'pending', reason });
  },
);

test.each([
  [
    'has a Job that is unreadable',
    restoreJob(jobCreatedStatus('back-restore')),
    { unreadable: ['batch/Job'] },
  ],
  [
    'is imported while Jobs are unreadable',
    restoreJob({}, { metadata: record({ uid: 'old' }) }),
    { unreadable: ['batch/Job'] },
  ],
  [
    'is imported while the driver only observes',
    restoreJob({}, { metadata: record({ uid: 'old' }) }),
    { writer: 'observe' },
  ],
])('a RestoreJob that %s gets no write', (_title, order, given) => {
  expect(planOrder({ objects: [...READY, order], ...given }).steps).toEqual([]);
});
