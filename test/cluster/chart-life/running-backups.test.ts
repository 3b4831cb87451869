/** Upgrades the newest release while a backup and a restore are running. Each version's ticks run its built program. */

import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { BACKUP, BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { formatInstant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CLAIM, databaseWorkload, guideCommands } from '#test/cluster/backups/guide.ts';
import { runJobs } from '#test/cluster/backups/kubelet.ts';
import { locate, MISSING, PATH, startServices, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { SERVER_OPTIONS } from '#test/cluster/backups/site.ts';
import { plan } from '#test/cluster/disaster/cluster.ts';
import { mysql, postgres } from '#test/cluster/disaster/small-applications.ts';
import { startApiServer } from '#test/cluster/support/api-server.ts';
import { readAssets } from '#test/cluster/support/assets.ts';
import { untilPoliciesAreInForce } from '#test/cluster/support/policies-in-force.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { listAll } from '#test/cluster/world/api.ts';
import { NEWEST } from '#test/compatibility/interfaces.ts';
import { unpackProgram } from '#test/compatibility/program.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { describeWith, openResources } from '#test/system/strategies/pods.ts';

const DAY = 86_400;
const FLAGS = '--jobs-in shop --bucket backups/production';
const APPLY = `kubectl apply --server-side -f minutehand/kept.yaml
  kubectl wait crd -l app.kubernetes.io/part-of=minutehand --for=condition=Established
  kubectl apply --server-side -k minutehand`;
/** The commands that install, and those that upgrade. */
const WAYS = {
  install: [`minutehand install ${FLAGS} --yes --wait 0s`, 'minutehand install --yes --wait 0s'],
  'an export': [
    `minutehand install --export minutehand ${FLAGS}\n${APPLY}`,
    `minutehand install --export minutehand\n${APPLY}`,
  ],
};

async function uploads({ directory }) {
  const data = await directory();
  const inClaim = async (script: string) =>
    (await execa('env', [...UNPRIVILEGED, 'sh', '-ec', script], { cwd: data })).stdout;
  const workload = databaseWorkload('uploads', 'UNUSED');
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'uploads' },
    spec: CLAIM,
  };
  return {
    name: 'uploads',
    objects: () => [
      claim,
      { ...workload, spec: { ...workload.spec, replicas: 0 } },
      plan('uploads', 'files', { dataClaim: 'uploads' }),
    ],
    claims: { uploads: data },
    lose: () => inClaim('rm -f ./*'),
    insert: (from, count) => inClaim(`for n in $(seq ${from} ${from + count - 1}); do seq $n >$n; done`),
    state: () => inClaim('cksum ./*'),
  };
}

/** Returns a PATH on which these programs wait until the gate is opened. */
async function gate(directory: string, programs: readonly string[]) {
  for (const name of programs) {
    const script = `: >${directory}/${name}.waits; until [ -e ${directory}/open ]; do sleep 0.2; done`;
    await writeFile(join(directory, name), `#!/bin/sh\n${script}\nexec ${locate(name)} "$@"\n`, {
      mode: 0o755,
    });
  }
  const isReached = () => programs.every((name) => existsSync(join(directory, `${name}.waits`))) || undefined;
  return {
    path: `${directory}:${PATH}`,
    reached: () => until('the pods are running', isReached, 240_000),
    open: () => writeFile(join(directory, 'open'), ''),
  };
}

async function startSite() {
  const resources = await openResources(onTestFinished);
  const server = await startApiServer(SERVER_OPTIONS);
  onTestFinished(() => server.stop());
  const services = await startServices(resources.start);
  onTestFinished(() => services.stop());
  const applications = [postgres(services), await mysql('mariadb', resources), await uploads(resources)];
  const { kubectl, installedAccount } = guideCommands(() => server);
  const list = (type) => listAll(server, type, 'shop');
  const apply = (items) => kubectl('apply -f -', { apiVersion: 'v1', kind: 'List', items });
  const secrets = Object.assign(
    { 'backup-s3': services.secrets['backup-s3'], 'backup-encryption': { PASSPHRASE: 'kept elsewhere' } },
    ...applications.map((one) => one.secrets?.()),
  );
  const claims = Object.assign({}, ...applications.map((one) => one.claims));
  const cwd = join(server.folder, 'repository');
  await mkdir(cwd);
  const path = `${join(readAssets().path('kubectl'), '..')}:${PATH}`;
  const env = { HOME: cwd, PATH: path, KUBECONFIG: server.kubeconfig, HELM_QPS: '500' };
  let now = Math.floor(Date.now() / 1000);

  async function shell(bundle: string, commands: string) {
    const script = `minutehand() { '${process.execPath}' '${bundle}' "$@"; }\n${commands}`;
    return (await execa('bash', ['-euc', script], { cwd, env, extendEnv: false })).stdout;
  }

  let tickFlags = '';
  async function install(bundle: string, commands: string) {
    await shell(bundle, commands);
    await untilPoliciesAreInForce(server);
    const { config, account } = await installedAccount();
    expect(await readFile(config, 'utf8')).toContain('jobDriver: manage');
    tickFlags = `--config ${config} --kubeconfig ${account}`;
  }

  function tick(bundle: string) {
    now += 60;
    return shell(bundle, `minutehand reconcile --full ${tickFlags} --now ${formatInstant(now)}`);
  }
  const runPods = (images = {}) => runJobs(server, 'shop', secrets, formatInstant(now + 20), claims, images);

  /** Runs ticks and their pods, until a tick starts no Job. */
  async function work(bundle: string) {
    for (let round = 0; round < 10; round++) {
      await tick(bundle);
      if ((await list(JOB)).every(({ status }) => status.conditions)) return;
      expect(await runPods()).toEqual([]);
    }
    expect.fail('the ticks keep starting Jobs');
  }

  return {
    applications,
    released: await unpackProgram(join(server.folder, 'released')),
    directory: resources.directory,
    kubectl,
    list,
    apply,
    install,
    tick,
    runPods,
    work,
    createObjects: () =>
      apply([
        ...Object.entries(secrets).map(([name, stringData]) => ({
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { name },
          stringData,
        })),
        ...applications.flatMap((one) => one.objects()),
      ]),
    night(bundle: string) {
      now += DAY;
      return work(bundle);
    },
  };
}

