/** The limits of the chart's ServiceAccount, as docs/reference/permissions.md states them, and the check before an uninstall. */

import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import type { JsonObject } from '#core/object/object.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { podCause } from '#kubernetes/pods/pod-cause.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { selfSigned } from '#test/support/certificate.ts';
import { HELM, helmChart, NO_VALIDATION } from '#test/support/helm.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { onLoopback } from '#test/support/on-loopback.ts';
import { createTenant, installBackupFixtures } from './backups/world.ts';
import { untilAllowed } from './roles/rights.ts';
import type { ApiServer } from './support/api-server.ts';
import { areServed } from './support/install-policies.ts';
import { untilPoliciesAreInForce } from './support/policies-in-force.ts';
import { request } from './support/request.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import {
  create,
  createNamespace,
  listAll,
  MERGE,
  mustRequest,
  namesOf,
  patchStatus,
  pathOf,
} from './world/api.ts';
import { runInProcess } from './world/command-line.ts';
import { cronJob } from './world/objects.ts';

const ACCOUNT = 'minutehand-reconcile';
const USER = `system:serviceaccount:ops:${ACCOUNT}`;
const HANDOVER = { annotations: { 'minutehand.dev/scheduler': 'minutehand' } };
const MARKS = { 'minutehand.dev/slot': '2026-01-01T00:00:00Z', 'minutehand.dev/owner-uid': 'a' };

let server: ApiServer;
let token: string;

const release = () => ['--kubeconfig', server.kubeconfig, '--namespace=ops', 'trial'];
const inMinutes = (minutes: number) => formatInstant(instant(Math.floor(Date.now() / 1000) + minutes * 60));

/** Returns Helm's output, once the account may or may not create Jobs in each namespace. */
async function install(values: string, createsJobs: Readonly<Record<string, boolean>>): Promise<string> {
  const upgrade = ['upgrade', '--install', NO_VALIDATION, ...release()];
  const output = await helmChart(upgrade, `crds: {install: true}\n${values}`);
  token = await server.tokenFor('ops', ACCOUNT);
  for (const [namespace, allowed] of Object.entries(createsJobs))
    await untilAllowed(
      server,
      { user: USER, namespace },
      { verb: 'create', group: 'batch', resource: 'jobs' },
      allowed,
    );
  return output;
}

/** Copies the installed configuration to a file, and returns its path. */
async function mountConfig(): Promise<string> {
  const { data } = await mustRequest(server, 'GET', '/api/v1/namespaces/ops/configmaps/minutehand');
  const path = join(server.folder, 'config.yaml');
  await writeFile(path, String((data as JsonObject)['config.yaml']));
  return path;
}

/** Runs the arguments of one of the chart's pods with its account and configuration. */
async function runAsPod(args: readonly string[]) {
  await mountConfig();
  const local = args.map((arg) => arg.replace('/config/', `${server.folder}/`));
  return runInProcess([...local, '--kubeconfig', await server.kubeconfigFor(token)]);
}

const tick = (now: string, ...flags: string[]) =>
  runAsPod(['reconcile', '--config', '/config/config.yaml', '--now', now, ...flags]);

function job(namespace: string, name: string, owner: string | undefined, annotations: JsonObject = {}) {
  const apiVersion = owner === 'CronJob' ? 'batch/v1' : 'backups.cozystack.io/v1alpha1';
  const ownerReferences = owner
    ? [{ apiVersion, kind: owner, name: 'absent', uid: 'a', controller: true }]
    : [];
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { namespace, name, annotations, ownerReferences },
    ...TEMPLATE,
  };
}

/** Sends a dry run as the account. Returns `allowed`, `RBAC` or the name of the policy that denies it. */
async function attempt(method: string, path: string, body?: object): Promise<string> {
  const contentType = method === 'PATCH' ? MERGE : 'application/json';
  const { status, text } = await request(server, method, `${path}?dryRun=All`, { token, body, contentType });
  if (status < 300) return 'allowed';
  return (
    /ValidatingAdmissionPolicy 'minutehand\.ops\.([\w-]+)'/.exec(text)?.[1] ??
    (status === 403 ? 'RBAC' : text)
  );
}

const creating = (namespace: string, owner?: string) =>
  attempt('POST', resourcePath(JOB, { namespace }), job(namespace, 'new', owner, MARKS));
const jobPath = (namespace: string, name: string) => pathOf({ type: JOB, namespace, name });

