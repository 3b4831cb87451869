import { resolve } from 'node:path';
import { build } from 'esbuild';
import { describe, expect, test } from 'vitest';
import { createAdmission } from '#kubernetes/admission/admission.ts';
import { builtInRules } from '#kubernetes/admission/built-in-rules.ts';
import { RULE_CASES } from '#test/system/policies/rule-cases.ts';
import { judgeAttempt, ownAdmission, TYPES } from './judge-attempt.ts';

const ROOT = resolve(import.meta.dirname, '../../..');

describe('the admission rules built into the program', () => {
  test('give the same results as the files in policies/', () => {
    const files = ownAdmission();
    const inside = createAdmission(builtInRules(), { types: TYPES, objects: [] });
    for (const { accepted, refused } of RULE_CASES) {
      expect(judgeAttempt(inside, accepted)).toEqual(judgeAttempt(files, accepted));
      expect(judgeAttempt(inside, refused)).toEqual(judgeAttempt(files, refused));
    }
    expect(inside.tally.count()).toBeGreaterThan(50);
  });
});

/** Returns the modules that a file imports statically, directly or indirectly. */
function startsWith(
  file: string,
  inputs: Readonly<Record<string, { imports: readonly { path: string; kind: string }[] }>>,
): ReadonlySet<string> {
  const seen = new Set<string>();
  const queue = [file];
  for (let next = queue.pop(); next !== undefined; next = queue.pop()) {
    if (seen.has(next)) continue;
    seen.add(next);
    for (const { path, kind } of inputs[next]?.imports ?? []) if (kind !== 'dynamic-import') queue.push(path);
  }
  return seen;
}

test('validate loads the CEL evaluator at startup, but plan, reconcile, next, explain, get and run do not', async () => {
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: ['src/main.ts'],
    bundle: true,
    write: false,
    metafile: true,
    platform: 'node',
    format: 'esm',
    logLevel: 'silent',
  });
  const isEvaluator = (path: string): boolean => /cel-js|re2js|own-rules|^src\/admission\//.test(path);
  expect(Object.keys(metafile.inputs).filter(isEvaluator)).not.toEqual([]);
  expect([...startsWith('src/cli/command/validate.ts', metafile.inputs)].some(isEvaluator)).toBe(true);
  for (const file of [
    'src/main.ts',
    ...['plan', 'reconcile', 'next', 'explain', 'get', 'run'].map((verb) => `src/cli/command/${verb}.ts`),
  ]) {
    expect(Object.keys(metafile.inputs)).toContain(file);
    expect([...startsWith(file, metafile.inputs)].filter(isEvaluator)).toEqual([]);
  }
});
