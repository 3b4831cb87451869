/** Cancels restores, and stops their writers, with the real controllers and garbage collector. The test stands in for the kubelet. */
import { beforeAll, expect, test } from 'vitest';
import { BACKUP_JOB, PARAMETER_PREFIX, RESTORE_JOB } from '#backups/api/resources.ts';
import { DEPLOYMENT } from '#core/object/resource.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { mustRequest, namesOf, patchMetadata, patchStatus, read } from '#test/cluster/world/api.ts';
import { installSite, SERVER_OPTIONS, type Site } from './site.ts';

const apiVersion = 'backups.cozystack.io/v1alpha1';
const applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name: 'orders' };
const PUT_BACK =
  'The restore was interrupted.\ndestination: database orders on db:5432\noutcome: unchanged\n';
let site: Site;

const tick = () => site.minutehand('reconcile', site.account);
const get = (type, name: string) => read(site.server, { type, namespace: 'shop', name });
const setPod = (name: string, phase: string, state: object) =>
  patchStatus(
    site.server,
    { type: POD, namespace: 'shop', name },
    { phase, containerStatuses: [{ name: 'restore', state }] },
  );
const endPod = (name: string) => setPod(name, 'Failed', { terminated: { exitCode: 143, message: PUT_BACK } });

/** Only a pod on a node gets its grace period. */
const bind = (name: string) =>
  mustRequest(site.server, 'POST', `/api/v1/namespaces/shop/pods/${name}/binding`, {
    metadata: { name },
    target: { name: 'node' },
  });

const podNamed = (start: string) =>
  until(`a pod ${start} exists`, async () =>
    namesOf(await site.list(POD)).find((one) => one.startsWith(start)),
  );

/** Gives the database a Plan, which names the Deployment `web` as its writer. */
async function addWriter(): Promise<void> {
  const labels = { app: 'web' };
  const securityContext = {
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  };
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: 'web', image: 'web', securityContext }] },
  };
  await site.kubectl('create -f -', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { replicas: 2, selector: { matchLabels: labels }, template },
  });
  await site.kubectl('create -f -', {
    apiVersion,
    kind: 'Plan',
    metadata: { name: 'orders', annotations: { 'minutehand.dev/stop': 'deployment/web' } },
    spec: { applicationRef, backupClassName: 'postgres-s3', schedule: { cron: '0 0 29 2 *' } },
  });
}

/** Returns the name of the pod. */
async function startRestore(restore: string): Promise<string> {
  await site.minutehand(`restore backup/old --yes --without-undo --name ${restore}`);
  await tick();
  const name = await podNamed(restore);
  await bind(name);
  await setPod(name, 'Running', { running: {} });
  return name;
}

