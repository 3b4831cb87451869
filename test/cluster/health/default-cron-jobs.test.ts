import { beforeAll, expect, test, vi } from 'vitest';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { createNamespace } from '#test/cluster/world/api.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { type CronJobOptions, container, quota, untilEnded, untilEvent } from './cron-job.ts';
import { badNights, everyTry, firstTry, type Night } from './default-cron-job.ts';
import {
  confirmDeletion,
  exited,
  nextPod,
  OOM_KILLED,
  report,
  reportUnschedulable,
  waiting,
} from './kubelet.ts';
import { namespaceReader } from './readers.ts';
import { Site } from './site.ts';
import { HOUR, MINUTE } from './situation.ts';
import { CORE_EVENT } from './types.ts';

/*
 * Nothing is installed: the cluster has no CRD, and the user can read the workloads of one namespace. The CronJob and
 * Job controllers are real. The test writes what a kubelet would.
 */

vi.setConfig({ maxConcurrency: 12, testTimeout: 300_000 });

const CONTROLLERS = ['cronjob', 'job', 'resourcequota', 'garbage-collector'];
const WORKLOADS = ['cronjobs', 'jobs', 'pods', 'pods/log', 'events'];

interface Failure {
  readonly title: string;
  readonly night: Night;
  readonly options?: CronJobOptions;
  readonly prepare?: (site: Site) => Promise<unknown>;
  readonly nights: number;
  /** A Job whose pod cannot start never fails. */
  readonly health: 'failing' | 'stuck';
  readonly cause: RegExp;
}

const EVICTED = { reason: 'Evicted', message: 'Pod ephemeral local storage usage exceeds the total limit' };
const NOT_FOUND = 'exec: "pg_dupm": executable file not found in $PATH';

const FAILURES: readonly Failure[] = [
  {
    title: 'a crash with a message',
    night: everyTry((site, pod) => report(site, pod, { work: exited(1) })),
    nights: 6,
    health: 'failing',
    cause: /work exited with 1.*password authentication failed for user "export"/s,
  },
  {
    title: 'a crash under restartPolicy OnFailure',
    options: { pod: { restartPolicy: 'OnFailure' } },
    night: async (site, job, offset) => {
      const pod = await nextPod(site, job, offset);
      await report(site, pod, { work: { restarts: { count: 6, last: exited(1).exit } } });
      await confirmDeletion(site, pod);
      await untilEnded(site, job);
    },
    nights: 3,
    health: 'failing',
    cause: /BackoffLimitExceeded.*restartPolicy: Never/,
  },
  {
    title: 'too little memory',
    night: everyTry((site, pod) => report(site, pod, { work: OOM_KILLED })),
    nights: 2,
    health: 'failing',
    cause: /work exited with 137 \(OOMKilled\)/,
  },
  {
    title: 'a deadline',
    options: { job: { activeDeadlineSeconds: 1 } },
    night: (site, job) => untilEnded(site, job),
    nights: 4,
    health: 'failing',
    cause: /DeadlineExceeded.*activeDeadlineSeconds is 1\b/,
  },
  {
    title: 'an eviction',
    night: everyTry((site, pod) => report(site, pod, { work: exited(137) }, EVICTED)),
    nights: 2,
    health: 'failing',
    cause: /Evicted: Pod ephemeral local storage usage exceeds/,
  },
  {
    title: 'a mistyped command',
    night: everyTry((site, pod) => report(site, pod, { work: exited(128, NOT_FOUND, 'StartError') })),
    nights: 2,
    health: 'failing',
    cause: /"pg_dupm": executable file not found/,
  },
  {
    title: 'a missing image',
    night: firstTry((site, pod) =>
      report(site, pod, {
        work: waiting('ImagePullBackOff', `Back-off pulling image "${container('work').image}"`),
      }),
    ),
    nights: 3,
    health: 'stuck',
    cause: /ImagePullBackOff.*registry.example\/work:1/,
  },
  {
    title: 'a missing Secret',
    options: { pod: { containers: [{ ...container('work'), envFrom: [{ secretRef: { name: 'db' } }] }] } },
    night: firstTry((site, pod) =>
      report(site, pod, { work: waiting('CreateContainerConfigError', 'secret "db" not found') }),
    ),
    nights: 4,
    health: 'stuck',
    cause: /secret "db" not found/,
  },
  {
    title: 'no node with enough CPU',
    night: firstTry((site, pod) =>
      reportUnschedulable(site, pod, '0/3 nodes are available: 3 Insufficient cpu.'),
    ),
    nights: 2,
    health: 'stuck',
    cause: /cannot be scheduled.*Insufficient cpu/,
  },
  {
    title: 'a quota that demands limits',
    prepare: (site) => quota(site, { 'limits.memory': '1Gi' }),
    night: (site, job) => untilEvent(site, `pods "${job.metadata.name}-`),
    nights: 3,
    health: 'stuck',
    cause: /must specify limits.memory/,
  },
];

let sites = 0;

/** The slot lies some hours back, and the CronJob controller starts it at once as a missed one. */
async function newSite(): Promise<Site> {
  const server = await sharedServer();
  const namespace = `site-${++sites}`;
  await createNamespace(server, namespace);
  const minute = Math.floor(Date.now() / 1000 / MINUTE) * MINUTE;
  return new Site(server, namespace, minute - 5 * HOUR);
}

async function expireEventsOfFinishedRuns(site: Site, { health }: Failure): Promise<void> {
  if (health !== 'failing') return;
  for (const { metadata } of await site.list(CORE_EVENT)) await site.remove(CORE_EVENT, metadata.name);
}

describeOnServer(
  'a CronJob with default settings',
  () => {
    beforeAll(async () => {
      const controllers = CONTROLLERS.map((name) => `${name}-controller`);
      const server = await sharedServer();
      await server.controllerManager(controllers, ['--kube-api-qps=500', '--kube-api-burst=1000']);
    });

    test.concurrent.for(FAILURES)(
      'is $health after $nights nights of $title, with the cause',
      async (failure) => {
        const { nights, health } = failure;
        const site = await newSite();
        await failure.prepare?.(site);
        await badNights(site, nights, failure.night, failure.options);
        const flags = ['--kubeconfig', await namespaceReader(site, WORKLOADS)];
        const explained = await runMinutehand(['explain', 'cronjob/main', ...flags]);
        expect(explained.stdout).not.toContain('no event explains');

        await expireEventsOfFinishedRuns(site, failure);
        const { stdout, stderr } = await runMinutehand(['status', '-o', 'json', ...flags]);
        const [row] = JSON.parse(stdout).schedules;
        expect(row, stderr).toMatchObject({
          health,
          consecutiveFailures: health === 'failing' ? nights : 0,
          slotsWithoutSuccess: nights,
          message: expect.stringContaining(`no run has succeeded in the last ${nights} slots`),
          cause: expect.stringMatching(failure.cause),
        });
        expect(row.isFailureCountLowerBound).toBeUndefined();
      },
    );
  },
  { also: ['kube-controller-manager'] },
);
