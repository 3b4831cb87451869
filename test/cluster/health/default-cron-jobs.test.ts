import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test, vi } from 'vitest';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { createNamespace } from '#test/cluster/world/api.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { describeInBrowser, open } from '#test/system/browser/chromium.ts';
import {
  type CronJobOptions,
  container,
  cronJob,
  end,
  quota,
  runOf,
  slotJob,
  untilEnded,
  untilEvent,
} from './cron-job.ts';
import { badNights, everyTry, firstTry, type Night } from './default-cron-job.ts';
import {
  confirmDeletion,
  crashed,
  DONE,
  exited,
  nextPod,
  OOM_KILLED,
  redateJob,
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
  /** The CronJob's namespace and name. */
  readonly id: string;
  readonly night: Night;
  readonly options?: CronJobOptions;
  readonly prepare?: (site: Site) => Promise<unknown>;
  readonly nights: number;
  /** A Job whose pod cannot start never fails. */
  readonly health: 'failing' | 'stuck';
  /** Matches the cause, followed by the end of the log. */
  readonly cause: RegExp;
}

const EVICTED = { reason: 'Evicted', message: 'Pod ephemeral local storage usage exceeds the total limit' };
const WRONG_PASSWORD = `Exporting orders to s3://exports/orders
psql: error: connection to server at "db" failed: FATAL:  password authentication failed for user "export"
`;
const NOT_FOUND = 'exec: "pg_dupm": executable file not found in $PATH';

const FAILURES: readonly Failure[] = [
  {
    title: 'a crash with a message',
    id: 'shop/export',
    night: everyTry((site, pod) => report(site, pod, { work: crashed(WRONG_PASSWORD) })),
    nights: 6,
    health: 'failing',
    cause: /work exited with 1.*password authentication failed for user "export"/s,
  },
  {
    title: 'a crash under restartPolicy OnFailure',
    id: 'crm/sync',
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
    id: 'reports/digest',
    night: everyTry((site, pod) => report(site, pod, { work: OOM_KILLED })),
    nights: 2,
    health: 'failing',
    cause: /work exited with 137 \(OOMKilled\)/,
  },
  {
    title: 'a deadline',
    id: 'media/thumbnails',
    options: { job: { activeDeadlineSeconds: 1 } },
    night: (site, job) => untilEnded(site, job),
    nights: 4,
    health: 'failing',
    cause: /DeadlineExceeded.*activeDeadlineSeconds is 1\b/,
  },
  {
    title: 'an eviction',
    id: 'logs/archive',
    night: everyTry((site, pod) => report(site, pod, { work: exited(137) }, EVICTED)),
    nights: 2,
    health: 'failing',
    cause: /Evicted: Pod ephemeral local storage usage exceeds/,
  },
  {
    title: 'a mistyped command',
    id: 'ledger/dump',
    night: everyTry((site, pod) => report(site, pod, { work: exited(128, NOT_FOUND, 'StartError') })),
    nights: 2,
    health: 'failing',
    cause: /"pg_dupm": executable file not found/,
  },
  {
    title: 'a missing image',
    id: 'billing/invoices',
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
    id: 'mail/reminders',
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
    id: 'ml/training',
    night: firstTry((site, pod) =>
      reportUnschedulable(site, pod, '0/3 nodes are available: 3 Insufficient cpu.'),
    ),
    nights: 2,
    health: 'stuck',
    cause: /cannot be scheduled.*Insufficient cpu/,
  },
  {
    title: 'a quota that demands limits',
    id: 'team/cleanup',
    prepare: (site) => quota(site, { 'limits.memory': '1Gi' }),
    night: (site, job) => untilEvent(site, `pods "${job.metadata.name}-`),
    nights: 3,
    health: 'stuck',
    cause: /must specify limits.memory/,
  },
];

/** The slot lies some hours back, and the CronJob controller starts it at once as a missed one. */
async function newSite(id: string): Promise<Site> {
  const server = await sharedServer();
  const [namespace, name] = id.split('/');
  await createNamespace(server, namespace);
  const minute = Math.floor(Date.now() / 1000 / MINUTE) * MINUTE;
  return new Site(server, namespace, minute - 5 * HOUR, name);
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
        const site = await newSite(failure.id);
        await failure.prepare?.(site);
        await badNights(site, nights, failure.night, failure.options);
        const flags = ['--kubeconfig', await namespaceReader(site, WORKLOADS)];
        const explained = await runMinutehand(['explain', `cronjob/${site.name}`, ...flags]);
        expect(explained.stdout).not.toContain('no event explains');

        await expireEventsOfFinishedRuns(site, failure);
        const { stdout, stderr } = await runMinutehand(['status', '-o', 'json', ...flags]);
        const [row] = JSON.parse(stdout).schedules;
        expect(row, stderr).toMatchObject({
          health,
          consecutiveFailures: health === 'failing' ? nights : 0,
          slotsWithoutSuccess: nights,
          message: expect.stringContaining(`no run has succeeded in the last ${nights} slots`),
        });
        expect([row.cause, row.logTail].join(' ')).toMatch(failure.cause);
        expect(row.isFailureCountLowerBound).toBeUndefined();
      },
    );

    test.concurrent('is healthy after a night that succeeds', async () => {
      const site = await newSite('search/reindex');
      await cronJob(site, { spec: { timeZone: undefined }, job: { backoffLimit: undefined } });
      const job = await slotJob(site);
      await end(site, await runOf(site, job), { work: DONE });
      await redateJob(site, job, 0, 2 * MINUTE);
      const flags = ['--kubeconfig', await namespaceReader(site, WORKLOADS)];
      const { stdout } = await runMinutehand(['status', '-o', 'json', ...flags]);
      expect(JSON.parse(stdout).schedules).toMatchObject([{ health: 'healthy', consecutiveFailures: 0 }]);
    });

    // This test shows four of the CronJobs above. It makes the picture in the status guide.
    describeInBrowser('on the status page', (browser) => {
      test('has a mark for each night, and the end of its log', async () => {
        const server = await sharedServer();
        for (const namespace of ['shop', 'reports', 'billing', 'search'])
          await mustKubectl(server, ['label', 'cronjobs', '--all', '-n', namespace, 'shown=true']);
        const argv = ['status', '-l', 'shown=true', '-o', 'html', '--kubeconfig', server.kubeconfig];
        const folder = await temporaryFolder({ 'status.html': (await runMinutehand(argv)).stdout });
        const viewport = { width: 1200, height: 400 };
        const { page } = await open(browser(), pathToFileURL(join(folder, 'status.html')).href, { viewport });
        const path = process.env['MINUTEHAND_SCREENSHOT'];
        if (path) await page.screenshot({ path, fullPage: true });
        const row = page.getByRole('listitem').filter({ hasText: 'shop/export' });
        expect(await row.getByRole('img', { name: /, failed/ }).count()).toBe(6);
        expect(await row.textContent()).toContain('password authentication failed');
      });
    });
  },
  { also: ['kube-controller-manager'] },
);
