/** Works out which of a workload's pods a Service leads to, and on which port. */

import type { Json, KubeObject } from '#core/object/object.ts';
import { firstOrdinal } from '#core/object/stateful-set.ts';
import { itemsAt, memberAt, textAt, textMember, textMembers, valueAt } from '#core/object/value-at.ts';
import { type Protocol, STANDARD_PORTS } from './engine.ts';
import { containersIn, serverContainer } from './server.ts';
import { serverImage } from './server-image.ts';
import { nameOf } from './variables.ts';

/** `some` is one pod or a role, of which nothing says that it is the primary. */
export type Reach = 'all' | 'primary' | 'some';

/** A Service that leads to a workload's server. */
export interface Route {
  readonly name: string;
  readonly port: number | undefined;
  readonly reach: Reach;
  /** Its selector is at least as strict as the workload's, so it leads to no other workload. */
  readonly isExclusive: boolean;
  readonly isHeadless: boolean;
  /** Equal for Services that lead to the same pods. */
  readonly selector: string;
}

type Labels = Readonly<Record<string, string>>;

const POD_NAME = 'statefulset.kubernetes.io/pod-name';
const POD_INDEX = 'apps.kubernetes.io/pod-index';
const PRIMARY = /(^|[-_./])(is)?(primary|master|leader|rw|write|writer)($|[-_.])/i;
const REPLICA = /(^|[-_./])(replicas?|secondary|slave|standby|ro|read|reader|readonly)($|[-_.])/i;

export function replicasOf({ spec }: KubeObject): number {
  const replicas = memberAt(spec, 'replicas');
  return typeof replicas === 'number' ? replicas : 1;
}

export function podLabels({ spec }: KubeObject): Labels {
  return textMembers(valueAt(spec, ['template', 'metadata', 'labels']));
}

const workloadSelector = ({ spec }: KubeObject): Labels =>
  textMembers(valueAt(spec, ['selector', 'matchLabels']));

export const serviceSelector = ({ spec }: KubeObject): Labels => textMembers(memberAt(spec, 'selector'));

function isExclusive(service: KubeObject, workload: KubeObject): boolean {
  const selector = serviceSelector(service);
  if (POD_NAME in selector) return true;
  return Object.entries(workloadSelector(workload)).every(([key, value]) => selector[key] === value);
}

/** The ordinal of the StatefulSet's pod that has this label. Kubernetes adds these labels to each pod. */
function ordinalOf(key: string, value: string, { kind, metadata }: KubeObject): number | undefined {
  if (kind !== 'StatefulSet') return undefined;
  const prefix = key === POD_NAME ? `${metadata.name}-` : '';
  const digits = value.startsWith(prefix) ? value.slice(prefix.length) : '';
  return /^\d+$/.test(digits) ? Number(digits) : undefined;
}

/** A selector that names a pod does not state its role, so the Service's name decides, and otherwise the ordinal. */
function reachOfPod(ordinal: number, { metadata }: KubeObject, workload: KubeObject): Reach {
  const role = metadata.name.replace(workload.metadata.name, '');
  if (PRIMARY.test(role)) return 'primary';
  if (REPLICA.test(role) || /\d$/.test(role)) return 'some';
  return ordinal === firstOrdinal(workload) ? 'primary' : 'some';
}

/** An operator sets labels such as `role: primary` or `isMaster: "true"` on running pods. */
function reachOfRole(key: string, value: string): Reach | undefined {
  const role = value === 'true' ? key : value;
  if (PRIMARY.test(role)) return 'primary';
  return REPLICA.test(role) ? 'some' : undefined;
}

/** The pods that one label of a selector leaves. Undefined if no pod of the workload has it. */
function reachOfLabel(
  key: string,
  value: string,
  service: KubeObject,
  workload: KubeObject,
): Reach | undefined {
  const inTemplate = podLabels(workload)[key];
  if (key === POD_NAME || key === POD_INDEX) {
    const ordinal = ordinalOf(key, value, workload);
    return ordinal === undefined ? undefined : reachOfPod(ordinal, service, workload);
  }
  if (key in workloadSelector(workload)) return inTemplate === value ? 'all' : undefined;
  // With several pods, a role in the template can be the one that each of them starts with.
  const isInitialRole = replicasOf(workload) > 1 && REPLICA.test(inTemplate ?? '');
  if (inTemplate === undefined || isInitialRole) return reachOfRole(key, value);
  return inTemplate === value ? 'all' : undefined;
}

