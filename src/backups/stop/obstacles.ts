/** Finds what keeps `restore` from stopping the workloads of one part of an application. */

import { type Application, referenceText } from '#backups/api/reference.ts';
import { STOP_ANNOTATION } from '#backups/api/stop-annotation.ts';
import { mountedText, mountsClaim, otherLivePods, whyRunning } from '#backups/files/claim-users.ts';
import type { LiveObject } from '#core/kind/driver.ts';
import type { KubeObject } from '#core/object/object.ts';
import { stopRecordOf } from './stop-record.ts';
import { isPodOf, replicasOf, scaleCommand, whyNotScalable, workloadText } from './workload.ts';

/** Why a workload that a Plan names, or that has its files, cannot be stopped. */
export function workloadObstacle(reference: Application, found: LiveObject): string | undefined {
  switch (found.state) {
    case 'found':
      return replicasOf(found.object) > 0 ? whyNotScalable(found.object) : undefined;
    case 'failed':
      return `${referenceText(reference)} must be stopped, but could not be read: ${found.reason}`;
    case 'missing':
    case 'unserved':
      return `${referenceText(reference)} must be stopped, but does not exist; create it, or correct the Plan's annotation ${STOP_ANNOTATION}`;
  }
}

/** A database whose server runs in the pod of a stopped workload can be neither backed up nor restored. */
export function serverObstacle(workload: KubeObject): string | undefined {
  if (replicasOf(workload) > 0) return undefined;
  const start = scaleCommand(workload, stopRecordOf(workload)?.replicas ?? 1);
  return `the database's server runs in ${workloadText(workload)}, which is stopped; first start it with ${start}`;
}

/** Names the pods on a claim that will not go away when the workloads stop. */
export function strangerObstacle(
  claim: string,
  workloads: readonly KubeObject[],
  pods: readonly KubeObject[],
): string | undefined {
  const strangers = otherLivePods(pods).filter(
    (pod) =>
      mountsClaim(pod, claim) &&
      pod.metadata.deletionTimestamp === undefined &&
      !workloads.some((one) => isPodOf(one, pod)),
  );
  return mountedText(claim, strangers);
}

/** @param stopped the workloads that the command will stop, or has found stopped */
export function filesObstacle(
  { application, claim }: { readonly application: KubeObject; readonly claim: string },
  stopped: readonly KubeObject[],
  pods: readonly KubeObject[],
): string | undefined {
  const willStop = stopped.some((one) => workloadText(one) === workloadText(application));
  return (
    (willStop ? undefined : whyRunning(application)) ??
    strangerObstacle(claim, [application, ...stopped], pods)
  );
}

/** The pods that must be gone before the data changes. */
export function remainingPods(
  workloads: readonly KubeObject[],
  claims: readonly string[],
  pods: readonly KubeObject[],
): readonly KubeObject[] {
  return otherLivePods(pods).filter(
    (pod) => workloads.some((one) => isPodOf(one, pod)) || claims.some((claim) => mountsClaim(pod, claim)),
  );
}
