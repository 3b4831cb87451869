import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { HELM, helmChart, modeValues, NO_VALIDATION } from '#test/support/helm.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { MODE_SETTINGS } from '#tools/gen/chart/rbac.ts';
import { areServed, mustKubectl } from './support/install-policies.ts';
import { untilPoliciesAreInForce } from './support/policies-in-force.ts';
import { isOlderThan, needsKubernetes, SINCE } from './support/server-version.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { mustRequest } from './world/api.ts';
import { withoutTimeWarning } from './world/command-line.ts';

const USER = 'system:serviceaccount:ops:ticker';
const kubectl = async (command: string) => mustKubectl(await sharedServer(), command.split(' '));
const names = async (types: string) => (await kubectl(`get ${types} -A -o name`)).match(/\S+/g) ?? [];
const release = async () => ['--kubeconfig', (await sharedServer()).kubeconfig, '--namespace=ops', 'trial'];
let days = 0;

async function install(values: string, flags = [NO_VALIDATION]): Promise<string> {
  const output = await helmChart(
    [
      'upgrade',
      '--install',
      '--create-namespace',
      '--set=serviceAccount.name=ticker',
      ...flags,
      ...(await release()),
    ],
    values,
  );
  await untilPoliciesAreInForce(await sharedServer());
  return output;
}

/** Runs the installed CronJob's command with its token and configuration, one day later each time. */
async function tick(exitCode = 0, readsAll = true): Promise<string> {
  const server = await sharedServer();
  const cronJob = await mustRequest(server, 'GET', '/apis/batch/v1/namespaces/ops/cronjobs/minutehand');
  const configMap = await mustRequest(server, 'GET', '/api/v1/namespaces/ops/configmaps/minutehand');
  const { completions = 1, template } = cronJob.spec.jobTemplate.spec;
  const [{ args, env = [] }] = template.spec.containers;
  const config = configMap.data['config.yaml'].replace('/notifications/', `${server.folder}/`);
  await writeFile(join(server.folder, 'config.yaml'), config);
  for (const { secret } of template.spec.volumes.filter(({ secret }: { secret?: object }) => secret)) {
    const { data } = await mustRequest(server, 'GET', `/api/v1/namespaces/ops/secrets/${secret.secretName}`);
    await writeFile(join(server.folder, 'url'), atob(data.url));
  }
  let log = '';
  const kubeconfig = await server.kubeconfigFor(
    await server.tokenFor('ops', template.spec.serviceAccountName),
  );
  const now = new Date(Date.now() + ++days * 86_400_000).toISOString();
  const argv = args.map((arg: string) => arg.replace('/config/', `${server.folder}/`));
  const variables = Object.fromEntries(env.map(({ name, value }: Record<string, string>) => [name, value]));
  for (let index = 0; index < completions; index++) {
    const { code, stdout, stderr } = await runMinutehand(
      [...argv, '--kubeconfig', kubeconfig, '--now', now],
      {
        env: { ...variables, KUBERNETES_SERVICE_HOST: 'unused', JOB_COMPLETION_INDEX: String(index) },
      },
    ).then(withoutTimeWarning);
    log += stdout + stderr;
    expect(code, log).toBe(exitCode);
  }
  if (readsAll) expect(log).not.toMatch(/is forbidden/);
  return log;
}

const CREATES: Readonly<Record<string, string>> = {
  etcdDefragPolicy: 'etcddefrags',
  snapshotSchedule: 'snapshots',
  backupPlan: 'backupjobs',
  cronJob: 'jobs',
  jobDriver: 'jobs',
  managedJobs: 'pods',
};

