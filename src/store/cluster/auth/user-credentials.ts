import { sep } from 'node:path';
import {
  type ConnectContext,
  ConnectionError,
  type Credentials,
  checkToken,
} from '#store/cluster/http/connection.ts';
import type { KubeConfigLike } from '#store/port.ts';
import { execCredential } from './exec-credential.ts';
import { readText } from './kubeconfig-files.ts';
import { type Cluster, User } from './kubeconfig-schema.ts';
import { currentIdToken, refreshTimeOf } from './oidc-refresh.ts';
import { describeEntry, type KubeconfigEntry, resolvePath } from './read-kubeconfig.ts';
import { checkCertificate, checkKeyPair, pemSource } from './tls-material.ts';

/** The exec plugins that replace the auth-providers which kubectl has removed. */
const PLUGINS: ReadonlyMap<unknown, string> = new Map([
  ['azure', 'kubelogin'],
  ['gcp', 'gke-gcloud-auth-plugin'],
]);
const NOT_CREDENTIALS = ['as', 'as-uid', 'as-groups', 'as-user-extra', 'extensions'];
const EXEC_EXTENSION = 'client.authentication.k8s.io/exec';

/** Lets a `KubeConfig` produce the TLS options and headers. Its agent is dropped, because it does not pool. */
export async function applyKubeConfig(
  config: KubeConfigLike,
  describeError: (error: NodeJS.ErrnoException) => string,
): Promise<Credentials> {
  const options: Credentials['tls'] & { agent?: unknown; auth?: string; headers?: Record<string, string> } =
    {};
  await config.applyToHTTPSOptions(options).catch((error) => {
    throw new ConnectionError(describeError(error));
  });
  const { agent: _agent, auth, headers, ...tls } = options;
  const basic = auth && { Authorization: `Basic ${Buffer.from(auth).toString('base64')}` };
  return { tls, headers: { ...basic, ...headers } };
}

/** Finds credentials that conflict, or that would silently leave the connection anonymous. */
function problemOf(user: User): string | undefined {
  const { token, tokenFile, username, password, exec, 'auth-provider': provider } = user;
  if (exec && provider) return 'both exec and auth-provider; remove one';
  if ((username || password) && (token || tokenFile))
    return 'both a token and a username or password; only one of them can be sent';
  if (password && !username) return 'a password and no username';
  const fields = Object.keys(user).filter((key) => !NOT_CREDENTIALS.includes(key));
  // Unknown keys are not shown, because one may be a token without its `token:` prefix.
  const known = fields.filter((key) => Object.hasOwn(User.shape, key));
  if (fields.length === 0 || known.some((key) => user[key])) return undefined;
  return `no credentials: ${known.length === 0 ? 'its fields are not known' : `${known.join(', ')} has no value`}`;
}

function noValidToken(user: KubeconfigEntry<User>): string {
  const provider = `the auth-provider ${user.value['auth-provider']?.name} of ${describeEntry('user', user)}`;
  return `${provider} returned no valid token; log in again, or use the exec plugin of your provider`;
}

/** Selects the source of the Authorization header, in kubectl's order, as fields of a `KubeConfig` user. */
async function loginOf(user: KubeconfigEntry<User>, owner: string, context: ConnectContext) {
  const { token, tokenFile, username, password, 'auth-provider': provider } = user.value;
  if (tokenFile) {
    const file = resolvePath(user, tokenFile);
    const what = `the tokenFile ${file} of ${owner}`;
    return { token: checkToken(readText(file, what).trim(), what) };
  }
  if (token) return { token: checkToken(token, `the token of ${owner}`) };
  if (username || !provider) return { username: username ?? '', password: password ?? '' };
  const { name, config } = provider;
  if (PLUGINS.has(name))
    throw new ConnectionError(
      `${owner} has the auth-provider ${name}, which kubectl has removed too; use the exec plugin ${PLUGINS.get(name)}`,
    );
  if (name !== 'oidc') throw new ConnectionError(`${owner} has an unknown auth-provider; use exec, or oidc`);
  const stored = await currentIdToken(config ?? {}, user.file, owner, context);
  if (!stored) throw new ConnectionError(noValidToken(user));
  checkToken(stored, `the auth-provider token of ${owner}`);
  return { token: stored, expires: refreshTimeOf(stored) };
}

/**
 * Resolves the TLS options and credentials of a kubeconfig's cluster and user.
 * @throws ConnectionError
 */
export async function userCredentials(
  server: string,
  cluster: KubeconfigEntry<Cluster>,
  user: KubeconfigEntry<User>,
  context: ConnectContext,
): Promise<Credentials> {
  const owner = describeEntry('user', user);
  const problem = problemOf(user.value);
  if (problem) throw new ConnectionError(`${owner} has ${problem}`);
  const ca = pemSource(cluster, 'certificate-authority', describeEntry('cluster', cluster));
  const cert = pemSource(user, 'client-certificate', owner);
  const key = pemSource(user, 'client-key', owner);
  const keyPair = { certData: cert.data, certFile: cert.file, keyData: key.data, keyFile: key.file };
  const { expires, ...login } = await loginOf(user, owner, context);
  const tlsServerName = cluster.value['tls-server-name'] ?? '';
  const skipTLSVerify = cluster.value['insecure-skip-tls-verify'] ?? false;

  // The client supplies only certificates and stored tokens. Unlike kubectl, it ignores `tokenFile`, impersonated
  // groups and proxy variables, loses refreshed OIDC tokens, and runs plugins without a timeout.
  const { KubeConfig } = await import('@kubernetes/client-node/dist/config.js');
  const config = new KubeConfig();
  config.loadFromClusterAndUser(
    { name: cluster.name, server, caData: ca.data, caFile: ca.file, tlsServerName, skipTLSVerify },
    { name: user.name, ...keyPair, ...login },
  );
  const { tls, headers } = await applyKubeConfig(config, ({ path, message }) => {
    const what = [ca, cert, key].find(({ file }) => file === path)?.field ?? 'a certificate or key file';
    return `${what} cannot be read: ${message}`;
  });
  checkCertificate(tls.ca, ca.what);
  if (tls.key && !tls.cert) throw new ConnectionError(`${owner} has a client-key and no client-certificate`);
  if (tls.cert && !tls.key) throw new ConnectionError(`${owner} has a client-certificate and no client-key`);
  checkKeyPair(tls, cert.what, key.what);

  // As in kubectl, the plugin runs only if there are no static credentials.
  const { exec } = user.value;
  if (!exec || headers.Authorization || tls.cert) return { tls, headers, expires };
  // A command without a directory is looked up in PATH.
  const command = exec.command?.includes(sep) ? resolvePath(user, exec.command) : exec.command;
  const info = {
    server,
    'tls-server-name': tls.servername,
    'insecure-skip-tls-verify': skipTLSVerify || undefined,
    'certificate-authority-data': tls.ca?.toString('base64'),
    'proxy-url': cluster.value['proxy-url'] ?? undefined,
    config: cluster.value.extensions?.find(({ name }) => name === EXEC_EXTENSION)?.extension,
  };
  const issued = await execCredential({ ...exec, command }, owner, info, context);
  return { ...issued, tls: { ...tls, ...issued.tls } };
}
