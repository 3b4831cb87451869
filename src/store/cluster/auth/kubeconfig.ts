import { isProxyUrl, proxyAgent, proxyFromEnvironment } from '#net/proxy.ts';
import {
  type ConnectContext,
  type Connection,
  ConnectionError,
  type Credentials,
  headerText,
  type IdentityHeaders,
} from '#store/cluster/http/connection.ts';
import { POOL } from '#store/cluster/http/http.ts';
import type { KubeConfigLike } from '#store/port.ts';
import { type KubeconfigRequest, kubeconfigFiles } from './kubeconfig-files.ts';
import type { User } from './kubeconfig-schema.ts';
import { describeEntry, selectContext } from './read-kubeconfig.ts';
import { applyKubeConfig, userCredentials } from './user-credentials.ts';
import { redactSecrets } from './without-secrets.ts';

/** Node sends headers as Latin-1, and the server reads them as UTF-8. */
function encode(value: string): string {
  return headerText(Buffer.from(value).toString('latin1'), 'the name to impersonate');
}

/**
 * Builds the impersonation headers of a kubeconfig user. `--as` replaces only the user name, as in kubectl.
 * @throws ConnectionError
 */
function impersonationHeaders(user: User, asFlag: string | undefined): IdentityHeaders {
  const headers: Record<string, string | string[]> = {};
  if (user['as-uid']) headers['Impersonate-Uid'] = encode(user['as-uid']);
  if (user['as-groups']?.length) headers['Impersonate-Group'] = user['as-groups'].map(encode);
  for (const [key, values] of Object.entries(user['as-user-extra'] ?? {})) {
    headers[`Impersonate-Extra-${encodeURIComponent(key)}`] = values.map(encode);
  }
  const name = asFlag ?? user.as;
  if (name) return { 'Impersonate-User': encode(name), ...headers };
  if (Object.keys(headers).length === 0) return {};
  throw new ConnectionError(
    'the kubeconfig sets as-groups, as-uid or as-user-extra without a user to impersonate; set `as` or pass --as',
  );
}

function fromFiles(request: KubeconfigRequest, context: ConnectContext) {
  const { cluster, user, namespace, contextName } = selectContext(
    kubeconfigFiles(request, context.env),
    request,
  );
  return {
    cluster: { name: cluster.name, server: cluster.value.server, proxyUrl: cluster.value['proxy-url'] },
    namespace,
    contextName,
    impersonation: impersonationHeaders(user.value, request.as),
    authenticate: (server: string) => userCredentials(server, cluster, user, context),
  };
}

/** A `KubeConfig` caches its credentials and does not reveal their expiry. */
const REAPPLY_MS = 60_000;

function fromObject(config: KubeConfigLike, request: KubeconfigRequest, { clock }: ConnectContext) {
  const cluster = config.getCurrentCluster();
  if (!cluster)
    throw new ConnectionError('the KubeConfig has no current cluster; load it, and set a context');
  return {
    cluster,
    namespace: config.getContextObject(config.getCurrentContext())?.namespace || undefined,
    contextName: config.getCurrentContext(),
    impersonation: impersonationHeaders({ as: config.getCurrentUser()?.impersonateUser }, request.as),
    async authenticate(): Promise<Credentials> {
      // A SyntaxError quotes the output of a plugin.
      const describe = ({ name, message = '' }: Error): string =>
        `the KubeConfig cannot authenticate: ${name === 'SyntaxError' ? 'invalid JSON' : redactSecrets(message, [])}`;
      return { ...(await applyKubeConfig(config, describe)), expires: clock() + REAPPLY_MS };
    },
  };
}

/** Returns the API server URL without a trailing slash. Errors hide any credentials in it. */
function serverOf(server: string | null | undefined, owner: string): string {
  if (!server) throw new ConnectionError(`${owner} has no server; use https://HOST:PORT`);
  const has = `${owner} has server ${JSON.stringify(server.replace(/^(\w*:?\/\/)?.*@/s, '$1…@'))}`;
  // `host:6443` also parses as a URL, with the protocol `host:`.
  const url = /^https?:\/\//i.test(server) && URL.parse(server);
  const address = /^[\w.-]+(?::\d{1,5})?$/.test(server) ? server : 'HOST:PORT';
  if (!url) throw new ConnectionError(`${has}, which is not a URL; use https://${address}`);
  if (url.username || url.password)
    throw new ConnectionError(`${has}, with credentials in it; move them to a user entry`);
  return server.replace(/\/+$/, '').replace(/^https?/i, (scheme) => scheme.toLowerCase());
}

async function resolveConnection(request: KubeconfigRequest, context: ConnectContext) {
  const { kubeconfig } = request;
  const { cluster, namespace, contextName, impersonation, authenticate } =
    typeof kubeconfig === 'object' ? fromObject(kubeconfig, request, context) : fromFiles(request, context);
  const owner = describeEntry('cluster', cluster);
  const server = serverOf(cluster.server, owner);
  const proxy = cluster.proxyUrl || proxyFromEnvironment(server, context.env);
  if (proxy !== undefined && !isProxyUrl(proxy)) {
    const fix = 'use http://HOST:PORT, https://HOST:PORT or socks5://HOST:PORT';
    throw new ConnectionError(`${owner} has an invalid proxy-url; ${fix}`);
  }
  // As in kubectl, a server without TLS gets the impersonation headers, but no credentials.
  const credentials = server.startsWith('https:') ? await authenticate(server) : undefined;
  const { tls = {}, headers, expires = Infinity } = credentials ?? {};
  return { server, namespace, contextName, tls, proxy, headers: { ...headers, ...impersonation }, expires };
}

/**
 * Connects with a `KubeConfig` object, or with the files that kubectl would use.
 * @throws ConnectionError
 */
export async function kubeconfigConnection(
  request: KubeconfigRequest,
  context: ConnectContext,
): Promise<Connection> {
  const first = await resolveConnection(request, context);
  const { server, namespace, contextName, tls, proxy } = first;
  let { headers, expires } = first;
  /** Concurrent requests share one renewal. */
  let renewal: Promise<void> | undefined;

  async function renew(): Promise<void> {
    try {
      const next = await resolveConnection(request, context);
      // If the current context has changed, the new credentials are for another server.
      if (next.server === server) ({ headers, expires } = next);
    } finally {
      renewal = undefined;
      // If renewal failed or returned expired credentials, stop renewing and let the server decide.
      if (context.clock() >= expires) expires = Infinity;
    }
  }

  return {
    description: `cluster ${server}`,
    server,
    namespace,
    contextName,
    tls,
    ...(proxy === undefined ? {} : { agent: await proxyAgent(proxy, server, POOL) }),
    credentials: async (rejected) => {
      if (!rejected && context.clock() < expires) return headers;
      renewal ??= renew();
      await (rejected ? renewal : renewal.catch(() => undefined));
      return headers;
    },
  };
}
