import { ANNOTATION_PREFIX } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Cause } from './cause.ts';

/** On a pod: what to do if it lacks disk space. */
export const DISK_ADVICE_ANNOTATION = `${ANNOTATION_PREFIX}disk-advice`;

/** How programs and the backup scripts report a full volume. */
export const FULL_DISK = /no space left|disk quota exceeded|disk is full/i;
/** How the kubelet and the scheduler report that a node has too little disk for a pod. */
const FULL_NODE = /ephemeral[- ](local )?storage|disk-?pressure|emptydir volume/i;

/** The pod's own advice, if this cause is a lack of disk space. */
export function diskAdvice({ metadata }: KubeObject, cause: Cause): string | undefined {
  const isOfDisk = cause.some(({ detail = '' }) => FULL_DISK.test(detail) || FULL_NODE.test(detail));
  return isOfDisk ? metadata.annotations?.[DISK_ADVICE_ANNOTATION] : undefined;
}
