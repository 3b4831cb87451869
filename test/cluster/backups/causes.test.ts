import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { BACKUP, BACKUP_JOB, PARAMETER_PREFIX, RESTORE_JOB } from '#backups/api/resources.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { needsKubernetes, SINCE } from '#test/cluster/support/server-version.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { create, patchStatus, read } from '#test/cluster/world/api.ts';
import { isWrite, lineOf, requestsSentTo } from '#test/cluster/world/sent.ts';
import { installSite, SERVER_OPTIONS, type Site } from './site.ts';

const NO_SECRET = 'CreateContainerConfigError: secret "orders-backup" not found';
let site: Site;

const waiting = (text: string) => {
  const [reason, message] = text.split(': ');
  return { waiting: { reason, message } };
};
const get = (type, name: string) => read(site.server, { type, namespace: 'shop', name });
const ready = async (type, name: string) => (await get(type, name)).status.conditions[0];
const explain = async (name: string, kubeconfig?: string) =>
  (await site.minutehand(`explain ${name}`, kubeconfig)).replace(/\s+/g, ' ');

/** A minute passes. Returns the tick's writes to objects other than events, and its lists of causes. */
async function tick() {
  const sent = requestsSentTo(site.server);
  await sent.next();
  site.now = Math.max(site.now, Math.ceil(Date.now() / 1000)) + 60;
  await site.minutehand('reconcile', site.account);
  const requests = await sent.next();
  return {
    writes: requests.filter((one) => isWrite(one) && one.objectRef?.resource !== 'events').map(lineOf),
    lists: requests.flatMap(({ requestURI }) => /pods\?|Warning/.exec(requestURI) ?? []),
  };
}

async function jobName(suffix: string): Promise<string> {
  return (await site.list(JOB)).find(({ metadata }) => metadata.name.endsWith(suffix))?.metadata.name ?? '';
}

/** Stands in for the kubelet, and sets the state of the first container of the Job's pod. */
async function setPod(job: string, state: object, phase = 'Pending'): Promise<string> {
  const { metadata, spec } = await until(`${job} has a pod`, async () =>
    (await site.list(POD)).find(({ metadata }) => metadata.ownerReferences?.[0]?.name === job),
  );
  const list = spec.initContainers ? 'initContainerStatuses' : 'containerStatuses';
  const [{ name }] = spec.initContainers ?? spec.containers;
  await patchStatus(site.server, { type: POD, ...metadata }, { phase, [list]: [{ name, state }] });
  return metadata.name;
}

async function failJob(job: string, spec: object = { activeDeadlineSeconds: 1 }): Promise<void> {
  await site.kubectl(`patch job ${job} -p ${JSON.stringify({ spec })}`);
  await site.kubectl(`wait --for=condition=Failed --timeout=60s job/${job}`);
}

async function startBackup(name: string): Promise<void> {
  await create(site.server, BACKUP_JOB, {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: BACKUP_JOB.kind,
    metadata: { name, namespace: 'shop' },
    spec: {
      applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'orders' },
      backupClassName: 'postgres-s3',
    },
  });
  await tick();
}

/** Returns the kubeconfig of an account whose read role, like the released one, lacks pods. */
async function readerWithoutPods(): Promise<string> {
  const role = JSON.parse(await site.kubectl('get clusterrole minutehand-read -o json'));
  const rules = role.rules
    .map((rule) => ({ ...rule, resources: rule.resources.filter((one) => one !== 'pods') }))
    .filter(({ resources }) => resources.length > 0);
  await site.kubectl('create -f -', { ...role, rules, metadata: { name: 'no-pods' } });
  await site.kubectl('create clusterrolebinding no-pods --clusterrole=no-pods --serviceaccount=shop:default');
  return site.server.kubeconfigFor(await site.server.tokenFor('shop', 'default'));
}

