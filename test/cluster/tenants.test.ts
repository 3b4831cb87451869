import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { PLAN } from '#backups/api/resources.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { HELM, helmChart, NO_VALIDATION } from '#test/support/helm.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { mustKubectl } from './support/install-policies.ts';
import { untilPoliciesAreInForce } from './support/policies-in-force.ts';
import { endConditions } from './support/server-version.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, patchStatus } from './world/api.ts';

const DAY = 86_400;
/** The first slot of `0 12 * * *` in Tokyo that is at least an hour away. */
const SLOT = Math.ceil((Date.now() / 1000 - 2 * 3600) / DAY) * DAY + 3 * 3600;
const VALUES = `
tenants: {enabled: true}
crds: {install: true}
backups: {bucket: vault}
workloadNamespaces: [shop, bank]
extraArgs: [--ping-fail=http://ping.example/s3cret]
config:
  defaults: {timeZone: Asia/Tokyo}
  plan: {retention: daily=7}
  telemetry: {ping: "http://ping.example/s3cret"}
`;
const TINA = '--as=system:serviceaccount:shop:tina';
const time = (at: number) => formatInstant(instant(at));
const kubectl = async (command: string) => mustKubectl(await sharedServer(), command.split(' '));
const kubeconfigs = { admin: '', tina: '', tick: '' };
let now = SLOT - 60;

const run = (who: keyof typeof kubeconfigs, command: string) =>
  runMinutehand([...command.split(' '), '--kubeconfig', kubeconfigs[who]], {
    clock: () => now * 1000,
    push: async () => ({ state: 'taken' }),
  });

async function install(...flags: string[]) {
  const server = await sharedServer();
  const { kubeconfig, folder } = server;
  await helmChart(
    ['upgrade', '--install', NO_VALIDATION, '--kubeconfig', kubeconfig, '-n', 'ops', ...flags, 'minutehand'],
    VALUES,
  );
  await untilPoliciesAreInForce(server);
  const { data } = JSON.parse(await kubectl('get configmap minutehand -n ops -o json'));
  await writeFile(join(folder, 'config.yaml'), data['config.yaml']);
}

async function tick() {
  const server = await sharedServer();
  const { code, stdout, stderr } = await run('tick', `reconcile --config ${server.folder}/config.yaml`);
  expect(code, stdout + stderr).toBe(0);
  expect(stdout + stderr).not.toContain('forbidden');
  await patchStatus(
    server,
    { type: CRON_JOB, namespace: 'ops', name: 'minutehand' },
    { lastSuccessfulTime: time(now) },
  );
}

/** Does the work of the CronJob and Job controllers. */
async function runSlot(uid: unknown, slot: number, succeeds: boolean) {
  const server = await sharedServer();
  const key = { namespace: 'shop', name: `flaky-${slot / 60}` };
  const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'CronJob', name: 'flaky', uid, controller: true }];
  await create(server, JOB, {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { ...key, ownerReferences },
    spec: TEMPLATE.spec,
  });
  const end = time(slot + 40);
  const conditions = endConditions(succeeds).map((type) => ({
    type,
    status: 'True',
    lastTransitionTime: end,
  }));
  const result = succeeds ? { completionTime: end, succeeded: 1 } : { failed: 1 };
  await patchStatus(server, { type: JOB, ...key }, { startTime: time(slot), conditions, ...result });
  await patchStatus(
    server,
    { type: CRON_JOB, namespace: 'shop', name: 'flaky' },
    { lastScheduleTime: time(slot), ...(succeeds && { lastSuccessfulTime: end }) },
  );
}

async function createPlanAsTenant(namespace: string) {
  const file = join((await sharedServer()).folder, 'plan.json');
  const spec = {
    applicationRef: { apiGroup: 'apps', kind: 'Deployment', name: 'cache' },
    backupClassName: 'redis-7',
    schedule: { cron: `0 0 1 ${((new Date().getUTCMonth() + 6) % 12) + 1} *` },
  };
  await writeFile(
    file,
    JSON.stringify({
      apiVersion: `${PLAN.group}/${PLAN.version}`,
      kind: 'Plan',
      metadata: { name: 'cache' },
      spec,
    }),
  );
  for (const command of [
    'create deployment cache --image=redis:7.4 --port=6379',
    'expose deployment cache',
    'create secret generic backup-s3 --from-literal=AWS_ACCESS_KEY_ID=a --from-literal=AWS_SECRET_ACCESS_KEY=b',
    `apply -f ${file}`,
  ])
    await kubectl(`${command} -n ${namespace} ${TINA}`);
}

/** Returns the JSON output, which must be the same for the tenant and the administrator. */
async function agreed(command: string) {
  const [admin, tina] = [await run('admin', `${command} -o json`), await run('tina', `${command} -o json`)];
  expect(JSON.parse(tina.stdout), tina.stderr).toEqual(JSON.parse(admin.stdout));
  expect(tina.code, tina.stderr).toBe(admin.code);
  return JSON.parse(tina.stdout);
}

