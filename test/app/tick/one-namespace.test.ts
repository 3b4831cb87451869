import { afterAll, beforeAll, expect, test } from 'vitest';
import { EVENT } from '#core/object/resource.ts';
import { cronJob } from '#test/cluster/world/objects.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { ALL_TYPES } from '#test/support/cluster-lists.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const [REPORT, EXPORT] = ['shop/report', 'bank/export'].map((where) =>
  cronJob(where, { metadata: { uid: where, creationTimestamp: '2026-06-10T03:00:05Z' } }),
);

let server: FakeApiServer;
beforeAll(async () => {
  server = await fakeApiServer({ kinds: [...ALL_TYPES, EVENT] });
});
afterAll(() => server.close());

/** Also returns the types of CronJobs, Jobs and events that were listed in all namespaces. */
async function run(line: string, objects: object[]) {
  server.reset(objects);
  const cwd = await temporaryFolder({ kubeconfig: plainKubeconfig(server.url), 'c.yaml': '{}' });
  const flags = ['--kubeconfig', `${cwd}/kubeconfig`, '--config', 'c.yaml', '--now', '2026-06-10T03:00:10Z'];
  const { code, stdout, stderr } = await runMinutehand([...line.split(' '), ...flags], { cwd });
  // The search for the installation has a label selector, and so gets few objects.
  const lists = server.requests().filter(({ query }) => !query.labelSelector?.includes('app.kubernetes.io'));
  const clusterWide = lists.flatMap(({ path }) => /v1\/(cronjobs|jobs|events)\b/.exec(path)?.[1] ?? []);
  return { code, stdout, stderr, clusterWide };
}

test.each([
  'run cj/report --dry-run=client',
  'status',
  'status cj/report',
  'explain cj/report',
  'next',
  'plan',
  'suspend cj/report --dry-run=client',
])(
  '%s -n shop lists no CronJobs, Jobs or events elsewhere, and prints the same without them',
  async (line) => {
    const result = await run(`${line} -n shop`, [REPORT, EXPORT]);
    expect(result, result.stderr).toMatchObject({ code: 0, clusterWide: [] });
    expect(result).toEqual(await run(`${line} -n shop`, [REPORT]));
  },
);

test.each([
  ['run cj/export -n shop', 'bank/export'],
  ['run cj/report cj/export -n shop', 'bank/export'],
  ['suspend cj/export -n shop', 'bank/export'],
  ['explain cj/export -n shop', 'bank/export'],
  ['status -n shpo', '2 schedules were not selected'],
])('%s finds nothing, and names "%s"', async (line, text) => {
  expect((await run(line, [REPORT, EXPORT])).stderr).toContain(text);
});

test('status -A lists the CronJobs and Jobs of all namespaces', async () => {
  expect((await run('status -A', [REPORT, EXPORT])).clusterWide).toEqual(['cronjobs', 'jobs']);
});
