/** Decides where a pod keeps its dump: on the node's disk, or on a claim of the size that the pod needs. */

import { bytesAt } from '#backups/database/sizes.ts';
import type { OrderStep } from '#core/kind/driver.ts';
import { orderDelete } from '#core/kind/order-parts.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt, textMember, valueAt } from '#core/object/value-at.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { DISK_ADVICE_ANNOTATION } from '#kubernetes/pods/disk-advice.ts';
import type { TemplateField } from './failure-policy.ts';
import { containersOf, type JobSettings, withSettings } from './pod-settings.ts';

const WORK = 'work';
const DISK = 'ephemeral-storage';
export const GIB = 2 ** 30;
/** The claim for data of which no object states the size. */
export const UNKNOWN_SIZE = 50 * GIB;
/** A pod can exceed a request, but not its claim. */
const HEADROOM = 1.5;

export const USE_STORAGE_CLASS = "name a StorageClass in the chart's value backups.pods.workStorageClass";
const IF_TOO_SMALL = 'if the work volume is too small';
export const NODE_DISK_ADVICE = `${IF_TOO_SMALL}, ${USE_STORAGE_CLASS}`;
const CLAIM_ADVICE = `${IF_TOO_SMALL}, set its size in the chart's value backups.pods.resources.requests.${DISK}`;
const WITHOUT_REQUEST = { resources: { requests: { [DISK]: null } } };

function workVolumeOf(podSpec: Json | undefined): Json | undefined {
  return itemsAt(podSpec, 'volumes').find((one) => textMember(one, 'name') === WORK);
}

function diskRequestOf(container: Json | undefined): number | undefined {
  return bytesAt(container, 'resources', 'requests', DISK);
}

/** Whether the class leaves the work volume and its size to the strategy. */
export function usesDefaultDisk({ workStorageClass, pod, container }: JobSettings): boolean {
  return !workStorageClass && !workVolumeOf(pod as Json) && diskRequestOf(container as Json) === undefined;
}

/** A new volume belongs to root. A pod that mounts an application's claim may have no `fsGroup` to change that. */
function canWriteNewVolume({ spec }: JsonObject): boolean {
  const context = memberAt(spec, 'securityContext');
  return !memberAt(context, 'runAsUser') || memberAt(context, 'fsGroup') !== undefined;
}

function claimedBytes(pod: JsonObject, { container }: JobSettings, atLeast: number): number {
  const stated = diskRequestOf(container as Json);
  if (stated !== undefined) return stated;
  const requests = containersOf(pod).map((one) => diskRequestOf(one) ?? 0);
  return Math.max(atLeast, HEADROOM * Math.max(...requests) + GIB);
}

function withClaim(pod: JsonObject, storageClassName: string, bytes: number): JsonObject {
  const resources = { requests: { storage: `${Math.ceil(bytes / GIB)}Gi` } };
  const spec = { accessModes: ['ReadWriteOnce'], storageClassName, resources };
  const volumes = [{ name: WORK, ephemeral: { volumeClaimTemplate: { spec } } }];
  const annotations = { [DISK_ADVICE_ANNOTATION]: CLAIM_ADVICE };
  return withSettings(pod, {}, { metadata: { annotations }, pod: { volumes }, container: WITHOUT_REQUEST });
}

/** Checks and deletions store no dump, so they get neither a claim nor the request that sizes one. */
function withoutClaim(pod: JsonObject, { workStorageClass }: JobSettings): JsonObject {
  if (memberAt(workVolumeOf(pod.spec), 'emptyDir') && !workStorageClass) return pod;
  return withSettings(
    pod,
    {},
    { pod: { volumes: [{ name: WORK, emptyDir: {} }] }, container: WITHOUT_REQUEST },
  );
}

/** The strategy's advice names a value that would have no effect on this pod. */
function withoutAdvice(pod: JsonObject): JsonObject {
  if (textAt(pod, 'metadata', 'annotations', DISK_ADVICE_ANNOTATION) === undefined) return pod;
  return withSettings(pod, {}, { metadata: { annotations: { [DISK_ADVICE_ANNOTATION]: null } } });
}

export interface WorkVolumeInput {
  readonly field: TemplateField;
  /** The pod as the strategy defines it. */
  readonly original: JsonObject;
  readonly settings: JobSettings;
  /** The least size of a claim, in bytes, if the pod's request may be too low. */
  readonly atLeast?: number | undefined;
}

/**
 * Applies to a strategy whose pods have an `emptyDir` named `work`.
 * @param pod the pod with the class's settings
 */
export function withWorkVolume(
  pod: JsonObject,
  { field, original, settings, atLeast = 0 }: WorkVolumeInput,
): JsonObject {
  if (!memberAt(workVolumeOf(original.spec), 'emptyDir')) return pod;
  if (field === 'checkTemplate' || field === 'deleteTemplate')
    return withoutAdvice(withoutClaim(pod, settings));
  const { workStorageClass } = settings;
  if (workVolumeOf(settings.pod as Json) || !canWriteNewVolume(pod)) return withoutAdvice(pod);
  return workStorageClass ? withClaim(pod, workStorageClass, claimedBytes(pod, settings, atLeast)) : pod;
}

export function hasWorkClaim(job: KubeObject): boolean {
  const volume = workVolumeOf(valueAt(job.spec, ['template', 'spec']));
  return Boolean(memberAt(volume, 'ephemeral'));
}

/**
 * Deletes a finished Job whose pod has claimed a work volume, because the claim lasts as long as the pod.
 * These steps must follow those that record the Job's result.
 */
export function releaseClaimSteps(job: KubeObject): readonly OrderStep[] {
  if (!hasWorkClaim(job)) return [];
  return [{ verb: 'remove', batch: 0, change: orderDelete(JOB, job, 'HistoryLimit'), isStill: () => true }];
}
