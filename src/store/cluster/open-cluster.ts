import { type Environment, ProxyError } from '#net/proxy.ts';
import { connect } from './auth/connect.ts';
import type { KubeconfigRequest } from './auth/kubeconfig-files.ts';
import { ConnectionError } from './http/connection.ts';
import type { NamespaceScope } from './http/session.ts';
import { type ClusterOptions, type ClusterStore, openClusterStore } from './open-cluster-store.ts';

export type OpenClusterOptions = KubeconfigRequest &
  NamespaceScope &
  Pick<
    ClusterOptions,
    'timeoutMs' | 'retryBudgetMs' | 'dryRun' | 'onUnanswered' | 'contextFallback' | 'localTypes'
  >;

/** The default wait for credentials when there is no terminal. */
const LOGIN_TIMEOUT_MS = 60_000;

interface Surroundings extends Pick<ClusterOptions, 'clock' | 'stop'> {
  readonly onPrompt?: (text: string) => void;
  readonly env: Environment;
}

export type OpenedCluster =
  | { readonly ok: true; readonly store: ClusterStore }
  /** The kubeconfig is missing or unusable. */
  | {
      readonly ok: false;
      readonly message: string;
      /** The failure was caused by shutdown, not by the credentials. */
      readonly stopped: boolean;
    };

/** Resolves the connection and opens the store without contacting the API server. */
export async function openCluster(
  options: OpenClusterOptions,
  { env, clock, stop = new AbortController().signal, onPrompt }: Surroundings,
): Promise<OpenedCluster> {
  const { kubeconfig, context, cluster, user, as, namespaces, fallback, ...settings } = options;
  const timeoutMs = settings.timeoutMs ?? LOGIN_TIMEOUT_MS;
  try {
    const wanted = { kubeconfig, context, cluster, user, as };
    const connection = await connect(wanted, { env, timeoutMs, clock, stop, onPrompt });
    const reach = { namespaces, fallback };
    return {
      ok: true,
      store: openClusterStore({ ...settings, connection, reach, clock, stop }),
    };
  } catch (error) {
    if (error instanceof ConnectionError || error instanceof ProxyError) {
      return { ok: false, message: error.message, stopped: stop.aborted };
    }
    throw error;
  }
}
