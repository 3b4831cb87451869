/** The parameter `antiAffinity`: how far the pod that restores files keeps the application's pods away. */

import type { Parameters } from '#backups/storage/formats.ts';
import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, textMember } from '#core/object/value-at.ts';
import { podSpecOf } from './claim.ts';

/** All nodes have the same value of `kubernetes.io/os`, so the scheduler runs either the restore or the application. */
const TOPOLOGY_KEYS = new Map([
  ['cluster', 'kubernetes.io/os'],
  ['node', 'kubernetes.io/hostname'],
  ['none', undefined],
]);

export const antiAffinityOf = (parameters: Parameters): string => parameters['antiAffinity'] || 'cluster';

export function topologyKeyOf(parameters: Parameters): string | undefined {
  return TOPOLOGY_KEYS.get(antiAffinityOf(parameters));
}

export function antiAffinityProblem(parameters: Parameters): string | undefined {
  const value = antiAffinityOf(parameters);
  if (TOPOLOGY_KEYS.has(value)) return undefined;
  return `the parameter antiAffinity is ${JSON.stringify(value.slice(0, 40))}, but must be cluster, node or none`;
}

/** A pod that names its node bypasses the scheduler, and with it every anti-affinity. */
export function namesItsNode(application: KubeObject): boolean {
  return Boolean(textMember(podSpecOf(application), 'nodeName'));
}

/** Only one node at a time can attach such a claim, so it is enough to keep the application from that node. */
export function isOfOneNode(claim: KubeObject | undefined): boolean {
  return itemsAt(claim?.spec, 'accessModes').join() === 'ReadWriteOnce';
}

/** Matches the refusals of the admission plugin LimitPodHardAntiAffinityTopology, and of GKE Autopilot. */
export function rejectsAntiAffinity(refusal: string): boolean {
  return /PodAntiAffinity|anti[- ]affinity/i.test(refusal);
}
