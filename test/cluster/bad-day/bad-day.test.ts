import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { BACKUP, BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { conditionOf } from '#core/object/condition.ts';
import { formatInstant } from '#core/time/instant.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import { runPodsOfJob } from '#test/cluster/backups/kubelet.ts';
import { MISSING, startServices } from '#test/cluster/backups/services.ts';
import { addPlans, numbered } from '#test/cluster/network/installation.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { untilPoliciesAreInForce } from '#test/cluster/support/policies-in-force.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import {
  listAll,
  MERGE,
  mustRequest,
  patchStatus,
  pathOf,
  SETUP_CONCURRENCY,
} from '#test/cluster/world/api.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { createProbe } from '#test/cluster/world/obstacles.ts';
import { hangByWebhook } from '#test/cluster/world/webhook.ts';
import { type DelayProxy, delayProxy } from '#test/support/delay-proxy.ts';
import { HELM, helmChart, NO_VALIDATION } from '#test/support/helm.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { awaitTickPod, containerOf, loseTickPod, reportExit } from './tick-pods.ts';

const NAMESPACES = numbered('team', 10);
/** It sorts first, so a tick that works through the namespaces in order never gets past it. */
const BLOCKED = 'team-0';
const WEBHOOK = 'team-0.minutehand.test';
/** Its Plan db-0 has a real database. */
const SHOP = 'team-9';

let server: ApiServer;
let services: Awaited<ReturnType<typeof startServices>>;
let proxy: DelayProxy;

const list = (type, namespace = '') => listAll(server, type, namespace);

async function install(url: string) {
  const values = { backups: { bucket: 'backups' }, notifications: { type: 'webhook', url } };
  const place = ['-n', 'minutehand', '--create-namespace', '--kubeconfig', server.kubeconfig];
  await helmChart(['install', NO_VALIDATION, 'minutehand', ...place], JSON.stringify(values));
  await untilPoliciesAreInForce(server);
  await server.controllerManager(['cronjob', 'job', 'garbagecollector'], ['--kube-api-qps=200']);
}

/** Creates 100 daily Plans, and returns their slot: the first minute after all of them exist. */
async function addDuePlans(): Promise<number> {
  await addPlans({ server }, { namespaces: NAMESPACES, perNamespace: 10, cron: '0 0 1 1 *', isTested: true });
  const slot = new Date(Math.ceil((Date.now() + 1) / 60_000) * 60_000);
  const spec = { schedule: { cron: `${slot.getUTCMinutes()} ${slot.getUTCHours()} * * *` } };
  await mapLimited(await list(PLAN), SETUP_CONCURRENCY, ({ metadata }) =>
    mustRequest(server, 'PATCH', pathOf({ type: PLAN, ...metadata }), { spec }, MERGE),
  );
  return slot.getTime() / 1000;
}

function blockJobs() {
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'probe', image: 'probe' }] } };
  return hangByWebhook(server, {
    namespace: BLOCKED,
    type: JOB,
    probe: createProbe(JOB, BLOCKED, 'probe', { template }),
  });
}

/** Runs the scripts of the real database's Job of this mode. */
async function runRealJob(mode: string) {
  const { PGHOST: host, PGPORT: port, PGPASSWORD: password } = services.secrets['orders-backup'];
  const secrets = { 'backup-s3': services.secrets['backup-s3'], 'db-0': { host, port, password } };
  const jobs = await list(JOB, SHOP);
  const { metadata } = jobs.find(({ metadata: { name } }) => name.startsWith('db-0-') && name.includes(mode));
  expect(await runPodsOfJob(server, metadata, secrets)).toBe(1);
}

/** The other backups are still dumping when the story ends. */
async function startOtherPods() {
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
  for (const namespace of NAMESPACES.slice(1)) {
    const pods = await until(`${namespace} has its pods`, async () => {
      const found = await list(POD, namespace);
      return found.length === 10 ? found : undefined;
    });
    const pending = pods.filter((pod) => pod.status.phase === 'Pending');
    await Promise.all(pending.map(({ metadata }) => patchStatus(server, { type: POD, ...metadata }, status)));
  }
}