function defineBackups() {
  test('a BackupJob reports a missing Secret, even after its deadline has deleted the pod', async () => {
    await startBackup('nosecret');
    await setPod('nosecret-backup', waiting(NO_SECRET));
    expect(await tick()).toEqual({ writes: ['patch backupjobs/status shop/nosecret'], lists: ['pods?'] });
    expect((await ready(BACKUP_JOB, 'nosecret')).message).toContain(NO_SECRET);
    expect(await explain('backupjob/nosecret')).toContain(`container dump cannot start: ${NO_SECRET}`);
    const withoutPods = await explain('backupjob/nosecret', await readerWithoutPods());
    expect(withoutPods).toContain(NO_SECRET);
    expect(withoutPods).toContain('none is ready, and they could not be read');
    await failJob('nosecret-backup');
    await tick();
    expect(await site.list(POD)).toEqual([]);
    expect((await ready(BACKUP_JOB, 'nosecret')).message).toBe(
      `DeadlineExceeded: container dump cannot start: ${NO_SECRET}`,
    );
  });

  test('retries of an image pull write nothing, and a running container clears the cause', async () => {
    await startBackup('badpass');
    await setPod('badpass-backup', waiting('ErrImagePull: not found'));
    await tick();
    await setPod('badpass-backup', waiting('ImagePullBackOff: Back-off pulling image'));
    expect((await tick()).writes).toEqual([]);
    await setPod('badpass-backup', { waiting: null, running: {} });
    expect((await tick()).lists).toEqual(['pods?']);
    expect((await ready(BACKUP_JOB, 'badpass')).message).toBe('Job badpass-backup was created');
  });

  test("explain shows a failed backup's message and the command for its log", async () => {
    const terminated = { exitCode: 1, message: 'password authentication failed' };
    await site.kubectl('patch job badpass-backup -p {"spec":{"backoffLimit":0}}');
    const pod = await setPod('badpass-backup', { terminated }, 'Failed');
    await failJob('badpass-backup', {});
    await tick();
    expect(await explain('backupjob/badpass')).toContain(
      `exited with 1: password authentication failed logs kubectl logs -n shop ${pod} -c dump `,
    );
    expect(await tick()).toEqual({ writes: [], lists: [] });
  });
}

async function createBackup(name: string, takenAt: string): Promise<void> {
  await create(site.server, BACKUP, {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: BACKUP.kind,
    metadata: {
      name,
      namespace: 'shop',
      annotations: { 'minutehand.dev/artifact': `{"uri":"s3://backups/shop/${name}.pgdump"}` },
    },
    spec: {
      applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'orders' },
      strategyRef: {
        apiGroup: 'jobdriver.backups.cozystack.io',
        kind: 'JobBackupStrategy',
        name: 'postgres-s3',
      },
      takenAt,
      driverMetadata: {
        [`${PARAMETER_PREFIX}bucket`]: 'backups',
        [`${PARAMETER_PREFIX}restoreMode`]: 'exact',
      },
    },
  });
  await tick();
}

