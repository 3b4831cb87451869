import { beforeAll, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import type { ApiServer } from './support/api-server.ts';
import { endConditions } from './support/server-version.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, listAll, patchStatus } from './world/api.ts';
import { cronJob } from './world/objects.ts';

const namespace = 'backfill';
const SLOTS = [2021, 2022, 2023, 2024].map((year) => `${year}-01-01T00:00:00Z`);

const fieldRef = { fieldPath: "metadata.annotations['minutehand.dev/slot']" };
const containers = [{ name: 'main', image: 'rollup:1', env: [{ name: 'SLOT', valueFrom: { fieldRef } }] }];
const ROLLUP = cronJob(`${namespace}/rollup`, {
  metadata: { annotations: { 'minutehand.dev/scheduler': 'minutehand' } },
  spec: {
    schedule: '@yearly',
    suspend: true,
    concurrencyPolicy: 'Forbid',
    successfulJobsHistoryLimit: 1,
    jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never', containers } } } },
  },
});

async function succeed(server: ApiServer, { metadata }: KubeObject): Promise<void> {
  const now = formatInstant(instant(Date.now() / 1000));
  const conditions = endConditions(true).map((type) => ({ type, status: 'True', lastTransitionTime: now }));
  const status = { startTime: now, completionTime: now, succeeded: 1, conditions };
  await patchStatus(server, { type: JOB, namespace: metadata.namespace, name: metadata.name }, status);
}

describeOnServer(
  'backfill',
  () => {
    beforeAll(async () => {
      const server = await sharedServer();
      await server.controllerManager([
        'cronjob-controller',
        'ttl-after-finished-controller',
        'garbage-collector-controller',
      ]);
    });

    test('of a due slot with a time to live of 0 keeps its Job until a tick has recorded the slot', async () => {
      const server = await sharedServer();
      const outage = 'outage';
      await createNamespace(server, outage);
      const jobTemplate = { spec: { ...TEMPLATE.spec, ttlSecondsAfterFinished: 0 } };
      const metadata = { annotations: ROLLUP.metadata.annotations };
      const spec = { schedule: '@yearly', suspend: true, jobTemplate };
      await create(server, CRON_JOB, cronJob(`${outage}/report`, { metadata, spec }));
      const report = { type: CRON_JOB, namespace: outage, name: 'report' };
      const year = new Date().getUTCFullYear();
      await patchStatus(server, report, { lastScheduleTime: `${year - 2}-01-01T00:00:00Z` });
      const minutehand = async (line: string) => {
        const result = await runMinutehand([
          ...line.split(' '),
          '-n',
          outage,
          '--kubeconfig',
          server.kubeconfig,
        ]);
        expect(result.code, result.stderr).toBe(0);
      };
      const jobNames = async () => (await listAll(server, JOB, outage)).map((job) => job.metadata.name);

      await minutehand(`backfill cj/report --from ${year - 2}-01-01`);
      const jobs = await listAll(server, JOB, outage);
      expect(jobs).toHaveLength(3);
      for (const job of jobs) await succeed(server, job);
      expect(jobs.map(({ spec }) => spec.ttlSecondsAfterFinished)).toEqual([undefined, undefined, undefined]);
      expect(await jobNames()).toHaveLength(3);

      await minutehand('reconcile');
      await until('all Jobs are deleted', async () => (await jobNames()).length === 0 || undefined);
      await minutehand('reconcile');
      expect(await jobNames()).toEqual([]);
    });

    test('with --wait gives each slot to one pod template, in order, while ticks run and the controller prunes', async () => {
      const server = await sharedServer();
      await createNamespace(server, namespace);
      await create(server, CRON_JOB, ROLLUP);
      const minutehand = (line: string) =>
        runMinutehand([...line.split(' '), '-n', namespace, '--kubeconfig', server.kubeconfig]);
      const backfill = minutehand('backfill cj/rollup --from 2021-01-01 --to 2024-01-01 --wait 2m');

      for (const slot of SLOTS) {
        const job = await until(`the Job of ${slot} exists`, async () =>
          (await listAll(server, JOB, namespace)).find(({ status }) => !status?.conditions),
        );
        expect(valueAt(job.spec, ['template', 'metadata', 'annotations', 'minutehand.dev/slot'])).toBe(slot);
        const tick = await minutehand('reconcile');
        expect(tick.code, tick.stderr).toBe(0);
        await succeed(server, job);
      }

      expect(await backfill).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('4 succeeded, 0 runs left'),
      });
      await until(
        'one Job is left',
        async () => (await listAll(server, JOB, namespace)).length === 1 || undefined,
      );
    });
  },
  { also: ['kube-controller-manager'] },
);
