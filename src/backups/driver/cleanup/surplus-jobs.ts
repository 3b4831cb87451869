/**
 * Which finished Jobs are no longer needed for their logs. Each pod has up to 100 KB of scripts in annotations, and the
 * kubelet cannot list more than 16 MiB for a whole node, so an age limit alone is not enough.
 */

import { planOfRunName } from '#backups/api/plan-backups.ts';
import { jobEnd } from '#backups/driver/job/job-state.ts';
import { hasWorkClaim } from '#backups/driver/job/work-volume.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { memberAt } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import { DAY, HOUR } from '#core/time/units.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { MODE_LABEL } from '#kubernetes/pods/strategy-pod.ts';

const KEEP_SECONDS = { succeeded: HOUR, failed: 3 * DAY };
/** A Plan's runs end with their slot in minutes, or with the time of a manual request. */
const RUN_SUFFIX = /-(\d{8}|\d+-manual|\d+-undo)$/;

export function modeOf({ metadata }: KubeObject): string | undefined {
  return metadata.labels?.[MODE_LABEL];
}

export function timeToLive({ spec }: KubeObject): number | null {
  const seconds = memberAt(spec, 'ttlSecondsAfterFinished');
  return typeof seconds === 'number' ? seconds : null;
}

function hasFailed(job: KubeObject): boolean {
  return jobPhase(job) === 'failed';
}

function endOf(job: KubeObject): Instant | undefined {
  return jobEnd(job, hasFailed(job) ? 'Failed' : 'Complete');
}

export function newestFirst(jobs: readonly KubeObject[]): readonly KubeObject[] {
  const dated = jobs.map((job) => ({ job, end: endOf(job) ?? 0 }));
  dated.sort((a, b) => b.end - a.end || compareText(b.job.metadata.name, a.job.metadata.name));
  return dated.map(({ job }) => job);
}

/** The Job's Plan, or else its owner. Only names are used, because a tick may not have read the owner. */
function seriesOf(job: KubeObject): string {
  /* v8 ignore next -- an own Job has a controller */
  const { kind, name = '' } = controllerOf(job) ?? {};
  return modeOf(job) !== 'restore' && RUN_SUFFIX.test(name) ? planOfRunName(name) : `${kind}/${name}`;
}

/** A Plan keeps its newest backup, restore test and storage check, and its newest failure. */
function supersededJobs(series: readonly KubeObject[]): readonly KubeObject[] {
  const jobs = newestFirst(series);
  const newestFailure = jobs.find(hasFailed);
  const older = [...Map.groupBy(jobs, modeOf).values()].flatMap((ofMode) => ofMode.slice(1));
  return older.filter((job) => job !== newestFailure);
}

/**
 * Selects the Jobs that are superseded, are too old, or still have a work claim.
 * @param finished the finished Jobs of one namespace
 */
export function surplusJobs(finished: readonly KubeObject[], now: Instant): readonly KubeObject[] {
  const superseded = new Set([...Map.groupBy(finished, seriesOf).values()].flatMap(supersededJobs));
  return finished.filter((job) => {
    // An interrupted tick or an earlier release has left this claim.
    if (hasWorkClaim(job)) return true;
    // Tests and checks always have a time to live. On another Job, it is the strategy's own rule for keeping it.
    if (timeToLive(job) !== null) return superseded.has(job) && modeOf(job) !== 'backup';
    const age = now - (endOf(job) ?? now);
    return superseded.has(job) || age >= KEEP_SECONDS[hasFailed(job) ? 'failed' : 'succeeded'];
  });
}