function defineJobsOfBackups() {
  beforeAll(() => createBackup('old', '2026-01-01T00:00:00Z'));

  test('a restore reports a full quota, blocks other restores, and its deleted Job is not recreated', async () => {
    await site.kubectl('create quota full --hard=pods=0');
    await site.kubectl(
      'patch quota full --subresource=status -p {"status":{"hard":{"pods":"0"},"used":{"pods":"0"}}}',
    );
    await until('the quota applies', async () => {
      const { stderr } = await site.server.kubectl(
        '-n shop create --dry-run=server -f -'.split(' '),
        JSON.stringify({
          apiVersion: 'v1',
          kind: 'Pod',
          metadata: { name: 'probe' },
          spec: (await get(JOB, 'badpass-backup')).spec.template.spec,
        }),
      );
      return stderr.includes('quota') || undefined;
    });
    await site.minutehand('restore backup/old --yes --without-undo --name undo');
    await tick();
    await until('the controller reports', async () =>
      (await site.kubectl('get events')).includes('FailedCreate') ? true : undefined,
    );
    expect((await tick()).lists).toEqual(['pods?', 'Warning']);
    expect(await explain('restorejob/undo')).toMatch(/: running .*FailedCreate: .*exceeded quota: full/);
    expect((await tick()).writes).toEqual([]);
    expect((await site.run('restore backup/old --yes --without-undo --name again')).code).toBe(1);
    await site.kubectl('delete job undo-restore');
    await site.kubectl('delete quota full');
    await tick();
    expect((await ready(RESTORE_JOB, 'undo')).message).toMatch(/will not be recreated.*exceeded quota/);
  });

  test("a restore with --wait prints each phase and its pod's cause once, while it waits", async () => {
    const waited = site.run('restore backup/old --yes --without-undo --name watched --wait');
    await until(
      'it exists',
      async () => (await site.kubectl('get restorejobs')).includes('watched') || undefined,
    );
    await tick();
    await setPod('watched-restore', waiting(NO_SECRET));
    await tick();
    await new Promise((resolve) => setTimeout(resolve, 2500));
    await failJob('watched-restore');
    await tick();
    const { code, stderr } = await waited;

    expect(stderr).toMatch(/shop\/watched: not started yet.*shop\/watched: Running, pod Pending/s);
    expect([code, stderr.split(NO_SECRET).length - 1]).toEqual([3, 1]);
  });

  test('once the pod of a restore has succeeded, --wait says that a tick records the result', async () => {
    const waited = site.run('restore backup/old --yes --without-undo --name done --wait');
    await until(
      'it exists',
      async () => (await site.kubectl('get restorejobs')).includes('done') || undefined,
    );
    await tick();
    await setPod('done-restore', { terminated: { exitCode: 0 } }, 'Succeeded');
    await site.kubectl('wait --for=condition=Complete --timeout=60s job/done-restore');
    // The command looks at the pods every five seconds.
    await new Promise((resolve) => setTimeout(resolve, 8000));
    await tick();

    expect((await waited).stderr).toContain('pod Succeeded; the next tick records the result');
  });

  test('a restore test that cannot start records the cause on the Backup, and then in its result', async () => {
    await site.minutehand('verify old');
    await tick();
    const job = await jobName('-verify');
    await setPod(job, waiting(NO_SECRET));
    expect((await site.run('verify old --wait 1s')).stderr).toContain(NO_SECRET);
    expect((await tick()).writes).toEqual(['patch backups shop/old']);
    expect((await tick()).writes).toEqual([]);
    await failJob(job);
    await tick();
    const [{ verification, object }] = await site.points();
    expect(verification?.message).toBe(`DeadlineExceeded: container download cannot start: ${NO_SECRET}`);
    expect(object.metadata.annotations).not.toHaveProperty(['minutehand.dev/job-cause']);
  });

  test('explain shows why a deletion Job cannot start, before and after its deadline', async () => {
    // A Backup is deleted only if a later one replaces it.
    await createBackup('new', '2026-01-02T00:00:00Z');
    await site.kubectl('annotate backup old minutehand.dev/deleting=2026-01-02T00:00:00Z');
    await site.minutehand('reconcile --full', site.account);
    await setPod('old-delete', waiting(NO_SECRET));
    await tick();
    expect(await explain('backup/old')).toContain(`has no ready pod: container delete cannot start`);
    await failJob('old-delete');
    expect(await explain('backup/old')).toContain(`DeadlineExceeded: container delete cannot start`);
  });
}

function defineManagedJobs() {
  test('a managed Job reports a volume that does not mount, even after its deadline', async (context) => {
    needsKubernetes(context, SINCE.managedBy);
    await writeFile(join(site.server.folder, 'config.yaml'), 'managedJobs: manage\n');
    await site.kubectl(
      'create clusterrolebinding managed --clusterrole=minutehand-managed-jobs --serviceaccount=shop:minutehand-reconcile',
    );
    const { spec } = (await get(JOB, 'badpass-backup')).spec.template;
    await create(site.server, JOB, {
      apiVersion: 'batch/v1',
      kind: JOB.kind,
      metadata: { name: 'report', namespace: 'shop' },
      spec: { managedBy: 'minutehand.dev/job', activeDeadlineSeconds: 3600, template: { spec } },
    });
    await tick();
    const name = await setPod('report', waiting('PodInitializing'));
    await site.kubectl('create -f -', {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: 'mount' },
      involvedObject: { kind: 'Pod', namespace: 'shop', name },
      type: 'Warning',
      reason: 'FailedMount',
      message: 'no such ConfigMap',
    });
    await tick();
    expect(await explain('job/report')).toContain(
      'cause the pod cannot start: FailedMount: no such ConfigMap',
    );
    site.now += 3600;
    for (let ticks = 0; ticks < 3; ticks++) await tick();
    await site.kubectl('delete event mount');
    expect(await explain('job/report')).toMatch(/: failed \(DeadlineExceeded\).*FailedMount/);
  });
}

describeOnServer(
  'the cause of a Job without a ready pod',
  () => {
    beforeAll(async () => {
      site = await installSite(await sharedServer(), { secrets: {} });
      await site.kubectl('delete plans --all');
      await site.server.controllerManager(['job-controller']);
    });
    defineBackups();
    defineJobsOfBackups();
    defineManagedJobs();
  },
  { ...SERVER_OPTIONS, also: ['kube-controller-manager'] },
);
