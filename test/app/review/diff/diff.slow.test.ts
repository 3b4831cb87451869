import { spawnSync } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { cronJob, job, list, policy } from '#test/support/manifests.ts';
import { type CliOverrides, type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = ['--now', '2026-06-10T12:00:00Z'];
const BEFORE = list(policy('night', { spec: { schedule: '0 3 * * *' } }));
const AFTER = list(policy('night', { spec: { schedule: '0 13 * * *' } }));
const CAN_BUILD = ['kustomize', 'kubectl'].some(
  (program) => spawnSync(program, ['version']).error === undefined,
);
const NO_BUILDER = 'neither kustomize nor kubectl is on the PATH';
const SIDES = { 'base/a.json': BEFORE, 'head/a.json': AFTER };

async function diff(
  files: Readonly<Record<string, string>>,
  argv: readonly string[],
  world: CliOverrides = {},
): Promise<CliResult> {
  const cwd = await temporaryFolder(files);
  return runMinutehand(['diff', ...NOW, ...argv], { cwd, ...world });
}

async function repository(files: Readonly<Record<string, string>>): Promise<string> {
  const cwd = await temporaryFolder(files);
  const git = async (...args: readonly string[]): Promise<void> => {
    await execa('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], { cwd });
  };
  await git('init', '-q', '-b', 'main');
  await git('add', '.');
  await git('commit', '-q', '-m', 'base');
  return cwd;
}

describe('diff compares', () => {
  const CHANGED = expect.stringContaining('spec.schedule: 0 3 * * * → 0 13 * * *');

  test('two directories', async () => {
    const { code, stdout } = await diff(SIDES, ['-f', 'head', '--base', 'base']);
    expect(stdout).toEqual(CHANGED);
    expect(stdout).toContain('base → head, as of');
    expect(code).toBe(0);
  });

  test('a Git revision with the working tree, without modifying the working tree', async () => {
    const cwd = await repository({ 'deploy/a.json': BEFORE });
    await writeFile(`${cwd}/deploy/a.json`, AFTER);
    const { stdout, code } = await runMinutehand(['diff', '-f', 'deploy', '--base', 'git:main', ...NOW], {
      cwd,
    });
    expect(stdout).toEqual(CHANGED);
    expect(stdout).toContain('git:main → deploy, as of');
    expect(code).toBe(0);
    const status = await execa('git', ['status', '--porcelain'], { cwd });
    expect(status.stdout).toBe(' M deploy/a.json');
  });

  test('two Git revisions', async () => {
    const cwd = await repository({ 'deploy/a.json': BEFORE });
    await writeFile(`${cwd}/deploy/a.json`, AFTER);
    await execa('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', 'commit', '-qam', 'head'], {
      cwd,
    });
    await writeFile(`${cwd}/deploy/a.json`, 'not looked at: [');
    const argv = ['diff', '-f', 'deploy', '--base', 'git:HEAD~1', '--head', 'git:HEAD', ...NOW];
    const { stdout, code } = await runMinutehand(argv, { cwd });
    expect(stdout).toEqual(CHANGED);
    expect(code).toBe(0);
  });

  test('a directory with standard input', async () => {
    const { stdout, code } = await diff(SIDES, ['-f', '-', '--base', 'base'], { stdin: AFTER });
    expect(stdout).toEqual(CHANGED);
    expect(stdout).toContain('base → standard input, as of');
    expect(code).toBe(0);
  });

  test('a kustomization in a Git revision with the one in the working tree', async ({ skip }) => {
    if (!CAN_BUILD) skip(NO_BUILDER);
    const cwd = await repository({
      'base/a.json': JSON.stringify(JSON.parse(BEFORE).items[0]),
      'base/kustomization.yaml': 'resources: [a.json]\n',
    });
    await writeFile(`${cwd}/base/a.json`, JSON.stringify(JSON.parse(AFTER).items[0]));
    const { code, stdout } = await runMinutehand(['diff', '-k', 'base', '--base', 'git:main', ...NOW], {
      cwd,
    });
    expect(stdout).toEqual(CHANGED);
    expect(stdout).toContain('kustomization base of git:main → kustomization base, as of');
    expect(code).toBe(0);
  });

  test('two kustomizations', async ({ skip }) => {
    if (!CAN_BUILD) skip(NO_BUILDER);
    const kustomization = 'resources: [a.json]\nnamespace: prod\n';
    const { stdout, code, stderr } = await diff(
      {
        'base/a.json': JSON.stringify(JSON.parse(BEFORE).items[0]),
        'head/a.json': JSON.stringify(JSON.parse(AFTER).items[0]),
        'base/kustomization.yaml': kustomization,
        'head/kustomization.yaml': kustomization,
      },
      ['-k', 'head', '--base', 'base'],
    );
    expect(stderr).toBe('');
    expect(stdout).toEqual(CHANGED);
    expect(stdout).toContain('EtcdDefragPolicy prod/night');
    expect(code).toBe(0);
  });
});

describe('subdirectories in a diff', () => {
  const files = { 'deploy/a.json': AFTER, 'deploy/below/b.json': list(policy('below')) };

  test.each([
    ['with -R', ['-R'], '2 schedules'],
    ['without', [], '1 schedule'],
  ])('are read on both sides only with -R (%s)', async (_name, recursive, count) => {
    const sides = [
      ['-f', 'deploy', '--base', 'deploy'],
      ['--base', 'deploy', '--head', 'deploy'],
    ];
    for (const side of sides) {
      const { code, stdout, stderr } = await diff(files, [...recursive, ...side, '--detailed-exitcode']);
      expect(stdout).toContain(`No change to the firings of ${count}: deploy → deploy`);
      expect(stderr).toBe('');
      expect(code).toBe(0);
    }
    const cwd = await repository(files);
    const argv = ['diff', ...recursive, '-f', 'deploy', '--base', 'git:main', ...NOW];
    const { stdout } = await runMinutehand(argv, { cwd });
    expect(stdout).toContain(`No change to the firings of ${count}: git:main → deploy`);
  });
});

test.each([
  [
    'a namespace without schedules',
    ['-n', 'nope'],
    'no schedules were found in namespace nope; 1 schedule was not selected',
  ],
  [
    'a selector that matches nothing',
    ['-l', 'a=b'],
    'neither side has a schedule with these labels; 1 schedule was not selected',
  ],
  ['--prune without a cluster', ['--prune'], '--prune has no effect: the base is not a cluster'],
  [
    '-f with both --base and --head',
    ['--head', 'head'],
    '-f has no effect: --base and --head name both sides',
  ],
  [
    'an acknowledgement without its namespace',
    ['--acknowledge', 'fires-now=night'],
    '--acknowledge fires-now=night matches no changed schedule: use fires-now=vault-a/night',
  ],
])('diff prints a note about %s, which has no effect', async (_name, flags, want) => {
  const { code, stderr } = await diff(SIDES, ['-f', 'head', '--base', 'base', ...flags]);
  expect(stderr).toBe(`note: ${want}\n`);
  expect(code).toBe(0);
});

describe('run history in a diff', () => {
  test('comes from runs in the manifests, and is reported as unknown without them', async () => {
    const done = {
      conditions: [{ type: 'Complete', status: 'True' }],
      completionTime: '2026-06-09T03:04:00Z',
    };
    const runs = [job('done', 'dump', done), job('busy', 'dump', { active: 1 })];
    const schedule = cronJob('dump');
    const sides = { 'base/a.json': list(schedule, ...runs), 'head/a.json': list(policy('night')) };
    const argv = ['-f', 'head', '--base', 'base', '--fail-on', 'cancels,prunes'];
    const { code, stdout, stderr } = await diff(sides, argv);
    expect(stdout).toContain('1 run is cancelled and 1 run is pruned.');
    expect(stdout).not.toContain('not known');
    expect(stderr).toContain(
      'note: cancels and prunes can only trip with run history from --statuses or --state, or from runs in the manifests\n',
    );
    expect(code).toBe(3);
    const { stdout: without, stderr: note } = await diff({ ...sides, 'base/a.json': list(schedule) }, argv);
    expect(note).toContain('can only trip with run history from --statuses or --state\n');
    expect(without).not.toContain('pruned');
  });

  const RAN = { status: { lastScheduleTime: '2026-06-10T11:00:00Z' } };
  const EARLIER = list(policy('night', { spec: { schedule: '0 10 * * *' } }));

  test('comes from a --statuses capture, whose time becomes the comparison time', async () => {
    const cwd = await temporaryFolder({
      'base/a.json': BEFORE,
      'head/a.json': EARLIER,
      'live/a.json': list(policy('night', RAN)),
    });
    const captured = await runMinutehand(['capture', '-f', 'live', ...NOW], { cwd });
    await writeFile(`${cwd}/capture.yaml`, captured.stdout);
    const argv = ['diff', '-f', 'head', '--base', 'base', '--statuses'];
    const none = await runMinutehand([...argv, 'none', ...NOW], { cwd });
    expect(none.stdout).toContain('fires now');
    const { stdout, code } = await runMinutehand([...argv, 'capture.yaml'], { cwd });
    expect(stdout).toContain('as of Wed 2026-06-10 12:00 UTC');
    expect(stdout).not.toContain('Without --statuses');
    expect(stdout).not.toContain('fires now');
    expect(code).toBe(0);
  });

  test('exits 1 if the --statuses file is not a capture', async () => {
    const argv = ['-f', 'head', '--base', 'base', '--statuses', 'head/a.json'];
    const { code, stdout, stderr } = await diff(SIDES, argv);
    expect(stderr).toContain('head/a.json');
    expect(stdout).toBe('');
    expect(code).toBe(1);
  });

  test('exits 1 if the --statuses file does not exist', async () => {
    const argv = ['-f', 'head', '--base', 'base', '--statuses', 'clutser'];
    const { code, stderr } = await diff(SIDES, argv);
    expect(stderr).toContain('clutser does not exist');
    expect(code).toBe(1);
  });
});

describe('diff with unusable state', () => {
  const OVERLAP = 'error StateUnusable';
  test.each<readonly [string, Readonly<Record<string, string>>, string, string]>([
    [
      'the state directory contains unrelated files',
      { 'state/notes.txt': '' },
      'state',
      'error StateUnusable',
    ],
    ['the state directory contains the manifests', {}, '.', OVERLAP],
    ['meta.json is malformed', { 'state/meta.json': '{' }, 'state', 'error StateUnusable'],
    [
      'a newer version wrote the state',
      { 'state/meta.json': '{"formatVersion":99,"resourceVersion":1}' },
      'state',
      'has format version 99',
    ],
  ])('exits 64 with a single error if %s', async (_name, files, state, message) => {
    for (const output of ['text', 'json', 'markdown']) {
      const argv = ['-f', 'head', '--base', 'base', '--state', state, '-o', output];
      const { code, stdout, stderr } = await diff({ ...SIDES, ...files }, argv);
      expect(stdout).toBe('');
      expect(stderr).toContain(message);
      expect(stderr).toContain('1 error.');
      expect(stderr).not.toContain('neither side has a schedule');
      expect(code).toBe(64);
    }
  });

  test("exits 64 if the state directory contains only the head's manifests", async () => {
    const cwd = await repository({ 'deploy/a.json': BEFORE });
    const argv = ['diff', '-f', 'deploy', '--base', 'git:main', '--state', '.', ...NOW];
    const { code, stdout, stderr } = await runMinutehand(argv, { cwd });
    expect(stdout).toBe('');
    expect(stderr).toContain('cannot be used');
    expect(code).toBe(64);
  });

  test('accepts an empty state directory', async () => {
    const cwd = await temporaryFolder(SIDES);
    await mkdir(`${cwd}/state`);
    const argv = ['diff', '-f', 'head', '--base', 'base', '--state', 'state', ...NOW];
    expect(await runMinutehand(argv, { cwd })).toMatchObject({ code: 0, stderr: '' });
  });

  /** A capture of CronJobs and policies in which some lists could not be read. */
  async function unreadCapture(isUnread: (plural: JsonObject) => boolean, sides = SIDES): Promise<string> {
    const cwd = await temporaryFolder({ ...sides, 'live/a.json': list(policy('night'), cronJob('dump')) });
    const { stdout: whole } = await runMinutehand(['capture', '-f', 'live', '-o', 'json', ...NOW], { cwd });
    const capture = JSON.parse(whole);
    const lists = capture.lists.map(({ objects, ...head }: JsonObject) =>
      isUnread(head) ? { ...head, state: 'unreadable', reason: 'forbidden' } : { ...head, objects },
    );
    await writeFile(`${cwd}/capture.json`, JSON.stringify({ ...capture, lists }));
    return cwd;
  }
  const BY_CAPTURE = ['diff', '-f', 'head', '--base', 'base', '--statuses', 'capture.json'];

  test('exits 1 if every list in the --statuses capture is unreadable', async () => {
    const cwd = await unreadCapture(() => true);
    const { code, stdout, stderr } = await runMinutehand(BY_CAPTURE, { cwd });
    expect(stdout).toBe('');
    expect(stderr).toContain('could not be read: forbidden');
    expect(code).toBe(1);
  });

  describe('when only the CronJob list is unreadable', () => {
    const isCronJobs = ({ kind }: JsonObject): boolean => kind === 'CronJob';
    const dump = cronJob('dump');
    const later = cronJob('dump', { spec: { schedule: '0 5 * * *' } });
    const sidesOf = (base: readonly JsonObject[], head: readonly JsonObject[]): typeof SIDES => ({
      'base/a.json': list(policy('night'), ...base),
      'head/a.json': list(policy('night'), ...head),
    });

    test.each([
      ['an added CronJob', [], [dump], 'spec.schedule', false],
      ['a removed CronJob', [dump], [], 'spec.schedule', false],
      ['a changed CronJob', [dump], [later], 'spec.schedule: 0 3 * * * → 0 5 * * *', true],
    ])('reports %s with an unknown effect', async (_name, base, head, field, isReported) => {
      const cwd = await unreadCapture(isCronJobs, sidesOf(base, head));
      const { code, stdout } = await runMinutehand(BY_CAPTURE, { cwd });
      expect(stdout).toContain('Schedules: 1 changed, 1 unchanged.');
      expect(stdout).toContain('changed  CronJob harbor/dump');
      expect(stdout).toContain('the effect on its firings and runs is unknown');
      expect(stdout.includes(field)).toBe(isReported);
      expect(code).toBe(3);
      const others = await runMinutehand([...BY_CAPTURE, '-n', 'vault-a'], { cwd });
      expect(others.stdout).toMatch(/^No change to the firings of 1 schedule:/);
    });

    test('reports no change for an identical CronJob, but exits 3', async () => {
      const cwd = await unreadCapture(isCronJobs, sidesOf([dump], [dump]));
      const { code, stdout } = await runMinutehand(BY_CAPTURE, { cwd });
      expect(stdout).toMatch(/^No change to the firings of 1 schedule:/);
      expect(code).toBe(3);
    });
  });
});

describe('limits of diff flags', () => {
  test.each([
    ['--window', '92d', '93d', '92d'],
    ['--comment-limit', '4000', '3999', 'at least 4000'],
  ])('the limit of %s is enforced and shown in the help', async (flag, last, beyond, reported) => {
    const argv = ['-f', 'head', '--base', 'base', flag];
    expect((await diff(SIDES, [...argv, last])).code).toBe(0);
    expect((await diff(SIDES, [...argv, beyond])).code).toBe(64);
    const { stdout } = await runMinutehand(['diff', '--help']);
    expect(stdout).toMatch(new RegExp(`${flag} [^\\n]*${reported}`));
  });
});

describe('diff with invalid arguments', () => {
  test.each<readonly [string, readonly string[], string]>([
    ['omitting -f and -k', [], 'minutehand diff --repo . --base git:origin/main...'],
    ['a revision as an argument', ['main'], 'minutehand diff --repo . --base git:main'],
    ['a file as an argument', ['job.yaml'], 'did you mean -f job.yaml?'],
    ['only a branch as base', ['--base', 'main'], 'minutehand diff --repo . --base git:main'],
    ['only a Git base', ['--base', 'git:HEAD^'], "minutehand diff --repo . --base 'git:HEAD^'"],
    ['combining -f and -k', ['-f', 'head', '-k', 'head'], '-k cannot be used with -f'],
    ['an empty revision', ['-f', 'head', '--base', 'git:'], 'expected a revision after git:'],
    ['standard input on both sides', ['-f', '-', '--base', '-'], 'only one side can read standard input'],
    ['standard input with a Git base', ['-f', '-', '--base', 'git:main'], 'standard input has no revisions'],
    ['a cluster as head', ['-f', 'head', '--base', 'base', '--head', 'cluster'], 'can only be the base'],
    [
      'two sources of statuses',
      ['-f', 'head', '--base', 'base', '--state', 's', '--statuses', 'none'],
      '--state cannot be used with --statuses',
    ],
    [
      'a missing state directory',
      ['-f', 'head', '--base', 'base', '--state', 's'],
      '--state: directory s does not exist',
    ],
    [
      '--state with a cluster as base',
      ['-f', 'head', '--state', 's'],
      '--state cannot be used with a cluster',
    ],
    ['an unknown guard', ['-f', 'head', '--base', 'base', '--fail-on', 'fire'], 'is not a known guard'],
    ['a peak without a number', ['-f', 'head', '--base', 'base', '--fail-on', 'peak'], 'needs a number'],
    [
      'an unknown acknowledgement',
      ['-f', 'head', '--base', 'base', '--acknowledge', 'x'],
      'is not a known guard',
    ],
    ['a window of 0d', ['-f', 'head', '--base', 'base', '--window', '0d'], 'must be greater than zero'],
    ['a window of 200d', ['-f', 'head', '--base', 'base', '--window', '200d'], 'the maximum is 92d'],
    [
      'a window that is not a duration',
      ['-f', 'head', '--base', 'base', '--window', 'week'],
      'is not a duration',
    ],
  ])('%s is a usage error', async (_name, argv, message) => {
    const { code, stdout, stderr } = await diff(SIDES, argv);
    expect(stderr).toContain(message);
    expect(stdout).toBe('');
    expect(code).toBe(64);
  });

  test('an unknown revision exits 1 and reports no schedule as added', async () => {
    const cwd = await repository({ 'deploy/a.json': BEFORE });
    const argv = ['diff', '-f', 'deploy', '--base', 'git:origin/main', ...NOW];
    const { code, stdout, stderr } = await runMinutehand(argv, { cwd });
    expect(stderr).toContain('RevisionUnreadable');
    expect(stderr).not.toContain('git:git:');
    expect(stdout).toBe('');
    expect(code).toBe(1);
  });

  test('a missing base directory exits 1', async () => {
    const { code, stdout, stderr } = await diff(SIDES, ['-f', 'head', '--base', 'bse']);
    expect(stderr).toContain('bse does not exist');
    expect(stdout).toBe('');
    expect(code).toBe(1);
  });
});

describe('exit codes of a diff', () => {
  test.each<readonly [string, readonly string[], number]>([
    ['changes exit 0', [], 0],
    ['changes with --detailed-exitcode exit 2', ['--detailed-exitcode'], 2],
    ['a guard that does not trip exits 0', ['--fail-on', 'cancels,prunes'], 0],
    ['a tripped guard exits 3', ['--fail-on', 'peak>1'], 3],
    [
      'a tripped guard exits 3 even with --detailed-exitcode',
      ['--fail-on', 'peak>1', '--detailed-exitcode'],
      3,
    ],
    ['an acknowledged peak exits 0', ['--fail-on', 'peak>1', '--acknowledge', 'peak'], 0],
  ])('%s', async (_name, argv, want) => {
    const files = { ...SIDES, 'head/b.json': AFTER.replaceAll('night', 'noon') };
    expect((await diff(files, ['-f', 'head', '--base', 'base', ...argv])).code).toBe(want);
  });

  test('identical sides print one line and exit 0 with --detailed-exitcode', async () => {
    const same = { 'base/a.json': BEFORE, 'head/a.json': BEFORE };
    const { code, stdout } = await diff(same, ['-f', 'head', '--base', 'base', '--detailed-exitcode']);
    expect(stdout).toMatch(/^No change to the firings of 1 schedule: .*\n$/);
    expect(code).toBe(0);
  });

  test('an unwritable --report file exits 1', async () => {
    const argv = ['-f', 'head', '--base', 'base', '--report', 'sarif=no/such/folder/a.sarif'];
    const { code, stderr } = await diff(SIDES, argv);
    expect(stderr).toContain('its directory does not exist');
    expect(code).toBe(1);
  });
});

describe('file paths in diff reports', () => {
  const PAUSED = {
    'base/a.json': list(cronJob('p', { spec: { suspend: true } })),
    'head/a.json': list(cronJob('p')),
  };

  test('are relative to GITHUB_WORKSPACE', async () => {
    const cwd = await temporaryFolder(
      Object.fromEntries(Object.entries(PAUSED).map(([name, text]) => [`apps/prod/${name}`, text])),
    );
    const argv = ['diff', '-f', 'head', '--base', 'base', '-o', 'github', ...NOW];
    const { stdout } = await runMinutehand(argv, { cwd: `${cwd}/apps/prod`, env: { GITHUB_WORKSPACE: cwd } });
    expect(stdout).toContain('::warning file=apps/prod/head/a.json,');
  });

  test('are omitted if kustomize built the head', async ({ skip }) => {
    if (!CAN_BUILD) skip(NO_BUILDER);
    const kustomization = 'resources: [a.json]\n';
    const one = (text: string): string => JSON.stringify(JSON.parse(text).items[0]);
    const files = {
      'base/a.json': one(PAUSED['base/a.json']),
      'head/a.json': one(PAUSED['head/a.json']),
      'base/kustomization.yaml': kustomization,
      'head/kustomization.yaml': kustomization,
    };
    const { stdout } = await diff(files, ['-k', 'head', '--base', 'base', '-o', 'github']);
    expect(stdout).toMatch(/^::warning title=/);
  });

  test('a --report path that would overwrite an input file is rejected', async () => {
    const { code, stderr } = await diff(SIDES, [
      '-f',
      'head',
      '--base',
      'base',
      '--report',
      'json=head/a.json',
    ]);
    expect(stderr).toContain('it would overwrite an input file');
    expect(code).toBe(1);
  });
});

describe('diff filters', () => {
  const files = {
    'base/a.json': list(policy('night'), cronJob('other')),
    'head/a.json': list(
      policy('night', { spec: { schedule: '0 13 * * *' } }),
      cronJob('other', { spec: { schedule: '0 14 * * *' } }),
    ),
  };

  test('-n omits schedules in other namespaces', async () => {
    const { stdout } = await diff(files, ['-f', 'head', '--base', 'base', '-n', 'harbor']);
    expect(stdout).toContain('CronJob harbor/other');
    expect(stdout).not.toContain('vault-a/night');
  });
});
