import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { cronJob, job, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const CREATED = { creationTimestamp: '2027-03-01T00:30:00Z' };
const at = (time: string) => `--now 2027-03-01T${time}:05Z`;

async function directoryWith(objects: readonly object[], config = {}) {
  const cwd = await temporaryFolder({ 'all.json': list(...objects), 'config.json': JSON.stringify(config) });
  const run = (line: string) => runMinutehand(line.split(' '), { cwd });
  const source = '-f all.json --state state --config config.json';
  return {
    tick: (time: string) => run(`reconcile ${source} ${at(time)}`),
    /** Captures the namespace shop, and checks that the plans of that time and of `later` replay. */
    async capture(time: string, { later = time, exitCode = 0 } = {}) {
      const { code, stdout, stderr } = await run(`capture ${source} -n shop -o json ${at(time)}`);
      expect(code, stderr).toBe(exitCode);
      await writeFile(join(cwd, 'capture.json'), stdout);
      for (const now of new Set([time, later].map(at))) {
        const planOf = async (flags: string) => {
          const { schedules, works } = JSON.parse((await run(`plan ${flags} -o json ${now}`)).stdout);
          return { schedules, works };
        };
        expect(await planOf('--from capture.json')).toEqual(await planOf(`${source} -n shop`));
      }
      const listed = JSON.parse(stdout).lists.flatMap(({ objects = [] }) =>
        objects.map(({ object }) => object),
      );
      const outside = listed
        .filter(({ metadata }) => metadata.namespace !== 'shop')
        .map(({ kind, metadata }) => [kind, metadata.namespace, metadata.name].filter(Boolean).join(' '));
      return { text: stdout, stderr, outside: outside.sort() };
    },
  };
}

test("capture -n has no schedule, run or diagnostic of another namespace's", async () => {
  const site = await directoryWith([
    cronJob('report', { metadata: { namespace: 'shop' } }),
    cronJob('salaries'),
    cronJob('salaries-invalid', { spec: { schedule: 'every day' } }),
    cronJob('salaries-twice'),
    cronJob('salaries-twice'),
    job('salaries-1', 'salaries', {}),
  ]);
  await site.tick('03:00');
  // The duplicate is input that could not be read.
  const { text } = await site.capture('03:01', { exitCode: 3 });
  expect(text).toContain('"report"');
  expect(text).not.toMatch(/salaries|harbor/);
});

const kopiur = (kind: string, namespace: string | undefined, name: string, spec = {}) => ({
  apiVersion: 'kopiur.home-operations.com/v1alpha1',
  kind,
  metadata: { namespace, name, uid: `uid-${name}`, ...CREATED },
  spec,
});

test.each([
  [{ name: 'nas', namespace: 'storage' }, ['Repository storage nas']],
  [{ name: 'shared', kind: 'ClusterRepository' }, ['ClusterRepository shared']],
  [{ name: 'missing', namespace: 'storage' }, []],
])('with a policy for the repository %j, capture -n also has %j', async (repository, outside) => {
  const tokyo = { scheduleDefaults: { timezone: 'Asia/Tokyo' } };
  const site = await directoryWith([
    kopiur('SnapshotSchedule', 'shop', 'nightly', {
      policyRef: { name: 'pg' },
      schedule: { cron: '0 12 * * *' },
    }),
    kopiur('SnapshotPolicy', 'shop', 'pg', { repository, sources: [{ pvc: { name: 'data' } }] }),
    kopiur('Repository', 'storage', 'nas', tokyo),
    kopiur('Repository', 'storage', 'payroll'),
    kopiur('ClusterRepository', undefined, 'shared', tokyo),
    kopiur('ClusterRepository', undefined, 'legal'),
  ]);
  expect((await site.capture('02:00', { later: '03:00' })).outside).toEqual(outside);
});

const [STRATEGY, CLASS] = DUMP_CLASS;
const renamed = (object: object, name: string, creationTimestamp = '2027-03-01T00:40:00Z') => ({
  ...object,
  metadata: { name, creationTimestamp },
});

test('capture -n of a Plan that is not due has its class and strategy, and the strategy that identifies the cluster', async () => {
  const site = await directoryWith([
    ...plannedDatabase('shop', '0 3 * * *', CREATED),
    ...plannedDatabase('hr', '0 3 * * *', CREATED),
    CLASS,
    renamed(CLASS, 'payroll'),
    renamed(STRATEGY, 'dump'),
    renamed(STRATEGY, 'payroll'),
    renamed(STRATEGY, 'oldest', '2026-01-01T00:00:00Z'),
  ]);
  expect((await site.capture('02:00')).outside).toEqual([
    'BackupClass dump',
    'JobBackupStrategy dump',
    'JobBackupStrategy oldest',
  ]);
});

test.each([
  [2, []],
  [1, [expect.stringMatching(/^BackupJob hr /), expect.stringMatching(/^Job hr /)]],
])(
  "with maxRunningBackups: %i, capture -n has another namespace's backup only if it waits for it",
  async (limit, queue) => {
    const site = await directoryWith(
      [
        ...plannedDatabase('hr', '0 2 * * *', CREATED),
        ...plannedDatabase('shop', '0 3 * * *', CREATED),
        ...DUMP_CLASS,
      ],
      { budgets: { maxRunningBackups: limit } },
    );
    await site.tick('02:59');
    await site.tick('03:00');
    const { outside, stderr } = await site.capture('03:01');
    expect(outside.filter((one) => !one.endsWith(' dump'))).toEqual(queue);
    expect(stderr.includes('unfinished backups')).toBe(queue.length > 0);
  },
);
