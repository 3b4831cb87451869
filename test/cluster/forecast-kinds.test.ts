import { beforeAll, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { mustKubectl, POLICIES } from './support/install-policies.ts';
import { request } from './support/request.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';

const NOW = '2040-01-13T10:00:00Z';
const kubeconfigs = { read: '', reconcile: '' };
const kubectl = async (line: string, input?: JsonObject) =>
  mustKubectl(await sharedServer(), line.split(' '), input);
const velero = (schedule: string) => ({
  apiVersion: 'velero.io/v1',
  kind: 'Schedule',
  metadata: { name: 'nightly', namespace: 'default' },
  spec: { schedule },
});

async function installCrd(group: string, version: string, kind: string) {
  const plural = `${kind.toLowerCase()}s`;
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  await kubectl('create -f -', {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [{ name: version, served: true, storage: true, schema }],
    },
  });
  await until(
    plural,
    async () =>
      (await request(await sharedServer(), 'GET', `/apis/${group}/${version}/${plural}`)).status === 200 ||
      undefined,
  );
}

async function run(role: keyof typeof kubeconfigs, line: string, stdin = '') {
  const result = await runMinutehand([...line.split(' '), '--kubeconfig', kubeconfigs[role], '-o', 'json'], {
    stdin,
    clock: () => Date.parse(NOW),
  });
  return { ...result, json: JSON.parse(result.stdout) };
}

describeOnServer('forecast-only kinds', () => {
  beforeAll(async () => {
    const server = await sharedServer();
    for (const role of ['read', 'reconcile'] as const) {
      await mustKubectl(server, ['create', '-f', `${POLICIES}/rbac/${role}.yaml`]);
      await kubectl(`create serviceaccount ${role}`);
      await kubectl(
        `create clusterrolebinding ${role} --clusterrole minutehand-${role} --serviceaccount default:${role}`,
      );
      kubeconfigs[role] = await server.kubeconfigFor(await server.tokenFor('default', role));
    }
    await installCrd('velero.io', 'v1', 'Schedule');
    await installCrd('longhorn.io', 'v1beta2', 'RecurringJob');
    // Argo CD serves the group of CronWorkflow without that kind.
    await installCrd('argoproj.io', 'v1alpha1', 'Application');
    await kubectl('create -f -', { ...velero('0 3 * * *'), status: { lastBackup: '2040-01-13T03:00:10Z' } });
    const type = { apiVersion: 'longhorn.io/v1beta2', kind: 'RecurringJob' };
    const uid = await kubectl('create -f - -o jsonpath={.metadata.uid}', {
      ...type,
      metadata: { name: 'trim' },
      spec: { cron: '@daily' },
    });
    await kubectl('create cronjob trim --image busybox --schedule @daily');
    await kubectl(
      `patch cronjob trim -p ${JSON.stringify({ metadata: { ownerReferences: [{ ...type, name: 'trim', uid }] } })}`,
    );
  });

  test('next lists them, and counts a RecurringJob and its CronJob once', async () => {
    const { code, json, stderr } = await run('read', 'next --count 1');
    expect(json.schedules).toMatchObject([
      { kind: 'Schedule', slots: [{ slot: '2040-01-14T03:00:00Z' }] },
      { kind: 'RecurringJob' },
    ]);
    expect(code).toBe(0);
    expect(stderr).not.toMatch(/ForecastUnreadable|volsync/);
    expect((await run('read', 'explain cronjob/trim')).code).toBe(0);
  });

  test.each(['next', 'timeline'])(
    '%s without permission warns about the installed kinds and exits with 0',
    async (command) => {
      const { code, json, stderr } = await run('reconcile', command);
      expect([code, json.schedules]).toMatchObject([0, [{ kind: 'CronJob' }]]);
      expect(stderr).toContain('schedules.velero.io');
      expect(stderr).not.toMatch(/cronworkflows|volsync/);
    },
  );

  test('diff compares with the live object, and reports unknown if it cannot be read', async () => {
    const diff = (role: keyof typeof kubeconfigs) =>
      run(role, 'diff --base cluster -f -', JSON.stringify(velero('0 5 * * *')));
    expect(await diff('read')).toMatchObject({ code: 0, json: { totals: { firingsMoved: 7, firesNow: 1 } } });
    expect(await diff('reconcile')).toMatchObject({
      code: 0,
      json: { schedules: [{ unknown: 'unreadable' }] },
    });
  });

  test('reconcile sends no request for them', async () => {
    const audit = (await sharedServer()).auditTail();
    await audit.next();
    expect((await run('reconcile', 'reconcile')).code).toBe(0);
    const requests = JSON.stringify(await audit.next());
    expect(requests).toContain('cronjobs');
    expect(requests).not.toMatch(/velero|longhorn/);
  });
});
