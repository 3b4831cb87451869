import { expect, test } from 'vitest';
import { halvingOf, parseTally } from '#backups/data-loss/tallies.ts';

test.each([
  ['shop=3x2 40x1', ['shop', [40, 3, 3]]],
  ['shop=', ['shop', []]],
  ['a=b c=1000x1', ['a=b c', [1000]]],
  ['shop=3x2 ...', undefined],
  ['shop=35x1', undefined],
  ['shop=1x9999999999', undefined],
  ['3x2', undefined],
])('the text %j is the tally %j', (text, expected) => {
  expect(parseTally(text)).toEqual(expected);
});

const tables = (count, rows = 10) => Array(count).fill(rows);

test.each([
  ['five of six tables', [300, 40, 30, 8, 5, 3], [300, 1], { halved: 5, tables: 6, isSevere: true }],
  ['three of three', tables(3), [], undefined],
  ['four of eight', tables(8), tables(4), { halved: 4, tables: 8, isSevere: true }],
  ['four of nine', tables(9), tables(5), { halved: 4, tables: 9, isSevere: false }],
  ['four of sixteen', tables(16), tables(12), { halved: 4, tables: 16, isSevere: false }],
  ['four of seventeen', tables(17), tables(13), undefined],
  ['exactly half of the rows', tables(8), tables(8, 5), undefined],
  ['over half of the rows', tables(8), tables(8, 4), { halved: 8, tables: 8, isSevere: true }],
  ['only the largest table, whose match the next one takes', [900, 80, 7, 1, 1], [80, 7, 1, 1], undefined],
])('a halving of %s', (_, earlier, later, expected) => {
  expect(halvingOf(earlier, later)).toEqual(expected);
});

test.each([
  ['two of three tables', [200, 30, 5], [5], { halved: 2, tables: 3, isSevere: true }],
  ['the only table', [9], [], { halved: 1, tables: 1, isSevere: true }],
  ['one of three tables', [200, 30, 5], [200, 30], undefined],
  ['three of seven', tables(7), tables(4), undefined],
  ['no table', [], [], undefined],
])('in a new data directory, a halving of %s', (_, earlier, later, expected) => {
  expect(halvingOf(earlier, later, true)).toEqual(expected);
});
