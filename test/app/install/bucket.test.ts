import { expect, test } from 'vitest';
import { readBucket } from '#app/install/bucket.ts';

test.each([
  ['vault/live', 'vault/live'],
  ['s3://vault/live', 'vault/live'],
  ['S3://vault/live/eu/', 'vault/live/eu'],
  ['s3://vault', 'vault'],
  ['sftp:/srv/backups', 'sftp:/srv/backups'],
  ['sftp:/', 'sftp:/'],
  ['s3-offsite:vault/live', 's3-offsite:vault/live'],
  ['sftp-site-2:/srv/backups', 'sftp-site-2:/srv/backups'],
  ['local-backups/live', 'local-backups/live'],
  ['vault/a..b', 'vault/a..b'],
  ['/vault', '/vault'],
  ['s3:/vault', 's3:/vault'],
  ['MyVault', 'MyVault'],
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
  's3-offsite:',
  's3-offsite://vault',
  's3-Offsite:vault',
  's3_offsite:vault',
  's3-:vault',
  'arn:aws:s3:::vault',
])('--bucket %s is rejected in words', (text) => {
  expect(() => readBucket(text)).toThrow('write BUCKET/PREFIX or s3://BUCKET/PREFIX');
});

test.each([
  ['local:/backups', 'names no remote storage'],
  ['crypt-offsite:vault', 'names no remote storage'],
  ['pvc:backups', 'set the value backups.claim'],
  ['../backups', "has '..' in its path"],
  ['s3://vault/../live', "has '..' in its path"],
])('--bucket %s, which the pods would reject, gets the error "%s"', (text, error) => {
  expect(() => readBucket(text)).toThrow(error);
});
