import { describe, expect, test } from 'vitest';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = ['--now', '2027-01-08T17:52:00Z'];
const HANDED_OVER = { annotations: { 'minutehand.dev/scheduler': 'minutehand' } };
const OBJECTS = list(cronJob('a', { metadata: HANDED_OVER, spec: { suspend: true } }), cronJob('b'), {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data', namespace: 'shop' },
  spec: {},
});
const run = (line: string, stdin = OBJECTS) =>
  runMinutehand([...line.split(' '), '-f', '-', ...NOW], { stdin });

describe.each([
  ['status', ['cronjob.batch/a', 'cronjob.batch/b']],
  ['next --count 1', ['cronjob.batch/a', 'cronjob.batch/b']],
  ['get handovers', ['cronjob.batch/a']],
  ['coverage', ['persistentvolumeclaim/data']],
])('%s', (command, names) => {
  test('with -o name prints names as kubectl does', async () => {
    expect((await run(`${command} -o name`)).stdout.trimEnd().split('\n').sort()).toEqual(names);
  });

  test('with --no-headers prints one line for each object', async () => {
    const { stdout } = await run(`${command} --no-headers`);
    expect(stdout.match(/\n/g)).toHaveLength(names.length);
    expect(stdout).not.toMatch(/^[A-Z]{3}/m);
  });

  test.each(['-o name', '--no-headers'])('with %s prints nothing without objects', async (flag) => {
    expect(await run(`${command} ${flag}`, list())).toMatchObject({ code: 0, stdout: '' });
  });
});

test('get backups prints as many names as rows', async () => {
  const get = async (...flags: string[]) =>
    (await runMinutehand(['get', 'backups', '-f', 'examples/restore', ...flags])).stdout
      .trimEnd()
      .split('\n');
  const rows = await get('--no-headers');
  expect(await get('-o', 'name')).toEqual(
    rows.map((row) => `backup.backups.cozystack.io/${row.split(/ +/)[1]}`),
  );
});

describe('next with a cron expression', () => {
  const next = (...argv: string[]) => runMinutehand(['next', ...argv, ...NOW]);

  test('lists its slots without a cluster', async () => {
    expect(await next('*/5 9-17 * * 1-5', '--count', '2', '--no-headers')).toEqual({
      code: 0,
      stdout: 'Fri 2027-01-08 17:55  in 3 min\nMon 2027-01-11 09:00  in 2 d 15 h\n',
      stderr: '',
    });
  });

  test.each([[['@daily', '--timezone', 'Asia/Tokyo']], [['CRON_TZ=Asia/Tokyo 0 0 * * *']]])(
    '%j uses that time zone',
    async (argv) => {
      const { slots } = JSON.parse((await next(...argv, '--for', '24h', '-o', 'json')).stdout);
      expect(slots).toMatchObject([{ slot: '2027-01-09T15:00:00Z' }]);
    },
  );

  test.each([
    [['0 25 * * *'], 'hour `25`'],
    [['@daily', '--timezone', 'Mars/Base'], 'Mars/Base'],
    [['@daily', '-o', 'name'], 'has no name'],
    [['@daily', '-f', 'examples/restore'], 'needs no input'],
  ])('%j is a usage error that says %s', async (argv, text) => {
    expect(await next(...argv)).toMatchObject({ code: 64, stderr: expect.stringContaining(text) });
  });
});

test.each([
  ...[
    'validate',
    'status',
    'next',
    'timeline',
    'coverage',
    'plan',
    'reconcile',
    'get backups',
    'get handovers',
  ],
  ...['simulate --for 1h', 'explain cj/a', 'run cj/a', 'suspend cj/a', 'diff --base apps'],
])('%s fails on a directory with manifests only in subdirectories, and names -R', async (command) => {
  const cwd = await temporaryFolder({ 'apps/shop/a.json': OBJECTS });
  const { code, stdout, stderr } = await runMinutehand([...command.split(' '), '-f', 'apps'], { cwd });
  expect(stdout + stderr).toContain('add -R');
  expect([1, 3]).toContain(code);
});
