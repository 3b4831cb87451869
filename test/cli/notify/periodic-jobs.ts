/** CronJobs whose runs follow a script. A job has a `name`, a `period`, an `offset` in minutes, and `fails(slot)`. */

import { keyOf } from '#core/object/key.ts';
import { controllerReference } from '#core/object/owner.ts';
import { DAY, HOUR, MINUTE, nativeCronJob, START, time } from '#test/app/reconcile/history/cluster.ts';

const END = START + 7 * DAY;
const RUN_SECONDS = 30;

export function cronJobOf({ name, period, offset, annotations = {} }) {
  const minutes = period < HOUR ? `${offset}-59/${period / MINUTE}` : offset % 60;
  const hours = period === DAY ? Math.floor(offset / 60) : `*/${Math.ceil(period / HOUR)}`;
  const { metadata, ...cronJob } = nativeCronJob(name, '0 0 * * *', {
    schedule: `${minutes} ${hours} * * *`,
  });
  // Without the annotation `period`, the simulated cluster leaves the runs to `controllerOf`.
  return { ...cronJob, metadata: { ...metadata, annotations } };
}

export function slotsOf({ period, offset }): number[] {
  return Array.from(
    { length: (END - START) / period },
    (_, index) => START + index * period + offset * MINUTE,
  ).filter((slot) => slot > START);
}

function jobOf(cronJob, slot: number, hasFailed: boolean) {
  const [start, end] = [time(slot), time(slot + RUN_SECONDS)];
  const metadata = {
    name: `${cronJob.metadata.name}-${slot / 60}`,
    namespace: 'shop',
    creationTimestamp: start,
    annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': start },
    ownerReferences: [controllerReference(cronJob)],
  };
  const condition = { type: hasFailed ? 'Failed' : 'Complete', status: 'True', lastTransitionTime: end };
  // Every job has its own cause, so that none is spared by another's entry.
  const conditions = [
    {
      ...condition,
      reason: 'BackoffLimitExceeded',
      message: `container main exited with 1: no ${cronJob.metadata.name}s`,
    },
  ];
  const status = { startTime: start, conditions, ...(!hasFailed && { completionTime: end }) };
  return { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: cronJob.spec.jobTemplate.spec, status };
}

/** Returns a function that shows the job's runs up to a time, with one successful and one failed Job left. */
export function controllerOf(job, { store, patchStatus }) {
  const cronJob = cronJobOf(job);
  const slots = slotsOf(job);
  const kept = new Map();
  return (now: number) => {
    const finished = slots.splice(0, slots.findLastIndex((slot) => slot + RUN_SECONDS <= now) + 1);
    for (const [hasFailed, own] of Map.groupBy(finished, job.fails)) {
      if (kept.has(hasFailed)) store.remove(keyOf(kept.get(hasFailed)));
      kept.set(hasFailed, jobOf(cronJob, own.at(-1), hasFailed));
      store.put(kept.get(hasFailed));
      if (!hasFailed) patchStatus(cronJob, { lastSuccessfulTime: time(own.at(-1) + RUN_SECONDS) });
    }
    if (finished.length > 0) patchStatus(cronJob, { lastScheduleTime: time(finished.at(-1)) });
  };
}