async function countsByNamespace(type) {
  const all = await list(type);
  return NAMESPACES.map((namespace) => all.filter(({ metadata }) => metadata.namespace === namespace).length);
}

function define() {
  beforeAll(async () => {
    server = await sharedServer();
    services = await startServices(server.start);
    await services.sql('CREATE TABLE orders AS SELECT generate_series(1, 1000) AS id');
    proxy = await delayProxy(server, 100);
  });
  afterAll(async () => {
    await proxy?.close();
    await services?.stop();
  });

  test('with a lost tick pod and a hanging webhook, 90 of 100 Plans start at once, and 10 alert and later run once', async () => {
    const sink = await startReceiver();
    const alerts = () =>
      sink.received.flatMap(({ body }) => JSON.parse(body).events).filter(({ kind }) => kind === 'Plan');
    await install(sink.url);
    const lostPod = await loseTickPod(server);
    const slot = await addDuePlans();
    const annotations = { 'minutehand.dev/verify-check': 'SELECT count(*) = 1000 FROM orders' };
    await mustRequest(
      server,
      'PATCH',
      pathOf({ type: PLAN, namespace: SHOP, name: 'db-0' }),
      { metadata: { annotations } },
      MERGE,
    );
    const webhook = await blockJobs();

    // Kubernetes starts the next tick although the lost pod never ends.
    const pod = await awaitTickPod(server, slot);
    const tick = await containerOf(server, pod, proxy);
    const first = await tick();
    expect(await countsByNamespace(JOB), first.stderr).toEqual([0, ...Array(9).fill(10)]);
    expect(first.exitCode, first.stderr).toBe(0);
    await reportExit(server, pod, first.exitCode);
    expect((await mustRequest(server, 'GET', lostPod)).metadata.deletionTimestamp).toBeDefined();
    const messages = (await list(BACKUP_JOB, BLOCKED)).map(
      ({ status }) => conditionOf(status, 'Ready').message,
    );
    expect(messages).toEqual(Array(10).fill(expect.stringContaining(WEBHOOK)));
    expect(alerts()).toEqual([]);

    // The real database gets a tested Backup while the webhook still hangs. Later ticks skip ahead in time.
    const atMinute = (minute: number) => ['--now', formatInstant(slot + minute * 60)];
    await runRealJob('backup');
    await startOtherPods();
    await tick();
    await runRealJob('verify');
    const third = await tick(...atMinute(10));
    expect((await list(BACKUP)).map(restorePointOf)).toMatchObject([
      { phase: 'Ready', verification: { result: 'Passed' } },
    ]);

    // Only the blocked Plans alert, and every report names the webhook.
    const cause = expect.stringContaining(WEBHOOK);
    expect(alerts(), third.stderr).toMatchObject(
      Array(10).fill({ status: 'firing', namespace: BLOCKED, cause }),
    );
    const [blocked] = await list(PLAN, BLOCKED);
    expect(conditionOf(blocked.status, 'Healthy')).toMatchObject({ status: 'False', message: cause });
    const status = await runInProcess([
      'status',
      'plan/db-0',
      '-n',
      BLOCKED,
      '--kubeconfig',
      server.kubeconfig,
      ...atMinute(10),
    ]);
    expect(status.stdout).toContain(WEBHOOK);

    await webhook.remove();
    for (const minute of [11, 12]) {
      const { exitCode, stderr } = await tick(...atMinute(minute));
      expect(exitCode, stderr).toBe(0);
      expect(await countsByNamespace(BACKUP_JOB)).toEqual(Array(10).fill(10));
      expect(await list(JOB, BLOCKED)).toHaveLength(10);
    }
  });
}

const missing = [...MISSING, ...(HELM ? [] : ['helm'])];
if (missing.length > 0) describe.skip(`a bad day (needs ${missing.join(', ')})`, define);
else describeOnServer('a bad day', define, { also: ['kube-controller-manager'], priorityAndFairness: true });
