/** With `tenants.enabled`, the chart publishes the settings that name no URL and no other namespace. */

import type { OpenedStore, Registry } from '#app/ports.ts';
import { keyIn } from '#core/kind/backup-rules.ts';
import type { Json } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { textAt } from '#core/object/value-at.ts';
import { CONFIG_MAP, type Installation, readCandidate } from './installation.ts';

const ROLE_BINDING = resourceType('rbac.authorization.k8s.io', 'v1', 'RoleBinding', 'rolebindings');
/** Stands for `workloadNamespaces` without the tenant's. An empty list would mean all of them. */
const OTHERS = ['(others)'];

/** Reads the installation as it applies to one namespace. Undefined if none is published. */
export async function findTenantInstallation(
  registry: Registry,
  store: OpenedStore,
  namespace: string,
): Promise<Installation | undefined> {
  const read = await store.get(CONFIG_MAP, keyIn(CONFIG_MAP, 'kube-public', 'minutehand'));
  if (read.state !== 'found') return undefined;
  const field = (name: string) => textAt(read.object['data'] as Json, name);
  const found = readCandidate(registry, read, undefined, field('args')?.split(' '))?.installation;
  if (found?.state !== 'found') return found;
  const [isUnread, forbidsJobs] = await Promise.all(
    ['namespacesBinding', 'workloadNamespacesBinding']
      .map(field)
      .map(
        async (name) =>
          name && (await store.get(ROLE_BINDING, keyIn(ROLE_BINDING, namespace, name))).state === 'missing',
      ),
  );
  const { config, permissions } = found;
  return {
    ...found,
    config: { ...config, namespaces: isUnread ? [] : undefined },
    permissions: permissions && { ...permissions, workloadNamespaces: forbidsJobs ? OTHERS : [] },
    suspended: field('suspended') === 'true',
    tenant: {
      namespace,
      tickLease: { namespace: config.lease?.namespace ?? '', name: field('tickLease') ?? '' },
    },
  };
}
