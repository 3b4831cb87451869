/** Follows a RestoreJob to its end. It deletes one that has not begun if its application starts again. */

import { jobNameOf } from '#app/health/status/order-job.ts';
import { listWarnings } from '#app/health/status/read-health.ts';
import { pollPause } from '#app/health/status/wait.ts';
import { objectsIn } from '#app/session/load/list.ts';
import { MinutehandError, notice } from '#app/session/result.ts';
import { orderPhase } from '#backups/api/order-phase.ts';
import { JOB_DRIVER_GROUP, RESTORE_JOB } from '#backups/api/resources.ts';
import { rejectsAntiAffinity } from '#backups/files/anti-affinity.ts';
import { restoreOutcomeOf } from '#backups/restore/restore-outcome.ts';
import { haveChangedNothing, isAwaitingPod, isChangingData } from '#backups/restore/restore-pods.ts';
import { asApplication } from '#backups/stop/workload.ts';
import { preconditionOf } from '#core/model/change.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { statusMessage } from '#health/status/causes.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { jobCause, podCauseText } from '#kubernetes/pods/pod-cause.ts';
import type { RestoreOutcome } from '#kubernetes/pods/pod-report.ts';
import { findScaledUp, type Hold, PAUSE_IT, scaledUpText } from './hold.ts';
import type { RestoreRequest } from './request.ts';
import { awaitRestore } from './submit.ts';

export interface Ending {
  /** As it was last read. */
  readonly job: KubeObject;
  /** Undefined if it is unfinished, or if it was deleted and may have changed the data. */
  readonly outcome: RestoreOutcome | undefined;
  /** Set if the RestoreJob was deleted, or if its status does not explain its end. */
  readonly error?: MinutehandError | undefined;
  readonly isDeleted?: boolean;
  /** The cluster does not admit its pod with this anti-affinity. */
  readonly isRejected?: boolean;
}

interface Watch {
  readonly hold: Hold;
  readonly request: RestoreRequest;
  job: KubeObject;
  /** The latest state of each pod that the restore has had. */
  readonly seen: Map<string, KubeObject>;
  /** The pods could not always be read, so only the RestoreJob's phase shows whether it has begun. */
  isBlind: boolean;
  /** Why the command has deleted the RestoreJob. */
  deletion?: { readonly why: string; readonly isRejected: boolean };
}

const hasStarted = (job: KubeObject): boolean => !['new', 'pending'].includes(orderPhase(job));

async function readRestorePods(watch: Watch): Promise<readonly KubeObject[] | undefined> {
  const { hold, request, job, seen } = watch;
  const { session, namespace } = hold;
  const labels = { [JOB_NAME_LABEL]: jobNameOf(session, job) };
  const isOwnDriver = request.backup.strategy.group === JOB_DRIVER_GROUP;
  const listing = isOwnDriver
    ? await session.store.listLabelled({ type: POD, namespace, labels })
    : undefined;
  watch.isBlind ||= listing?.state !== 'read';
  if (listing?.state !== 'read') return undefined;
  for (const pod of objectsIn(listing)) seen.set(pod.metadata.name, pod);
  return objectsIn(listing);
}

/** A cluster refuses either the Job, which the RestoreJob's status says, or its pod, which only an event says. */
async function isPodRejected({
  hold: { session, namespace },
  request,
  job,
  seen,
  isBlind,
}: Watch): Promise<boolean> {
  if (request.files === undefined || seen.size > 0 || isBlind || !hasStarted(job)) return false;
  const cause = jobCause(jobNameOf(session, job), [], objectsIn(await listWarnings(session, namespace)));
  return rejectsAntiAffinity(`${statusMessage(job)} ${cause ? podCauseText(cause) : ''}`);
}

