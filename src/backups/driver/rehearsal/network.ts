/** Whether a backup's pod would reach its application. The Secret can name another host, so these are only doubts. */

import { engineOf, type Protocol, STANDARD_PORTS } from '#backups/database/engine.ts';
import {
  isHeadless,
  leadsOnlyElsewhere,
  podLabels,
  reachOf,
  routeOf,
  serverPort,
  servicePorts,
  serviceSelector,
} from '#backups/database/routes.ts';
import type { Connection, TargetSource } from '#backups/database/target.ts';
import type { StartableOrder } from '#backups/driver/order/start.ts';
import type { Live } from '#core/kind/driver.ts';
import { lastWrittenAt } from '#core/kind/edited-at.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt } from '#core/object/value-at.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import { listed } from '#core/text/plural.ts';
import { policyDoubts } from './network-policies.ts';
import { ANNOTATION, NAME_THE_SERVICE, usesScripts } from './script-rules.ts';

function namesOf(services: readonly KubeObject[]): string {
  return listed(services.map(({ metadata }) => metadata.name).sort(compareText), 8);
}

function selectorDoubt(
  service: KubeObject,
  application: KubeObject,
  services: readonly KubeObject[],
): StartProblem | undefined {
  const selector = Object.entries(serviceSelector(service));
  if (selector.length === 0 || reachOf(service, application) !== undefined) return undefined;
  // Operators add labels to the pods later, so only a label of the template can contradict.
  const labels = podLabels(application);
  const known = selector.filter(([key]) => key in labels);
  if (known.length > 0 && known.every(([key, value]) => labels[key] === value)) return undefined;
  const what = `Service ${service.metadata.name} does not select the pods of ${application.kind} ${application.metadata.name}`;
  const selecting = services.filter((one) => reachOf(one, application) !== undefined);
  const fix =
    selecting.length > 0
      ? `unless it is a proxy, set ${ANNOTATION}service to one that does: ${namesOf(selecting)}`
      : `unless it is a proxy, correct its selector or ${ANNOTATION}service`;
  return { effect: 'doubt', isLikely: true, what, fix };
}

/** Naming one of the Service's ports would be wrong if they lead to something else, such as a web server. */
function portFix(service: KubeObject, application: KubeObject, protocol: Protocol): string {
  if (leadsOnlyElsewhere(service, application, protocol))
    return `add the server's port ${serverPort(application, protocol)} to a Service of type ClusterIP that selects its pods`;
  const ofServer = routeOf(service, application, protocol)?.port;
  return `unless the Secret has the port, set ${ANNOTATION}port to ${ofServer ?? servicePorts(service).join(' or ')}`;
}

function portDoubt(service: KubeObject, port: number, fix: string): StartProblem | undefined {
  const ports = servicePorts(service);
  if (ports.length === 0 || ports.includes(port) || isHeadless(service)) return undefined;
  return {
    effect: 'doubt',
    isLikely: true,
    what: `Service ${service.metadata.name} has no port ${port}`,
    fix,
  };
}

function addressDoubt(
  { address, parameters, protocol }: Connection,
  application: KubeObject,
  services: readonly KubeObject[],
): StartProblem | undefined {
  if (address.candidates) {
    const what = `the Services ${listed(address.candidates, 8)} select the pods of ${application.kind} ${application.metadata.name}, but may lead to different servers`;
    return {
      effect: 'doubt',
      isLikely: true,
      what,
      fix: `unless the Secret has the host, ${NAME_THE_SERVICE}`,
    };
  }
  const name = parameters['service'] || address.service;
  const service = services.find(({ metadata }) => metadata.name === name);
  if (service === undefined) return undefined;
  const port = Number(parameters['port'] || address.port || STANDARD_PORTS[protocol]);
  const doubt =
    selectorDoubt(service, application, services) ??
    portDoubt(service, port, portFix(service, application, protocol));
  return doubt && { ...doubt, since: lastWrittenAt(service), editedAt: lastWrittenAt(application) };
}

/** Policies apply to the pod's port. It is not known if the connection may take another way, or another port. */
function podPortOf(
  { address, parameters, protocol }: Connection,
  application: KubeObject,
  services: readonly KubeObject[],
): number | undefined {
  const service = services.find(
    ({ metadata }) => metadata.name === (parameters['service'] || address.service),
  );
  if (parameters['port'] || service === undefined || !routeOf(service, application, protocol))
    return undefined;
  const entry = itemsAt(service.spec, 'ports').find((one) => memberAt(one, 'port') === address.port);
  const target = isHeadless(service) ? undefined : memberAt(entry, 'targetPort');
  return typeof target === 'number' ? target : serverPort(application, protocol);
}

export function networkDoubts(
  start: StartableOrder,
  { application, services = [] }: TargetSource,
  connection: Connection,
  job: KubeObject,
  live: Live,
): readonly StartProblem[] {
  const { isShipped } = engineOf(start.strategyRef.name, start.parameters, 'dump');
  const hasServer = isShipped && connection.protocol !== 'other';
  if (!usesScripts(start) || !hasServer || !memberAt(application.spec, 'template')) return [];
  const doubt = addressDoubt(connection, application, services);
  const port = podPortOf(connection, application, services);
  return [...(doubt ? [doubt] : []), ...policyDoubts({ job, server: application, port }, live)];
}
