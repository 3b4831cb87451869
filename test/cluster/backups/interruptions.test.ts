/** Evictions, failed tests and waiting pods with the real Job controller. The test stands in for the kubelet. */

import { beforeAll, expect, test } from 'vitest';
import { BACKUP, BACKUP_JOB } from '#backups/api/resources.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { mustRequest, patchStatus, read } from '#test/cluster/world/api.ts';
import { hourlyPlans } from './hourly-plans.ts';
import { installSite, SERVER_OPTIONS, type Site } from './site.ts';

const PODS = '/api/v1/namespaces/shop/pods';
const REPORT = JSON.stringify({ sizeBytes: 2 ** 30, checksum: 'sha256:0' });
let site: Site;

const tick = () => site.minutehand('reconcile', site.account);
const get = (type, name: string) => read(site.server, { type, namespace: 'shop', name });
const endPod = (name: string, container: string, exitCode: number, message: string) =>
  patchStatus(
    site.server,
    { type: POD, namespace: 'shop', name },
    {
      phase: exitCode === 0 ? 'Succeeded' : 'Failed',
      containerStatuses: [{ name: container, state: { terminated: { exitCode, message } } }],
    },
  );

async function startPod(mode: string) {
  const isNew = ({ metadata, spec }) =>
    metadata.labels['jobdriver.backups.cozystack.io/mode'] === mode && !spec.nodeName;
  const pod = await until('a pod exists', async () => (await site.list(POD)).find(isNew), 90_000);
  const { name } = pod.metadata;
  await mustRequest(site.server, 'POST', `${PODS}/${name}/binding`, {
    metadata: { name },
    target: { name: 'node' },
  });
  await patchStatus(site.server, { type: POD, namespace: 'shop', name }, { phase: 'Running' });
  return pod;
}

describeOnServer(
  'a backup with a claimed work volume',
  () => {
    beforeAll(async () => {
      site = await installSite(await sharedServer(), { secrets: {} });
      await site.kubectl('delete plans --all');
      const backupClass = JSON.parse(await site.kubectl('get backupclass postgres-s3 -o json'));
      for (const { parameters } of backupClass.spec.strategies)
        parameters['minutehand.dev/job'] = '{"workStorageClass":"fast"}';
      await site.kubectl('replace -f -', backupClass);
      await site.server.controllerManager(['job-controller', 'garbage-collector-controller']);
    });

    test('an eviction is named and counted, the pod is replaced before it ends, and the success releases the claim', async () => {
      await site.kubectl('create -f -', {
        apiVersion: 'backups.cozystack.io/v1alpha1',
        kind: 'BackupJob',
        metadata: { name: 'evicted' },
        spec: {
          applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'orders' },
          backupClassName: 'postgres-s3',
        },
      });
      await tick();
      const first = await startPod('backup');
      expect(first.spec.volumes).toContainEqual({ name: 'work', ephemeral: expect.anything() });
      const { name } = first.metadata;
      const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
      await mustRequest(site.server, 'POST', `${PODS}/${name}/eviction`, eviction);
      // A tick looks at the pods of a Job that has had no ready one for 30 seconds.
      site.now = Math.floor(Date.now() / 1000) + 30;
      await tick();
      expect(JSON.stringify((await get(BACKUP_JOB, 'evicted')).status)).toContain('EvictionByEvictionAPI');

      const second = await startPod('backup');
      await endPod(name, 'upload', 143, '');
      await endPod(second.metadata.name, 'upload', 0, REPORT);
      await site.kubectl('wait --for=condition=Complete --timeout=60s job/evicted-backup');
      expect((await get(JOB, 'evicted-backup')).status.failed).toBe(1);
      await tick();
      expect((await get(BACKUP, 'evicted')).status).toMatchObject({
        phase: 'Ready',
        artifact: { sizeBytes: 2 ** 30 },
      });
      expect(await site.list(JOB)).toEqual([]);
    });

    test('a restore test that fails with a cause has one pod, records that cause and releases the claim', async () => {
      await site.minutehand('verify backup/evicted');
      await tick();
      await endPod((await startPod('verify')).metadata.name, 'verify', 1, 'The check returned no row.');
      await site.kubectl('wait --for=condition=Failed --timeout=60s jobs --all');
      expect((await site.list(POD)).filter(({ metadata }) => metadata.name.includes('verify'))).toHaveLength(
        1,
      );
      await tick();
      const { annotations } = (await get(BACKUP, 'evicted')).metadata;
      expect(JSON.parse(annotations['minutehand.dev/verification']).message).toMatch(
        /^container verify exited with 1: The check returned no row/,
      );
      expect(await site.list(JOB)).toEqual([]);
    });

    test('with a limit of two and three Plans whose pods cannot start, an hourly Plan misses no backup, and the three dump once', async () => {
      const blocked = ['a', 'b', 'c'];
      const { tickAt, runPods, reasonsIn } = await hourlyPlans(site, [...blocked, 'healthy'], 2);
      for (const minute of [0, 16, 17, 60, 61, 120, 121, 122]) {
        await tickAt(minute);
        await runPods('healthy');
      }
      expect(await reasonsIn('healthy')).toEqual(Array(3).fill('BackupCompleted'));

      for (const namespace of blocked) await runPods(namespace);
      await tickAt(130);
      for (const namespace of blocked)
        expect(await reasonsIn(namespace)).toEqual(['BackupCompleted', 'Superseded', 'Superseded']);
    });
  },
  { ...SERVER_OPTIONS, also: ['kube-controller-manager'] },
);
