import { execFileSync, spawnSync } from 'node:child_process';
import { mkdir, rm, symlink, truncate, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readText } from '#store/directory/files/state-files.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const hasFifo = spawnSync('mkfifo', ['--version']).error === undefined;
const NOW = ['--now', '2026-06-10T03:00:10Z'];
const DUE = { status: { lastScheduleTime: '2026-06-09T03:00:00Z' } };
const FORBID = { ...DUE, spec: { concurrencyPolicy: 'Forbid' } };

type Make = (path: string) => Promise<void>;

const makeFifo: Make = async (path) => {
  execFileSync('mkfifo', [path]);
};

const THINGS: readonly (readonly [string, string, Make])[] = [
  ['a directory', 'expected a file but found a directory', async (path) => void (await mkdir(path))],
  ['a link to /dev/zero', 'it is a device', (path) => symlink('/dev/zero', path)],
  ['a broken link', 'it is a broken symbolic link', (path) => symlink('gone', path)],
  ['a link to itself', 'it is a symbolic link loop', (path) => symlink(path, path)],
  [
    'a file of 17 MiB',
    'it is larger than 16 MiB',
    async (path) => {
      await writeFile(path, '');
      await truncate(path, 17 * 1024 * 1024);
    },
  ],
];
const PIPES: readonly (readonly [string, string, Make])[] = [
  ['a named pipe', 'it is a device, socket or named pipe', makeFifo],
  [
    'a link to a named pipe',
    'it is a device, socket or named pipe',
    async (path) => {
      await makeFifo(`${path}.pipe`);
      await symlink(`${path}.pipe`, path);
    },
  ],
];

/** Runs a first tick on two Forbid CronJobs in different namespaces, and returns the working directory. */
async function used(): Promise<string> {
  const other = cronJob('other', { ...FORBID, metadata: { namespace: 'orchard' } });
  const cwd = await temporaryFolder({ 'in/a.json': list(cronJob('nightly', FORBID), other) });
  await runMinutehand(['reconcile', '-f', 'in', '--now', '2026-06-09T03:00:10Z'], { cwd });
  await mkdir(join(cwd, '.minutehand/batch/job/harbor'), { recursive: true });
  return cwd;
}

async function verdicts(
  cwd: string,
  verb: string,
): Promise<{ code: number; codes: string[]; stderr: string }> {
  const argv = [verb, '-f', 'in', '--state', '.minutehand', ...NOW, '-o', 'json'];
  const { code, stdout, stderr } = await runMinutehand(argv, { cwd });
  const document = JSON.parse(stdout);
  const { schedules } = document.changeSet ?? document;
  const reported = schedules.map(
    (one: { name: string; verdict: { code: string } }) => `${one.name} ${one.verdict.code}`,
  );
  return { code, codes: reported.sort(), stderr };
}

function describeThings(things: typeof THINGS): void {
  test.each(things)(
    'a run file that is %s blocks only its namespace, in plan and reconcile',
    async (_case, cause, make) => {
      for (const verb of ['plan', 'reconcile']) {
        const cwd = await used();
        await make(join(cwd, '.minutehand/batch/job/harbor/nightly-1.json'));
        const { code, codes, stderr } = await verdicts(cwd, verb);
        expect({ code, codes }).toEqual({ code: 3, codes: ['nightly unreadable', 'other fired'] });
        expect(stderr).toContain(cause);
        expect(stderr).toContain('nightly-1.json');
      }
    },
  );

  test.each(things)('a schedule file that is %s blocks only that schedule', async (_case, cause, make) => {
    const cwd = await used();
    const path = join(cwd, '.minutehand/batch/cronjob/harbor/nightly.json');
    await rm(path);
    await make(path);
    const { code, codes, stderr } = await verdicts(cwd, 'reconcile');
    expect({ code, codes }).toEqual({ code: 3, codes: ['nightly unreadable', 'other fired'] });
    expect(stderr).toContain(cause);
  });

  test.each(things)('a meta.json or lock that is %s makes the tick exit 1', async (_case, _cause, make) => {
    for (const name of ['meta.json', 'lock']) {
      const cwd = await used();
      const path = join(cwd, '.minutehand', name);
      await rm(path, { force: true });
      await make(path);
      const argv = ['reconcile', '-f', 'in', ...NOW];
      const { code, stderr } = await runMinutehand(argv, { cwd });
      expect({ code, told: stderr.includes('StateUnusable') }).toEqual({ code: 1, told: true });
    }
  });
}

describe('unusable entries in the state directory', () => {
  describeThings(THINGS);

  test.each(['a file', 'a link to a directory'])(
    'a namespace directory that is %s blocks that namespace',
    async (what) => {
      const cwd = await used();
      const path = join(cwd, '.minutehand/batch/job/harbor');
      await rm(path, { recursive: true });
      await (what === 'a file' ? writeFile(path, '') : symlink('/tmp', path));
      const { code, codes } = await verdicts(cwd, 'plan');
      expect({ code, codes }).toEqual({ code: 3, codes: ['nightly unreadable', 'other fired'] });
    },
  );

  test('a damaged tombstone blocks its namespace', async () => {
    const cwd = await used();
    await mkdir(join(cwd, '.minutehand/.deleted/batch/job/harbor/nightly-1.json'), { recursive: true });
    const { code, codes } = await verdicts(cwd, 'reconcile');
    expect({ code, codes }).toEqual({ code: 3, codes: ['nightly unreadable', 'other fired'] });
  });
});

describe.skipIf(!hasFifo)('a named pipe in the state directory (needs mkfifo)', () => {
  describeThings(PIPES);
});

describe('readText', () => {
  test('rejects a socket', async () => {
    const path = join(await temporaryFolder({}), 's');
    const server = createServer();
    await new Promise<void>((resolve) => {
      server.listen(path, resolve);
    });
    await expect(readText(path)).rejects.toMatchObject({ code: 'ENXIO' });
    await new Promise((resolve) => {
      server.close(resolve);
    });
  });

  test.each([0, 1, 65_536, 1_000_001])('reads a file of %i bytes in full', async (length) => {
    const cwd = await temporaryFolder({ a: 'x'.repeat(length) });
    expect(await readText(join(cwd, 'a'))).toHaveLength(length);
  });

  test('reads a /proc file, whose reported size is 0', async () => {
    expect(await readText('/proc/self/status')).toContain('Pid:');
  });

  test('follows a symlink to a regular file', async () => {
    const cwd = await temporaryFolder({ a: 'text' });
    await symlink('a', join(cwd, 'b'));
    expect(await readText(join(cwd, 'b'))).toBe('text');
  });
});
