import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, test } from 'vitest';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { DISTANT_CRON } from '#test/cluster/support/distant-slot.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { HELM } from '#test/support/helm.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { startReceiver } from '#test/support/receiver.ts';
import {
  CORRECT,
  DECLARED_MISTAKES,
  DOUBTS,
  databaseWithPlan,
  MISSING_OBJECTS,
  VALUES,
} from '#test/support/set-up-mistakes.ts';
import { guideCommands } from './guide.ts';

let server: ApiServer;
const { kubectl, install } = guideCommands(() => server);
const create = (...items: object[]) =>
  kubectl('create --namespace= -f -', { apiVersion: 'v1', kind: 'List', items });
const cli = (line: string, kubeconfig = server.kubeconfig) =>
  runInProcess([...line.split(' '), '--kubeconfig', kubeconfig]);
const MISTAKES = [...DECLARED_MISTAKES, ...MISSING_OBJECTS];
const start = Math.ceil(Date.now() / 60_000) + 1;
const at = (minute: number, second = 5) =>
  `${new Date(((start + minute) * 60 + second) * 1000).toISOString().slice(0, 19)}Z`;
const setStatus = (object: string, status: object) =>
  kubectl(`patch ${object} --subresource=status --type=merge -p ${JSON.stringify({ status })}`);

async function health(flags = '-A', kubeconfig?: string) {
  const { schedules } = JSON.parse((await cli(`status -o json ${flags}`, kubeconfig)).stdout);
  return Object.fromEntries(schedules.map((one) => [one.name, `${one.reason}: ${one.message}`]));
}

/** Runs a tick with the chart's account and configuration. */
async function tick(minute: number) {
  const config = join(server.folder, 'config.yaml');
  const { data } = JSON.parse(await kubectl('get configmap minutehand -n minutehand -o json'));
  await writeFile(config, data['config.yaml'].replace('/notifications/', `${server.folder}/`));
  const account = await server.kubeconfigFor(await server.tokenFor('minutehand', 'minutehand-reconcile'));
  const { code, stdout, stderr } = await cli(`reconcile --config ${config} --now ${at(minute)}`, account);
  expect(code, stdout + stderr).toBe(0);
  await setStatus('cronjob/minutehand -n minutehand', { lastSuccessfulTime: at(minute) });
  return stdout + stderr;
}

