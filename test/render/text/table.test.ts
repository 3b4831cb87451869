import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DEFAULT_TEXT } from '#render/text/palette.ts';
import { table } from '#render/text/table.ts';
import { fitCommand } from '#render/text/wrap.ts';

const terminal = (width: number) => ({ ...DEFAULT_TEXT, width, isFitted: true });
const COLUMNS = [
  'NAME',
  'STATE',
  { title: 'AGE', optional: 1 },
  { title: 'URI', isWide: true },
  { title: 'WHY', isReason: true },
];
const ROWS = [
  ['db', 'failing', '3 d', 's3://a', 'no space'],
  ['a-much-longer-name', 'healthy', '1 d', 's3://b', ''],
];

test.each([
  [42, 'puts the reason beside its row', 'db                  failing  3 d  no space'],
  [41, 'puts the reason below its row', 'db                  failing  3 d\n    no space'],
  [31, 'drops the optional column', 'db                  failing\n    no space'],
  [26, 'lets the long name overflow', 'a-much-longer-name\n      healthy  1 d'],
])('a table in %i columns %s', (width, _, row) => {
  expect(table(COLUMNS, ROWS, terminal(width))).toContain(row);
});

test('names of any length up to the width are whole, and no line is too long', async () => {
  const word = (letter: string) => fc.integer({ min: 1, max: 76 }).map((length) => letter.repeat(length));
  const rows = fc.array(fc.tuple(...[...'abcde'].map(word)), { maxLength: 4 });
  await fc.assert(
    fc.property(rows, (cells) => {
      const texts = table(COLUMNS, cells, terminal(80));
      expect(texts.join('\n')).not.toMatch(/.{81}/);
      for (const [index, [name, state, , , why]] of cells.entries())
        expect(texts[index + 1].split(/\s+/)).toEqual(expect.arrayContaining([name, state, why]));
    }),
  );
});

test('a wrapped command gives the shell the same words', () => {
  const wrapped = fitCommand('  ', `printf %s, first 'a quoted  word' 'it'\\''s here' last`, terminal(22));
  expect(wrapped).toContain(' \\\n');
  expect(execFileSync('sh', ['-c', wrapped], { encoding: 'utf8' })).toBe(
    "first,a quoted  word,it's here,last,",
  );
});
