import { setTimeout as sleep } from 'node:timers/promises';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { MERGE, mustRequest, pathOf, remove } from '#test/cluster/world/api.ts';
import { DIVERGENT_NAMESPACE, LOST_BY_ESTIMATE, NAMESPACE, WITHIN_THE_GRACE } from './cron-jobs.ts';
import { endJobs } from './end-pods.ts';
import { type Job, listJobs, type Start, startOf } from './jobs.ts';
import { forecastStarts, plan, reconcile, startsOf, type Tick } from './minutehand.ts';
import { minuteAfter, now, type ServerPair, sleepUntil, stableVersions } from './minutes.ts';
import { CRON_JOB_CONTROLLER } from './worlds.ts';

/** Seconds needed before the next slot to plan, start the controller and let it finish one pass. */
const ROOM = 35;

/** The CronJobs that change during the outage. */
export const ENDED = 'forbid-running';
export const DELETED = 'forbid-suspended-job';
export const RESUMED = 'suspended';
export const RESCHEDULED = 'later';

export interface RestartResult {
  /** The first slot that was not due yet, in seconds since the epoch. */
  readonly next: number;
  readonly plan: ChangeSetDocument;
  readonly foretold: readonly Start[];
  readonly theirs: readonly Start[];
  readonly tick: Tick;
  readonly ours: readonly Start[];
  /** The Jobs of the CronJobs for which the two schedulers are known to differ. */
  readonly apart: { readonly theirs: readonly Job[]; readonly ours: readonly Job[] };
}

async function change(server: ApiServer, namespace: string, name: string, spec: object): Promise<void> {
  await mustRequest(server, 'PATCH', pathOf({ type: CRON_JOB, namespace, name }), { spec }, MERGE);
}

function isOf(cronJob: string): (job: Job) => boolean {
  return (job) => job.metadata.ownerReferences?.[0]?.name === cronJob;
}

/** During the outage, ends one Job, deletes another, resumes one CronJob and reschedules another. */
async function meanwhile(server: ApiServer): Promise<void> {
  await endJobs(server, NAMESPACE, isOf(ENDED));
  for (const { metadata } of (await listJobs(server, NAMESPACE)).filter(isOf(DELETED))) {
    await remove(server, { type: JOB, namespace: NAMESPACE, name: metadata.name });
  }
  await change(server, NAMESPACE, RESUMED, { suspend: false });
  await change(server, NAMESPACE, RESCHEDULED, { schedule: '* * * * *' });
  for (const name of [LOST_BY_ESTIMATE, WITHIN_THE_GRACE])
    await change(server, DIVERGENT_NAMESPACE, name, { suspend: false });
  await stableVersions(server);
}

/** Waits until the forecast number of Jobs exists, or for 25 seconds. */
async function awaitJobs(server: ApiServer, known: ReadonlySet<string>, count: number): Promise<void> {
  for (const end = now() + 25; now() < end; await sleep(200)) {
    if ((await newJobs(server, known)).length >= count) break;
  }
  await stableVersions(server);
}

async function newJobs(server: ApiServer, known: ReadonlySet<string>): Promise<readonly Job[]> {
  return (await listJobs(server, NAMESPACE)).filter(({ metadata }) => !known.has(metadata.uid));
}

/** Forecasts the due Jobs, restarts the controller, and then runs a tick on the other server. */
export async function restartController({ theirs, ours, config }: ServerPair): Promise<RestartResult> {
  await Promise.all([theirs, ours].map(meanwhile));
  const next = minuteAfter(ROOM);
  await sleepUntil(next - 60 + 2);
  const known = new Set((await listJobs(theirs, NAMESPACE)).map(({ metadata }) => metadata.uid));
  const foretold = await plan(theirs.kubeconfig);
  const starts = forecastStarts(foretold, NAMESPACE);
  const controller = await theirs.controllerManager(CRON_JOB_CONTROLLER);
  const [tick] = await Promise.all([
    reconcile(ours.kubeconfig, '--config', config),
    awaitJobs(theirs, known, starts.length),
  ]);
  await controller.stop('SIGKILL');
  return {
    next,
    plan: foretold,
    foretold: starts,
    theirs: (await newJobs(theirs, known)).map(startOf),
    tick,
    ours: startsOf(tick, NAMESPACE),
    apart: {
      theirs: await listJobs(theirs, DIVERGENT_NAMESPACE),
      ours: await listJobs(ours, DIVERGENT_NAMESPACE),
    },
  };
}
