import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ScheduleDocument } from '#core/change/change-set-schema.ts';
import { cronJob, list, policy } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const DUE = { status: { lastScheduleTime: '2026-06-09T03:00:00Z' } };
const NOW = ['--now', '2026-06-10T03:00:10Z'];

describe('plan', () => {
  test('writes nothing, with or without --state', async () => {
    const cwd = await temporaryFolder({ 'in/a.json': list(policy('p', DUE)) });
    const { stdout } = await runMinutehand(['plan', '-f', 'in', '--state', 'state', ...NOW], { cwd });
    expect(stdout).toContain('1 to create');
    await runMinutehand(['plan', '-f', 'in', ...NOW], { cwd });
    expect([existsSync(join(cwd, 'state')), existsSync(join(cwd, '.minutehand'))]).toEqual([false, false]);
  });

  test('shows exactly the changes that reconcile then makes', async () => {
    const cwd = await temporaryFolder({ 'in/a.json': list(policy('p', DUE), cronJob('c', DUE)) });
    const argv = ['-f', 'in', '--state', 'state', ...NOW, '-o', 'json'];
    const planned = JSON.parse((await runMinutehand(['plan', ...argv], { cwd })).stdout);
    const done = JSON.parse((await runMinutehand(['reconcile', ...argv], { cwd })).stdout);
    const shape = (schedules: readonly ScheduleDocument[]): unknown =>
      schedules.map(({ name, verdict, changes }) => ({
        name,
        verdict,
        changes: changes.map(({ verb, object }) => [verb, object]),
      }));
    expect(shape(planned.schedules)).toEqual(shape(done.changeSet.schedules));
  });

  test('ends with "nothing was written", unlike reconcile', async () => {
    const cwd = await temporaryFolder({ 'in/a.json': list(policy('p', DUE)) });
    const run = async (verb: string): Promise<string> =>
      (await runMinutehand([verb, '-f', 'in', '--state', 'state', ...NOW], { cwd })).stdout;
    expect(await run('plan')).toMatch(/ unchanged\.\n\nThis is a plan: nothing was written\.\n$/);
    expect(await run('reconcile')).not.toContain('nothing was written');
  });

  const INVALID: readonly (readonly [string, ReturnType<typeof cronJob>, string])[] = [
    ['a field of the wrong type', cronJob('x', { spec: { schedule: 5 } }), 'spec.schedule is a number, 5'],
    [
      'an out-of-range rule field',
      policy('x', { spec: { rule: { quotaUsageAbove: '150%' } } }),
      'spec.rule.quotaUsageAbove is "150%"',
    ],
    [
      'mutually exclusive rule fields',
      policy('x', { spec: { rule: { all: true, freeSpaceAbove: '1Gi' } } }),
      'spec.rule.all excludes freeSpaceAbove, quotaUsageAbove and minReclaim',
    ],
    [
      'several errors',
      policy('x', { spec: { historyLimit: -1, schedule: 5 } }),
      'spec.schedule is a number, 5; and 1 more',
    ],
    ['a name that is too long', policy('x'.repeat(60)), 'metadata.name has 60 characters, at most 52 are'],
    [
      'an invalid cron expression',
      policy('x', { spec: { schedule: '61 * * * *' } }),
      'minute `61` is invalid',
    ],
    [
      'a schedule for 30 February',
      policy('x', { spec: { schedule: '0 0 30 2 *' } }),
      'the schedule never fires',
    ],
  ];

  test.each(INVALID)('says on stdout why an object with %s is invalid', async (_name, object, why) => {
    const cwd = await temporaryFolder({ 'in/a.json': list(object) });
    for (const verb of ['plan', 'reconcile']) {
      const { stdout } = await runMinutehand([verb, '-f', 'in', ...NOW], { cwd });
      expect(stdout).toMatch(/^invalid {2}/m);
      expect(stdout).toContain(`\n    because         ${why}`);
    }
  });

  test('gives the reason for an invalid verdict in the JSON output', async () => {
    const cwd = await temporaryFolder({ 'in/a.json': list(cronJob('x', { spec: { schedule: 5 } })) });
    const { stdout } = await runMinutehand(['plan', '-f', 'in', ...NOW, '-o', 'json'], { cwd });
    expect(JSON.parse(stdout).schedules[0].verdict).toMatchObject({
      code: 'invalid',
      detail: 'spec.schedule is a number, 5',
    });
  });

  test('forecasts an observed CronJob, and notes that Kubernetes may differ', async () => {
    const weekdays = { spec: { schedule: '0 9 * * 1-5', startingDeadlineSeconds: 86_400 * 7 } };
    const object = cronJob('weekdays', { ...weekdays, status: { lastScheduleTime: '2026-06-03T09:00:00Z' } });
    const cwd = await temporaryFolder({ 'in/a.json': list(object) });
    const sunday = ['--now', '2026-06-07T12:00:00Z', '-o', 'json'];
    const observed = JSON.parse((await runMinutehand(['plan', '-f', 'in', ...sunday], { cwd })).stdout);
    expect(observed.schedules[0].verdict).toMatchObject({
      code: 'observed',
      foreseen: { code: 'fired', slot: '2026-06-05T09:00:00Z' },
    });
    expect(observed.diagnostics.map(({ code }: { code: string }) => code)).toContain('KubernetesMayDiffer');
    const managed = JSON.parse(
      (await runMinutehand(['plan', '-f', 'in', '--state', 'state', ...sunday], { cwd })).stdout,
    );
    expect(managed.schedules[0].verdict).toMatchObject({ code: 'fired', slot: '2026-06-05T09:00:00Z' });
    expect(managed.diagnostics).toEqual([]);
  });

  test('fires a slot just past its deadline, unless --grace is 0s', async () => {
    const object = policy('p', { ...DUE, spec: { startingDeadlineSeconds: 5 } });
    const cwd = await temporaryFolder({ 'a.json': list(object) });
    const code = async (...more: readonly string[]): Promise<string> => {
      const { stdout } = await runMinutehand(['plan', '-f', '.', ...NOW, '-o', 'json', ...more], { cwd });
      return JSON.parse(stdout).schedules[0].verdict.code;
    };
    expect(await code()).toBe('fired');
    expect(await code('--grace', '0s')).toBe('expired');
  });

  test('reads subdirectories only with -R', async () => {
    const cwd = await temporaryFolder({ 'a.json': list(policy('p')), 'sub/b.json': list(policy('q')) });
    const names = async (...more: readonly string[]): Promise<readonly string[]> => {
      const { stdout } = await runMinutehand(['plan', '-f', '.', ...NOW, '-o', 'json', ...more], { cwd });
      return JSON.parse(stdout).schedules.map(({ name }: ScheduleDocument) => name);
    };
    expect(await names()).toEqual(['p']);
    expect(await names('-R')).toEqual(['p', 'q']);
    expect(await names('-f', 'sub')).toEqual(['p', 'q']);
  });
});
