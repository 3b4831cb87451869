import { expect, test } from 'vitest';
import { withPlainLists } from '#backups/api/parameter-lists.ts';

test.each([
  ['cache\nscratch\n', 'cache,scratch'],
  ['app, cache\n', 'app,cache'],
  ['\tapp ,\r\n,, app,wiki "é" ', 'app,wiki "é"'],
  ['*\n', '*'],
  [' \n', ''],
])('the list %j becomes %j, and another parameter stays as it is', (text, expected) => {
  expect(withPlainLists({ databases: text, dump: text })).toEqual({ databases: expected, dump: text });
});