async function setUp(): Promise<void> {
  server = await sharedServer();
  for (const namespace of ['ops', 'orchard']) await createNamespace(server, namespace);
  for (const namespace of ['orchard', 'kube-system']) {
    await create(server, CRON_JOB, cronJob(`${namespace}/native`));
    await create(server, JOB, job(namespace, 'running', 'CronJob'));
    await create(server, JOB, job(namespace, 'plain', undefined));
  }
  await install('', {});
  await areServed(server);
  await untilPoliciesAreInForce(server);
}

function handoverLimits(): void {
  test('without a handover, the account cannot delete the Job of a CronJob', async () => {
    expect(await attempt('DELETE', jobPath('orchard', 'running'))).toBe('cron-job-deletes');
  });

  test('an empty list of namespaces stops Helm, and with "*" the account can create Jobs anywhere', async () => {
    const revision = async () => (await execa('helm', ['history', '--max=1', ...release()])).stdout;
    const before = await revision();
    const empty = install('handover: [cronJob]\nworkloadNamespaces: []', {});
    await expect(empty).rejects.toThrow('no namespace is permitted');
    expect(await revision()).toBe(before);
    await install('handover: [cronJob]\nworkloadNamespaces: ["*"]', { 'kube-system': true });
    expect(await creating('kube-system', 'CronJob')).toBe('allowed');
    expect(await attempt('DELETE', jobPath('kube-system', 'running'))).toBe('handover');
  });

  test('with workloadNamespaces set, the account writes only in those namespaces', async () => {
    const values = 'handover: [cronJob]\nworkloadNamespaces: [orchard]';
    await install(values, { 'kube-system': false, orchard: true });
    const attempts = async (namespace: string) => ({
      'create under an absent CronJob': await creating(namespace, 'CronJob'),
      'create without an owner': await creating(namespace),
      'delete a running Job': await attempt('DELETE', jobPath(namespace, 'running')),
      'mark a running Job': await attempt('PATCH', jobPath(namespace, 'running'), {
        metadata: { annotations: MARKS },
      }),
      'write a status': await attempt(
        'PATCH',
        pathOf({ type: CRON_JOB, namespace, name: 'native' }, 'status'),
        {
          status: { lastScheduleTime: inMinutes(60) },
        },
      ),
    });
    expect(Object.values(await attempts('kube-system'))).toEqual([
      'RBAC',
      'RBAC',
      'cron-job-deletes',
      'RBAC',
      'RBAC',
    ]);
    expect(await attempts('orchard')).toEqual({
      'create under an absent CronJob': 'allowed',
      'create without an owner': 'reconcile-account',
      'delete a running Job': 'handover',
      'mark a running Job': 'reconcile-account',
      'write a status': 'handover',
    });
  });

  test('a handover outside workloadNamespaces fails with a hint, and other namespaces still run', async () => {
    const spec = { suspend: true, concurrencyPolicy: 'Replace', successfulJobsHistoryLimit: 0 };
    for (const namespace of ['orchard', 'default'])
      await create(server, CRON_JOB, cronJob(`${namespace}/report`, { metadata: HANDOVER, spec }));
    await tick(inMinutes(2));
    const { code, stderr } = await tick(inMinutes(4));
    expect([code, stderr]).toEqual([3, expect.stringContaining('`workloadNamespaces`')]);
    expect(stderr).not.toContain('orchard/report');
    // The kubelet copies the end of a failed tick's log into the pod's status.
    const log = (await tick(inMinutes(4), '--log-format=json')).stdout.slice(-2048);
    const containerStatuses = [{ name: 'tick', state: { terminated: { exitCode: 3, message: log } } }];
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'tick' }, status: { containerStatuses } };
    expect(causeText(podCause(pod)?.cause)).toMatch(
      /^container tick exited with 3: tick partly done.*default\/report.*forbidden/,
    );
    expect(
      namesOf(await listAll(server, JOB, 'orchard')).filter((name) => name.startsWith('report')),
    ).toHaveLength(1);
    await mustRequest(server, 'DELETE', pathOf({ type: CRON_JOB, namespace: 'default', name: 'report' }));
  });
}

