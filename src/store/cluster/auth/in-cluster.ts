import { type Connection, ConnectionError } from '#store/cluster/http/connection.ts';
import { bearer } from '#store/cluster/http/header-text.ts';
import { type Environment, readText } from './kubeconfig-files.ts';

/** The service account mount path. */
const SERVICE_ACCOUNT_DIRECTORY = '/var/run/secrets/kubernetes.io/serviceaccount';

function read(path: string): string {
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
    bearer(read(`${directory}/token`).trim(), "the service account's token");
  let header = authorization();
  return {
    description: `cluster ${server}`,
    server,
    tls: { ca: read(`${directory}/ca.crt`) },
    credentials: async (renew) => {
      if (renew) header = authorization();
      return { Authorization: header };
    },
  };
}
