import type { Environment } from '#net/proxy.ts';
import {
  bearer,
  type ConnectContext,
  type Connection,
  ConnectionError,
} from '#store/cluster/http/connection.ts';
import { type KubeconfigRequest, kubeconfigFiles, readText } from './kubeconfig-files.ts';

/** The service account mount path. */
const SERVICE_ACCOUNT_DIRECTORY = '/var/run/secrets/kubernetes.io/serviceaccount';

function readMounted(path: string): string {
  const fix = 'a pod needs a service account whose token is mounted (automountServiceAccountToken: true)';
  return readText(path, 'the service account', fix);
}

/** Whether this process runs in a pod. */
export function isInCluster(env: Environment): boolean {
  return Boolean(env['KUBERNETES_SERVICE_HOST']) && Boolean(env['KUBERNETES_SERVICE_PORT']);
}

/** The connection of a pod's service account. The kubelet replaces its token while the pod runs. */
export function inClusterConnection(env: Environment, directory = SERVICE_ACCOUNT_DIRECTORY): Connection {
  const host = env['KUBERNETES_SERVICE_HOST'] ?? '';
  const server = `https://${host.includes(':') ? `[${host}]` : host}:${env['KUBERNETES_SERVICE_PORT']}`;
  if (!URL.canParse(server)) {
    throw new ConnectionError(
      'KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT are not a valid host and port',
    );
  }
  const authorization = (): string =>
    bearer(readMounted(`${directory}/token`).trim(), "the service account's token");
  let header = authorization();
  return {
    description: `cluster ${server}`,
    server,
    tls: { ca: readMounted(`${directory}/ca.crt`) },
    credentials: async (renew) => {
      if (renew) header = authorization();
      return { Authorization: header };
    },
  };
}

const NO_CLUSTER =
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
  if (isNamed || !isInCluster(env)) throw new ConnectionError(NO_CLUSTER);
  return inClusterConnection(env);
}
