import { expect, test } from 'vitest';
import { valueAt } from '#core/object/value-at.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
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

describeOnServer(
  'backfill --wait',
  () => {
    test('gives each slot to one pod template, in order, while ticks run and the controller prunes', async () => {
      const server = await sharedServer();
      await server.controllerManager(['cronjob-controller']);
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
        const now = formatInstant(instant(Date.now() / 1000));
        const status = {
          startTime: now,
          completionTime: now,
          succeeded: 1,
          conditions: endConditions(true).map((type) => ({ type, status: 'True' })),
        };
        await patchStatus(server, { type: JOB, namespace, name: job.metadata.name }, status);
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
