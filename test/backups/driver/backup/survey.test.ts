import { expect, test } from 'vitest';
import { surveyAnnotations } from '#backups/driver/backup/survey.ts';
import { earlierBackupsOn } from '#backups/storage/earlier-backups.ts';
import { backupJob } from '#test/backups/driver/support/given.ts';
import { AT, Series } from '#test/backups/support/series.ts';

const FOUND_SEVEN = { 'earlier-backups': JSON.stringify({ count: 7, foundAt: AT }) };
const stored = (count, oldest) => ({ stored: { count, oldest } });

test.each([
  ['a record of 7', {}, 7, FOUND_SEVEN],
  ['a record of 7', stored(2, 'own.dump'), 7, FOUND_SEVEN],
  ['a record of 7', stored(1, 'own.dump'), undefined, FOUND_SEVEN],
  ['a record of 7', stored(1, 'own.0123abcd.dump'), 7, FOUND_SEVEN],
  [
    'a lost report',
    stored(5, 'old.dump'),
    4,
    { 'earlier-backups': JSON.stringify({ count: 0, foundAt: AT }) },
  ],
  ['no record', stored(5, 'old.dump'), undefined, {}],
])(
  'after a Backup with %s, an upload that reports %j records %s earlier Backups',
  (_title, survey, count, fields) => {
    const { input, now } = new Series({}, { name: 'nightly' }).manual(fields, 'own');
    const order = { object: backupJob(), namespace: 'shop', name: 'new', now };
    const annotations = surveyAnnotations({ order, survey, referents: input.referents });
    expect(earlierBackupsOn({ metadata: { annotations } })?.count).toBe(count);
  },
);
