import { expect, test } from 'vitest';
import { contentsOf, lacksDatabase } from '#backups/storage/contents.ts';

const read = (name, text) => contentsOf({ metadata: { annotations: { [`minutehand.dev/${name}`]: text } } });
const postgres = (list) =>
  `The Backup has the databases ${list}. To restore one alone, pass --parameter database=NAME.`;
const mariadb = (list) => `The Backup has the databases ${list}. A restore drops each one that it loads.`;

test.each([
  ['invoice', postgres('contacts, invoices, tickets'), true],
  ['invoices', postgres('contacts, invoices, tickets'), false],
  ['tickets', postgres('contacts, invoices, tickets'), false],
  ['wiki', postgres('shop, wiki "é"'), true],
  ['a, b', postgres('a, b, c'), false],
  ['my wiki', mariadb('my wiki shop'), false],
  ['zoo', postgres('contacts, invoices and 12 more'), false],
  ['shop', mariadb('shop wiki'), false],
  ['shops', mariadb('shop wiki'), true],
  ['shop', 'A restore needs about 31 MB of free space.', false],
])('the database %j and the notes %j give %s', (name, notes, expected) => {
  expect(lacksDatabase(name, read('notes', notes))).toBe(expected);
});

test.each([
  [
    'stale',
    'The standby has paused its replay, so the backup may lack everything after 2026-12-01T00:00:00Z (02:00:00 ago). Repair it, or back up from the primary.',
  ],
  [
    'missing',
    'The database hr was left out, because PGUSER may not connect. Grant that, or list it in minutehand.dev/parameter.excludeDatabases.',
  ],
])('a warning of 0.3.0 is read as %s data', (field, warning) => {
  expect(read('warnings', `shop: ${warning} Another warning.`)).toEqual({ [field]: [warning] });
});
