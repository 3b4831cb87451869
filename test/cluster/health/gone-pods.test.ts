import { beforeAll, expect, test, vi } from 'vitest';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { createNamespace, mustRequest } from '#test/cluster/world/api.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import {
  type CronJobOptions,
  end,
  keepRunning,
  type Run,
  started,
  untilEnded,
  untilEvent,
  untilJobsLeft,
} from './cron-job.ts';
import { confirmDeletion, DONE, exited, RUNNING, report } from './kubelet.ts';
import { Site } from './site.ts';
import { DAY, HOUR, MINUTE } from './situation.ts';

/* The real controllers delete the Jobs and pods. The test writes what a kubelet would. */

vi.setConfig({ testTimeout: 120_000 });

const CONTROLLERS = ['cronjob', 'job', 'ttl-after-finished', 'garbage-collector'];
const NO_TIME_TO_LIVE = { job: { ttlSecondsAfterFinished: 0 } };

interface Loss {
  readonly title: string;
  readonly namespace: string;
  readonly options: CronJobOptions;
  readonly fail: (site: Site, run: Run) => Promise<unknown>;
  readonly alert: string;
}

async function evict(site: Site, run: Run): Promise<void> {
  const { name } = run.pod.metadata;
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
  await keepRunning(site, run, { work: RUNNING });
  await mustRequest(
    site.server,
    'POST',
    `/api/v1/namespaces/${site.namespace}/pods/${name}/eviction`,
    eviction,
  );
  await confirmDeletion(site, run.pod);
  await untilEnded(site, run.job);
}

async function crashTwice(site: Site, { job, pod }: Run): Promise<void> {
  await report(site, pod, { work: { restarts: { count: 2, last: exited(1).exit } } });
  await confirmDeletion(site, pod);
  await untilEnded(site, job);
}

async function crashAndVanish(site: Site, run: Run): Promise<void> {
  await end(site, run, { work: exited(1) });
  await untilJobsLeft(site, 0);
}

const LOSSES: readonly Loss[] = [
  { title: 'an evicted pod', namespace: 'drained', options: {}, fail: evict, alert: 'removed from its node' },
  {
    title: 'a time to live of 0',
    namespace: 'expired',
    options: NO_TIME_TO_LIVE,
    fail: crashAndVanish,
    alert: 'ttlSecondsAfterFinished: 0 deletes',
  },
  {
    title: 'a history limit of 0',
    namespace: 'unkept',
    options: { spec: { successfulJobsHistoryLimit: 0, failedJobsHistoryLimit: 0 } },
    fail: crashAndVanish,
    alert: 'failedJobsHistoryLimit: 0 deletes',
  },
  {
    title: 'restartPolicy OnFailure',
    namespace: 'restarted',
    options: { pod: { restartPolicy: 'OnFailure' }, job: { backoffLimit: 2 } },
    fail: crashTwice,
    alert: 'restartPolicy: OnFailure deletes',
  },
];

/** A namespace with its own ticks and chat. The CronJob controller starts its slot at once, as a missed one. */
async function watchedSite(namespace: string) {
  const server = await sharedServer();
  await createNamespace(server, namespace);
  const minute = Math.floor(Date.now() / 1000 / MINUTE) * MINUTE;
  const chat = await startReceiver();
  const sinks = [{ name: 'chat', type: 'slack', urlEnv: 'CHAT' }];
  const config = { namespaces: [namespace], lease: `${namespace}/tick`, notifications: { sinks } };
  const io = { env: { CHAT: chat.url }, readText: async () => JSON.stringify(config) };
  async function command(...argv: string[]): Promise<string> {
    const result = await runMinutehand(
      [...argv, '--kubeconfig', server.kubeconfig, '--config', 'c.yaml'],
      io,
    );
    expect(result.code, result.stdout + result.stderr).toBe(0);
    return result.stdout;
  }
  const messages = (): string[] => chat.received.map(({ body }) => JSON.parse(String(body)).text);
  return { site: new Site(server, namespace, minute - 5 * HOUR), command, messages };
}

describeOnServer(
  'a CronJob whose pod is gone before the next tick',
  () => {
    beforeAll(async () => {
      const server = await sharedServer();
      await server.controllerManager(CONTROLLERS.map((name) => `${name}-controller`));
    });

    test.for(LOSSES)(
      'after $title gets an alert that says $alert',
      async ({ namespace, options, fail, alert }) => {
        const { site, command, messages } = await watchedSite(namespace);
        const run = await started(site, options);
        await command('reconcile');
        expect(messages()).toEqual([]);
        await fail(site, run);
        await command('reconcile');
        expect(messages()).toEqual([expect.stringContaining(alert)]);
        expect(messages()[0]).toContain('its pod is gone');
      },
    );

    test('after a success that the CronJob controller has missed gets no alert', async () => {
      const { site, command, messages } = await watchedSite('missed');
      const run = await started(site, NO_TIME_TO_LIVE);
      await command('reconcile');
      await end(site, run, { work: DONE });
      await untilJobsLeft(site, 0);
      await untilEvent(site, 'Job completed');
      // A busy controller loses this race against the time to live.
      const status = { lastSuccessfulTime: site.time(2 * MINUTE - DAY) };
      await site.patch(CRON_JOB, site.name, { status }, 'test', 'status');
      await command('reconcile');
      expect(messages()).toEqual([]);
      expect(JSON.parse(await command('status', '-o', 'json')).schedules).toMatchObject([
        { health: 'healthy' },
      ]);
    });
  },
  { also: ['kube-controller-manager'] },
);
