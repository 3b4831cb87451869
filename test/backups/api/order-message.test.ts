import { expect, test } from 'vitest';
import { createdMessage, readOrderMessage } from '#backups/api/order-message.ts';

test.each([
  [undefined, { jobName: undefined, isJobFailure: false, cause: undefined, remarks: [] }],
  [createdMessage('db-1'), { jobName: 'db-1', cause: undefined }],
  ['the Job db-1 was created', { jobName: 'db-1', cause: undefined }],
  [createdMessage('db-1', 'no node: full'), { jobName: 'db-1', cause: 'no node: full' }],
  ['Job db-1 is complete; warning: One; two; note: Three', { remarks: ['warning: One; two', 'note: Three'] }],
  ['DeadlineExceeded', { isJobFailure: true }],
  ['BackoffLimitExceeded: gave up', { isJobFailure: true }],
  ['container dump exited with 1', { isJobFailure: true }],
  ['BackupClass db has no container ', { jobName: undefined, isJobFailure: false }],
])('the message %j is read as %j', (message, expected) => {
  expect(readOrderMessage(message)).toMatchObject(expected);
});
