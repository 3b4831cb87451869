import { expect, test } from 'vitest';
import { lacksDatabase } from '#api/backups/listed-databases.ts';

const postgres = (list) =>
  `The Backup has the databases ${list}. To restore one alone, pass --parameter database=NAME.`;
const mariadb = (list) => `The Backup has the databases ${list}. A restore drops each one that it loads.`;

test.each([
  ['invoice', postgres('contacts, invoices, tickets'), true],
  ['invoices', postgres('contacts, invoices, tickets'), false],
  ['tickets', postgres('contacts, invoices, tickets'), false],
  ['wiki', postgres('shop, wiki "é"'), true],
  ['a, b', postgres('a, b, c'), false],
  ['zoo', postgres('contacts, invoices and 12 more'), false],
  ['shop', mariadb('shop wiki'), false],
  ['shops', mariadb('shop wiki'), true],
  ['shop', 'A restore needs about 31 MB of free space.', false],
])('the database %j and the notes %j give %s', (name, notes, expected) => {
  expect(lacksDatabase(notes, name)).toBe(expected);
});