function define(): void {
  test('installs on an empty cluster, and a tick succeeds', async () => {
    await install('', []);
    expect(await names('crd')).toEqual([
      expect.stringContaining('/backupclasses.'),
      expect.stringContaining('/jobbackupstrategies.'),
    ]);
    await tick();
  });

  test('an idle tick logs no advice about absent kinds or observed CronJobs', async () => {
    await kubectl('create cronjob odd -n default --image=example --schedule=0\t3\t1\t*\t1');
    const { kubeconfig } = await sharedServer();
    const { stderr } = await runMinutehand(['reconcile', '--verbose', '--kubeconfig', kubeconfig]);
    expect(stderr).toMatch(/does not serve/);
    expect(stderr).toMatch(/CronJob default\/odd/);
    days -= 1;
    expect((await tick()).trimEnd().split('\n')).toEqual([expect.stringContaining('"type":"tick"')]);
  });

  test('one URL is enough to report a broken CronJob', async () => {
    const { url, received } = await startReceiver();
    await install(`notifications: {url: "${url}/s3cret"}`);
    // No controller starts its Jobs, so the CronJob is overdue after a week.
    days += 7;
    // The first tick after this gap starts the chat's wait, and the next gap does not restart it.
    await tick();
    const log = await tick();
    // The tick's own CronJob is overdue too. If both slots have the same age, they share a line.
    expect(received.map(({ body }) => JSON.parse(String(body)).text)).toEqual([
      expect.stringMatching(/nothing was watched for (7 d 23 h|8 d)/),
      expect.stringMatching(/`CronJob default\/odd` is overdue|are overdue: `CronJob default\/odd`/),
    ]);
    expect(log).toContain('"health":{"complete":true');
    expect(await names('leases')).toContain('lease.coordination.k8s.io/minutehand-history-0');
    expect(log + (await kubectl('get -n ops configmaps,leases,cronjobs -o json'))).not.toContain('s3cret');
    await kubectl('delete cronjob odd -n default');
  });

  test('an upgrade adds CRDs, policies and monitoring, and observing creates nothing', async () => {
    await install(`${modeValues('observe')}crds: {install: true}
admissionPolicies: {objects: true}
monitoring: {dashboard: {enabled: true}, kubeStateMetrics: {enabled: true, namespace: default}}`);
    await areServed(await sharedServer());
    await kubectl('create -f test/fixtures/chart-objects.yaml');
    await kubectl('wait --for=condition=Established crd/redises.apps.cozystack.io');
    await kubectl('create -f examples/demo/manifests');
    await tick();
    expect(await names('etcddefrags,snapshots,backupjobs,pods')).toEqual([]);
  });

  test('Helm warns if the server is too old for managed Jobs', async () => {
    const notes = await install(modeValues('off', { managedJobs: 'manage' }));
    expect(notes.includes('need Kubernetes 1.32')).toBe(isOlderThan(SINCE.managedBy));
  });

  test.for(MODE_SETTINGS)('%s works with only its own permissions', async (setting, context) => {
    if (setting === 'managedJobs') needsKubernetes(context, SINCE.managedBy);
    await install(modeValues('off', { [setting]: 'manage' }));
    const type = CREATES[setting] ?? '';
    const before = await names(type);
    await tick();
    await tick();
    expect((await names(type)).length).toBeGreaterThan(before.length);
  });

  test('shards run a handed-over CronJob in one namespace', async () => {
    await install('{shards: 2, handover: [cronJob], config: {namespaces: [shop]}}');
    await kubectl('annotate -n shop cronjob/mailing minutehand.dev/scheduler=minutehand');
    await tick();
    await tick();
    expect(await names('jobs')).toContainEqual(expect.stringContaining('/mailing-'));
    expect(await names('leases')).toContain('lease.coordination.k8s.io/minutehand-1');
    await expect(kubectl(`get cronjobs -n vault --as=${USER}`)).rejects.toThrow('forbidden');
  });

  test("a tenant's full quota is reported on its schedule, and a withheld write fails the tick only if no sink hears of it", async () => {
    const [sink, heartbeat] = [await startReceiver(), await startReceiver()];
    const telemetry = `{ping: "${heartbeat.url}/ok", pingFail: "${heartbeat.url}/fail"}`;
    await install(`{handover: [cronJob], notifications: {url: "${sink.url}", type: webhook},
      config: {namespaces: [shop], telemetry: ${telemetry}}}`);
    // No quota controller runs here, so the test writes the status that admission reads.
    await kubectl('create quota zero -n shop --hard=count/jobs.batch=0');
    const status = JSON.stringify({
      status: { hard: { 'count/jobs.batch': '0' }, used: { 'count/jobs.batch': '0' } },
    });
    await kubectl(`patch quota zero -n shop --subresource=status -p ${status}`);
    await kubectl('patch cronjob mailing -n shop -p {"spec":{"concurrencyPolicy":"Allow"}}');
    expect(await tick(0, false)).toMatch(/"level":"warn".*exceeded quota/);
    expect(JSON.parse(String(sink.received[0]?.body)).events).toContainEqual(
      expect.objectContaining({ name: 'mailing', cause: expect.stringContaining('exceeded quota') }),
    );
    await kubectl('delete quota zero -n shop');

    // Without handover, the account may not create Jobs.
    await install(
      `{notifications: {url: "${sink.url}"}, config: {namespaces: [shop], telemetry: ${telemetry}}}`,
    );
    expect(await tick(0, false)).toMatch(/"level":"warn".*cannot create resource/);
    await install(`{health: {enabled: true}, config: {namespaces: [shop], telemetry: ${telemetry}}}`);
    expect(await tick(3, false)).toContain('cannot create resource');
    expect(heartbeat.received.map(({ path }) => path)).toEqual(['/ok', '/ok', '/fail']);
    await install('{handover: [cronJob], config: {namespaces: [shop]}}');
  });

  test.each([
    ['create job plain --image=example', 'reconcile-account'],
    ['patch cronjob/handover --subresource=status -p {"status":{"active":null}}', 'handover'],
  ])('the policies deny the renamed account: %s', async (command, policy) => {
    await kubectl(`create cronjob ${policy} -n shop --image=example --schedule=@yearly`);
    // kubectl reads the status before it patches it.
    await kubectl(`create role ${policy} -n shop --verb=get --resource=cronjobs/status`);
    await kubectl(`create rolebinding ${policy} -n shop --role=${policy} --user=${USER}`);
    const attempt = `${command} -n shop --dry-run=server`;
    const error = await until('a denial', () =>
      kubectl(`${attempt} --as=${USER}`).then(() => undefined, String),
    );
    expect(error).toContain(`minutehand.ops.${policy}`);
    await kubectl(attempt);
  });

  test('an uninstall keeps CRDs, schedules and runs', async () => {
    await install('crds: {install: true}');
    const kept = 'crd,plans,snapshots,etcddefrags';
    const before = await names(kept);
    await execa('helm', ['uninstall', ...(await release())]);
    expect(await names(kept)).toEqual(before);
    const left = await names(
      'cronjobs,configmaps,clusterroles,clusterrolebindings,roles,rolebindings,validatingadmissionpolicies',
    );
    expect(left.filter((name) => name.includes('minutehand'))).toEqual([]);
  });
}

describe.skipIf(!HELM)('the chart (needs helm)', () =>
  describeOnServer('on an API server', define, { ownerReferencesPermissionEnforcement: true }),
);
