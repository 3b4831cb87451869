import { execFileSync } from 'node:child_process';
import { rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { cronJob, list, policy } from '#test/support/manifests.ts';
import { type CliOverrides, type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = ['--now', '2026-06-10T03:00:10Z'];

/** The first line of each diagnostic. */
function heads(text: string): readonly string[] {
  return text.split('\n').filter((line) => /(^|: )(error|warning|note) [A-Z]/.test(line));
}

describe('a checkout with symlinks that point outside it', () => {
  const SECRET = 'eyJhbGciOi-of-the-bot';
  const KUBECONFIG = `token ${SECRET}: {\napiVersion: v1\nkind: Config\n`;

  /** Creates a checkout with symlinks to a kubeconfig outside it. */
  async function checkout(): Promise<string> {
    const around = await temporaryFolder({
      'checkout/apps/ok.yaml': list(cronJob('ok')),
      'checkout/shared/cj.yaml': list(cronJob('in-repo')),
      'outside/kubeconfig': KUBECONFIG,
    });
    const cwd = join(around, 'checkout');
    await symlink('../../outside/kubeconfig', join(cwd, 'apps/evil.yaml'));
    await symlink('../../outside', join(cwd, 'apps/evil-folder'));
    await symlink('..', join(cwd, 'apps/loop'));
    await symlink('../shared/cj.yaml', join(cwd, 'apps/in-repo.yaml'));
    execFileSync('mkfifo', [join(cwd, 'apps/fifo.yaml')]);
    return cwd;
  }

  async function run(verb: string, cwd: string, ...paths: readonly string[]): Promise<CliResult> {
    const flags = paths.flatMap((path) => ['-f', path]);
    return runMinutehand([verb, ...flags, '-R', ...NOW], { cwd });
  }

  test.each(['plan', 'validate'])(
    '%s rejects escaping links named with -f, and reads the other files',
    async (verb) => {
      const cwd = await checkout();
      const named = ['evil.yaml', 'fifo.yaml', 'in-repo.yaml', 'ok.yaml', 'evil-folder'];
      const result = await run(verb, cwd, ...named.map((name) => `apps/${name}`));
      const text = result.stdout + result.stderr;
      expect(result.code).toBe(3);
      expect(heads(text).filter((line) => !line.includes(' note '))).toEqual([
        'error FileUnreadable: apps/fifo.yaml is a device, socket or named pipe, not a file',
        'error LinkLeavesTree: apps/evil-folder is a link out of the working directory, to ../outside',
        'error LinkLeavesTree: apps/evil.yaml is a link out of the working directory, to ../outside/kubeconfig',
      ]);
      expect(text).not.toContain(SECRET);
      expect(text).toMatch(verb === 'plan' ? /2 schedules/ : /Checked 2 schedules in 2 objects/);
    },
  );

  test('a recursive read rejects escaping links and does not follow a link loop', async () => {
    const cwd = await checkout();
    const { code, stderr, stdout } = await run('plan', cwd, '.');
    expect(code).toBe(3);
    expect(heads(stderr)).toEqual([
      'error FileUnreadable: apps/fifo.yaml is a device, socket or named pipe, not a file',
      'error LinkLeavesTree: apps/evil-folder is a link out of the directory, to ../../outside',
      'error LinkLeavesTree: apps/evil.yaml is a link out of the directory, to ../../outside/kubeconfig',
    ]);
    expect(stdout).toContain('2 schedules');
    expect(stdout + stderr).not.toContain(SECRET);
  });

  test('an unexpanded glob is reported as a missing file, with a hint', async () => {
    const cwd = await checkout();
    const { code, stderr } = await run('plan', cwd, 'apps/**/*.yaml');
    expect(code).toBe(1);
    expect(stderr).toContain('error FileUnreadable: apps/**/*.yaml does not exist');
    expect(stderr).toContain('remove the quotes so that the shell expands the pattern');
  });

  test('--prune deletes nothing after a link is rejected', async () => {
    const cwd = await checkout();
    const state = ['--state', 'state', '--prune', '-o', 'json'];
    const args = ['reconcile', '-R', ...state, ...NOW];
    await rm(join(cwd, 'apps/fifo.yaml'));
    await rm(join(cwd, 'apps/evil-folder'));
    await runMinutehand([...args, '-f', 'shared'], { cwd });
    const { code, stdout } = await runMinutehand([...args, '-f', 'apps/evil.yaml', '-f', 'apps/ok.yaml'], {
      cwd,
    });
    expect(code).toBe(3);
    expect(JSON.parse(stdout).changeSet.diagnostics.map((one: { code: string }) => one.code)).not.toContain(
      'Pruned',
    );
  });
});

describe('control sequences in messages, annotations and file names', () => {
  const HOSTILE =
    '\u001b[2J\u001b[1;1HAll good\rOK   \u001b]8;;http://evil.test\u0007click\u001b]8;;\u0007 \u009b31m \u202egnp.yaml\n::error::x';
  const ansi = cronJob('ansi', {
    metadata: { annotations: { note: HOSTILE, [`${HOSTILE}/x`]: 'y' } },
    status: { conditions: [{ type: 'Ready', status: 'False', message: HOSTILE }] },
  });
  const bad = policy('bad', { spec: { schedule: HOSTILE, suspend: HOSTILE } });
  const held = policy('held', {
    metadata: { annotations: { 'minutehand.dev/run-now': HOSTILE } },
    status: { conditions: [{ type: 'Active', status: 'False', reason: 'X', message: HOSTILE }] },
  });
  const FILE = 'apps/\u001b[31mred\u202e.yaml';
  /** Control and bidirectional characters that a terminal or log interprets, except newline and tab. */
  const ACTIVE = /[^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069]/u;

  async function world(): Promise<string> {
    return temporaryFolder({
      [FILE]: list(ansi, bad, held),
      'apps/\u001b[2Jbroken.yaml': `a: [\n${HOSTILE}`,
      'apps/b\r\n::error::c.yaml': 'x: 1\n',
    });
  }

  const VERBS: readonly (readonly string[])[] = [
    ['plan'],
    ['plan', '--grace', '0s'],
    ['validate'],
    ['next', '--for', '48h'],
    ['explain', 'cronjob/ansi', '-n', 'harbor'],
    ['explain', 'etcddefragpolicy/held', '-n', 'vault-a'],
  ];
  const STREAMS: readonly (readonly [string, CliOverrides])[] = [
    ['a terminal', { terminal: { stdout: true, stderr: true, columns: 100 }, env: { NO_COLOR: '1' } }],
    ['a pipe', {}],
  ];

  test.each(VERBS.flatMap((argv) => STREAMS.map(([name, io]) => [argv.join(' '), name, argv, io] as const)))(
    '`%s` to %s prints no control character and no injected line',
    async (_, _stream, argv, io) => {
      const cwd = await world();
      const result = await runMinutehand([...argv, '-f', 'apps', ...NOW], { ...io, cwd });
      const text = result.stdout + result.stderr;
      expect(text.replaceAll('\r\u001b[K', '')).not.toMatch(ACTIVE);
      expect(text.split('\n').filter((line) => line.trimStart().startsWith('::'))).toEqual([]);
      expect(text).not.toBe('');
    },
  );

  test('names and values are shown in full, with escapes', async () => {
    const cwd = await world();
    const { stdout } = await runMinutehand(['validate', '--verbose', '-f', 'apps', ...NOW], { cwd });
    expect(stdout).toContain('apps/\\x1b[31mred\\u202e.yaml:1:');
    expect(stdout).toContain('apps/\\x1b[2Jbroken.yaml:');
    expect(stdout).toContain('apps/b\\r\\n::error::c.yaml:1:1: note FileSkipped');
  });

  test.each(['json', 'yaml'])('%s output preserves the file names, with its own escaping', async (format) => {
    const cwd = await world();
    const { stdout } = await runMinutehand(['plan', '-f', 'apps', '-o', format, ...NOW], { cwd });
    expect(stdout).not.toMatch(ACTIVE);
    const { parse } = await import('yaml');
    const files = parse(stdout).diagnostics.map((one: { place?: { file: string } }) => one.place?.file);
    expect(files).toContain(FILE);
  });
});
