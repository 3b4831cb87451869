/**
 * Reads the Job and the pods of one run for each poll of run-log.ts, and explains why they have no log. A CronJob's
 * run is itself the Job. A Plan's run is a BackupJob, which has a separate Job.
 */

import { readOrderPods } from '#app/health/status/order-job.ts';
import { listWarnings } from '#app/health/status/read-health.ts';
import { lookUp, objectsIn } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { workloadName } from '#core/kind/workload.ts';
import { incompleteReason, type Listing } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { JOB_NAME_LABEL, type RunPhase } from '#core/run/phase.ts';
import { statusMessage } from '#health/status/causes.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { jobCause } from '#kubernetes/pods/pod-cause.ts';
import { oldestFirst } from '#kubernetes/pods/pod-logs.ts';

/** An `inert` run is neither active nor a result, such as a superseded BackupJob. */
const FINAL_PHASES: readonly RunPhase[] = ['succeeded', 'failed', 'inert'];

export interface RunState {
  /** The Job itself, or the order that the Job executes. */
  readonly run: KubeObject;
  readonly jobName: string;
  /** Undefined if it does not exist, or cannot be read. */
  readonly job: KubeObject | undefined;
  /** Oldest first. */
  readonly pods: readonly KubeObject[];
  /** Why the list of pods could not be read in full. Undefined if it could. */
  readonly whyPodsUnread: string | undefined;
  /** The run no longer exists. */
  readonly isDeleted: boolean;
  /** No further container will start. */
  readonly isOver: boolean;
}

/** Why the listing may lack objects of the namespace. Undefined if it is complete, or the type does not exist. */
export function whyUnread(listing: Listing, namespace: string): string | undefined {
  if (listing.state === 'absent') return undefined;
  return listing.state === 'read' ? incompleteReason(listing, namespace) : listing.reason;
}

/** A pod's owner decides, because an earlier Job may have had the same name. Without both UIDs, its label decides. */
function isPodOfJob(pod: KubeObject, job: KubeObject | undefined, jobName: string): boolean {
  const ownerUid = controllerOf(pod)?.uid;
  if (job !== undefined && ownerUid !== undefined) return ownerUid === job.metadata.uid;
  return pod.metadata.labels?.[JOB_NAME_LABEL] === jobName;
}

/**
 * Reads the run again, and falls back to `lastRead` if that fails. It reads the pods last, so that they are complete if
 * the run is over.
 */
export async function readRunState(
  session: Session,
  kind: ScheduleKind,
  lastRead: KubeObject,
): Promise<RunState> {
  const { namespace = '', name } = lastRead.metadata;
  const runRead = await lookUp(session, { type: kind.run, namespace, name });
  const run = runRead.state === 'found' ? runRead.object : lastRead;
  const isDeleted = runRead.state === 'missing';
  const jobName = workloadName(kind, run);
  const jobRead = kind.run === JOB ? runRead : await lookUp(session, { type: JOB, namespace, name: jobName });
  const job = jobRead.state === 'found' ? jobRead.object : undefined;
  const { listing: podListing } = await readOrderPods(session, run);
  const pods = objectsIn(podListing).filter((pod) => isPodOfJob(pod, job, jobName));
  const hasEnded =
    FINAL_PHASES.includes(kind.phaseOf(run)) || (job !== undefined && FINAL_PHASES.includes(jobPhase(job)));
  return {
    run,
    jobName,
    job,
    pods: oldestFirst(pods),
    whyPodsUnread: whyUnread(podListing, namespace),
    isDeleted,
    isOver: isDeleted || hasEnded,
  };
}

/** Says how far the run has got: to a pod, to a Job, or to neither. */
function stageText({ run, job, jobName, pods, isOver, isDeleted }: RunState): string {
  const last = pods.at(-1)?.metadata.name;
  if (last !== undefined) return `its pod ${last} ${isOver ? 'never started' : 'has not started'}`;
  if (isDeleted) return 'it was deleted';
  if (job !== undefined) return isOver ? 'its pods were deleted, or none was created' : 'it has no pod yet';
  if (run.kind === JOB.kind) return 'it has no pod';
  return isOver ? `its Job ${jobName} was deleted, or never created` : 'it has no Job yet';
}

/** Explains a run of which no container has started. */
export async function whyNoLog(session: Session, state: RunState): Promise<string> {
  const { run, jobName, pods, whyPodsUnread } = state;
  if (whyPodsUnread !== undefined) return `its pods cannot be read: ${whyPodsUnread}`;
  const events = objectsIn(await listWarnings(session, run.metadata.namespace ?? ''));
  const cause = causeText(jobCause(jobName, pods, events)?.cause) ?? statusMessage(run);
  return cause ? `${stageText(state)}: ${cause}` : stageText(state);
}
