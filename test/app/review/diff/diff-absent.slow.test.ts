import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { newRepository, type Repository } from '#test/source/git/repository.ts';
import { list, policy } from '#test/support/manifests.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';

const NOW = ['--now', '2026-06-10T12:00:00Z'];
const CAN_BUILD = ['kustomize', 'kubectl'].some(
  (program) => spawnSync(program, ['version']).error === undefined,
);

type Files = Readonly<Record<string, string>>;

const one = (directory: string, name: string): Files => ({ [`${directory}/a.json`]: list(policy(name)) });
const built = (directory: string, name: string): Files => ({
  [`${directory}/a.json`]: JSON.stringify(policy(name)),
  [`${directory}/kustomization.yaml`]: 'resources: [a.json]\n',
});

/** Creates a repository with two commits, and checks out the second. */
async function changed(before: Files, after: Files): Promise<Repository> {
  const repository = await newRepository();
  await repository.lay(before);
  repository.commit();
  repository.git('rm', '-rq', '.');
  await repository.lay(after);
  repository.commit();
  return repository;
}

function diff({ cwd }: Pick<Repository, 'cwd'>, argv: readonly string[]): Promise<CliResult> {
  return runMinutehand(['diff', ...argv, ...NOW], { cwd });
}

interface Case {
  readonly paths: readonly string[];
  readonly before: Files;
  readonly after: Files;
  readonly schedules: string;
  /** The paths that the head lacks, and those that the base lacks. */
  readonly removed?: readonly string[];
  readonly added?: readonly string[];
  readonly stops: boolean;
}

const CASES: Readonly<Record<string, Case>> = {
  'a removed directory': {
    paths: ['-f', 'deploy', '-f', 'other'],
    before: { ...one('deploy', 'night'), ...one('other', 'other') },
    after: one('other', 'other'),
    schedules: '1 removed, 1 unchanged',
    removed: ['deploy'],
    stops: true,
  },
  'removal of the only directory': {
    paths: ['-f', 'deploy'],
    before: one('deploy', 'night'),
    after: one('other', 'other'),
    schedules: '1 removed',
    removed: ['deploy'],
    stops: true,
  },
  'a removed file and an added directory': {
    paths: ['-f', 'deploy/a.json', '-f', 'fresh', '-f', 'other'],
    before: { ...one('deploy', 'night'), ...one('other', 'other') },
    after: { ...one('fresh', 'fresh'), ...one('other', 'other') },
    schedules: '1 renamed, 1 unchanged',
    removed: ['deploy/a.json'],
    added: ['fresh'],
    stops: true,
  },
  'a moved directory': {
    paths: ['-f', 'deploy', '-f', 'fresh'],
    before: one('deploy', 'night'),
    after: one('fresh', 'night'),
    schedules: '1 unchanged',
    removed: ['deploy'],
    added: ['fresh'],
    stops: false,
  },
  'a removed kustomization': {
    paths: ['-k', 'deploy'],
    before: built('deploy', 'night'),
    after: one('other', 'other'),
    schedules: '1 removed',
    removed: ['deploy'],
    stops: true,
  },
  'an added kustomization': {
    paths: ['-k', 'deploy'],
    before: one('other', 'other'),
    after: built('deploy', 'night'),
    schedules: '1 added',
    added: ['deploy'],
    stops: false,
  },
};

