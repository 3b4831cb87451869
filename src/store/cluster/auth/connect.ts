import { type Connection, ConnectionError } from '#store/cluster/http/connection.ts';
import type { ConnectContext } from './connect-context.ts';
import { inClusterConnection, isInCluster } from './in-cluster.ts';
import { type KubeconfigRequest, kubeconfigFiles } from './kubeconfig-files.ts';

const NOTHING =
  'no cluster to read: specify a kubeconfig with --kubeconfig or KUBECONFIG, or manifests with -f';

/**
 * Connects with a kubeconfig, or else with the in-cluster service account, as kubectl does. The kubeconfig
 * code is loaded lazily.
 * @throws ConnectionError
 */
export async function connect(request: KubeconfigRequest, context: ConnectContext): Promise<Connection> {
  const { env } = context;
  if (request.kubeconfig !== undefined || kubeconfigFiles(request, env).length > 0) {
    const { kubeconfigConnection } = await import('./kubeconfig.ts');
    return kubeconfigConnection(request, context);
  }
  const isNamed = Object.values(request).some((value) => value !== undefined);
  if (isNamed || !isInCluster(env)) throw new ConnectionError(NOTHING);
  return inClusterConnection(env);
}
