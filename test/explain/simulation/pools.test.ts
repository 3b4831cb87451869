import { expect, test } from 'vitest';
import type { SimulationDocument } from '#explain/simulation/simulation-document.ts';
import { list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

function kopiur(kind: string, name: string, spec: object, more: object = {}): object {
  const metadata = { name, ...(kind === 'ClusterRepository' ? {} : { namespace: 'shop' }) };
  return { apiVersion: 'kopiur.home-operations.com/v1alpha1', kind, metadata, spec, ...more };
}

interface Result {
  readonly schedules: SimulationDocument['schedules'];
  readonly stderr: string;
}

/** Simulates the hourly slots from 01:00 to 06:00 of schedules that share a repository. */
async function simulate(
  count: number,
  limit: number,
  duration: string,
  schedule: object = {},
  more: readonly object[] = [],
): Promise<Result> {
  const apps = [...'abcd'].slice(0, count).flatMap((name) => [
    kopiur('SnapshotPolicy', name, {
      repository: { kind: 'ClusterRepository', name: 'nas' },
      sources: [{ pvc: { name } }],
    }),
    kopiur('SnapshotSchedule', name, { policyRef: { name }, schedule: { cron: '0 * * * *', ...schedule } }),
  ]);
  const repository = kopiur('ClusterRepository', 'nas', { concurrency: { maxConcurrentJobs: limit } });
  const cwd = await temporaryFolder({ 'a.json': list(repository, ...apps, ...more) });
  const argv = [
    'simulate',
    '-f',
    '.',
    '--now',
    '2026-06-10T00:55:00Z',
    '--for',
    '6h',
    '--duration',
    duration,
    '-o',
    'json',
  ];
  const { code, stdout, stderr } = await runMinutehand(argv, { cwd });
  expect(code).toBe(0);
  return { schedules: JSON.parse(stdout).schedules, stderr };
}

const SHORT = { startingDeadlineSeconds: 300 };

test.each([
  [0, ['01:10', '01:10', '01:10']],
  [1, ['01:10', '01:20', '01:30']],
  [2, ['01:10', '01:10', '01:20']],
])('with maxConcurrentJobs: %i, the first simulated runs end at %j', async (limit, ends) => {
  const { schedules, stderr } = await simulate(3, limit, '10m', SHORT);
  expect(schedules.map(({ successes }) => successes.first?.slice(11, 16))).toEqual(ends);
  expect(schedules.map(({ slots }) => slots)).toEqual(Array(3).fill({ fired: 6 }));
  expect(stderr).not.toContain('LimitDropsRuns');
});

test('simulate reports how long runs wait for a repository', async () => {
  const { schedules } = await simulate(3, 1, '10m');
  expect(schedules.map(({ queued }) => queued?.[0])).toEqual([
    undefined,
    { kind: 'ClusterRepository', name: 'nas', limit: 1, runs: 6, longestSeconds: 600 },
    { kind: 'ClusterRepository', name: 'nas', limit: 1, runs: 6, longestSeconds: 1200 },
  ]);
});

test.each(['Forbid', 'Replace'])(
  'simulate warns when maxConcurrentJobs and a short deadline drop runs under %s',
  async (concurrencyPolicy) => {
    const { schedules, stderr } = await simulate(4, 1, '40m', { ...SHORT, concurrencyPolicy });
    // The fourth run waits from 01:00 until 02:20 or later, so the slot of 02:00 expires.
    expect(schedules[3]?.missed[0]).toMatchObject({ fate: 'expired', first: '2026-06-10T02:00:00Z' });
    for (const { slots, droppedByLimit } of schedules) expect(droppedByLimit).toBe(slots['expired']);
    expect(stderr.match(/warning LimitDropsRuns/g)).toHaveLength(1);
  },
);

test('simulate does not blame maxConcurrentJobs for slots that would expire anyway', async () => {
  const { schedules, stderr } = await simulate(2, 1, '7h', SHORT);
  expect(schedules[1]).toMatchObject({ slots: { fired: 1, expired: 5 }, queued: [{ runs: 1 }] });
  expect(stderr).not.toContain('LimitDropsRuns');
});

test('simulate does not warn about maxConcurrentJobs without a deadline', async () => {
  expect((await simulate(4, 1, '40m')).stderr).not.toContain('LimitDropsRuns');
});

test('a running Snapshot of another policy counts towards maxConcurrentJobs', async () => {
  const repository = { kind: 'ClusterRepository', name: 'nas' };
  const policy = kopiur('SnapshotPolicy', 'other', { repository, sources: [{ pvc: { name: 'other' } }] });
  const manual = kopiur(
    'Snapshot',
    'manual',
    { policyRef: { name: 'other' } },
    { status: { phase: 'Running' } },
  );
  const { schedules } = await simulate(1, 1, '20m', {}, [policy, manual]);
  expect(schedules[0]?.queued).toMatchObject([{ runs: 1, longestSeconds: 900 }]);
});
