import { expect, test } from 'vitest';
import {
  behindMemberCause,
  behindPredecessorCause,
  behindStuckMemberCause,
  behindStuckRunCause,
  IN_ROUTINE_STOP,
  MISSED_DEADLINE,
  MISSED_NEXT_SLOT,
  NOT_STARTED,
  RUN_DELETED,
  reasonOf,
  stuckCause,
  TICKS_STOPPED,
  WAS_BUSY,
  WAS_SUSPENDED,
} from '#health/history/stored-causes.ts';

// Histories of earlier releases contain the texts in the first column. Do not change them.
test.each([
  ['the schedule was suspended', 'suspended', WAS_SUSPENDED],
  ['an earlier run was still active', 'busy', WAS_BUSY],
  ['ticks had stopped', 'ticksStopped', TICKS_STOPPED],
  ['no tick started it in time', 'notStarted', NOT_STARTED],
  ['the cluster had a routine stop', 'routineStop', IN_ROUTINE_STOP],
  ['it did not start before its deadline', undefined, MISSED_DEADLINE],
  ['it did not start before the next slot', undefined, MISSED_NEXT_SLOT],
  ['the run was deleted without a recorded success', undefined, RUN_DELETED],
  ['its run was stuck', 'stuck', stuckCause()],
  ['its run was stuck: no node fits', 'stuck', stuckCause('no node fits')],
  ['an earlier run was stuck', 'behindStuckRun', behindStuckRunCause()],
  ['an earlier run was stuck: no node fits', 'behindStuckRun', behindStuckRunCause('no node fits')],
  ['CronJob extract had not succeeded', 'behindPredecessor', behindPredecessorCause('CronJob extract')],
  ['CronJob dump had the concurrency group db', 'behindMember', behindMemberCause('CronJob dump', 'db')],
  [
    'CronJob dump had the concurrency group db for too long',
    'behindStuckMember',
    behindStuckMemberCause('CronJob dump', 'db'),
  ],
])('the stored cause "%s" keeps its text, and has the reason %s', (stored, reason, written) => {
  expect(written).toBe(stored);
  expect(reasonOf({ cause: stored })).toBe(reason);
});

test.each([
  [undefined, undefined],
  ['container main exited with 1', undefined],
  ['container main exited with 1: ticks had stopped', undefined],
  ['DeadlineExceeded: Job was active longer than specified deadline', 'deadlineExceeded'],
  ['its run was stuck: container main exited with 1: waited for too long', 'stuck'],
  ['an earlier run was stuck: container main exited with 1: the upload had not succeeded', 'behindStuckRun'],
])('the cause "%s" of a run has the reason %s', (cause, reason) => {
  expect(reasonOf({ cause })).toBe(reason);
});
