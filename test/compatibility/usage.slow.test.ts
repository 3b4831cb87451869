/** Uses the flags, the library and the chart as users of release 0.2.0 do. */
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { findProgram } from '#test/support/find-program.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { chartFacts } from './chart.ts';
import { lineFacts } from './flags.ts';
import { missingFacts, type Run, released } from './interfaces.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const run: Run = (line, cwd) => runMinutehand(line.split(' '), { cwd });

for (const [line, recorded] of Object.entries<string[]>(released('0.2.0/flags')))
  test(line, async ({ skip }) => {
    skip(/--(repo|kustomize) /.test(line) && !findProgram('kustomize', 'kubectl'), 'needs kustomize');
    const facts = await lineFacts(run, line);
    const holds = (fact: string) =>
      fact.startsWith('not ') ? !facts.includes(fact.slice(4)) : facts.includes(fact);
    expect(
      recorded.filter((fact) => !holds(fact)),
      facts[0],
    ).toEqual([]);
  });

test('a program that uses the released library still type-checks', async () => {
  const config = {
    extends: join(ROOT, 'tsconfig.json'),
    compilerOptions: {
      paths: { minutehand: [join(ROOT, 'src/index.ts')] },
      typeRoots: [join(ROOT, 'node_modules/@types')],
    },
    include: [join(import.meta.dirname, 'released/*/consumer.mts'), join(ROOT, 'src/**/*.d.ts')],
  };
  const project = await temporaryFolder({ 'tsconfig.json': JSON.stringify(config) });
  const { stdout, exitCode } = await execa({ preferLocal: true, reject: false })`tsc -p ${project}`;
  expect(exitCode, stdout).toBe(0);
});

test('the released chart values reach the same objects', async ({ skip }) => {
  skip(!findProgram('helm'), 'needs helm');
  expect(missingFacts(released('0.2.0/chart'), await chartFacts(ROOT))).toEqual([]);
});
