import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { decodeText } from '#core/text/decode-text.ts';
import type { Environment } from '#net/proxy.ts';
import { ConnectionError } from '#store/cluster/http/connection.ts';
import type { KubeConfigLike } from '#store/port.ts';

/** The kubectl flags of the same names. */
export interface KubeconfigRequest {
  readonly kubeconfig?: string | KubeConfigLike | undefined;
  readonly context?: string | undefined;
  readonly cluster?: string | undefined;
  readonly user?: string | undefined;
  readonly as?: string | undefined;
}

/** @throws ConnectionError */
export function readText(file: string, what: string, fix?: string): string {
  try {
    return decodeText(readFileSync(file));
  } catch (error) {
    throw new ConnectionError(`${what} cannot be read: ${(error as Error).message}${fix ? `; ${fix}` : ''}`);
  }
}

/** Returns the existing kubeconfig files in order of precedence. A `--kubeconfig` file must exist. */
export function kubeconfigFiles({ kubeconfig }: KubeconfigRequest, env: Environment): readonly string[] {
  if (typeof kubeconfig === 'string') return [kubeconfig];
  const list = (env['KUBECONFIG'] ?? '').split(delimiter).filter((file) => file !== '');
  if (list.length > 0) return list.filter((file) => existsSync(file));
  const home = env['HOME'] || env['USERPROFILE'];
  // Without a home directory, the path would resolve inside the untrusted working directory.
  const usual = home ? [join(home, '.kube', 'config')] : [];
  return usual.filter((file) => existsSync(file));
}
