/** Whether a backup's pod would reach its application. The Secret can name another host, so these are only doubts. */

import { readLabelSelector } from '#api/label-selector.ts';
import { type Engine, engineOf } from '#backups/target/engine.ts';
import type { Live } from '#core/kind/driver.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import { textMembers } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { type ResourceType, resourceType } from '#core/object/resource.ts';
import { itemsAt, memberAt, textAt, valueAt } from '#core/object/value-at.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import type { StartableOrder } from '#drivers/job/start.ts';
import { ANNOTATION, usesScripts } from './script-rules.ts';

const SERVICE = resourceType('', 'v1', 'Service', 'services');
const NETWORK_POLICY = resourceType('networking.k8s.io', 'v1', 'NetworkPolicy', 'networkpolicies');
const PORTS: Partial<Record<Engine, number>> = { postgres: 5432, redis: 6379, mariadb: 3306, mysql: 3306 };

function podLabels({ spec = {} }: KubeObject): Readonly<Record<string, string>> {
  return textMembers(valueAt(spec, ['template', 'metadata', 'labels']));
}

function serviceDoubt(
  { metadata, spec }: KubeObject,
  application: KubeObject,
  port: number,
): StartProblem | undefined {
  const labels = podLabels(application);
  const selector = Object.entries(textMembers(memberAt(spec, 'selector')));
  // Operators add labels such as a role to the pods later.
  const known = selector.filter(([key]) => key in labels);
  const isByPod = selector.some(([key]) => key.endsWith('/pod-name'));
  if (
    known.some(([key, value]) => labels[key] !== value) ||
    (known.length === 0 && selector.length > 0 && !isByPod)
  ) {
    const what = `Service ${metadata.name} does not select the pods of ${application.kind} ${application.metadata.name}`;
    const fix = `unless it is a proxy, correct its selector or ${ANNOTATION}service`;
    return { effect: 'doubt', what, fix };
  }
  const ports = itemsAt(spec, 'ports').map((one) => memberAt(one, 'port'));
  if (ports.length === 0 || ports.includes(port) || textAt(spec, 'clusterIP') === 'None') return undefined;
  const fix = `unless the Secret has the port, set ${ANNOTATION}port to ${ports.join(' or ')}`;
  return { effect: 'doubt', what: `Service ${metadata.name} has no port ${port}`, fix };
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
    what: `NetworkPolicy ${isolating[0].metadata.name} blocks the backup's connection to the server`,
    fix: `add an ${field} rule; the chart's value backups.pods.labels labels the backup's pods`,
  };
}

export function networkDoubts(
  start: StartableOrder,
  application: KubeObject,
  job: KubeObject,
  { labelled }: Live,
): readonly StartProblem[] {
  const { parameters, strategyRef } = start;
  const { engine, isShipped } = engineOf(strategyRef.name, parameters, 'dump');
  const port = engine && PORTS[engine];
  if (!usesScripts(start) || !isShipped || !port || !memberAt(application.spec, 'template')) return [];
  const { name, namespace = '' } = application.metadata;
  const all = (type: ResourceType): readonly KubeObject[] =>
    objectsIfRead(labelled({ type, namespace, labels: {} }));
  const service = all(SERVICE).find(({ metadata }) => metadata.name === (parameters['service'] || name));
  const policies = all(NETWORK_POLICY);
  return [
    service && serviceDoubt(service, application, Number(parameters['port'] || port)),
    policyDoubt(policies, 'Ingress', application, job),
    policyDoubt(policies, 'Egress', job, application),
  ].filter((one) => one !== undefined);
}
