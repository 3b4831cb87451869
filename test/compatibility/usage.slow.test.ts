/** Uses the flags, the library and the chart as users of the releases do. */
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
import { missingFacts, NEWEST, RELEASES, type Run, released, unpacked } from './interfaces.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const usesRclone = (line: string) => /^(import|download|delete) /.test(line);
const run: Run = (line, cwd) =>
  runMinutehand(line.split(' '), { cwd, env: usesRclone(line) ? { PATH } : {} });

const LATER = RELEASES.slice(1);

/** A release rejected these lines as usage errors, and the flag has gained a meaning since. */
const NOW_ACCEPTED = /^next -f in --timezone /;

const LINES = LATER.flatMap((one) => Object.entries<string[]>(released(`${one}/flags`)));

for (const [line, recorded] of LINES)
  test(line, async ({ skip }) => {
    skip(/--(repo|kustomize) /.test(line) && !findProgram('kustomize', 'kubectl'), 'needs kustomize');
    skip(usesRclone(line) && !locate('rclone'), 'needs rclone');
    const facts = await lineFacts(run, line);
    const holds = (fact: string) =>
      fact.startsWith('not ') ? !facts.includes(fact.slice(4)) : facts.includes(fact);
    const expected = NOW_ACCEPTED.test(line) ? ['exit 0', 'prints JSON'] : recorded;
    expect(
      expected.filter((fact) => !holds(fact)),
      facts[0],
    ).toEqual([]);
  });

const WITH_NEW_OUTPUT = LATER.filter((one) => Object.keys(released(`${one}/output`) ?? {}).length > 0);

let currentOutput: ReturnType<typeof commandFacts>;

test.for(WITH_NEW_OUTPUT)(
  'the commands without a fixture keep the JSON fields of %s',
  async (release, { skip }) => {
    skip(!locate('rclone'), 'needs rclone');
    currentOutput ??= commandFacts(run);
    expect(missingFacts(released(`${release}/output`), await currentOutput)).toEqual([]);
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

for (const { name, manifests, outputs } of unpacked(`${NEWEST}/examples`))
  test(`each command keeps its JSON on the example ${name}`, async () => {
    const current = outputsFacts(await outputsOf(run, manifests, Object.keys(outputs)));
    expect(missingFacts(outputsFacts(outputs), current)).toEqual([]);
  });