function define() {
  let rows: Record<string, string>;
  beforeAll(async () => {
    server = await sharedServer();
    for (const name of ['shop', 'wiki', 'bare', 'tight']) await kubectl(`create namespace ${name}`);
    await kubectl('create secret generic backup-s3');
    await kubectl('create quota team -n tight --hard=limits.memory=512Mi');
    await install(VALUES);
    await until('Plans are served', () => kubectl('get plans -o json').catch(() => undefined));
    const all = [...[...MISTAKES, ...DOUBTS].map(([name, , setUp]) => [name, setUp] as const), ...CORRECT];
    await create(...all.flatMap(([name, setUp]) => databaseWithPlan(name, { ...setUp, cron: DISTANT_CRON })));
    await tick(0);
    rows = await health();
  });

  test.each(MISTAKES)('before the first slot, status calls %s misconfigured: %s', (name, message) => {
    expect(rows[name]).toMatch(/^Misconfigured/);
    expect(rows[name]).toContain(message);
  });

  test.each(DOUBTS)('status leaves %s unknown, and says: %s', (name, message) => {
    expect(rows[name]).toMatch(/^NoOutcome/);
    expect(rows[name]).toContain(message);
  });

  test.each(CORRECT)('status finds no problem in %s', (name) => {
    expect(rows[name]).toBe('NoOutcome: no finished run is recorded');
  });

  test('for a newer server, explain and coverage give the reason of status', async () => {
    const reason = rows['newer-server'].replace('Misconfigured: ', '');
    expect((await cli('explain plan/newer-server -n shop -o json')).stdout).toContain(reason);
    expect((await cli('coverage -n shop -o json')).stdout).toContain(reason);
  });

  test.each([
    ['class-name -n shop', 'postgres-17?'],
    ['no-application -n shop', 'does not exist'],
    ['other-namespace -n wiki', 'workloadNamespaces'],
    ['no-storage-secret -n bare', 'backup-s3'],
  ])('run plan/%s creates nothing, and says: %s', async (plan, message) => {
    expect(await cli(`run plan/${plan}`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(message),
    });
    expect(await kubectl('get backupjobs -A -o name')).toBe('');
  });

  test('an account that cannot get Secrets sees no failure in a missing one', async () => {
    const account = await server.kubeconfigFor(await server.tokenFor('minutehand', 'minutehand-reconcile'));
    expect((await health('-n bare', account))['no-storage-secret']).toMatch(/^NoOutcome/);
  });

  test('a BackupJob outside workloadNamespaces gives a warning, and the tick succeeds', async () => {
    const { spec, ...plan } = databaseWithPlan('other-namespace', { namespace: 'wiki' }).at(-1);
    await create({ ...plan, kind: 'BackupJob', spec: { ...spec, schedule: undefined } });
    expect(await tick(1)).toContain('workloadNamespaces');
    await kubectl('delete backupjobs --all -n wiki');
  });

  test.each([
    ['wiki', "add wiki to the chart's value workloadNamespaces"],
    ['bare', 'upgrade the Helm release'],
  ])(
    'restore in %s, which has no binding for Jobs, creates nothing, and says: %s',
    async (namespace, fix) => {
      const { apiVersion, spec } = databaseWithPlan('db', { namespace }).at(-1);
      const strategyRef = {
        apiGroup: 'jobdriver.backups.cozystack.io',
        kind: 'JobBackupStrategy',
        name: 'dump',
      };
      await create({
        apiVersion,
        kind: 'Backup',
        metadata: { namespace, name: 'copy' },
        spec: { applicationRef: spec.applicationRef, strategyRef, takenAt: at(-5) },
      });
      await setStatus(`backups.backups.cozystack.io/copy -n ${namespace}`, { phase: 'Ready' });
      await kubectl(`delete rolebindings --all -n ${namespace}`);
      const result = await cli(`restore backup/copy -n ${namespace}`);
      await kubectl(`delete backups.backups.cozystack.io copy -n ${namespace}`);
      expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining(fix) });
      expect(await kubectl('get restorejobs -A -o name')).toBe('');
    },
  );

  test('a tick notifies of the mistakes that its account can see, and of a later one', async () => {
    await kubectl('label plans plain latest newer-server request-above-limit kept=true');
    await kubectl('delete plans -l !kept --wait=false');
    const { url, received } = await startReceiver();
    await writeFile(join(server.folder, 'url'), url);
    await install(`${VALUES}notifications: { type: webhook, url: "${url}" }`);
    const sent = () => received.map(({ body }) => String(body)).join();
    await tick(2);
    for (const message of ['workloadNamespaces', 'runs postgres:18', 'memory limit'])
      expect(sent()).toContain(message);

    await kubectl('delete statefulset latest');
    await tick(3);
    expect(sent()).toContain('StatefulSet latest does not exist');
  });

  test('after six minutes without ticks, a schedule is not failing, and the message says that ticks had stopped', async () => {
    await install(`${VALUES}health: { enabled: true }`);
    const metadata = {
      name: 'often',
      namespace: 'shop',
      annotations: { 'minutehand.dev/scheduler': 'minutehand' },
    };
    await create({
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata,
      spec: { schedule: '* * * * *', suspend: true, jobTemplate: TEMPLATE },
    });
    for (const minute of [10, 11]) {
      await tick(minute);
      const conditions = ['SuccessCriteriaMet', 'Complete'].map((type) => ({ type, status: 'True' }));
      await setStatus(`job/often-${start + minute}`, {
        startTime: at(minute),
        completionTime: at(minute, 20),
        succeeded: 1,
        conditions,
      });
    }
    expect((await health(`-n shop --now ${at(17, 50)}`))['often']).toContain('no tick has succeeded since');
    await tick(18);
    expect((await health(`-n shop --now ${at(18, 10)}`))['often']).toMatch(/^NoOutcome: ticks had stopped/);
    await kubectl('delete cronjob often');
  });

  test('a Plan is misconfigured without the RoleBinding, after an uninstall, and without any class', async () => {
    await kubectl('delete rolebinding minutehand.minutehand.workloads');
    expect((await health())['plain']).toMatch(/^Misconfigured.*upgrade the Helm release/);
    const uninstall = [
      'uninstall',
      'minutehand',
      '-n',
      'minutehand',
      '--no-hooks',
      '--kubeconfig',
      server.kubeconfig,
    ];
    // The classes of a first installation are hooks, which an uninstall keeps.
    const kept = JSON.parse(
      await kubectl('get backupclass/postgres-17 jobbackupstrategy/postgres-s3 -o json'),
    ).items;
    await execa(HELM, uninstall);
    expect((await health())['plain']).toMatch(/^Misconfigured: BackupClass postgres-17 does not exist/);
    await create(...kept);
    expect((await health())['plain']).toMatch(/^Misconfigured.*is not installed/);
  });
}

if (HELM) describeOnServer('the next run', () => describe('with the chart', define));
else test.skip('the next run: needs helm');
