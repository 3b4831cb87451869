/** Uses the flags, the library and the chart as users of the releases do. */
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { memoized } from '#core/object/memoized.ts';
import { locate, PATH } from '#test/cluster/backups/services.ts';
import { findProgram } from '#test/support/find-program.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { chartFacts } from './chart.ts';
import { outputsFacts, outputsOf } from './examples.ts';
import { commandFacts, lineFacts } from './flags.ts';
import {
  type Facts,
  type Files,
  missingFacts,
  RELEASES,
  type Run,
  released,
  unpacked,
} from './interfaces.ts';
import { testedReleases } from './tested-releases.ts';
import { brokenTypes, exportedShapes } from './types.ts';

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
let currentShapes: ReturnType<typeof exportedShapes>;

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

const currentExamples = new Map<string, Promise<Facts>>();

/** Most examples are the same in several releases, so their commands run once. */
function exampleFacts(manifests: Files, lines: string[]): Promise<Facts> {
  const key = JSON.stringify([manifests, lines]);
  return memoized(currentExamples, key, () => outputsOf(run, manifests, lines).then(outputsFacts));
}

for (const release of RELEASES.slice(3)) {
  test(`the library keeps the type declarations of ${release}`, async () => {
    currentShapes ??= exportedShapes(join(ROOT, 'src/index.ts'));
    expect(brokenTypes(unpacked(`${release}/types`), await currentShapes)).toEqual([]);
  });
}

for (const release of testedReleases(RELEASES[3])) {
  for (const { name, manifests, outputs } of unpacked(`${release}/examples`))
    test(`each command keeps its JSON on the example ${name} of ${release}`, async () => {
      const current = await exampleFacts(manifests, Object.keys(outputs));
      expect(missingFacts(outputsFacts(outputs), current)).toEqual([]);
    });
}

test.for([
  ['size: number', 'size: number; more: string', []],
  ['all?: true', 'all?: true; more?: 1', []],
  ["'b'", "'b' | 'c'", []],
  ['Row', 'Line', []],
  ['get', 'list', ['get is removed']],
  ['size', 'bytes', ['get()<0>[].size is removed']],
  ['size', 'size?', ['get()<0>[].size is now optional']],
  ['number', 'string', ['get()<0>[].size is no longer number']],
  ["'b'", "'c'", ['get()<0>[].code is no longer "b"']],
  ['all?', 'all', ['get(0).all is now required']],
  ['options?', 'options', ['get(0) is now required']],
] as const)('replacing %s with %s in a declaration breaks %j', async ([from, to, broken]) => {
  const text = `type Row = { size: number; code: 'a' | 'b' };
    export declare function get(options?: { all?: true }): Promise<Row[]>;`;
  const folder = await temporaryFolder({ 'before.ts': text, 'after.ts': text.replaceAll(from, to) });
  const shapes = (name: string) => exportedShapes(join(folder, name));
  expect(brokenTypes(await shapes('before.ts'), await shapes('after.ts'))).toEqual(broken);
});
