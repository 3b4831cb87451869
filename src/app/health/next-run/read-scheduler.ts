/** Reads what is known about the installed ticks. */

import type { LeaseName } from '#app/session/config/parsers.ts';
import { listTickCronJobs } from '#app/session/load/cluster-installation.ts';
import {
  CONFIG_MAP,
  type Installation,
  installerOf,
  isSuspended,
  mountedConfigMaps,
  permissionsOf,
  type SeveralInstallations,
} from '#app/session/load/installation.ts';
import { objectsIn } from '#app/session/load/list.ts';
import { releasesFor } from '#app/session/load/releases.ts';
import { isSelected } from '#app/session/load/select.ts';
import { installationOf, type Session } from '#app/session/load/session.ts';
import { LAST_COMPLETED_ANNOTATION } from '#core/object/annotations.ts';
import { keyIn } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { LEASE } from '#core/object/resource.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { memberAt, valueAt } from '#core/object/value-at.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import type { Scheduler } from '#health/next-run/scheduler.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { TICK_LABELS } from '#kubernetes/api/tick-cron-job.ts';

/** In seconds, as in the alert MinutehandTickNotSucceeding. */
const MAX_TICK_AGE = 300;
/** The exit code of a tick that started the runs that it could, and failed in part. */
const PARTIAL_EXIT_CODE = 3;

function pauseOf(cronJob: KubeObject | undefined): Scheduler['outage'] {
  if (!isSuspended(cronJob)) return undefined;
  return memberAt(cronJob?.spec, 'suspend') === true ? 'suspended' : 'preview';
}

const NOT_COVERED: Scheduler = { isSelected: () => false };

/** Nothing is known about a schedule if another installation may be responsible. */
function schedulerOfSeveral(several: SeveralInstallations, schedulers: readonly Scheduler[]): Scheduler {
  if (several.doubt) return {};
  return {
    bySchedule: (schedule) => {
      const [first, ...others] = releasesFor(several, schedule);
      if (first === undefined) return NOT_COVERED;
      return others.length > 0 ? {} : (schedulers[several.releases.indexOf(first)] ?? {});
    },
  };
}

/** Nothing is known if another installation may be responsible. */
export function schedulerOf(installation: Installation): Scheduler {
  if (installation.state === 'several') {
    const schedulers = installation.releases.map((one) => schedulerOf(one.installation));
    return schedulerOfSeveral(installation, schedulers);
  }
  if (installation.state !== 'found' || installation.doubt) return {};
  const { name, config, permissions, cronJob } = installation;
  return {
    namespace: name.split('/')[0],
    modes: config.modes,
    permissions,
    installer: installation.installer,
    isSelected: (schedule) => isSelected(schedule, config),
    outage: pauseOf(cronJob),
  };
}

async function readOutage({ store, now }: Session, cronJob: KubeObject): Promise<Scheduler['outage']> {
  const isRecent = (time: Instant | undefined): boolean => now - (time ?? -Infinity) <= MAX_TICK_AGE;
  const lastSuccess = timeOf(readTime(cronJob.status, 'lastSuccessfulTime'));
  if (isSuspended(cronJob) || isRecent(lastSuccess)) return pauseOf(cronJob);
  const { name, namespace = '' } = cronJob.metadata;
  const pods = objectsIn(await store.listLabelled({ type: POD, namespace, labels: TICK_LABELS }));
  const hasPartialTick = pods.some(({ metadata, status = null }) => {
    const ended = valueAt(status, ['containerStatuses', 0, 'state', 'terminated']);
    return (
      metadata.labels?.[JOB_NAME_LABEL]?.replace(/-\d+$/, '') === name &&
      memberAt(ended, 'exitCode') === PARTIAL_EXIT_CODE &&
      isRecent(timeOf(readTime(ended, 'finishedAt')))
    );
  });
  return hasPartialTick ? undefined : { lastSuccess };
}

/** The Lease has the time of the last tick. */
async function readLeaseOutage(
  { store, now }: Session,
  { namespace, name }: LeaseName,
): Promise<Scheduler['outage']> {
  const read = await store.get(LEASE, keyIn(LEASE, namespace, name));
  if (read.state !== 'found') return read.state === 'missing' ? { lastSuccess: undefined } : undefined;
  const lastSuccess = parseInstant(read.object.metadata.annotations?.[LAST_COMPLETED_ANNOTATION] ?? '');
  return now - (lastSuccess ?? -Infinity) <= MAX_TICK_AGE ? undefined : { lastSuccess };
}

/** Reads whether the ticks of one installation on a cluster are running. */
async function readInstalled(session: Session, installation: Installation): Promise<Scheduler> {
  const { store, hasConfig, config } = session;
  const installed = { ...schedulerOf(installation), hasConfig };
  if (installation.state === 'unusable' && installation.isInvalid && !hasConfig)
    return { configError: installation.problem };
  // A tenant cannot read the CronJob, whose arguments may hold URLs.
  if (installation.state === 'found' && installation.tenant && !hasConfig) {
    const { suspended, tenant } = installation;
    return {
      ...installed,
      outage: suspended ? 'suspended' : await readLeaseOutage(session, tenant.tickLease),
    };
  }
  const listing = await listTickCronJobs(store);
  // Ignore the CronJobs of other releases, which do not run this release's schedules.
  const own = !hasConfig && installation.state === 'found' && installation.cronJob && installation.name;
  const cronJobs = objectsIn(listing).filter((one) => !own || mountedConfigMaps(one).includes(own));
  const outages = await Promise.all(cronJobs.map((cronJob) => readOutage(session, cronJob)));
  const isComplete = listing.state === 'read' && !listing.scope && !listing.incomplete;
  const outage = outages.includes(undefined) ? undefined : (outages[0] ?? 'missing');
  return {
    ...installed,
    ...(isComplete && { outage }),
    ...(hasConfig && { isSelected: (schedule) => isSelected(schedule, config) }),
  };
}

export async function readScheduler(session: Session): Promise<Scheduler> {
  const { ref, hasConfig } = session;
  const installation = await installationOf(session);
  if (ref.kind !== 'cluster') return { ...schedulerOf(installation), hasConfig };
  if (installation.state !== 'several') return readInstalled(session, installation);
  // A configuration from the caller does not identify a release.
  if (hasConfig || installation.doubt)
    return readInstalled(session, { state: 'unknown', problem: installation.problem });
  const schedulers = await Promise.all(
    installation.releases.map((one) => readInstalled(session, one.installation)),
  );
  return schedulerOfSeveral(installation, schedulers);
}

/** A tick knows that it runs, and what it selects. The chart's ConfigMap, named like the Lease, has its permissions. */
export async function readOwnScheduler({ store, config, origin }: Session): Promise<Scheduler> {
  const { lease, modes } = config;
  if (origin !== 'cluster' || lease === undefined) return {};
  const read = await store.get(CONFIG_MAP, keyIn(CONFIG_MAP, lease.namespace, lease.name));
  if (read.state !== 'found') return {};
  const permissions = permissionsOf(read.object['data'] as Json);
  return { namespace: lease.namespace, modes, permissions, installer: installerOf(read.object) };
}
