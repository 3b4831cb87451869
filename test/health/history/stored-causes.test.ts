import { expect, test } from 'vitest';
import { storedCause } from '#health/history/record-runs.ts';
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
  ['container main exited with 1: the upload had not succeeded', undefined],
  ['container main exited with 1: CronJob extract had not succeeded', undefined],
  ['container main exited with 1: waited for too long', undefined],
  ['container main exited with 1: CronJob dump had the concurrency group db', undefined],
  ['CronJob dump is invalid: its check had not succeeded', undefined],
])('the cause "%s" of a run has the reason %s', (cause, reason) => {
  expect(reasonOf({ cause })).toBe(reason);
});

test.each([
  ['masked', 'Plan 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b', '(masked'],
  ['shortened', `CronJob ${'a'.repeat(253)}`, '…'],
])('a cause keeps its reason if a name in it is %s', (_, schedule, mark) => {
  const group = 'g'.repeat(63);
  const reasonWhenStored = (cause: string) => reasonOf({ cause: storedCause(cause) });
  expect(storedCause(behindMemberCause(schedule, group))).toContain(mark);
  expect(reasonWhenStored(behindPredecessorCause(schedule))).toBe('behindPredecessor');
  expect(reasonWhenStored(behindMemberCause(schedule, group))).toBe('behindMember');
  expect(reasonWhenStored(behindStuckMemberCause(schedule, group))).toBe('behindStuckMember');
});
