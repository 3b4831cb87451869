import { expect, test } from 'vitest';
import { readPodReport, readRemarks } from '#kubernetes/pods/pod-report.ts';

const URI = 's3://vault/a.dump';

test.each([
  [`${URI} does not exist`, 'Missing'],
  [`${URI}.roles does not exist`, 'Missing'],
  [`Reading ${URI} failed: ${URI} does not exist`, 'Missing'],
  [`${URI} is truncated`, 'Changed'],
  [`${URI} does not match its checksum`, 'Changed'],
  [`${URI} is encrypted, but no passphrase is set`, 'Undecryptable'],
  [`The Secret does not decrypt ${URI}. Check it.`, 'Undecryptable'],
  [`${URI} could not be reached`, 'Named'],
  [`${URI}.json does not exist`, 'Named'],
  ['s3://vault/b.dump does not exist', undefined],
])('the message "%s" says of the artifact: %s', (message, expected) => {
  expect(readPodReport(message).artifact(URI)).toBe(expected);
});

test.each([
  ['', { fields: undefined, error: '', outcomes: [], isHarmless: false, isNothingDeleted: false }],
  [
    'note: One.\n{"sizeBytes":3}\nwarning: Two.\nwarning: Three.',
    { fields: { sizeBytes: 3 }, notes: ['One.'], warnings: ['Two.', 'Three.'] },
  ],
  ['{"sizeBytes":3}\nother', { fields: undefined }],
  [
    'No room.\ndestination: database shop\noutcome: unchanged\n',
    { error: 'No room.', destination: 'database shop', outcomes: ['unchanged'] },
  ],
  ['destination: far\noutcome', { error: 'destination: far\noutcome', destination: undefined }],
  ['outcome: fine', { outcomes: [] }],
  ['Denied. Nothing was deleted.', { isNothingDeleted: true }],
  ['The database was not changed. Then container download exited with 1', { isHarmless: true }],
  ['The load failed. Then The database was not changed.', { isHarmless: false }],
  ['The database b was not changed. Restored: a.', { isHarmless: false }],
])('the message %j is read as %j', (message, expected) => {
  expect(readPodReport(message)).toMatchObject(expected);
});

const LOCKS = 'A restore in one transaction may run out of locks. Raise max_locks_per_transaction.';

test.each([
  [[], [['fewLocks', LOCKS]]],
  [
    ['my (old) $& shop'],
    [
      ['other', 'Slow. '],
      ['fewLocks', `my (old) $& shop: ${LOCKS}`],
      ['other', ' '],
      ['fewLocks', `unlisted: ${LOCKS}`],
    ],
  ],
  [
    ['shop'],
    [
      ['databaseOfRestore', 'shop: '],
      ['other', 'A restore '],
      ['keepsCollections', 'keeps the collections that this Backup lacks'],
    ],
  ],
  [[], [['other', 'shop: A restore is slow.']]],
])('with the databases %j, stored remarks are cut into %j', (databases, parts) => {
  const stored = parts.map(([, text]) => text).join('');
  expect(readRemarks(stored, databases)).toEqual(parts.map(([kind, text]) => ({ kind, text })));
});