const order = (kind: string, name: string, spec: object) => ({
  apiVersion: 'backups.cozystack.io/v1alpha1',
  kind,
  metadata: { name },
  spec,
});
const restoreOf = (name: string, { metadata }) =>
  order('RestoreJob', name, { backupRef: { name: metadata.name } });

function backupLike(name: string, { spec: { applicationRef, backupClassName, planRef } }) {
  return order('BackupJob', name, { applicationRef, backupClassName, planRef });
}

async function upgradeWhileRunning(way: keyof typeof WAYS) {
  const site = await startSite();
  const { applications, released, list } = site;
  const [installation, upgrade] = WAYS[way];
  const states = () => Promise.all(applications.map((one) => one.state()));
  const addRows = (from: number) => Promise.all(applications.map((one) => one.insert(from, 5)));
  const ofPlan = async (type, name) => (await list(type)).find(({ spec }) => spec.planRef.name === name);
  const phases = async (type) =>
    Object.fromEntries((await list(type)).map(({ metadata, status }) => [metadata.name, status.phase]));

  await site.kubectl('create namespace shop');
  await site.kubectl('create serviceaccount default');
  await site.install(released, installation);
  await Promise.all(applications.map((one) => one.lose()));
  await addRows(1);
  await site.createObjects();
  await site.kubectl('annotate plans --all minutehand.dev/verify=each');
  await site.night(released);
  const [original, oldBackups] = [await states(), await list(BACKUP)];
  expect(oldBackups).toHaveLength(3);

  await addRows(10);
  await site.apply([
    backupLike('running', await ofPlan(BACKUP_JOB, 'postgres')),
    restoreOf('running', await ofPlan(BACKUP, 'mariadb')),
  ]);
  await site.tick(released);
  const { path, reached, open } = await gate(await site.directory(), ['pg_dump', 'mariadb']);
  onTestFinished(open);
  const running = site.runPods({
    'docker.io/library/postgres:15': path,
    'docker.io/library/mariadb:11.4': path,
  });
  await reached();

  await site.install(sharedBundle(), upgrade);
  // A tick of the old release can still start after the strategies have changed.
  await site.apply([backupLike('between', await ofPlan(BACKUP_JOB, 'uploads'))]);
  const jobs = await list(JOB);
  await site.tick(released);
  expect(await list(JOB)).toHaveLength(jobs.length);
  await site.tick(sharedBundle());
  expect(await phases(RESTORE_JOB)).toEqual({ running: 'Running' });
  await open();
  expect(await running).toEqual([]);
  await site.work(sharedBundle());
  expect(await phases(BACKUP_JOB)).toMatchObject({ running: 'Succeeded', between: 'Succeeded' });
  expect(await phases(RESTORE_JOB)).toEqual({ running: 'Succeeded' });
  expect((await states())[1]).toEqual(original[1]);

  await addRows(20);
  await site.apply(oldBackups.map((one) => restoreOf(one.metadata.name, one)));
  await site.work(sharedBundle());
  expect(Object.values(await phases(RESTORE_JOB))).toEqual(Array(4).fill('Succeeded'));
  expect(await states()).toEqual(original);

  await addRows(30);
  const known = (await list(BACKUP)).map(({ metadata }) => metadata.name);
  await site.night(sharedBundle());
  const newest = (await list(BACKUP)).filter(({ metadata }) => !known.includes(metadata.name));
  expect(
    newest.map((one) => [one.spec.planRef.name, restorePointOf(one).verification?.result]).sort(),
  ).toEqual([
    ['mariadb', 'Passed'],
    ['postgres', 'Passed'],
    ['uploads', 'Passed'],
  ]);
}

describeOnServer(`an upgrade from ${NEWEST}`, () =>
  describeWith([...MISSING, 'helm', 'mariadbd'], 'while a backup and a restore are running', () => {
    test.each(Object.keys(WAYS))(
      "with %s, both finish, the old Backups restore, and the next night's pass their tests",
      upgradeWhileRunning,
    );
  }),
);
