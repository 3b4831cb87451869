/** A full rendering decides whether an edit changes a schedule. `diff` must notice it even if a build cannot finish. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, relative, resolve } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { IS_LONG, RANDOM_FACTOR } from '#test/support/test-length.ts';
import { diff, diffIn, type Files, next } from './support.ts';

const CASES = resolve('test/fixtures/repositories');
const EDITS_PER_FIXTURE = IS_LONG ? RANDOM_FACTOR : 2;

function filesOf(name: string): Files {
  const root = join(CASES, name, 'repo');
  const paths = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(paths.map((path) => [relative(root, path), readFileSync(path, 'utf8')]));
}

/** Deletes a file, unlists an item, flips a switch, or changes a number or a name. */
function editsOf(files: Files): (readonly [about: string, edited: Files])[] {
  return Object.entries(files).flatMap(([path, text]) => {
    const { [path]: _deleted, ...rest } = files;
    const lines = text.split('\n');
    const edited = lines.flatMap((line, index) =>
      [
        line.replace(/^\s*- [\w./-]+$|^\s*\w+: *\[.*\]$/, ''),
        line.replace(/\b(?:true|false)\b/, (word) => String(word === 'false')),
        line.replace(/(?<=[\s"'])\d(?=[\d\s"']|$)/, (digit) => (digit === '1' ? '2' : '1')),
        line.replace(/(?<=(?:[nN]amespace|APP): *)\w/, 'x'),
      ]
        .filter((changed) => changed !== line)
        .map(
          (changed) =>
            [
              `${path}:${index + 1}: ${changed}`,
              { ...files, [path]: lines.with(index, changed).join('\n') },
            ] as const,
        ),
    );
    return [[`delete ${path}`, rest] as const, ...edited];
  });
}

/** Returns ways to make a build fail offline on both sides, although it would work in the cluster. */
function obstaclesOf(files: Files): (readonly [about: string, apply: (side: Files) => Files])[] {
  const needsRemoteBase = (path: string) => (side: Files) => {
    if (side[path] === undefined) return side;
    const { resources = [], configMapGenerator = [], ...rest } = parse(side[path]) ?? {};
    const text = stringify({
      ...rest,
      resources: [...(resources ?? []), 'https://example.invalid/a//b'],
      configMapGenerator: [...configMapGenerator, { name: 'remote', behavior: 'merge', literals: ['a=b'] }],
    });
    return { ...side, [path]: text };
  };
  const failsOffline = (path: string) => (side: Files) => ({
    ...side,
    [posix.join(posix.dirname(path), 'templates/lookup.yaml')]:
      '{{ required "needs a cluster" (lookup "v1" "Secret" "a" "b").data }}',
  });
  const paths = Object.keys(files);
  return [
    ['nothing', (side) => side],
    ...paths
      .filter((one) => one.endsWith('kustomization.yaml'))
      .map((one) => [one, needsRemoteBase(one)] as const),
    ...paths.filter((one) => one.endsWith('Chart.yaml')).map((one) => [one, failsOffline(one)] as const),
  ];
}

async function firings(files: Files): Promise<string> {
  const { schedules } = await next(files);
  return JSON.stringify(
    schedules.map(({ kind, namespace, name, suspended, slots }) => [kind, namespace, name, suspended, slots]),
  );
}

it.each([
  ['is unlisted', 'store/kustomization.yaml', '- repository.yaml', '', 'removed'],
  ['gets another zone', 'store/repository.yaml', 'America/Denver', 'Asia/Tokyo', 'changed'],
])(
  'diff lists a Kopiur repository that %s while its schedule cannot be rendered',
  async (_, file, from, to, change) => {
    const files = filesOf('component-completes-policy');
    const [, apply] = obstaclesOf(files).find(([path]) => path === 'parts/to-cellar/kustomization.yaml');
    const { found, guards } = await diff(
      apply(files),
      { [file]: files[file].replace(from, to) },
      '--fail-on',
      'unresolved-schedule',
    );
    expect(found).toEqual([`${change} not-rendered`]);
    expect(guards).toContain('unresolved-schedule');
  },
);

const WITH_SCHEDULES = readdirSync(CASES).filter((name) => !name.includes('helmrelease'));

it.each(WITH_SCHEDULES)(
  'diff never reports "no change" for an edit that changes a schedule in the fixture %s',
  { timeout: IS_LONG ? 3_600_000 : 300_000 },
  async (name) => {
    const base = filesOf(name);
    const before = await firings(base);
    const edits = editsOf(base);
    const [shuffled = []] = await fc.sample(fc.shuffledSubarray(edits, { minLength: edits.length }), {
      numRuns: 1,
    });
    let checked = 0;
    for (const [edit, head] of shuffled) {
      if (checked === EDITS_PER_FIXTURE) break;
      if ((await firings(head)) === before) continue;
      checked += 1;
      const obstacles = obstaclesOf(base);
      for (const [obstacle, apply] of IS_LONG
        ? obstacles
        : (await fc.sample(fc.constantFrom(...obstacles), { numRuns: checked })).slice(-1)) {
        const [old, fresh] = await Promise.all([base, head].map((side) => temporaryFolder(apply(side))));
        const { found, broken } = await diffIn(fresh, '--repo', '.', '--base', old);
        expect(found.length + broken.length, `${edit}, with ${obstacle} failing`).toBeGreaterThan(0);
      }
    }
    expect(checked).toBeGreaterThan(0);
  },
);