describe.each(Object.entries(CASES))(
  'diff of %s',
  (_name, { paths, before, after, schedules, stops, ...reported }) => {
    const { removed = [], added = [] } = reported;

    const isUnbuilt = paths.includes('-k') && !CAN_BUILD;

    test.skipIf(isUnbuilt).each([
      ['in the working tree', [], 'the working tree'],
      ['in a Git revision', ['--head', 'git:HEAD'], 'git:HEAD'],
    ])(
      'warns about the absent path and counts the schedules, with the head %s',
      async (_side, head, where) => {
        const repository = await changed(before, after);
        const argv = [...paths, '--base', 'git:HEAD~1', ...head, '--fail-on', 'stops,invalid'];
        const { code, stdout, stderr } = await diff(repository, argv);
        expect(stdout).toContain(`Schedules: ${schedules}.\n`);
        const lines = [
          ...removed.map(
            (path) => `warning PathAbsent: ${path} is not in the head (${where}): the change removes it`,
          ),
          ...added.map(
            (path) => `warning PathAbsent: ${path} is not in the base (git:HEAD~1): the change adds it`,
          ),
        ];
        const count = lines.length === 1 ? '1 warning.' : `${lines.length} warnings.`;
        expect(stderr.split('\n').slice(0, lines.length + 1)).toEqual([...lines, count]);
        expect(stdout.includes('guard  stops: EtcdDefragPolicy vault-a/night')).toBe(stops);
        expect(code).toBe(stops ? 3 : 0);
      },
    );
  },
);

test('diff works from a current directory that does not exist in the base revision', async () => {
  const after = { ...one('fresh', 'fresh'), ...one('other', 'other') };
  const { cwd } = await changed(one('other', 'other'), after);
  const argv = ['-f', '.', '-f', '../other', '--base', 'git:HEAD~1'];
  const { code, stdout, stderr } = await diff({ cwd: join(cwd, 'fresh') }, argv);
  expect(stdout).toContain('Schedules: 1 added, 1 unchanged.');
  expect(stderr).toBe(
    'warning PathAbsent: . is not in the base (git:HEAD~1): the change adds it\n1 warning.\n',
  );
  expect(code).toBe(0);
});

describe('a path that neither side has', () => {
  const BOTH = { ...one('deploy', 'night'), ...built('other', 'other') };
  const ERROR = `error FileUnreadable: deplyo does not exist
  why:    its objects are unknown, so missing objects are not treated as removed
  fix:    check the path: neither side has it
1 error.
`;

  test.each([
    ['the working tree', []],
    ['another revision', ['--head', 'git:HEAD']],
  ])('is reported once as an error when the head is %s', async (_name, head) => {
    const repository = await changed(BOTH, BOTH);
    const sides = ['--base', 'git:HEAD~1', ...head];
    for (const path of ['-f', '-k']) {
      const alone = await diff(repository, [path, 'deplyo', ...sides]);
      expect(alone).toMatchObject({ code: 1, stdout: '', stderr: ERROR });
    }
    const combined = await diff(repository, ['-f', 'deploy', '-f', 'deplyo', ...sides]);
    expect(combined.stdout).toMatch(/^No change to the firings of 1 schedule: /);
    expect(combined).toMatchObject({ code: 3, stderr: ERROR });
  });

  test('does not hide the removal of another path', async () => {
    const repository = await changed(BOTH, one('deploy', 'night'));
    const argv = ['-f', 'deploy', '-f', 'deplyo', '-f', 'other', '--base', 'git:HEAD~1'];
    const { code, stdout, stderr } = await diff(repository, argv);
    expect(stdout).toContain('Schedules: 1 removed, 1 unchanged.');
    expect(stderr).toContain('other is not in the head (the working tree): the change removes it');
    expect(code).toBe(3);
  });

  test('is an error with --base cluster, so --prune cannot treat all schedules as removed', async () => {
    const repository = await changed(BOTH, BOTH);
    const argv = ['-f', 'deplyo', '--base', 'cluster', '--head', 'git:HEAD', '--prune'];
    const { code, stdout, stderr } = await diff(repository, argv);
    expect(stderr).toContain('deplyo does not exist');
    expect(stderr).toContain('check the path: git:HEAD does not have it');
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
  });
});

test('with an explicit --head, a path missing from the base gets a warning that it may be misspelled', async () => {
  const repository = await changed(one('other', 'other'), one('other', 'other'));
  const argv = ['-f', 'deplyo', '--base', 'git:HEAD', '--head', 'other'];
  const { code, stdout, stderr } = await diff(repository, argv);
  expect(stdout).toContain('Schedules: 1 added.');
  expect(stderr).toContain('warning PathAbsent: deplyo is not in the base (git:HEAD)\n');
  expect(stderr).toContain('check the path, unless the change adds it');
  expect(code).toBe(0);
});
