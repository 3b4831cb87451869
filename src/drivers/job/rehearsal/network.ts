/** Whether a backup's pod would reach its application. The Secret can name another host, so these are only doubts. */

import { readLabelSelector } from '#api/label-selector.ts';
import { engineOf, STANDARD_PORTS } from '#backups/target/engine.ts';
import { isHeadless, podLabels, reachOf, servicePorts, serviceSelector } from '#backups/target/routes.ts';
import type { Connection, TargetSource } from '#backups/target/target.ts';
import type { Live } from '#core/kind/driver.ts';
import { lastWrittenAt } from '#core/kind/edited-at.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import { compareText } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { itemsAt, memberAt } from '#core/object/value-at.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import { listed } from '#core/text/plural.ts';
import { latestOf } from '#core/time/instant.ts';
import type { StartableOrder } from '#drivers/job/start.ts';
import { ANNOTATION, NAME_THE_SERVICE, usesScripts } from './script-rules.ts';

const NETWORK_POLICY = resourceType('networking.k8s.io', 'v1', 'NetworkPolicy', 'networkpolicies');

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

function portDoubt(service: KubeObject, port: number): StartProblem | undefined {
  const ports = servicePorts(service);
  if (ports.length === 0 || ports.includes(port) || isHeadless(service)) return undefined;
  const fix = `unless the Secret has the port, set ${ANNOTATION}port to ${ports.join(' or ')}`;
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
  const doubt = selectorDoubt(service, application, services) ?? portDoubt(service, port);
  return doubt && { ...doubt, since: lastWrittenAt(service), editedAt: lastWrittenAt(application) };
}

function selects(holder: Json | undefined, workload: KubeObject): boolean {
  return readLabelSelector(memberAt(holder, 'podSelector') ?? {}, []).matches(podLabels(workload));
}

/** Compares only pod selectors. A rule's ports, namespaces and addresses are taken to match. */
function policyDoubt(
  policies: readonly KubeObject[],
  direction: 'Ingress' | 'Egress',
  own: KubeObject,
  peer: KubeObject,
): StartProblem | undefined {
  const [field, peers] = direction === 'Ingress' ? ['ingress', 'from'] : ['egress', 'to'];
  const isolating = policies.filter(({ spec }) => {
    const types = itemsAt(spec, 'policyTypes');
    const isImplied = types.length === 0 && (direction === 'Ingress' || itemsAt(spec, field).length > 0);
    return (isImplied || types.includes(direction)) && selects(spec, own);
  });
  const rules = isolating.flatMap(({ spec }) => itemsAt(spec, field)).map((rule) => itemsAt(rule, peers));
  if (!isolating[0] || rules.some((all) => all.length === 0 || all.some((one) => selects(one, peer))))
    return undefined;
  return {
    effect: 'doubt',
    isLikely: true,
    since: latestOf(isolating.map((one) => lastWrittenAt(one))),
    what: `NetworkPolicy ${isolating[0].metadata.name} blocks the backup's connection to the server`,
    fix: `add an ${field} rule; the chart's value backups.pods.labels labels the backup's pods`,
  };
}

export function networkDoubts(
  start: StartableOrder,
  { application, services = [] }: TargetSource,
  connection: Connection,
  job: KubeObject,
  { labelled }: Live,
): readonly StartProblem[] {
  const { isShipped } = engineOf(start.strategyRef.name, start.parameters, 'dump');
  const hasServer = isShipped && connection.protocol !== 'other';
  if (!usesScripts(start) || !hasServer || !memberAt(application.spec, 'template')) return [];
  const { namespace = '' } = application.metadata;
  const policies = objectsIfRead(labelled({ type: NETWORK_POLICY, namespace, labels: {} }));
  return [
    addressDoubt(connection, application, services),
    policyDoubt(policies, 'Ingress', application, job),
    policyDoubt(policies, 'Egress', job, application),
  ].filter((one) => one !== undefined);
}
