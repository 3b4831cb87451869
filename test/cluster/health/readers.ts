import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { request } from '#test/cluster/support/request.ts';
import type { Site } from './site.ts';
import { typeOf } from './types.ts';

const RBAC = 'rbac.authorization.k8s.io';

/**
 * Creates a user who can list only in the site's namespace: these resources, or those of `minutehand-read`.
 * @returns a kubeconfig whose context has that namespace
 */
export async function namespaceReader(site: Site, resources?: readonly string[]): Promise<string> {
  const { server, namespace } = site;
  const { name } = (await site.create(typeOf('v1', 'ServiceAccount'), {})).metadata;
  if (resources) {
    // Like the built-in role view, it has events only in the core group.
    const rules = [{ apiGroups: ['', 'batch'], resources, verbs: ['get', 'list'] }];
    await site.create(typeOf(`${RBAC}/v1`, 'Role'), { rules });
  }
  await site.create(typeOf(`${RBAC}/v1`, 'RoleBinding'), {
    roleRef: {
      apiGroup: RBAC,
      ...(resources ? { kind: 'Role', name } : { kind: 'ClusterRole', name: 'minutehand-read' }),
    },
    subjects: [{ kind: 'ServiceAccount', namespace, name }],
  });
  const token = await server.tokenFor(namespace, name);
  await site.until('the binding takes effect', async () => {
    const { status } = await request(server, 'GET', `/apis/batch/v1/namespaces/${namespace}/jobs`, { token });
    return status === 200;
  });
  const kubeconfig = await server.kubeconfigFor(token);
  await mustKubectl(server, [
    'config',
    'set-context',
    'test',
    '--namespace',
    namespace,
    '--kubeconfig',
    kubeconfig,
  ]);
  return kubeconfig;
}
