import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { typesOf } from '#core/kind/types-of.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import { DRIVERS } from '#drivers.ts';
import { KINDS } from '#kinds.ts';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { cronJob } from '#test/store/fixtures.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

const slot = (day: number): string => `2026-06-0${day}T03:00:00Z`;

interface Scenario {
  /** How each day's Job ends. Default: Complete. */
  readonly ends?: Readonly<Record<number, 'Failed' | 'deleted' | 'never'>>;
  readonly anchorDay?: number;
  readonly spec?: JsonObject;
  /** The group of the CronJobs `rollup` and `other`. */
  readonly group?: string;
  readonly except?: string;
  /** A command to run first. */
  readonly before?: readonly string[];
  readonly flags?: readonly string[];
}

/** Backfills June 1 to 3. A Job ends within half a second, and is pruned when the next one ends. */
async function backfill({
  ends = {},
  anchorDay = 3,
  spec,
  group = '',
  except = '',
  before,
  flags = ['--wait'],
}: Scenario) {
  const server = await fakeApiServer({ kinds: [...typesOf(KINDS, DRIVERS), EVENT] });
  const base = cronJob('shop', 'rollup', { status: { lastScheduleTime: slot(anchorDay) } });
  const annotations = {
    'minutehand.dev/scheduler': 'minutehand',
    'minutehand.dev/concurrency-group': group,
    'minutehand.dev/except': except,
  };
  const handedOver = { ...base, spec: { ...(base.spec as JsonObject), suspend: true, ...spec } };
  server.reset(
    ['rollup', 'other'].map((name) => ({ ...handedOver, metadata: { ...base.metadata, name, annotations } })),
  );
  const cwd = await mkdtemp(join(tmpdir(), 'minutehand-test-'));
  await writeFile(join(cwd, 'kubeconfig'), plainKubeconfig(server.url));
  const common = ['--kubeconfig', `${cwd}/kubeconfig`, '--now', '2026-06-03T12:00:00Z'];
  if (before) await runMinutehand([...before, ...common], { cwd });

  const days: number[] = [];
  const seen = new Set<string | undefined>();
  let peak = 0;
  const controller = setInterval(() => {
    const jobs = server.objects().filter(({ kind }) => kind === 'Job');
    const open = jobs.filter(({ status }) => !status?.conditions);
    peak = Math.max(peak, open.length);
    for (const job of open.filter(({ metadata }) => !seen.has(metadata.uid))) {
      seen.add(job.metadata.uid);
      const day = Number(job.metadata.annotations?.['minutehand.dev/slot']?.slice(8, 10) ?? 0);
      days.push(day);
      for (const old of jobs.filter((one) => !open.includes(one))) server.remove(keyOf(old));
      const type = ends[day] ?? 'Complete';
      if (type === 'deleted') server.remove(keyOf(job));
      else if (type !== 'never')
        server.edit(keyOf(job), (one) => ({ ...one, status: { conditions: [{ type, status: 'True' }] } }));
    }
  }, 500);
  try {
    const result = await runMinutehand(['backfill', 'cj/rollup', ...common, '--from', slot(1), ...flags], {
      cwd,
    });
    return { ...result, days, peak };
  } finally {
    clearInterval(controller);
    await server.close();
    await rm(cwd, { recursive: true });
  }
}

describe.concurrent('backfill --wait', () => {
  const FORBID = { concurrencyPolicy: 'Forbid' };
  test.each<[string, Scenario, number[]]>([
    ['Allow', {}, [1, 2, 3]],
    ['Forbid and an unfinished manual run', { spec: FORBID, before: ['run', 'cj/rollup'] }, [0, 1, 2, 3]],
    ['a busy group', { group: 'db', before: ['run', 'cj/other'] }, [0, 1, 2, 3]],
    [
      'an unfinished first slot',
      { before: ['backfill', 'cj/rollup', '--from', slot(1), '--to', slot(1)] },
      [1, 2, 3],
    ],
    ['expired slots after the anchor', { anchorDay: 1, spec: { startingDeadlineSeconds: 600 } }, [1, 2, 3]],
  ])('with %s, each slot runs once, alone and in order', async (_, scenario, days) => {
    const result = await backfill(scenario);
    expect(result).toMatchObject({ code: 0, days, peak: 1 });
    expect(result.stdout).not.toContain('To continue');
  });

  test.each<[string, Scenario, string]>([
    ['a failed Job', { ends: { 1: 'Failed' } }, 'failed.\nTo repeat that slot'],
    ['a deleted Job', { ends: { 1: 'deleted' } }, 'was deleted before its result was read'],
    ['the end of the wait', { ends: { 1: 'never' }, flags: ['--wait', '2s'] }, 'will continue'],
    ['the anchor', { anchorDay: 1 }, `no tick has handled the slots from ${slot(2)}`],
    ['--max-creates', { flags: ['--wait', '--max-creates', '1'] }, 'the limit of 1'],
  ])('stops at %s, and prints the command for the other slots', async (_, scenario, why) => {
    const { code, days, stdout } = await backfill(scenario);
    expect([code, days]).toEqual([3, [1]]);
    expect(stdout).toContain(why);
    expect(stdout).toContain(`To continue: minutehand backfill cj/rollup --from ${slot(2)} --to ${slot(3)} `);
  });

  test('a blocker that never ends leaves the whole range', async () => {
    const result = await backfill({
      spec: FORBID,
      before: ['run', 'cj/rollup'],
      ends: { 0: 'never' },
      flags: ['--wait', '2s'],
    });
    expect(result).toMatchObject({
      code: 3,
      stdout: expect.stringContaining(`--from ${slot(1)}`),
    });
  });

  test('without the flag, a busy group is an error', async () => {
    const result = await backfill({
      group: 'db',
      before: ['run', 'cj/other'],
      ends: { 0: 'never' },
      flags: [],
    });
    expect(result).toMatchObject({
      code: 3,
      stdout: '',
      stderr: expect.stringContaining('concurrency group'),
    });
  });

  test('a failure in the last slot exits with 3, and JSON lists the successes', async () => {
    const { code, stdout } = await backfill({ ends: { 3: 'Failed' }, flags: ['--wait', '-o', 'json'] });
    expect(code).toBe(3);
    expect(JSON.parse(stdout)).toMatchObject({
      left: 0,
      succeeded: [slot(1), slot(2)],
      stopped: expect.stringContaining('failed'),
      changeSet: { counts: { creates: 3 } },
    });
  });
});

test('backfill --wait starts nothing until its limit during an exclusion, and names it', async () => {
  const result = await backfill({ except: '* 12 * * *', flags: ['--wait', '2s'] });
  expect(result).toMatchObject({ code: 3, days: [] });
  expect(result.stderr).toContain('is waiting: the exclusion `* 12 * * *`');
  expect(result.stdout).toContain('To continue');
});