function define(): void {
  beforeAll(async () => {
    const server = await sharedServer();
    await server.controllerManager(['clusterrole-aggregation']);
    for (const namespace of ['ops', 'shop', 'blog', 'bank']) await createNamespace(server, namespace);
    await install('--wait');
    await kubectl('create serviceaccount tina -n shop');
    for (const namespace of ['shop', 'blog'])
      await kubectl(`create rolebinding tina -n ${namespace} --clusterrole=admin --serviceaccount=shop:tina`);
    await until('the role is aggregated', () =>
      kubectl(`get plans,jobs -n blog ${TINA}`).then(
        () => true,
        () => undefined,
      ),
    );
    kubeconfigs.admin = server.kubeconfig;
    kubeconfigs.tina = await server.kubeconfigFor(await server.tokenFor('shop', 'tina'));
    kubeconfigs.tick = await server.kubeconfigFor(await server.tokenFor('ops', 'minutehand-reconcile'));
    await kubectl('create cronjob payroll -n bank --image=example --schedule=@daily');
    const { metadata } = await create(server, CRON_JOB, {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: { name: 'flaky', namespace: 'shop' },
      spec: { schedule: '0 12 * * *', jobTemplate: TEMPLATE },
    });
    for (const [day, succeeds] of [false, true, false, true].entries()) {
      await runSlot(metadata?.uid, SLOT + day * DAY, succeeds);
      now = SLOT + day * DAY + 70;
      await tick();
      await kubectl('delete jobs --all -n shop');
    }
  });

  test('a CronJob that fails every other run is failing for the tenant too, in the installed time zone', async () => {
    expect(await agreed('status -n shop --fail-on unhealthy')).toMatchObject({
      history: { state: 'current' },
      schedules: [{ reason: 'FailingIntermittently' }],
    });
    expect((await agreed('explain cronjob/flaky -n shop')).timing.timeZone).toBe('Asia/Tokyo');
    await agreed(`timeline -n shop --start ${time(SLOT)}`);
  });

  test('what the tenant may read names no other namespace, schedule or URL', async () => {
    for (const what of [
      'configmap minutehand -n kube-public',
      'leases -n shop',
      'lease minutehand -n ops',
      'backupclasses',
    ])
      expect(await kubectl(`get ${what} -o yaml ${TINA}`)).not.toMatch(/bank|payroll|s3cret/);
    for (const what of [
      'configmap minutehand -n ops',
      'cronjob minutehand -n ops',
      'leases -n ops',
      'lease minutehand-history -n bank',
    ])
      await expect(kubectl(`get ${what} ${TINA}`)).rejects.toThrow(/forbidden/);
  });

  test('an edited copy changes nothing for the administrator, and only then does an idle tick write it', async () => {
    const before = await agreed('status cronjob/flaky -n shop');
    await kubectl(
      `annotate lease minutehand-history -n shop --overwrite minutehand.dev/history={"formatVersion":2} ${TINA}`,
    );
    expect(JSON.parse((await run('admin', 'status cronjob/flaky -n shop -o json')).stdout)).toEqual(before);
    await tick();
    expect(await agreed('status cronjob/flaky -n shop')).toEqual(before);
    const copy = await kubectl('get leases -n shop -o yaml');
    await tick();
    expect(await kubectl('get leases -n shop -o yaml')).toBe(copy);
  });

  test("the ticks' account cannot create another Lease in a tenant's namespace", async () => {
    const file = join((await sharedServer()).folder, 'lease.yaml');
    await writeFile(file, 'apiVersion: coordination.k8s.io/v1\nkind: Lease\nmetadata: {name: other}');
    await expect(
      kubectl(`create -n shop -f ${file} --as=system:serviceaccount:ops:minutehand-reconcile`),
    ).rejects.toThrow(/may create only/);
  });

  test('the tenant creates, explains, suspends, resumes and runs a Plan', async () => {
    await createPlanAsTenant('shop');
    await tick();
    expect((await agreed('explain plan/cache -n shop')).backup).toMatchObject({
      destination: 's3://vault/shop/',
      retention: 'daily=7',
      retentionPaused: null,
    });
    for (const command of [
      'suspend plan/cache',
      'resume plan/cache',
      'run plan/cache',
      'get backups',
      'next',
      'plan',
    ]) {
      const { code, stderr } = await run('tina', `${command} -n shop`);
      expect(code, `${command}: ${stderr}`).toBe(0);
    }
    await kubectl(`delete backupjobs --all -n shop ${TINA}`);
  });

  test('a Plan outside workloadNamespaces has the same problem for both', async () => {
    await createPlanAsTenant('blog');
    await tick();
    expect((await agreed('status plan/cache -n blog')).schedules[0].message).toContain('workloadNamespaces');
  });

  test('after ten minutes without a tick, both see that ticks have stopped', async () => {
    now += 600;
    expect((await agreed('status plan/cache -n shop')).schedules[0].message).toContain(
      'no tick has succeeded',
    );
  });

  test('after an upgrade that suspends the ticks and leaves out a namespace, both see that', async () => {
    await install('--set=suspend=true', '--set=config.namespaces={shop,bank}');
    await tick();
    expect((await agreed('status plan/cache -n shop')).schedules[0].message).toContain('is suspended');
    expect((await agreed('status plan/cache -n blog')).schedules[0].message).toContain('exclude');
    expect(await kubectl('get configmap minutehand -n kube-public -o yaml')).not.toContain('bank');
  });

  test('without the value, as after --reuse-values, the chart publishes nothing', async () => {
    expect(await helmChart(['template'], 'tenants: null')).not.toMatch(
      /kube-public|system:authenticated|tenantHistory/,
    );
  });
}

describe.skipIf(!HELM)('tenants.enabled (needs helm)', () =>
  describeOnServer('on an API server', define, { also: ['kube-controller-manager'] }),
);