/** Returns true once it has deleted the RestoreJob. The precondition fails if a tick has just started it. */
async function cancelIfNeeded(watch: Watch, job: KubeObject): Promise<boolean> {
  watch.job = job;
  const { hold, seen } = watch;
  const scaled = await findScaledUp(hold);
  const pods = await readRestorePods(watch);
  if (!(pods ? isAwaitingPod(pods, [...seen.values()]) : !hasStarted(job))) return false;
  const isRejected = scaled.length === 0 && (await isPodRejected(watch));
  if (scaled.length === 0 && !isRejected) return false;
  const deleted = await hold.session.store.delete(RESTORE_JOB, keyOf(job), preconditionOf(job));
  if (!deleted.ok) return false;
  const why = isRejected
    ? "the cluster rejects its pod's anti-affinity"
    : `${scaledUpText(scaled)} before the restore had begun; ${PAUSE_IT}`;
  watch.deletion = { why, isRejected };
  return true;
}

/** After a deletion, only the pod shows the outcome, and it may first put the old data back. */
async function outcomeAfterDeletion(watch: Watch): Promise<RestoreOutcome | undefined> {
  const { hold, job, seen, deletion } = watch;
  if (deletion && !hasStarted(job)) return 'unchanged';
  const { ports } = hold.session;
  for (let isAnnounced = false; ; isAnnounced = true) {
    await pollPause();
    const pods = await readRestorePods(watch);
    if (watch.isBlind || ports.isStopped()) return undefined;
    if (!pods?.some(isChangingData)) return haveChangedNothing([...seen.values()]) ? 'unchanged' : undefined;
    if (!isAnnounced)
      ports.announce?.(notice(`waiting for the pod of the cancelled RestoreJob ${job.metadata.name}`));
  }
}

/** The pod's anti-affinity holds back only the pods of the application whose files it restores. */
async function warnOfWriters({ hold, request, job }: Watch): Promise<void> {
  const unguarded = (await findScaledUp(hold)).filter(
    ({ object }) => !(request.files?.isGuarded && sameValue(asApplication(object), request.target)),
  );
  if (unguarded.length === 0) return;
  const what = `${scaledUpText(unguarded)} during RestoreJob ${job.metadata.name}`;
  const risk = `what it wrote meanwhile may be lost, or mixed with the restored data; check the data, or ${PAUSE_IT}`;
  hold.session.notices.push(notice(`${what}, so ${risk}`, 'warning'));
}

async function follow(watch: Watch, waitSeconds: number | undefined): Promise<Ending> {
  const { hold, request } = watch;
  const needsWatch = hold.workloads.length > 0 || request.files !== undefined;
  const shouldEnd = needsWatch ? (job: KubeObject) => cancelIfNeeded(watch, job) : undefined;
  try {
    watch.job = await awaitRestore(hold.session, request, waitSeconds, shouldEnd);
  } catch (error) {
    if (!(error instanceof MinutehandError)) throw error;
    // Cozystack has failed it.
    if (error.code !== 'NotFound') return { job: watch.job, outcome: 'unchanged', error };
    return {
      job: watch.job,
      outcome: needsWatch ? await outcomeAfterDeletion(watch) : undefined,
      error,
      isDeleted: true,
    };
  }
  const { job, deletion } = watch;
  if (deletion === undefined) {
    const outcome = restoreOutcomeOf(job);
    return { job, outcome, isRejected: outcome === 'unchanged' && (await isPodRejected(watch)) };
  }
  const error = new MinutehandError('Rejected', `the command has deleted it, because ${deletion.why}`);
  return {
    job,
    outcome: await outcomeAfterDeletion(watch),
    error,
    isDeleted: true,
    isRejected: deletion.isRejected,
  };
}

/** @param waitSeconds undefined if the command does not wait for the result */
export async function watchRestore(
  hold: Hold,
  request: RestoreRequest,
  waitSeconds: number | undefined,
): Promise<Ending> {
  const watch: Watch = { hold, request, job: request.job, seen: new Map(), isBlind: false };
  const ending = await follow(watch, waitSeconds);
  if (ending.outcome !== 'unchanged' && waitSeconds !== undefined) await warnOfWriters(watch);
  return ending;
}
