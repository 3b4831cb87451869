/** Uses the flags, the library and the chart as users of the releases do. */
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { locate, PATH } from '#test/cluster/backups/services.ts';
import { findProgram } from '#test/support/find-program.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { chartFacts } from './chart.ts';
import { commandFacts, lineFacts } from './flags.ts';
import { missingFacts, RELEASES, type Run, released } from './interfaces.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const run: Run = (line, cwd) =>
  runMinutehand(line.split(' '), { cwd, env: line.startsWith('import') ? { PATH } : {} });

const LATER = RELEASES.slice(1);

for (const [line, recorded] of LATER.flatMap((one) => Object.entries<string[]>(released(`${one}/flags`))))
  test(line, async ({ skip }) => {
    skip(/--(repo|kustomize) /.test(line) && !findProgram('kustomize', 'kubectl'), 'needs kustomize');
    skip(line.startsWith('import') && !locate('rclone'), 'needs rclone');
    const facts = await lineFacts(run, line);
    const holds = (fact: string) =>
      fact.startsWith('not ') ? !facts.includes(fact.slice(4)) : facts.includes(fact);
    expect(
      recorded.filter((fact) => !holds(fact)),
      facts[0],
    ).toEqual([]);
  });

test.for(RELEASES.slice(2))(
  'coverage, verify, import and notify keep the JSON fields of %s',
  async (release, { skip }) => {
    skip(!locate('rclone'), 'needs rclone');
    expect(missingFacts(released(`${release}/output`), await commandFacts(run))).toEqual([]);
  },
);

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

test.for(LATER)('the chart values of %s reach the same objects', async (release, { skip }) => {
  skip(!findProgram('helm'), 'needs helm');
  expect(missingFacts(released(`${release}/chart`), await chartFacts(ROOT, release))).toEqual([]);
});
