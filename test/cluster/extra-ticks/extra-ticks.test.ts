/** The chart with the real Job controller. No CronJob controller runs, so the scheduled ticks have stopped. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { JOB } from '#kubernetes/api/resources.ts';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { guideCommands } from '#test/cluster/backups/guide.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { DISTANT_CRON } from '#test/cluster/support/distant-slot.ts';
import { untilPoliciesAreInForce } from '#test/cluster/support/policies-in-force.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { listAll } from '#test/cluster/world/api.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { type FaultProxy, faultProxy } from '#test/support/fault-proxy.ts';
import { HELM } from '#test/support/helm.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { endPod, startTickNode } from './tick-node.ts';

const VALUES = `backups: { bucket: backups }
health: { enabled: true }
admissionPolicies: { objects: true }
handover: [cronJob]
`;
const WAIT = '-n shop --wait 10m';
const TIMEOUT = { timeout: 900_000 };

let server: ApiServer;
let node: Awaited<ReturnType<typeof startTickNode>>;
let proxy: FaultProxy;
let tickEnv = {};
/** From this time on, the Plan `due` has a slot that only a scheduled tick starts. */
let firstSlotMs = 0;
/** The Job of each pod that has run in the namespace "shop". */
const workloads: string[] = [];
const { kubectl, items, install } = guideCommands(() => server);

const command = (line: string) => runInProcess([...line.split(' '), '--kubeconfig', server.kubeconfig]);
const own = async (what: string) => JSON.parse(await kubectl(`get ${what} -n minutehand -o json`));
const tickJobs = () => listAll(server, JOB, 'minutehand');
const isOver = ({ status }) => status.conditions?.some(({ type }) => /^(Complete|Failed)$/.test(type));
const untilIdle = () =>
  until('all ticks have ended', async () => (await tickJobs()).every(isOver) || undefined, 60_000);

async function expectSuccess(line: string): Promise<string> {
  const { code, stdout, stderr } = await command(line);
  expect(code, stdout + stderr + node.ticks.at(-1)?.container.log()).toBe(0);
  await untilIdle();
  return stderr;
}

/** Creates a StatefulSet and a Plan with this name. */
async function createPlan(name: string, cron = DISTANT_CRON): Promise<void> {
  const text = JSON.stringify(plannedDatabase('shop', cron)).replaceAll('"db"', `"${name}"`);
  await kubectl('create -f -', { apiVersion: 'v1', kind: 'List', items: JSON.parse(text) });
}

/** The kinds of the pods that have run since the test began, such as `backup`. */
const workloadKinds = () => workloads.map((job) => job.replace(/.*-/, ''));

/** Sends the ticks' requests through the proxy. */
async function useProxy(): Promise<void> {
  const file = join(server.folder, 'proxy.yaml');
  await writeFile(file, plainKubeconfig(proxy.url));
  tickEnv = { KUBECONFIG: file };
}

/** Kills the running tick at the first such request, after the server has received it or before. */
async function killTickAt(method: string, path: RegExp, fault): Promise<void> {
  proxy.set([{ when: (one) => one.method === method && path.test(one.path), fault, repeat: 'all' }]);
  await until(`a tick sends ${method} ${path}`, () => proxy.met() > 0 || undefined, 120_000);
  const { container } = node.ticks.at(-1);
  container.child.kill('SIGKILL');
  await container.ended;
  await proxy.idle();
  proxy.set([]);
}

function expireLease(): Promise<string> {
  const patch = JSON.stringify({ spec: { renewTime: '2020-01-01T00:00:00.000000Z' } });
  return kubectl(`patch lease minutehand -n minutehand --type=merge -p ${patch}`);
}

