import { omitUndefined } from '#core/object/omit-undefined.ts';
import { ProxyError } from '#net/proxy.ts';
import { connect } from './auth/connect.ts';
import type { KubeconfigRequest } from './auth/kubeconfig-files.ts';
import { ConnectionError } from './http/connection.ts';
import type { NamespaceScope } from './http/session.ts';
import {
  type ClusterOptions,
  type ClusterStore,
  openClusterStore,
  TIMEOUT_MS,
} from './open-cluster-store.ts';

export interface OpenClusterOptions extends KubeconfigRequest, NamespaceScope {
  readonly timeoutMs?: number | undefined;
  readonly retryBudgetMs?: number | undefined;
  readonly dryRun: boolean;
  readonly onUnanswered?: ClusterOptions['onUnanswered'];
  readonly contextFallback?: boolean | undefined;
}

/** The default wait for credentials when there is no terminal. */
const LOGIN_TIMEOUT_MS = 60_000;

interface Surroundings extends Pick<ClusterOptions, 'clock' | 'stop' | 'onLargeList'> {
  readonly onPrompt?: (text: string) => void;
  readonly env: Readonly<Record<string, string | undefined>>;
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
  { env, clock, stop = new AbortController().signal, onLargeList, onPrompt }: Surroundings,
): Promise<OpenedCluster> {
  const {
    namespaces,
    fallback,
    timeoutMs = TIMEOUT_MS,
    retryBudgetMs,
    dryRun,
    onUnanswered,
    contextFallback,
    ...wanted
  } = options;
  try {
    const connection = await connect(wanted, {
      env,
      timeoutMs: options.timeoutMs ?? LOGIN_TIMEOUT_MS,
      clock,
      stop,
      onPrompt,
    });
    const store = openClusterStore(
      omitUndefined({
        connection,
        reach: { namespaces, fallback },
        timeoutMs,
        retryBudgetMs,
        dryRun,
        contextFallback,
        onUnanswered,
        clock,
        stop,
        onLargeList,
      }),
    );
    return { ok: true, store };
  } catch (error) {
    if (error instanceof ConnectionError || error instanceof ProxyError) {
      return { ok: false, message: error.message, stopped: stop.aborted };
    }
    throw error;
  }
}
