/** Combines the outcomes that the pods of a restore have reported. */

import { hasLostPods, ownPods, terminationsOf } from '#backups/driver/job/pod-reports.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt, textMember, valueAt } from '#core/object/value-at.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { excerpt } from '#kubernetes/pods/pod-cause.ts';
import { type RestoreOutcome, readPodReport } from '#kubernetes/pods/pod-report.ts';

function hasFailedDownload({ status }: KubeObject): boolean {
  const download = [memberAt(status, 'initContainerStatuses')]
    .flat()
    .find((one) => textMember(one, 'name') === 'download');
  return Boolean(valueAt(download, ['state', 'terminated', 'exitCode']));
}

function outcomeOfPod(pod: KubeObject): RestoreOutcome | undefined {
  if (hasFailedDownload(pod)) return 'unchanged';
  const codes = terminationsOf(pod).flatMap(({ message }) => readPodReport(message).outcomes);
  // If several containers report, none of them can hide a change.
  return new Set(codes).size > 1 ? 'partly-changed' : codes[0];
}

/** The outcome of a finished Job. Undefined if no pod reports one, as with the strategies up to 0.5.0. */
export function reportedOutcome(pods: readonly KubeObject[], job: KubeObject): RestoreOutcome | undefined {
  const reported = ownPods(pods, job).map(outcomeOfPod);
  if (reported.every((one) => one === undefined)) return undefined;
  if (jobPhase(job) === 'succeeded') return 'restored';
  if (hasLostPods(pods, job)) return 'partly-changed';
  // An attempt that has changed nothing leaves the outcome of the one before it.
  const attempts = reported.map((one) => one ?? 'partly-changed');
  return attempts.findLast((one) => one !== 'unchanged') ?? 'unchanged';
}

/** The destination that the last attempt has resolved. */
export function reportedDestination(pods: readonly KubeObject[], job: KubeObject): string | undefined {
  const ends = ownPods(pods, job).flatMap(terminationsOf);
  const text = ends.flatMap(({ message }) => readPodReport(message).destination ?? []).at(-1);
  return text && excerpt(text);
}
