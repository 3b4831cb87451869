/** Matching the rows of a dump of MariaDB or MySQL to the two readings of their exact FLOAT values. */

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { SCRIPTS } from '#tools/gen/scripts.ts';
import { suiteResources } from './pods.ts';

const { directory } = await suiteResources();

type Rows = readonly (readonly [key: number, value: number])[];
const range = (from: number, to: number): Rows =>
  Array.from({ length: to - from }, (_, at) => [from + at, 1_000_001 + ((from + at) % 4)]);
const rounded = (value: number) => Number(value.toPrecision(6));
const inserted = (rows: Rows) => `INSERT INTO \`t\` VALUES ${rows.map((row) => `(${row})`)};`;

async function correct(before: Rows, dumped: Rows, after: Rows) {
  const cwd = await directory();
  for (const [name, rows] of Object.entries({ before, after })) {
    await mkdir(join(cwd, name));
    const lines = rows.map(([key, value]) => `${rounded(value)}\t${value}\t#0\t${key}\n`);
    await writeFile(join(cwd, name, '1'), gzipSync(lines.join('')));
  }
  await writeFile(join(cwd, 'rounded'), '1\t21\t`shop`.`t`\n');
  const statement = inserted(dumped.map(([key, value]) => [key, rounded(value)]));
  const input = `-- Current Database: \`shop\`\n\n-- Dumping data for table \`t\`\n\n${statement}\n\n`;
  const programs = ['lines', 'floats'].flatMap((name) => ['-f', `${SCRIPTS}/mysql/${name}.awk`]);
  const { stdout } = await execa('awk', programs, { cwd, input, env: { LC_ALL: 'C' } });
  const read = (name: string) => readFile(join(cwd, name), 'utf8').catch(() => '');
  return {
    statement: stdout.split('\n').at(-1),
    changed: await read('changed'),
    unread: await read('unread'),
  };
}

const REPEATED: Rows = range(0, 4).map(([, value]) => [1, value]);

test.each<[string, Rows, Rows, Rows]>([
  ['rows that repeat a key', REPEATED, REPEATED, REPEATED],
  ['a queue', range(0, 6), range(2, 8), range(4, 10)],
  ['a table that is filled just before the dump', [], range(0, 21_000), range(0, 21_000)],
  ['a large purge just before the dump', range(0, 12_000), range(11_900, 12_000), range(11_900, 12_000)],
])('%s: all values are exact', async (_, before, dumped, after) => {
  expect(await correct(before, dumped, after)).toEqual({
    statement: inserted(dumped),
    changed: '',
    unread: '',
  });
});

test.each([
  ['before the snapshot', 2_000_002, 2_000_002, 2_000_002],
  ['after the snapshot', 1_000_001, 2_000_002, 1_000_001],
  ['before and after the snapshot', 2_000_002, 3_000_003, 2_000_000],
])('a row that is updated %s (%i, then %i) is named, and has %i', async (_, dumped, after, expected) => {
  expect(await correct([[1, 1_000_001]], [[1, dumped]], [[1, after]])).toEqual({
    statement: inserted([[1, expected]]),
    changed: '`shop`.`t` (1 row)\n',
    unread: '',
  });
});

test('if both readings lack many rows, the table counts as unread', async () => {
  expect(await correct(range(0, 1), range(0, 1002), [])).toMatchObject({
    changed: '',
    unread: '`shop`.`t`\n',
  });
});
