import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { LEASE } from '#core/object/resource.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { PAGE_BYTES } from '#health/history/page.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { makeAccount } from './roles/accounts.ts';
import { mustKubectl, POLICIES } from './support/install-policies.ts';
import { endConditions } from './support/server-version.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, listAll, patchStatus } from './world/api.ts';
import { isWrite, requestsSentTo } from './world/sent.ts';

const DAY = 86_400;
const HOUR = 3600;
/** The first slot of the daily CronJob. */
const SLOT = (Math.floor(Date.now() / 1000 / HOUR) + 12) * HOUR;
const SCHEDULE = `0 ${(SLOT % DAY) / HOUR} * * *`;
const time = (at: number) => formatInstant(instant(at));
const kubectl = async (command: string) => mustKubectl(await sharedServer(), command.split(' '));
let kubeconfig: string;
let owner: object;

async function run(at: number, ...argv: string[]) {
  const config = join((await sharedServer()).folder, 'history.yaml');
  const pushed: string[] = [];
  const result = await runMinutehand(
    [...argv, '--kubeconfig', kubeconfig, '--config', config, '--now', time(at)],
    {
      push: async ({ body }) => {
        pushed.push(String(body));
        return { state: 'taken' };
      },
    },
  );
  expect(result.code, result.stderr).toBe(0);
  return { ...result, health: pushed[0]?.match(/name="report",health="(\w+)"/)?.[1] };
}

const tick = (at: number) => run(at, 'reconcile', '--health', '--pushgateway', 'http://gateway.example');
const status = async (at: number) => JSON.parse((await run(at, 'status', '-o', 'json')).stdout);
const pages = async () =>
  (await listAll(await sharedServer(), LEASE, 'minutehand')).filter(({ metadata }) =>
    metadata?.name?.includes('history'),
  );

/** Does the work of the CronJob and Job controllers. */
async function runJob(name: string, start: number, succeeds: boolean, annotations: object) {
  const server = await sharedServer();
  const metadata = { name, namespace: 'shop', annotations, ownerReferences: [owner] };
  await create(server, JOB, { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: TEMPLATE.spec });
  const end = time(start + 40);
  const conditions = endConditions(succeeds).map((type) => ({
    type,
    status: 'True',
    lastTransitionTime: end,
  }));
  const result = succeeds ? { completionTime: end, succeeded: 1 } : { failed: 1 };
  await patchStatus(
    server,
    { type: JOB, namespace: 'shop', name },
    { startTime: time(start), conditions, ...result },
  );
}

async function runSlot(slot: number, succeeds: boolean) {
  await runJob(`report-${slot / 60}`, slot, succeeds, {
    'batch.kubernetes.io/cronjob-scheduled-timestamp': time(slot),
  });
  const recorded = { lastScheduleTime: time(slot), ...(succeeds && { lastSuccessfulTime: time(slot + 40) }) };
  await patchStatus(await sharedServer(), { type: CRON_JOB, namespace: 'shop', name: 'report' }, recorded);
}

const untilListing = (answer: string) =>
  until(`the answer is ${answer}`, async () => {
    const { state } = (await status(SLOT)).history;
    return (state === 'unreadable') === (answer === 'no') || undefined;
  });

describeOnServer('the run history', () => {
  beforeAll(async () => {
    const server = await sharedServer();
    await kubectl(`apply --server-side -k ${POLICIES}/rbac`);
    const name = 'minutehand-reconcile';
    ({ kubeconfig } = await makeAccount(server, {
      namespace: 'minutehand',
      name,
      roles: [name, 'minutehand-read'],
    }));
    await writeFile(join(server.folder, 'history.yaml'), 'lease: minutehand/minutehand');
    await kubectl('apply -f examples/cluster/lease/role.yaml');
    await kubectl(
      `create rolebinding leases -n minutehand --role=minutehand-lease --serviceaccount=minutehand:${name}`,
    );
    await createNamespace(server, 'shop');
    const { metadata } = await create(server, CRON_JOB, {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: { name: 'report', namespace: 'shop' },
      spec: { schedule: SCHEDULE, timeZone: 'Etc/UTC', jobTemplate: TEMPLATE },
    });
    owner = { apiVersion: 'batch/v1', kind: 'CronJob', name: 'report', uid: metadata?.uid, controller: true };
  });

  test('ticks with the example roles record Jobs, which status shows after they are deleted', async () => {
    for (const [day, succeeds] of [false, true, true].entries()) {
      await runSlot(SLOT + day * DAY, succeeds);
      expect((await tick(SLOT + day * DAY + 70)).stderr).not.toContain('HistoryUnavailable');
      if (day < 2) await kubectl('delete jobs --all -n shop');
    }
    expect(await status(SLOT + 2 * DAY + 600)).toMatchObject({
      history: { state: 'current' },
      schedules: [
        { health: 'healthy', history: { counts: { failed: 1, succeeded: 2 }, usualDurationSeconds: 40 } },
      ],
    });
  });

  test('an idle tick writes only its own Lease, and lists no Job that has succeeded', async () => {
    const sent = requestsSentTo(await sharedServer());
    await sent.next();
    expect((await tick(SLOT + 2 * DAY + 660)).health).toBe('healthy');
    const requests = await sent.next();
    expect(JSON.stringify(requests.filter(isWrite))).not.toContain('history');
    expect(JSON.stringify(requests)).toContain('status.successful');
  });

  test('under roles without the history, a tick and status judge by the Jobs and name what they could not read', async () => {
    const before = await pages();
    await kubectl('delete clusterrolebinding minutehand.minutehand-read');
    await kubectl(
      'patch role minutehand-lease -n minutehand --type=json -p [{"op":"remove","path":"/rules/3"},{"op":"remove","path":"/rules/2"}]',
    );
    await untilListing('no');
    await runSlot(SLOT + 3 * DAY, false);
    const { health, stdout, stderr } = await tick(SLOT + 3 * DAY + 70);
    expect(health).toBe('failing');
    expect(stdout + stderr).toMatch(/the run history could not be read: .*forbidden/);
    expect(await status(SLOT + 3 * DAY + 70)).toMatchObject({
      history: { state: 'unreadable' },
      schedules: [{ health: 'failing' }],
    });
    expect(await pages()).toEqual(before);
    await kubectl('apply -f examples/cluster/lease/role.yaml');
    await untilListing('yes');
  });

  test('the API server accepts a full page', async () => {
    const annotations = { 'minutehand.dev/history': 'x'.repeat(PAGE_BYTES + 100) };
    const metadata = { name: 'full', namespace: 'shop', annotations };
    const stored = await create(await sharedServer(), LEASE, {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata,
    });
    expect(stored.metadata).toMatchObject({ annotations });
  });
});
