import { expect, test } from 'vitest';
import { readBucket } from '#app/install/bucket.ts';

test.each([
  ['vault/live', 'vault/live'],
  ['s3://vault/live', 'vault/live'],
  ['S3://vault/live/eu/', 'vault/live/eu'],
  ['s3://vault', 'vault'],
  ['sftp:/srv/backups', 'sftp:/srv/backups'],
])('--bucket %s sets backups.bucket to %s', (text, expected) => {
  expect(readBucket(text)).toBe(expected);
});

test.each([
  's3://',
  's3:///live',
  's3://minio:9000/vault',
  's3://vault?region=eu',
  'gs://vault',
  'My Backups',
  'arn:aws:s3:::vault',
])('--bucket %s is rejected in words', (text) => {
  expect(() => readBucket(text)).toThrow('write BUCKET/PREFIX or s3://BUCKET/PREFIX');
});
