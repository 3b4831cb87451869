import { shell } from '#core/text/shell-quote.ts';
import { type Settings, serverOption } from './rclone-login.ts';

const LOCAL_PORT = '9000';
const SERVICE_HOST = /^([a-z0-9-]+)\.([a-z0-9-]+)\.svc(\.|$)/;
const DEFAULT_PORTS: Readonly<Record<string, string>> = { 'http:': '80', 'https:': '443', 'sftp:': '22' };

/** Whether rclone's error says that this machine found no server. */
export function isUnreachable(message: string): boolean {
  return /dial tcp|no such host/.test(message);
}

/** Says how to reach a server inside the cluster. */
export function portForwardAdvice(backend: string, prefix: string, env: Settings): string {
  const option = serverOption(backend);
  const address = env[prefix + option] ?? '';
  const scheme = option === 'HOST' ? backend : 'https';
  const url = URL.parse(address.includes('://') ? address : `${scheme}://${address}`);
  const { protocol = 'https:', hostname = '', pathname = '' } = url ?? {};
  const [, service = 'NAME', namespace = 'NAMESPACE'] = SERVICE_HOST.exec(hostname) ?? [];
  const port = env[`${prefix}PORT`] || url?.port || DEFAULT_PORTS[protocol] || 'PORT';
  const forward = shell`kubectl port-forward service/${service} ${LOCAL_PORT}:${port} -n ${namespace}`;
  const localUrl = `${protocol}//127.0.0.1:${LOCAL_PORT}${pathname.replace(/\/$/, '')}`;
  const variables =
    option === 'HOST'
      ? shell`${prefix}HOST=127.0.0.1 ${prefix}PORT=${LOCAL_PORT}`
      : shell`${prefix}${option}=${localUrl}`;
  return `if only the cluster reaches this server, run ${forward}, and set ${variables} in your environment`;
}
