import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { FAST, LONG_PARTS, ONLY_LONG, QUICK, SLOW } from './stages.ts';

test('each test file is in exactly one stage', () => {
  const staged = [...QUICK, ...FAST, ...SLOW, ...ONLY_LONG];
  expect(staged.sort()).toEqual(globSync('**/*.test.ts', { cwd: 'test' }).sort());
});

test('the weekly workflow runs every part of the long stage', () => {
  const { jobs } = parse(readFileSync('.github/workflows/long.yaml', 'utf8'));
  expect(jobs.long.strategy.matrix.part).toEqual([...LONG_PARTS.keys()]);
});
