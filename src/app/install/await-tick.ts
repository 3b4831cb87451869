/**
 * Waits for a successful tick after `minutehand install` has deployed, and finds the cause if there is none. The first
 * poll records a baseline: the tick Jobs that already exist. Later polls judge only the Jobs that are new since then.
 */

import { listWarnings } from '#app/health/status/read-health.ts';
import { type CauseReporter, causeReporter } from '#app/session/cause-reporter.ts';
import { objectsIn } from '#app/session/load/list.ts';
import type { OpenedStore, Ports } from '#app/session/ports.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { itemsAt, textAt } from '#core/object/value-at.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { statusMessage } from '#health/status/causes.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { eventText, jobCause, podCauseText } from '#kubernetes/pods/pod-cause.ts';
import { RELEASE } from './helm.ts';
import { readRejection } from './rejected-tick.ts';

const POLL_MS = 2000;

export interface AwaitedTick {
  /** `pending`: the tick has not ended, or none has started. */
  readonly result: 'succeeded' | 'failed' | 'pending';
  /** The name of the tick's Job. Null if none has started. */
  readonly job: string | null;
  /** Why the tick has failed or is stuck, if that is known. */
  readonly cause: string | null;
}

/** Lists the Jobs of the ticks, oldest first. Undefined if they cannot be read, as while the API server restarts. */
async function listTicks(store: OpenedStore): Promise<readonly KubeObject[] | undefined> {
  const listing = await store.listLabelled({ type: JOB, namespace: RELEASE, labels: {} });
  const isFullyRead = listing.state === 'read' && !listing.incomplete?.size;
  if (!isFullyRead) return undefined;
  return objectsIn(listing).filter((job) => controllerOf(job)?.name === RELEASE);
}

async function readCause(store: OpenedStore, job: KubeObject): Promise<string | undefined> {
  const { name } = job.metadata;
  const pods = await store.listLabelled({
    type: POD,
    namespace: RELEASE,
    labels: { [JOB_NAME_LABEL]: name },
  });
  const events = await listWarnings({ store }, RELEASE);
  const cause = jobCause(name, objectsIn(pods), objectsIn(events));
  if (cause) return podCauseText(cause);
  return jobPhase(job) === 'failed' ? statusMessage(job) : undefined;
}

/**
 * The Job's `podFailurePolicy`, in charts/minutehand/files/cron-job.yaml, matches exit code 64 (`EXIT.usage`).
 * That means invalid flags or configuration, so every later tick would fail too.
 */
function isPermanentFailure({ status }: KubeObject): boolean {
  return itemsAt(status, 'conditions').some((one) => textAt(one, 'reason') === 'PodFailurePolicy');
}

/** One tick as a poll has seen it. */
interface Tick extends AwaitedTick {
  readonly isPermanentFailure: boolean;
  /** The cause is a rejection from before the wait. It gets no warning, because the change may have fixed it. */
  readonly isOldRejection?: boolean;
}

async function readTick(store: OpenedStore, job: KubeObject): Promise<Tick> {
  const phase = jobPhase(job);
  const result = phase === 'succeeded' || phase === 'failed' ? phase : 'pending';
  const cause = result === 'succeeded' ? undefined : await readCause(store, job);
  return {
    result,
    job: job.metadata.name,
    cause: cause ?? null,
    isPermanentFailure: isPermanentFailure(job),
  };
}

/** The state when the wait began. */
interface Baseline {
  readonly jobNames: ReadonlySet<string>;
  /** The event of the latest rejection, if the cluster was already rejecting the tick's Job. */
  readonly rejection: KubeObject | undefined;
}

async function readBaseline(store: OpenedStore): Promise<Baseline | undefined> {
  const jobs = await listTicks(store);
  if (jobs === undefined) return undefined;
  const jobNames = new Set(jobs.map(({ metadata }) => metadata.name));
  return { jobNames, rejection: await readRejection(store, jobs) };
}

/** Stands for a tick whose Job the cluster has rejected, as a quota or a policy can. */
function rejectedTick(rejection: KubeObject, baseline: Baseline): Tick {
  const cause = `the cluster has rejected the tick's Job: ${eventText(rejection)}`;
  // A repeated rejection updates the same event, which changes its resourceVersion.
  const isOldRejection =
    baseline.rejection !== undefined &&
    baseline.rejection.metadata.resourceVersion === rejection.metadata.resourceVersion;
  return { result: 'pending', job: null, cause, isPermanentFailure: false, isOldRejection };
}

/**
 * Reads the ticks that have started since the baseline, oldest first. If none has started because the cluster rejects
 * the Job, it returns one pending tick with that cause.
 */
async function readTicksSince(store: OpenedStore, baseline: Baseline): Promise<readonly Tick[]> {
  const jobs = await listTicks(store);
  if (jobs === undefined) return [];
  const fresh = jobs.filter(({ metadata }) => !baseline.jobNames.has(metadata.name));
  if (fresh.length > 0) return Promise.all(fresh.map((job) => readTick(store, job)));
  const rejection = await readRejection(store, jobs);
  return rejection === undefined ? [] : [rejectedTick(rejection, baseline)];
}

function reportCause(report: CauseReporter, { job, cause, isOldRejection }: Tick): void {
  if (cause === null || isOldRejection) return;
  const subject = job === null ? '' : `Job ${RELEASE}/${job}: `;
  report(cause, `${subject}${cause}; waiting for the next tick`);
}

/** Prefers a success, then the newest tick with a cause, and then the newest. One that has just started has no cause yet. */
function mostRelevant(ticks: readonly Tick[]): Tick | undefined {
  const success = ticks.find(({ result }) => result === 'succeeded');
  return success ?? ticks.findLast(({ cause }) => cause !== null) ?? ticks.at(-1);
}

/**
 * Waits for the success of a tick that starts from now on, because an earlier one ran the old program. It keeps waiting
 * after a failed tick, because the first pull of an image can exceed the pod's deadline.
 */
export async function awaitTick(store: OpenedStore, ports: Ports, seconds: number): Promise<AwaitedTick> {
  const end = performance.now() + seconds * 1000;
  const report = causeReporter(ports);
  let baseline: Baseline | undefined;
  // The tick to report if the wait ends now. A poll that finds none keeps the one of the poll before.
  let tick: Tick | undefined;
  while (performance.now() < end && !ports.isStopped()) {
    if (baseline === undefined) {
      baseline = await readBaseline(store);
      if (baseline?.rejection) tick = rejectedTick(baseline.rejection, baseline);
    } else {
      tick = mostRelevant(await readTicksSince(store, baseline)) ?? tick;
    }
    if (tick?.result === 'succeeded' || tick?.isPermanentFailure) break;
    if (tick) reportCause(report, tick);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  return { result: tick?.result ?? 'pending', job: tick?.job ?? null, cause: tick?.cause ?? null };
}
