/** Selects the tests of a long run, so that it repeats as little as possible of `.ci/run`. */

import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { execa } from 'execa';
import type { TestSpecification } from 'vitest/node';
import { FAST, INDEPENDENT_CASES, ONLY_LONG, QUICK, SCRIPT_TESTS, SLOW } from './stages.ts';

export const CONFIG = 'test/vitest.config.ts';

const hasProperties = (file: string): boolean =>
  readFileSync(`test/${file}`, 'utf8').includes("'fast-check'");

/** The run has these files, and those that import one of them. */
export function relatedFiles({ hasNewSeed = false, hasNewPrograms = false }): string[] {
  const properties = hasNewSeed ? [...QUICK, ...FAST, ...SLOW].filter(hasProperties) : [];
  const files = [
    ...ONLY_LONG,
    ...properties,
    ...(hasNewPrograms ? SCRIPT_TESTS : []),
    'support/test-length.ts',
  ];
  return files.map((file) => `test/${file}`);
}

/** Matches every full name of a test but these. */
export function allNamesBut(names: readonly string[]): RegExp {
  return new RegExp(`^(?!(?:${names.map((name) => RegExp.escape(name)).join('|')})$)`);
}

/** The tests that these files have in `.ci/run`. */
async function usualTests(files: readonly string[]): Promise<readonly { file: string; name: string }[]> {
  if (files.length === 0) return [];
  // A word after --json would name the file to write.
  const args = ['list', ...files, `--config=${CONFIG}`, '--no-static-parse', '--json'];
  const { stdout } = await execa('vitest', args, { env: { MINUTEHAND_TEST: '' }, preferLocal: true });
  return JSON.parse(stdout);
}

/** Leaves out the tests of `INDEPENDENT_CASES` that `.ci/run` has under the same name. */
export async function withoutRepeats(files: readonly TestSpecification[]): Promise<TestSpecification[]> {
  const paths = files.map(({ moduleId }) => moduleId);
  const usual = await usualTests(paths.filter((path) => INDEPENDENT_CASES.has(relative('test', path))));
  const byFile = Map.groupBy(usual, ({ file }) => file);
  return files.map((one) => {
    const names = byFile.get(one.moduleId)?.map(({ name }) => name);
    return names
      ? one.project.createSpecification(one.moduleId, { testNamePattern: allNamesBut(names) })
      : one;
  });
}
