import { expect, test } from 'vitest';
import { failureOf, reportedLines, wasInterrupted } from '#backups/driver/job/pod-reports.ts';

const job = (failed: number, reason = 'BackoffLimitExceeded') => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'undo', uid: 'job' },
  status: { failed, conditions: [{ type: 'Failed', status: 'True', reason, message: 'gave up' }] },
});
const pods = (ends: object[], phase = 'Failed', uid = 'job') =>
  ends.map((terminated, index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `pod-${index}`, namespace: 'shop', ownerReferences: [{ uid }] },
    status: { phase, initContainerStatuses: [{ name: 'load', state: { terminated } }] },
  }));
const exit = (message: string, exitCode = 1) => ({ exitCode, message });

test.each([
  [[exit('No key.\n'), exit('No key.\n')], 'container load exited with 1: No key.', false],
  [
    [exit('Changed.'), exit('Unchanged.')],
    'container load exited with 1: Changed. Then container load exited with 1: Unchanged.',
    false,
  ],
  [[{ exitCode: 137, reason: 'OOMKilled' }], 'container load exited with 137 (OOMKilled)', true],
  [[], 'gave up', true],
])('summarizes the failed attempts %j of a Job', (ends, text, interrupted) => {
  const failed = job(Math.max(1, ends.length));
  expect([failureOf(pods(ends), failed), wasInterrupted(pods(ends), failed)]).toEqual([
    `BackoffLimitExceeded: ${text}${ends.length > 0 ? `; see kubectl logs -n shop pod-${ends.length - 1} -c load` : ''}`,
    interrupted,
  ]);
});

test('the failure message masks and shortens a log, and ignores the pods of another Job', () => {
  const ends = [exit(`${'noise '.repeat(600)}postgres://app:hunter2@db refused`)];
  expect(failureOf(pods(ends), job(1))).toMatch(/^(?!.*hunter2).{700,780}@db refused; see /);
  expect(failureOf(pods(ends, 'Failed', 'other'), job(1))).toBe('BackoffLimitExceeded: gave up');
});

test('collects the warnings of a succeeded pod', () => {
  expect(
    reportedLines('warning', pods([exit('warning: One.\nother\nwarning: Two.', 0)], 'Succeeded'), job(0)),
  ).toBe('One. Two.');
});

test("after the driver's failure policy has ended a Job, the message starts with the container's cause", () => {
  expect(failureOf(pods([{ exitCode: 1, message: 'No room.' }]), job(1, 'PodFailurePolicy'))).toMatch(
    /^container load exited with 1: No room\./,
  );
  expect(failureOf([], job(1, 'PodFailurePolicy'))).toBe('PodFailurePolicy: gave up');
});