function jobDriverLimits(): void {
  test("the Job driver runs a tenant's backup only in its own, listed namespace", async () => {
    await installBackupFixtures(server, []);
    // This controller fills the aggregated role for applications.
    const aggregation = await server.controllerManager(['clusterrole-aggregation-controller']);
    for (const namespace of ['listed', 'unlisted']) await createTenant(server, namespace, 'succeeded');
    const values = 'config: {jobDriver: manage, cronJob: "off"}\nworkloadNamespaces: [listed]';
    await install(values, { listed: true, orchard: false });
    await untilAllowed(
      server,
      { user: USER },
      { verb: 'get', group: 'apps.cozystack.io', resource: 'redises' },
    );
    await aggregation.stop();
    // The Plans are due every minute, so both ticks need the same time.
    const now = inMinutes(6);
    await tick(now);
    const { stderr } = await tick(now);
    expect(stderr).toContain('`workloadNamespaces`');
    const { items = [] } = await mustRequest(
      server,
      'GET',
      '/apis/batch/v1/jobs?labelSelector=jobdriver.backups.cozystack.io/mode',
    );
    expect(items).toMatchObject([{ metadata: { namespace: 'listed' } }]);
    expect(await listAll(server, BACKUP_JOB, 'unlisted')).toMatchObject([
      { status: { conditions: [{ reason: 'JobCreateRejected' }] } },
    ]);
    expect({
      outside: await creating('kube-system', 'BackupJob'),
      'under an absent BackupJob': await creating('listed', 'BackupJob'),
      'without an owner': await creating('listed'),
      'delete a running backup': await attempt('DELETE', jobPath('listed', items[0]?.metadata?.name ?? '')),
      "delete a CronJob's Job": await attempt('DELETE', jobPath('orchard', 'running')),
      'read Secrets': await attempt('GET', '/api/v1/namespaces/listed/secrets'),
    }).toEqual({
      outside: 'RBAC',
      'under an absent BackupJob': 'allowed',
      'without an owner': 'reconcile-account',
      'delete a running backup': 'reconcile-account',
      "delete a CronJob's Job": 'cron-job-deletes',
      'read Secrets': 'RBAC',
    });
  });
}

/** Runs `helm uninstall`, and simulates the kubelet for its hook. */
async function uninstall(previous?: string) {
  let log = '';
  const address = await onLoopback(createServer(selfSigned('kubelet'), (_, response) => response.end(log)));
  const status = {
    addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
    daemonEndpoints: { kubeletEndpoint: { Port: Number(address.split(':')[1]) } },
  };
  const node = `node-${address.split(':')[1]}`;
  await mustRequest(server, 'POST', '/api/v1/nodes', { metadata: { name: node }, status });
  const helm = execa('helm', ['uninstall', '--timeout=60s', ...release()], { reject: false, all: true });
  const { metadata, spec } = await until('the hook', async () =>
    (await listAll(server, POD, 'ops')).find((pod) => pod.metadata?.uid !== previous),
  );
  const where = { type: POD, namespace: 'ops', name: metadata?.name ?? '' };
  const [{ args }] = (spec as { containers: [{ args: string[] }] }).containers;
  await mustRequest(server, 'POST', `${pathOf(where)}/binding`, {
    metadata: { name: where.name },
    target: { name: node },
  });
  const { code, stdout, stderr } = await runAsPod(args);
  log = stdout + stderr;
  await patchStatus(server, where, { phase: code === 0 ? 'Succeeded' : 'Failed' });
  return { ...(await helm), hook: metadata?.uid };
}