/** Which of a workload's pods a Service selects. Undefined if it selects none. */
export function reachOf(service: KubeObject, workload: KubeObject): Reach | undefined {
  const labels = Object.entries(serviceSelector(service));
  const reaches = labels.map(([key, value]) => reachOfLabel(key, value, service, workload));
  if (reaches.length === 0 || reaches.includes(undefined)) return undefined;
  if (reaches.every((one) => one === 'all')) return 'all';
  // Another workload's pods can have the same role or index.
  if (!isExclusive(service, workload)) return undefined;
  return reaches.includes('some') ? 'some' : 'primary';
}

function containerPorts(workload: KubeObject, protocol: Protocol): readonly Json[] {
  return itemsAt(serverContainer(workload, protocol)?.container, 'ports');
}

function numberAt(item: Json | undefined, field: string): number | undefined {
  const value = memberAt(item, field);
  return typeof value === 'number' ? value : undefined;
}

/** The port on which a workload's server listens. A container need not declare it. */
export function serverPort(workload: KubeObject, protocol: Protocol): number | undefined {
  const standard = STANDARD_PORTS[protocol];
  const ports = containerPorts(workload, protocol);
  if (standard === undefined) return numberAt(ports[0], 'containerPort');
  if (ports.some((one) => numberAt(one, 'containerPort') === standard)) return standard;
  const named = ports.find((one) =>
    /(postgres(ql)?|mysql|mariadb|redis|valkey|mongo(db)?)$/.test(nameOf(one)),
  );
  const image = textAt(serverContainer(workload, protocol)?.container, 'image') ?? '';
  const only = serverImage(image) && ports.length === 1 ? ports[0] : undefined;
  return numberAt(named ?? only, 'containerPort') ?? standard;
}

export function servicePorts({ spec }: KubeObject): readonly number[] {
  return itemsAt(spec, 'ports').flatMap((one) => numberAt(one, 'port') ?? []);
}

export const isHeadless = ({ spec }: KubeObject): boolean => textMember(spec, 'clusterIP') === 'None';

/** The Service's port that leads to the server's. */
function portTo(service: KubeObject, workload: KubeObject, protocol: Protocol): number | undefined {
  const wanted = serverPort(workload, protocol);
  // The name of a headless Service resolves to the pods themselves.
  if (isHeadless(service)) return wanted;
  const standard = STANDARD_PORTS[protocol];
  if (standard !== undefined && servicePorts(service).includes(standard)) return standard;
  const declared = containerPorts(workload, protocol).find(
    (one) => numberAt(one, 'containerPort') === wanted,
  );
  const entry = itemsAt(service.spec, 'ports').find((one) => {
    const target = memberAt(one, 'targetPort') ?? memberAt(one, 'port');
    return target === wanted || (declared !== undefined && target === nameOf(declared));
  });
  return numberAt(entry, 'port');
}

/** Undefined if the Service leads to other pods, or only to another port, such as that of an exporter. */
export function routeOf(service: KubeObject, workload: KubeObject, protocol: Protocol): Route | undefined {
  const reach = reachOf(service, workload);
  if (reach === undefined) return undefined;
  const port = portTo(service, workload, protocol);
  if (port === undefined && serverPort(workload, protocol) !== undefined) return undefined;
  return {
    name: service.metadata.name,
    port,
    reach,
    isExclusive: isExclusive(service, workload),
    isHeadless: isHeadless(service),
    selector: JSON.stringify(Object.entries(serviceSelector(service)).sort()),
  };
}

/** Whether a Service selects the workload's pods, but only for another container or another of the declared ports. */
export function leadsOnlyElsewhere(service: KubeObject, workload: KubeObject, protocol: Protocol): boolean {
  if (reachOf(service, workload) === undefined || routeOf(service, workload, protocol)) return false;
  // A single container that declares no port may listen on any.
  return containersIn(workload).length > 1 || containerPorts(workload, protocol).length > 0;
}
