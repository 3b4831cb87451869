import { join } from 'node:path';
import { connect } from '#store/cluster/auth/connect.ts';
import type { KubeconfigRequest } from '#store/cluster/auth/kubeconfig-files.ts';
import { type ConnectContext, type Connection, ConnectionError } from '#store/cluster/http/connection.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/** One cluster `stage` and one user `ann`, chosen by the current context. */
export function kubeconfigOf(user: unknown, cluster: object = {}): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'stage', cluster: { server: 'https://stage.example:6443', ...cluster } }],
    users: [{ name: 'ann', user }],
    contexts: [{ name: 'stage', context: { cluster: 'stage', user: 'ann' } }],
    'current-context': 'stage',
  });
}

export interface Case extends Partial<ConnectContext> {
  readonly files?: Readonly<Record<string, string>>;
  readonly request?: KubeconfigRequest;
}

/** Connects with a kubeconfig in a new temporary directory that also contains `files`. */
export async function connectBy(config: string, more: Case = {}): Promise<Connection> {
  const { files = {}, request = {}, ...context } = more;
  const directory = await temporaryFolder({ ...files, config });
  return connect(
    { kubeconfig: join(directory, 'config'), ...request },
    {
      env: {},
      timeoutMs: 10_000,
      stop: new AbortController().signal,
      clock: Date.now,
      ...context,
    },
  );
}

/** The message of the expected `ConnectionError`. Any other error is a bug and is rethrown. */
export async function connectionErrorOf(connecting: Promise<unknown>): Promise<string> {
  try {
    await connecting;
  } catch (error) {
    if (error instanceof ConnectionError) return error.message;
    throw error;
  }
  throw new Error('it connected');
}

export async function authorizationOf(connection: Connection): Promise<string | undefined> {
  return (await connection.credentials(false))['Authorization']?.toString();
}

export const V1 = 'client.authentication.k8s.io/v1';

/** A kubeconfig user whose credential plugin runs the script in this Node. */
export function plugin(script: string, more: object = {}): object {
  return {
    exec: {
      apiVersion: V1,
      command: process.execPath,
      args: ['-e', script],
      interactiveMode: 'Never',
      ...more,
    },
  };
}

/** A kubeconfig user whose credential plugin prints `output`. */
export function pluginPrinting(output: unknown, more: object = {}): object {
  const text = typeof output === 'string' ? output : JSON.stringify(output);
  return plugin(`process.stdout.write(${JSON.stringify(text)})`, more);
}

export function credentialOf(status: unknown, apiVersion: string = V1): object {
  return { apiVersion, kind: 'ExecCredential', status };
}