function uninstalling(): void {
  const day = inMinutes(2880).slice(0, 11);
  const at = (time: string) => `${day}${time}:00Z`;
  const tickSucceededAt = (lastSuccessfulTime: string | null) =>
    patchStatus(server, { type: CRON_JOB, namespace: 'ops', name: 'minutehand' }, { lastSuccessfulTime });
  const explain = async (...flags: string[]) =>
    (
      await runInProcess([
        'explain',
        'cronjob/report',
        '-n',
        'orchard',
        '--kubeconfig',
        server.kubeconfig,
        ...flags,
      ])
    ).stdout.replace(/\s+/g, ' ');
  const patchReport = (patch: object) =>
    mustRequest(
      server,
      'PATCH',
      pathOf({ type: CRON_JOB, namespace: 'orchard', name: 'report' }),
      patch,
      MERGE,
    );

  // system/examples/chart-status has the other values, and failing ticks.
  test('Helm warns of a missing handover, and a handed-over schedule is healthy only in workloadNamespaces', async () => {
    const spec = { suspend: true, schedule: '0 3 * * *', timeZone: 'UTC' };
    for (const namespace of ['default', 'listed']) {
      const where = { type: CRON_JOB, namespace, name: 'nightly' };
      await create(server, CRON_JOB, cronJob(`${namespace}/nightly`, { metadata: HANDOVER, spec }));
      onTestFinished(async () => void (await mustRequest(server, 'DELETE', pathOf(where))));
      await patchStatus(server, where, { lastScheduleTime: at('03:00'), lastSuccessfulTime: at('03:01') });
    }
    const warning = 'handover does not list cronJob';
    expect(await install('handover: [cronJob]\nworkloadNamespaces: [default]', {})).not.toContain(warning);
    await tickSucceededAt(at('03:59'));
    const healthIn = async (namespace: string) => {
      const flags = ['-n', namespace, '-o', 'json', '--now', at('04:00'), '--kubeconfig', server.kubeconfig];
      return JSON.parse((await runInProcess(['status', 'cronjob/nightly', ...flags])).stdout).schedules;
    };
    expect(await healthIn('default')).toMatchObject([{ health: 'healthy' }]);
    expect(await healthIn('listed')).toMatchObject([
      { health: 'invalid', message: expect.stringContaining("add listed to the chart's value") },
    ]);
    await tickSucceededAt(null);
    expect(await healthIn('default')).toMatchObject([{ reason: 'NoScheduler' }]);
    expect(await install('handover: []', {})).toContain(warning);
  });

  test('explain reports that ticks are late or suspended', async () => {
    await install('handover: [cronJob]', { orchard: true });
    const reports = await listAll(server, CRON_JOB, 'orchard');
    const report = reports.find(({ metadata }) => metadata?.name === 'report') as { status?: JsonObject };
    // No Job controller runs, and a Job without a status would soon be stuck.
    for (const name of namesOf(await listAll(server, JOB, 'orchard')))
      await patchStatus(server, { type: JOB, namespace: 'orchard', name }, { active: 1, ready: 1 });
    // The times follow the last slot and not the clock, because its Job never ends.
    const lastSlot = Date.parse(String(report.status?.['lastScheduleTime']));
    const after = (minutes: number) => explain('--now', new Date(lastSlot + minutes * 60_000).toISOString());
    expect(await after(2)).not.toContain('Nothing is scheduling it');
    expect(await after(10)).toContain('no tick has started its due slot');
    await install('handover: [cronJob]\nsuspend: true', {});
    expect(await explain()).toContain("Minutehand's CronJob is suspended");
  });

  test('helm uninstall names the handed-over schedules, and proceeds once they are handed back', async () => {
    const refused = await uninstall();
    expect(refused.all).toMatch(/orchard +CronJob +report/);
    expect(refused.exitCode).toBe(1);
    expect(namesOf(await listAll(server, CRON_JOB, 'ops'))).toEqual(['minutehand']);
    // The documented way to keep the release after all.
    const { version } = JSON.parse((await execa('helm', ['status', '--output=json', ...release()])).stdout);
    await execa('helm', ['rollback', ...release(), String(version)]);
    await install('handover: [cronJob]', { orchard: true });
    await patchReport({ metadata: { annotations: { 'minutehand.dev/except': '2099-12-25' } } });
    const resume = () => patchReport({ spec: { suspend: false } });
    await expect(resume()).rejects.toThrow('use minutehand resume');
    await patchReport({ metadata: { annotations: null }, spec: { suspend: false } });
    const { exitCode, all } = await uninstall(refused.hook);
    expect(exitCode, all).toBe(0);
    expect([await listAll(server, CRON_JOB, 'ops'), await listAll(server, POD, 'ops')]).toEqual([[], []]);
  });

  test('explain shows how to hand back a schedule after Minutehand was uninstalled', async () => {
    await patchReport({ metadata: HANDOVER, spec: { suspend: true } });
    const text = await explain('--now', inMinutes(6));
    expect(text).toContain("Minutehand's CronJob is not installed, so no tick is running");
    expect(text).toContain('set spec.suspend: false and remove the annotation minutehand.dev/scheduler');
    expect(text).not.toContain('to prevent the run');
    expect(JSON.parse(await explain('-o', 'json')).unscheduled).toHaveProperty('handBack');
  });
}

describe.skipIf(!HELM)("the chart's account (needs helm)", () =>
  describeOnServer(
    'on an API server',
    () => {
      beforeAll(setUp);
      handoverLimits();
      jobDriverLimits();
      uninstalling();
    },
    { also: ['kube-controller-manager'], ownerReferencesPermissionEnforcement: true },
  ),
);
