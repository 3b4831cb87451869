/** Whether the NetworkPolicies of its namespace keep a backup's pod from the server. */

import { podLabels } from '#backups/database/routes.ts';
import type { Live } from '#core/kind/driver.ts';
import { lastWrittenAt } from '#core/kind/edited-at.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { itemsAt, memberAt, textMember, textMembers } from '#core/object/value-at.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import { latestOf } from '#core/time/instant.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';

const NETWORK_POLICY = resourceType('networking.k8s.io', 'v1', 'NetworkPolicy', 'networkpolicies');
const NAMESPACE_LABEL = 'kubernetes.io/metadata.name';
/** OpenShift's DNS pods listen on the second. */
const DNS_PORTS = [53, 5353];

type Direction = 'Ingress' | 'Egress';

const FIELDS = { Ingress: { rules: 'ingress', peers: 'from' }, Egress: { rules: 'egress', peers: 'to' } };

export interface PodConnection {
  readonly job: KubeObject;
  readonly server: KubeObject;
  /** The port of the server's pod. Undefined if it is not known. */
  readonly port: number | undefined;
}

function selectsPods(holder: Json | undefined, workload: KubeObject): boolean {
  return readLabelSelector(memberAt(holder, 'podSelector') ?? {}, []).matches(podLabels(workload));
}

/** Only the label with the namespace's name is known. An address block is taken to match. */
function selectsPeer(peer: Json, workload: KubeObject): boolean {
  const labels = textMembers(memberAt(memberAt(peer, 'namespaceSelector'), 'matchLabels'));
  const namespace = labels[NAMESPACE_LABEL] ?? workload.metadata.namespace;
  return namespace === workload.metadata.namespace && selectsPods(peer, workload);
}

/** The number of a named port. Undefined if the workload's template has no such name. */
function portNamed(name: string, { spec }: KubeObject): Json | undefined {
  const declared = itemsAt(spec, 'template', 'spec', 'containers')
    .flatMap((container) => itemsAt(container, 'ports'))
    .find((one) => textMember(one, 'name') === name);
  return memberAt(declared, 'containerPort');
}

function coversPort(entry: Json, port: number, server: KubeObject): boolean {
  const first = memberAt(entry, 'port');
  if (typeof first === 'string') return portNamed(first, server) === port;
  if (typeof first !== 'number') return true;
  return first <= port && port <= Number(memberAt(entry, 'endPort') ?? first);
}

function allowsServerPort(rule: Json, { server, port }: PodConnection): boolean {
  const entries = itemsAt(rule, 'ports');
  if (entries.length === 0 || port === undefined) return true;
  return entries.some(
    (one) => (textMember(one, 'protocol') ?? 'TCP') === 'TCP' && coversPort(one, port, server),
  );
}

/** A rule for the pods of its own namespace does not reach the cluster's DNS. */
function mayAllowDns(rule: Json, { server }: PodConnection): boolean {
  const [entries, peers] = [itemsAt(rule, 'ports'), itemsAt(rule, 'to')];
  const isLocal = (peer: Json): boolean => !memberAt(peer, 'namespaceSelector') && !memberAt(peer, 'ipBlock');
  const isDns = (entry: Json): boolean =>
    typeof memberAt(entry, 'port') === 'string' || DNS_PORTS.some((port) => coversPort(entry, port, server));
  return (peers.length === 0 || !peers.every(isLocal)) && (entries.length === 0 || entries.some(isDns));
}

/** The policies that limit this direction of a workload's pods. */
function isolating(
  policies: readonly KubeObject[],
  direction: Direction,
  own: KubeObject,
): readonly KubeObject[] {
  return policies.filter(({ spec }) => {
    const types = itemsAt(spec, 'policyTypes');
    const hasRules = itemsAt(spec, FIELDS[direction].rules).length > 0;
    const isImplied = types.length === 0 && (direction === 'Ingress' || hasRules);
    return (isImplied || types.includes(direction)) && selectsPods(spec, own);
  });
}

function serverDoubt(
  policies: readonly KubeObject[],
  direction: Direction,
  connection: PodConnection,
): StartProblem | undefined {
  const { job, server, port } = connection;
  const [own, peer] = direction === 'Ingress' ? [server, job] : [job, server];
  const fields = FIELDS[direction];
  const applying = isolating(policies, direction, own);
  const isAllowed = applying
    .flatMap(({ spec }) => itemsAt(spec, fields.rules))
    .filter((rule) => allowsServerPort(rule, connection))
    .map((rule) => itemsAt(rule, fields.peers))
    .some((peers) => peers.length === 0 || peers.some((one) => selectsPeer(one, peer)));
  if (applying[0] === undefined || isAllowed) return undefined;
  return {
    effect: 'doubt',
    isLikely: true,
    since: latestOf(applying.map((one) => lastWrittenAt(one))),
    what: `NetworkPolicy ${applying[0].metadata.name} blocks the backup's connection to the server`,
    fix: `add an ${fields.rules} rule${port ? ` for port ${port}` : ''}; the backup's pods have the label app.kubernetes.io/name: minutehand-backup`,
  };
}

/** Many clusters allow DNS in a policy of their network plugin, so this doubt raises no alarm. */
function dnsDoubt(policies: readonly KubeObject[], connection: PodConnection): StartProblem | undefined {
  const applying = isolating(policies, 'Egress', connection.job);
  const rules = applying.flatMap(({ spec }) => itemsAt(spec, 'egress'));
  if (applying[0] === undefined || rules.some((rule) => mayAllowDns(rule, connection))) return undefined;
  const what = `NetworkPolicy ${applying[0].metadata.name} blocks the backup's DNS queries`;
  return { effect: 'doubt', what, fix: 'add an egress rule for port 53' };
}

export function policyDoubts(connection: PodConnection, { labelled }: Live): readonly StartProblem[] {
  const { namespace = '' } = connection.server.metadata;
  const policies = objectsIfRead(labelled({ type: NETWORK_POLICY, namespace, labels: {} }));
  const ingress = serverDoubt(policies, 'Ingress', connection);
  const egress = serverDoubt(policies, 'Egress', connection) ?? dnsDoubt(policies, connection);
  return [ingress, egress].filter((one) => one !== undefined);
}
