/** Resolves the URL of backup storage to a Service of the same cluster. */

import { type BackupReference, type Chart, type Inventory, isUncertain } from '#core/kind/backup-rules.ts';
import { keyId, keyIn } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { textMembers } from '#core/object/value-at.ts';
import { readPath } from '#schedules/operators/forecast/paths.ts';
import { fieldsOf } from './providers.ts';

const SERVICE = { group: '', kind: 'Service' };
/** Skips schemes such as `s3:http://` and credentials, and captures `NAME`, `NAME.NAMESPACE` or `NAME.NAMESPACE.svc`. */
const HOST =
  /^(?:[a-z\d]+:(?!\d+(?:\/|$))(?:\/\/)?){0,2}(?:[^@/]*@)?([a-z][a-z\d-]*)(?:\.([a-z\d-]+)(\.svc(?:\.[a-z.]+)?)?)?(?:[:/]|$)/;
const ADDRESS_FIELD = /(?:endpoints?|url|repository|target)$/i;

export function endpointReferences(
  url: string,
  { via, path }: Pick<BackupReference, 'via' | 'path'>,
  { declared, charts, pods }: Inventory,
): readonly BackupReference[] {
  const [, name, namespace = via[0]?.namespace, suffix] = HOST.exec(url) ?? [];
  const services = declared(SERVICE);
  if (name === undefined || services === undefined || isUncertain([name, namespace ?? ''])) return [];
  const key = keyIn(SERVICE, namespace, name);
  const inNamespace = ({ metadata }: KubeObject): boolean => metadata.namespace === namespace;
  const service = services.find((one) => inNamespace(one) && one.metadata.name === name);
  // A chart names its Services after its release.
  const hasChart = charts.some(
    ({ destination, programs }) =>
      destination === namespace && programs.some((one) => `${name}-`.startsWith(`${one}-`)),
  );
  const selector = Object.entries(textMembers(service && readPath(service, 'spec.selector')));
  const hasPod = pods.some(
    (pod) => inNamespace(pod) && selector.every(([label, value]) => pod.metadata.labels?.[label] === value),
  );
  const what = `its Service ${namespace}/${name}`;
  const own: BackupReference = {
    role: 'endpoint',
    id: keyId(key),
    what,
    key,
    state: service || hasChart ? 'found' : 'absent',
    via,
    path,
    // Without `.svc`, the host may be outside the cluster.
    absence: suffix ? 'evidence' : 'removal',
    others: services.map(({ metadata }) => keyIn(SERVICE, metadata.namespace, metadata.name)),
  };
  if (selector.length === 0) return [own];
  const state = hasPod || hasChart ? 'found' : 'absent';
  return [own, { ...own, id: `${own.id} pods`, what: `the workload of ${what}`, state, absence: 'removal' }];
}

function decoded(text: string): string {
  return /^(?:[\w+/]{4})*(?:[\w+/]{2}==|[\w+/]{3}=)?$/.test(text) && !/_/.test(text) ? atob(text) : text;
}

/** Finds the Services in the addresses of a Secret, a setting or the values of a chart. */
export function mentionedHosts(
  source: KubeObject | Chart,
  via: readonly ObjectKey[],
  inventory: Inventory,
): readonly BackupReference[] {
  return fieldsOf(source)
    .filter(
      ({ label, value }) => typeof value === 'string' && value.length < 1000 && ADDRESS_FIELD.test(label),
    )
    .map(({ label, value }) => (label.startsWith('data.') ? decoded(String(value)) : String(value)))
    .filter((url) => url.includes(':'))
    .flatMap((url) => endpointReferences(url, { via, path: [] }, inventory))
    .map((one) => ({ ...one, absence: 'removal' }));
}