function define() {
  beforeAll(async () => {
    server = await sharedServer();
    await kubectl('create namespace shop');
    await kubectl('create serviceaccount default');
    await install(`${VALUES}config: { managedJobs: manage }`);
    await kubectl('label namespace minutehand pod-security.kubernetes.io/enforce=restricted');
    await untilPoliciesAreInForce(server);
    await kubectl('create -f -', { apiVersion: 'v1', kind: 'List', items: DUMP_CLASS });
    await createPlan('db');
    await createPlan('due', '* * * * *');
    firstSlotMs = Math.ceil((Date.now() + 1000) / 60_000) * 60_000;
    await server.controllerManager(['job'], ['--kube-api-qps=200']);
    const headers = {
      authorization: `Bearer ${await server.tokenFor('minutehand', 'minutehand-reconcile')}`,
    };
    proxy = await faultProxy({ upstream: server.url, tls: { ca: server.ca }, headers });
    node = await startTickNode(server, {
      bundle: sharedBundle(),
      env: () => tickEnv,
      runWorkload: (pod) => {
        workloads.push(pod.metadata.labels['job-name']);
        return endPod(server, pod, 0);
      },
    });
  }, 240_000);
  afterAll(async () => {
    await node?.stop();
    await proxy?.close();
  });
  beforeEach(() => {
    workloads.length = 0;
    node.ticks.length = 0;
    tickEnv = {};
  });

  test(
    'run, verify and a restore with its undo need two ticks for each pod, and hide no outage',
    TIMEOUT,
    async () => {
      const { url, received } = await startReceiver();
      tickEnv = { MINUTEHAND_PING_URL: url, OTEL_EXPORTER_OTLP_ENDPOINT: url };
      expect(await expectSuccess(`run plan/db ${WAIT}`)).toMatch(
        /BackupJob shop\/db-\S+: waiting for an extra tick, Job minutehand\/minutehand-extra-1\n/,
      );
      await expectSuccess(`verify plan/db ${WAIT}`);
      await expectSuccess(`restore plan/db --yes ${WAIT}`);
      expect(workloadKinds()).toEqual(['backup', 'verify', 'backup', 'restore']);
      expect(await Promise.all(node.ticks.map(({ container }) => container.ended))).toEqual(Array(8).fill(0));

      const [job, ...others] = await tickJobs();
      expect([job.metadata.ownerReferences, job.spec.ttlSecondsAfterFinished, others]).toEqual([
        undefined,
        600,
        [],
      ]);
      expect(received).toEqual([]);
      expect((await own('cronjob/minutehand')).status).toEqual({});
      const leases = (await own('leases')).items.map(({ metadata }) => [metadata.name, metadata.annotations]);
      expect(leases).toEqual([['minutehand', undefined]]);
      const later = `${new Date(Date.now() + 900_000).toISOString().slice(0, 19)}Z`;
      const { schedules } = JSON.parse((await command(`status -o json --now ${later}`)).stdout);
      expect(Object.fromEntries(schedules.map((one) => [one.name, one]))).toMatchObject({
        minutehand: { health: 'overdue' },
        db: { reason: 'NoScheduler' },
      });
    },
  );

  test(
    'run of a CronJob with a managed Job starts the ticks that create and count its pod',
    TIMEOUT,
    async () => {
      const jobTemplate = { spec: { ...TEMPLATE.spec, managedBy: 'minutehand.dev/job' } };
      const spec = { schedule: DISTANT_CRON, jobTemplate };
      await kubectl('create -f -', {
        apiVersion: 'batch/v1',
        kind: 'CronJob',
        metadata: { name: 'report' },
        spec,
      });
      await expectSuccess(`run cronjob/report ${WAIT}`);
      expect(workloads).toEqual([expect.stringMatching(/^report-/)]);
    },
  );

  test('run --follow starts the tick that creates the pod', TIMEOUT, async () => {
    await expectSuccess(`run plan/db --follow ${WAIT}`);
    expect(workloadKinds()).toEqual(['backup']);
  });

  test(
    'ticks that are killed at each write of a backup and a restore start and record each once',
    TIMEOUT,
    async () => {
      await useProxy();
      const before = (await items('backups')).length;
      const restored = expectSuccess(`restore plan/db --yes ${WAIT}`);
      // The command's pauses outlast this Lease.
      await killTickAt('POST', /\/jobs$/, { fault: 'hang', forwarded: false });
      for (const [method, path] of [
        ['POST', /\/backups$/],
        ['POST', /\/jobs$/],
        ['PATCH', /\/restorejobs\/.*\/status$/],
      ] as const) {
        await killTickAt(method, path, { fault: 'hang', forwarded: true });
        await expireLease();
      }
      await restored;
      expect(workloadKinds()).toEqual(['backup', 'restore']);
      expect(await items('backups')).toHaveLength(before + 1);
    },
  );

  test(
    'a scheduled tick waits for the Lease of an extra tick, and starts the slot that the extra tick has left',
    TIMEOUT,
    async () => {
      await useProxy();
      await sleep(Math.max(0, firstSlotMs - Date.now()));
      const runsOfDue = async () =>
        (await items('backupjobs')).filter(({ spec }) => spec.planRef.name === 'due');
      proxy.set([
        {
          when: ({ method, path }) => method === 'POST' && /\/jobs$/.test(path),
          fault: { fault: 'dribble', pieces: 8, pauseMs: 1000 },
        },
      ]);
      const ran = expectSuccess(`run plan/db ${WAIT}`);
      await until('the extra tick holds the Lease', () => proxy.met() > 0 || undefined, 60_000);
      expect(await runsOfDue()).toEqual([]);
      const { url, received } = await startReceiver();
      tickEnv = { MINUTEHAND_PING_URL: url };
      await kubectl('create job scheduled --from=cronjob/minutehand -n minutehand');
      await ran;

      const scheduled = node.ticks.find(({ pod }) => pod.metadata.name.startsWith('scheduled'));
      expect(await scheduled.container.ended, scheduled.container.log()).toBe(0);
      expect([(await runsOfDue()).length, received.length]).toEqual([1, 1]);
      expect((await own('lease/minutehand')).metadata.annotations).toHaveProperty([
        'minutehand.dev/last-completed',
      ]);
      await kubectl('annotate plan due minutehand.dev/suspend=true');
    },
  );

  test('a backfill runs its slots without a scheduled tick', TIMEOUT, async () => {
    const from = `${new Date(Date.now() - 3_600_000).toISOString().slice(0, 17)}00Z`;
    const to = new Date(Date.parse(from) + 60_000).toISOString().replace('.000', '');
    await expectSuccess(`backfill plan/due --from ${from} --to ${to} ${WAIT}`);
    const slots = [from, to].map((time) => `due-${Date.parse(time) / 60_000}-backup`);
    expect(workloads.filter((name) => slots.includes(name))).toEqual(slots);
  });

  test(
    'a user who may not create the Job waits without an error, a quota is named, and a suspended CronJob gives no tick',
    TIMEOUT,
    async () => {
      await kubectl('create clusterrole reader --verb=get,list --resource=*.*');
      await kubectl('create role runner --verb=create --resource=backupjobs');
      await kubectl('create clusterrolebinding reader --clusterrole=reader --user=dana');
      await kubectl('create rolebinding runner --role=runner --user=dana');
      const denied = await command('run plan/db -n shop --wait 3s --as dana');
      expect(denied.stderr).toMatch(
        /waiting for the next scheduled tick, because you may not create the Job/,
      );
      expect([denied.code, denied.stderr]).toEqual([3, expect.not.stringMatching(/error|forbidden/)]);

      await kubectl('delete backupjobs --all');
      await kubectl('create quota none -n minutehand --hard=count/jobs.batch=0');
      const status = '{"status":{"hard":{"count/jobs.batch":"0"},"used":{"count/jobs.batch":"0"}}}';
      await kubectl(`patch quota none -n minutehand --subresource=status -p ${status}`);
      await expect
        .poll(() => kubectl('create job probe -n minutehand --image=a --dry-run=server').catch(String))
        .toMatch(/exceeded quota/);
      const refused = await command('run plan/db -n shop --wait 3s');
      expect(refused.stderr).toMatch(/because the Job of an extra tick was rejected: .*exceeded quota: none/);
      await kubectl('delete quota none -n minutehand');

      const suspend = (value: boolean) =>
        kubectl(`patch cronjob minutehand -n minutehand -p {"spec":{"suspend":${value}}}`);
      await suspend(true);
      expect((await command('run plan/db -n shop --wait 3s --despite-running')).code).toBe(3);
      expect(node.ticks).toEqual([]);
      await kubectl('delete backupjobs --all');
      await suspend(false);
    },
  );

  test(
    'with shards, one namespace and a queue, two users get one tick at a time, and each backup once',
    TIMEOUT,
    async () => {
      await install(`${VALUES}shards: 2\nconfig: { namespaces: [shop], budgets: { maxRunningBackups: 1 } }`);
      await untilPoliciesAreInForce(server);
      const names = ['a', 'b'];
      for (const name of names) await createPlan(name);
      // This run is first in the queue, and no command waits for it.
      await expectSuccess('run plan/db -n shop');
      // Creation times are whole seconds, and runs of the same second take turns by name.
      await sleep(1000);
      let mostAtOnce = 0;
      let isDone = false;
      const users = Promise.all([command(`run plan/a ${WAIT}`), command(`run plan/b ${WAIT}`)]).finally(
        () => {
          isDone = true;
        },
      );
      await until(
        'both commands end',
        async () => {
          await sleep(500);
          mostAtOnce = Math.max(mostAtOnce, (await tickJobs()).filter((job) => !isOver(job)).length);
          return isDone || undefined;
        },
        720_000,
      );
      for (const { code, stderr } of await users) expect(code, stderr).toBe(0);
      expect(workloads.map((job) => job.split('-')[0]).sort()).toEqual([...names, 'db']);
      expect(mostAtOnce).toBe(1);
      await untilIdle();
      const { items: leases } = await own('leases');
      const ofShards = leases.filter(({ metadata }) => /^minutehand-\d$/.test(metadata.name));
      expect(ofShards.map(({ metadata }) => metadata.annotations)).toEqual([undefined, undefined]);
    },
  );
}

if (HELM)
  describeOnServer('extra ticks', () => describe('of the chart', define), {
    also: ['kube-controller-manager'],
  });
else test.skip('extra ticks: needs helm');