describeOnServer(
  'a cancelled restore',
  () => {
    beforeAll(async () => {
      site = await installSite(await sharedServer(), { secrets: {} });
      await site.kubectl('delete plans --all');
      await site.server.controllerManager([
        'job-controller',
        'garbage-collector-controller',
        'deployment-controller',
        'replicaset-controller',
      ]);
      await site.kubectl('create -f -', {
        apiVersion,
        kind: 'Backup',
        metadata: {
          name: 'old',
          annotations: { 'minutehand.dev/artifact': '{"uri":"s3://backups/shop/old.pgdump"}' },
        },
        spec: {
          applicationRef,
          planRef: { name: 'orders' },
          strategyRef: {
            apiGroup: 'jobdriver.backups.cozystack.io',
            kind: 'JobBackupStrategy',
            name: 'postgres-s3',
          },
          takenAt: '2026-01-01T00:00:00Z',
          driverMetadata: { [`${PARAMETER_PREFIX}bucket`]: 'backups' },
        },
      });
      await tick();
    });

    test('with backoffLimit 0 and SIGTERM, the RestoreJob and explain show the outcome and the destination', async () => {
      const pod = await startRestore('stopped');
      await site.kubectl('patch job stopped-restore -p {"spec":{"backoffLimit":0}}');
      await endPod(pod);
      await site.kubectl('wait --for=condition=Failed --timeout=60s job/stopped-restore');
      await tick();
      expect((await get(RESTORE_JOB, 'stopped')).status.conditions).toMatchObject([
        { type: 'Ready', message: expect.stringContaining('143: The restore was interrupted.; see') },
        { type: 'Restored', status: 'False', reason: 'Unchanged' },
      ]);
      expect(await site.minutehand('explain restorejob/stopped')).toMatch(
        /destination +database orders on db:5432\s+outcome +unchanged/,
      );
      expect(await site.minutehand('explain restorejob/stopped -o json')).toMatch(
        /"label": "outcome",\s+"text": "unchanged"/,
      );
    });

    test.each(['background', 'foreground'])(
      'after a deletion in the %s, the pod has an hour, and a backup waits for it',
      async (cascade) => {
        const pod = await startRestore(cascade);
        await site.kubectl(`delete restorejob ${cascade} --cascade=${cascade} --wait=false`);
        const grace = await until(
          'the pod terminates',
          async () => (await get(POD, pod)).metadata.deletionGracePeriodSeconds,
          60_000,
        );
        expect(grace).toBe(3600);
        expect((await site.kubectl('get restorejobs')).includes(cascade)).toBe(cascade === 'foreground');

        const name = `after-${cascade}`;
        await site.kubectl('create -f -', {
          apiVersion,
          kind: 'BackupJob',
          metadata: { name },
          spec: { applicationRef, backupClassName: 'postgres-s3' },
        });
        const reason = async () => {
          await tick();
          return (await get(BACKUP_JOB, name)).status.conditions[0].reason;
        };
        expect(await reason()).toBe('RestoreInProgress');
        await endPod(pod);
        await site.kubectl(`delete pod ${pod} --force --ignore-not-found`);
        await site.kubectl(`wait --for=delete --timeout=60s restorejob/${cascade}`);
        expect(await reason()).toBe('JobCreated');
        await site.kubectl(`delete backupjob ${name}`);
      },
    );

    test('restore waits for the pods of a stopped writer, gives way to Flux, and starts the writer after a second attempt', async () => {
      await addWriter();
      const replicas = async () => (await get(DEPLOYMENT, 'web')).spec.replicas;
      const restore = (name: string) => site.run(`restore backup/old --yes --without-undo --name ${name}`);
      const exists = async (name: string) => namesOf(await site.list(RESTORE_JOB)).includes(name);
      const writer = await podNamed('web');
      await bind(writer);

      const first = restore('first');
      await until('the writer terminates', async () => (await get(POD, writer)).metadata.deletionTimestamp);
      expect((await site.run('status')).stderr).toContain(
        'kubectl scale deployment/web -n shop --replicas=2',
      );
      expect(await exists('first')).toBe(false);
      await site.kubectl(`delete pod ${writer} --force`);
      await until('the RestoreJob exists', async () => (await exists('first')) || undefined);
      await tick();
      await podNamed('first');
      await site.kubectl(
        'patch deployment web --field-manager=kustomize-controller -p {"spec":{"replicas":3}}',
      );
      expect(await first).toMatchObject({
        code: 3,
        stdout: expect.stringMatching(/unchanged.*scaled up by Flux/),
      });
      expect([await exists('first'), await replicas()]).toEqual([false, 3]);

      const second = restore('second');
      await until('the RestoreJob exists', async () => (await exists('second')) || undefined);
      const { metadata } = await get(DEPLOYMENT, 'web');
      await tick();
      await setPod(await podNamed('second'), 'Succeeded', {
        terminated: { exitCode: 0, message: 'outcome: restored\n' },
      });
      await site.kubectl('wait --for=condition=Complete --timeout=60s job/second-restore');
      await tick();
      expect([(await second).code, await replicas()]).toEqual([0, 3]);

      // After a closed terminal and kubectl scale, the record is left, but says nothing about the user's own stop.
      const { labels, annotations } = metadata;
      await patchMetadata(
        site.server,
        { type: DEPLOYMENT, namespace: 'shop', name: 'web' },
        { labels, annotations },
      );
      await site.kubectl('scale deployment/web --replicas=0');
      expect((await site.run('status')).stderr).not.toContain('has stopped');
    });
  },
  { ...SERVER_OPTIONS, also: ['kube-controller-manager'] },
);
