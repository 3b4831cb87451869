/** Uses the flags, the library and the chart as users of the newest release do. */
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { locate, PATH } from '#test/cluster/backups/services.ts';
import { findProgram } from '#test/support/find-program.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { chartFacts } from './chart.ts';
import { outputsFacts, outputsOf } from './examples.ts';
import { commandFacts, lineFacts } from './flags.ts';
import { INTERFACES, missingFacts, type Run, released, unpacked } from './interfaces.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const usesRclone = (line: string) => /^(import|download|delete) /.test(line);
const run: Run = (line, cwd) =>
  runMinutehand(line.split(' '), { cwd, env: usesRclone(line) ? { PATH } : {} });

for (const [line, recorded] of Object.entries<string[]>(released('interfaces/flags')))
  test(line, async ({ skip }) => {
    skip(/--(repo|kustomize) /.test(line) && !findProgram('kustomize', 'kubectl'), 'needs kustomize');
    skip(usesRclone(line) && !locate('rclone'), 'needs rclone');
    const facts = await lineFacts(run, line);
    const holds = (fact: string) =>
      fact.startsWith('not ') ? !facts.includes(fact.slice(4)) : facts.includes(fact);
    expect(
      recorded.filter((fact) => !holds(fact)),
      facts[0],
    ).toEqual([]);
  });

test('the commands without a fixture keep their JSON fields', async ({ skip }) => {
  skip(!locate('rclone'), 'needs rclone');
  expect(missingFacts(released('interfaces/output'), await commandFacts(run))).toEqual([]);
});

test('a program that uses the released library still type-checks', async () => {
  const config = {
    extends: join(ROOT, 'tsconfig.json'),
    compilerOptions: {
      paths: { minutehand: [join(ROOT, 'src/index.ts')] },
      typeRoots: [join(ROOT, 'node_modules/@types')],
    },
    include: [join(INTERFACES, '*.mts'), join(ROOT, 'src/**/*.d.ts')],
  };
  const project = await temporaryFolder({ 'tsconfig.json': JSON.stringify(config) });
  const { stdout, exitCode } = await execa({ preferLocal: true, reject: false })`tsc -p ${project}`;
  expect(exitCode, stdout).toBe(0);
});

test('the chart values reach the same objects', async ({ skip }) => {
  skip(!findProgram('helm'), 'needs helm');
  expect(missingFacts(released('interfaces/chart'), await chartFacts(ROOT))).toEqual([]);
});

for (const { name, manifests, outputs } of unpacked('interfaces/examples'))
  test(`each command keeps its JSON on the example ${name}`, async () => {
    const current = outputsFacts(await outputsOf(run, manifests, Object.keys(outputs)));
    expect(missingFacts(outputsFacts(outputs), current)).toEqual([]);
  });
