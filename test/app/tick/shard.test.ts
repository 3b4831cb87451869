import { describe, expect, test } from 'vitest';
import type { ScheduleDocument } from '#core/change/change-set-schema.ts';
import { cronJob, list, policy } from '#test/support/manifests.ts';
import { type CliOverrides, type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const DUE = { status: { lastScheduleTime: '2026-06-09T03:00:00Z' } };
const NAMES = ['a', 'b', 'c', 'd', 'e', 'f'];
const MANIFESTS = list(...NAMES.flatMap((name) => [cronJob(name, DUE), policy(`p-${name}`, DUE)]));

type Env = Readonly<Record<string, string>>;

async function run(argv: readonly string[], world: CliOverrides = {}): Promise<CliResult> {
  const cwd = await temporaryFolder({ 'in/a.json': MANIFESTS });
  return runMinutehand([...argv, '-f', 'in', '--now', '2026-06-10T03:00:10Z'], { ...world, cwd });
}

async function planned(argv: readonly string[], env: Env = {}): Promise<readonly string[]> {
  const { stdout } = await run(['plan', '-o', 'json', ...argv], { env });
  const schedules: readonly ScheduleDocument[] = JSON.parse(stdout).schedules;
  return schedules.map(({ kind, name }) => `${kind} ${name}`);
}

describe('--shard', () => {
  test('puts every schedule in exactly one shard', async () => {
    const shards = await Promise.all(['0/3', '1/3', '2/3'].map((shard) => planned(['--shard', shard])));
    expect(shards.every((one) => one.length > 0 && one.length < 12)).toBe(true);
    expect(shards.flat().sort()).toEqual([...(await planned([]))].sort());
  });

  test('defaults to JOB_COMPLETION_INDEX and MINUTEHAND_SHARDS, and 0/1 selects everything', async () => {
    const env = { JOB_COMPLETION_INDEX: '1', MINUTEHAND_SHARDS: '3' };
    expect(await planned([], env)).toEqual(await planned(['--shard', '1/3']));
    expect(await planned(['--shard', '2/3'], env)).toEqual(await planned(['--shard', '2/3']));
    expect(await planned(['--shard', '0/1'])).toEqual(await planned([]));
    // Every pod of an Indexed Job has this variable, so it does not enable sharding alone.
    expect(await planned([], { JOB_COMPLETION_INDEX: '1' })).toEqual(await planned([]));
  });

  test.each<Env>([
    { MINUTEHAND_SHARDS: '' },
    { MINUTEHAND_SHARDS: '', JOB_COMPLETION_INDEX: '' },
    { MINUTEHAND_SHARDS: '', JOB_COMPLETION_INDEX: '1' },
  ])('is not enabled by an empty MINUTEHAND_SHARDS: %j', async (env) => {
    expect(await planned([], env)).toEqual(await planned([]));
  });

  test('is named in the text output, and each shard creates only its own runs', async () => {
    const cwd = await temporaryFolder({ 'in/a.json': MANIFESTS });
    const argv = ['reconcile', '-f', 'in', '--now', '2026-06-10T03:00:10Z', '-o', 'text'];
    const first = await runMinutehand([...argv, '--shard', '0/2'], { cwd });
    expect(first.stdout).toMatch(/^Shard 0\/2: objects in other shards are not included\.\n/);
    const second = await runMinutehand([...argv, '--shard', '1/2'], { cwd });
    const created = [...`${first.stdout}${second.stdout}`.matchAll(/^ {4}created +(\S+ \S+)/gm)];
    expect(new Set(created.map(([, run]) => run)).size).toBe(created.length);
    const rest = await runMinutehand(argv, { cwd });
    expect(rest.stdout).not.toContain('created ');
  });

  const UNUSABLE: readonly (readonly [argv: readonly string[], env: Env, reported: string])[] = [
    [['--shard', '3/3'], {}, '"3/3" is not a valid shard: indexes start at 0, so the last one is 2/3'],
    [['--shard', '0/0'], {}, '"0/0" is not a valid shard: there can be 1 to 100 shards'],
    [['--shard', '0/101'], {}, '"0/101" is not a valid shard: there can be 1 to 100 shards'],
    [['--shard', '1'], {}, '"1" is not a valid shard: use INDEX/COUNT, such as 0/3'],
    [['--shard', '-1/3'], {}, 'is not a valid shard'],
    [[], { MINUTEHAND_SHARDS: '3' }, 'MINUTEHAND_SHARDS is set but JOB_COMPLETION_INDEX is not'],
    [[], { MINUTEHAND_SHARDS: '3', JOB_COMPLETION_INDEX: '3' }, '(3/3) is not a valid shard'],
    [[], { MINUTEHAND_SHARDS: 'many', JOB_COMPLETION_INDEX: '0' }, '(0/many) is not a valid shard'],
    [
      [],
      { MINUTEHAND_SHARDS: '3', JOB_COMPLETION_INDEX: '' },
      'MINUTEHAND_SHARDS is set but JOB_COMPLETION_INDEX is not',
    ],
  ];

  test.each(UNUSABLE)(
    'the flags %s with the environment %s are a usage error',
    async (argv, env, reported) => {
      for (const verb of ['plan', 'reconcile']) {
        const { code, stdout, stderr } = await run([verb, ...argv], { env });
        expect({ code, stdout }).toEqual({ code: 64, stdout: '' });
        expect(stderr).toContain(reported);
      }
    },
  );

  test('cannot be used with --prune', async () => {
    const { code, stderr } = await run(['reconcile', '--prune', '--shard', '0/2']);
    expect({ code, stderr }).toMatchObject({
      code: 64,
      stderr: expect.stringContaining('cannot be used with --shard'),
    });
  });
});
