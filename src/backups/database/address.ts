/** Chooses the Service through which a pod reaches an application's server. */

import type { Parameters } from '#backups/api/parameters.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { podNamesOf } from '#core/object/stateful-set.ts';
import { textMember } from '#core/object/value-at.ts';
import { type Protocol, STANDARD_PORTS } from './engine.ts';
import { operatedServer } from './operators/index.ts';
import { isHeadless, type Route, reachOf, replicasOf, routeOf, serverPort, servicePorts } from './routes.ts';

export const SERVICE = resourceType('', 'v1', 'Service', 'services');

export interface Address {
  readonly service: string;
  /** Undefined if no object states it. */
  readonly port?: number | undefined;
  /** The name of the first pod, for the case that the Service does not exist. */
  readonly firstPod?: string | undefined;
  /** The names of the pods, if the Service leads to several of them. Only they know which is the primary. */
  readonly pods?: readonly string[];
  readonly podPort?: number | undefined;
  /** The Services between which the user must choose. */
  readonly candidates?: readonly string[];
}

export interface AddressSource {
  readonly application: KubeObject;
  readonly protocol: Protocol;
  readonly parameters: Parameters;
  /** Those of the application's namespace. Empty if they could not be read. */
  readonly services: readonly KubeObject[];
}

const MAX_PODS = 16;

/** The DNS names of a StatefulSet's pods, below the namespace. */
function podHosts(application: KubeObject): readonly string[] {
  const headless = textMember(application.spec, 'serviceName');
  if (!headless) return [];
  return podNamesOf(application, MAX_PODS).map((pod) => `${pod}.${headless}`);
}

/** Whether the Service of the application's name may be a proxy, or have endpoints that something else maintains. */
function mayLeadIndirectly(
  service: KubeObject,
  { application, protocol, parameters }: AddressSource,
): boolean {
  if (reachOf(service, application) !== undefined) return false;
  const port = Number(parameters['port']) || STANDARD_PORTS[protocol];
  const ports = servicePorts(service);
  return port === undefined || ports.length === 0 || ports.includes(port);
}

/** Among Services for the same pods, prefers the one with the application's name, and then one with a cluster IP. */
function preferred(routes: readonly Route[], application: KubeObject): Route | undefined {
  const sorted = routes.toSorted((a, b) => compareText(a.name, b.name));
  const own = sorted.find(({ name }) => name === application.metadata.name);
  return own ?? sorted.find((one) => !one.isHeadless) ?? sorted[0];
}

function leadToSamePods(routes: readonly Route[]): boolean {
  return new Set(routes.map(({ selector }) => selector)).size === 1;
}

/** The Services that cannot lead to a wrong server, or else the nearest to that. */
function bestRoutes(routes: readonly Route[], application: KubeObject): readonly Route[] {
  const primary = routes.filter(({ reach }) => reach === 'primary');
  const whole = routes.filter(({ reach }) => reach === 'all');
  const exclusive = whole.filter(({ isExclusive }) => isExclusive);
  const isReplicated = replicasOf(application) > 1;
  const groups = isReplicated ? [primary, exclusive, whole] : [exclusive, primary, whole];
  return groups.find((one) => one.length > 0) ?? [];
}

function isDecided(best: readonly Route[], chosen: Route, application: KubeObject): boolean {
  if (chosen.name === application.metadata.name || leadToSamePods(best)) return true;
  return chosen.isExclusive && (chosen.reach === 'all' || replicasOf(application) <= 1);
}

function workloadAddress(source: AddressSource): Address {
  const { application, protocol, services } = source;
  const { name } = application.metadata;
  const own = services.find(({ metadata }) => metadata.name === name);
  if (own && mayLeadIndirectly(own, source)) return { service: name };

  const routes = services.flatMap((one) => routeOf(one, application, protocol) ?? []);
  const best = bestRoutes(routes, application);
  const chosen = preferred(best, application);
  const names = podHosts(application);
  const hasSeveral = names.length > 1 && chosen?.reach !== 'primary';
  const pods = hasSeveral ? { pods: names, podPort: serverPort(application, protocol) } : {};
  const governing = textMember(application.spec, 'serviceName');
  if (chosen === undefined)
    return { service: name, firstPod: governing === name ? undefined : names[0], ...pods };
  const hasPodNames = services.some((one) => one.metadata.name === governing && isHeadless(one));
  // A pod's own name cannot lead to another workload.
  if (!chosen.isExclusive && chosen.name !== name && hasPodNames && names[0])
    return { service: names[0], port: serverPort(application, protocol), ...pods };
  if (!isDecided(best, chosen, application))
    return { service: name, candidates: best.map((one) => one.name).sort(compareText) };
  return { service: chosen.name, port: chosen.port, ...pods };
}

export const isService = ({ apiVersion, kind }: KubeObject): boolean =>
  apiVersion === 'v1' && kind === SERVICE.kind;

/** A Service that is the application. It has no workload that would state the server's port. */
function serviceAddress({ application, protocol, parameters, services }: AddressSource): Address {
  const named = services.find(({ metadata }) => metadata.name === parameters['service']);
  const ports = servicePorts(named ?? application);
  const standard = STANDARD_PORTS[protocol];
  const hasStandard = standard !== undefined && ports.includes(standard);
  const only = ports.length === 1 ? ports[0] : undefined;
  return { service: application.metadata.name, port: hasStandard ? standard : only };
}

export function addressOf(source: AddressSource): Address {
  const { application, protocol, parameters, services } = source;
  if (isService(application)) return serviceAddress(source);
  const operated = operatedServer(application);
  if (operated) return { service: operated.service, port: parameters['service'] ? undefined : operated.port };
  if (!parameters['service']) return workloadAddress(source);
  // The pod takes the Service from the parameter, but needs its port.
  const named = services.find(({ metadata }) => metadata.name === parameters['service']);
  return { service: application.metadata.name, port: named && routeOf(named, application, protocol)?.port };
}

/** The Services and pods that are known to lead to the application's own server. */
export function ownHostsOf({ application, protocol, services }: AddressSource): readonly string[] {
  const operated = operatedServer(application);
  if (operated) return [operated.service, ...(operated.otherServices ?? [])];
  if (textMember(application.spec, 'externalName')) return [application.metadata.name];
  const routed = services.flatMap((one) => routeOf(one, application, protocol)?.name ?? []);
  return routed.length > 0 ? [...routed, ...podHosts(application)] : [];
}
