import type { OpenedCapture } from '#app/capture/read-capture.ts';
import type { Config } from '#app/config/config.ts';
import { readSettings, type TickSettings } from '#app/config/settings.ts';
import type { StoredHistory } from '#app/history/open-history.ts';
import { type CommonOptions, toInstant, type WriteOptions } from '#app/options.ts';
import type { ClusterOptions, OpenedStore, OrphanRemoval, Ports } from '#app/ports.ts';
import {
  diagnosticError,
  invalidOptions,
  MinutehandError,
  type Notice,
  type UseCaseResult,
} from '#app/result.ts';
import type { Origin } from '#core/capture/capture.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { type Input, NO_INPUT, readInput } from './input.ts';
import type { ManifestSource } from './manifest-source.ts';
import { namespacesToRead, type Selection, selectionOf } from './select.ts';

/** Manifests, plus a state directory for status, runs and events. Writing requires `state`. */
export interface DirectoryStoreRef {
  readonly kind: 'directory';
  readonly manifests: ManifestSource;
  readonly state?: string | undefined;
}

export interface ClusterStoreRef extends ClusterOptions {
  readonly kind: 'cluster';
}

/** Names a store. Each use case opens and closes the store itself. A capture is read-only. */
export type StoreRef =
  | DirectoryStoreRef
  | ClusterStoreRef
  | { readonly kind: 'capture'; readonly file: string };

/** The settings, manifests and current time of one command or library call, before its store is opened. */
export interface Loaded extends TickSettings {
  readonly ports: Ports;
  readonly ref: StoreRef;
  readonly options: WriteOptions;
  readonly origin: Origin;
  readonly input: Input;
  readonly now: Instant;
  readonly selection: Selection;
  /** List in the context's namespace if listing cluster-wide is forbidden. */
  readonly contextFallback: boolean;
  readonly captured?: OpenedCapture | undefined;
  readonly prune?: OrphanRemoval | undefined;
  /** An open connection to reuse, so that a login plugin runs only once. */
  readonly connected?: OpenedStore;
}

export interface Session extends Loaded {
  readonly store: OpenedStore;
  /** Added to the result of the use case, or to its error. */
  readonly notices: Notice[];
  /** Set by the use cases that judge health. */
  readonly history?: StoredHistory | undefined;
}

export function resolveNow(ports: Ports, { now }: CommonOptions, captured?: OpenedCapture): Instant {
  return now === undefined ? (captured?.capture.now ?? instant(ports.clock() / 1000)) : toInstant(now);
}

function originOf(ref: StoreRef): Origin {
  if (ref.kind !== 'directory') return 'cluster';
  return ref.state === undefined ? 'manifests' : 'state';
}

export async function loadCall(
  ports: Ports,
  ref: StoreRef,
  options: WriteOptions,
  focus?: string,
): Promise<Loaded> {
  const { dryRun = 'client' } = options;
  if (dryRun !== 'client' && (dryRun !== 'server' || ref.kind !== 'cluster'))
    throw invalidOptions('`dryRun` must be "client", or "server" with a cluster');
  const captured =
    ref.kind === 'capture'
      ? await (await import('#app/capture/read-capture.ts')).openCapture(ports, ref.file)
      : undefined;
  const origin = captured?.capture.origin ?? originOf(ref);
  const settings = await readSettings(ports, options, origin, captured?.config);
  const selection = selectionOf(options, settings.config);
  const input =
    ref.kind === 'directory'
      ? await readInput(ports, ref.manifests, settings, { ...options, state: ref.state, focus })
      : (captured?.input ?? NO_INPUT);
  const now = resolveNow(ports, options, captured);
  return {
    ...settings,
    ports,
    ref,
    options,
    origin,
    input,
    now,
    selection,
    captured,
    contextFallback: !options.allNamespaces,
  };
}

export async function connectCluster(
  ports: Ports,
  { kind: _kind, ...cluster }: ClusterStoreRef,
  options: WriteOptions,
  config: Config,
  contextFallback = false,
): Promise<OpenedStore> {
  const opened = await ports.openCluster({
    ...cluster,
    ...namespacesToRead(options, config),
    contextFallback,
    timeoutMs: config.requestTimeoutMs,
    retryBudgetMs: config.retryBudgetMs,
    dryRun: options.dryRun === 'server',
  });
  if (opened.ok) return opened.store;
  throw opened.stopped
    ? new MinutehandError('Stopped')
    : new MinutehandError('InvalidConfig', opened.message);
}

async function openStore({
  ports,
  ref,
  options,
  config,
  input,
  now,
  prune,
  captured,
  contextFallback,
}: Loaded): Promise<OpenedStore> {
  if (captured !== undefined) return captured.store;
  if (ref.kind === 'cluster') return connectCluster(ports, ref, options, config, contextFallback);
  const { objects: manifests, paths: sources, complete, unusable } = input;
  const state = ref.kind === 'directory' ? ref.state : undefined;
  return ports.openStore({ manifests, sources, complete, unusable, state, now, prune });
}

/** A use case may filter the store's diagnostics, but the user must always learn that only one namespace was read. */
function fallbackWarning(store: OpenedStore, reported: readonly Diagnostic[]): readonly Diagnostic[] {
  const isFallback = ({ code }: Diagnostic): boolean => code === 'NamespaceFallback';
  return reported.some(isFallback) ? [] : store.diagnostics().filter(isFallback);
}

/** Keeps the store open while `use` runs. */
export async function withSession<R extends UseCaseResult>(
  loaded: Loaded,
  use: (session: Session) => Promise<R>,
): Promise<R> {
  const store = loaded.connected ?? (await openStore(loaded));
  const notices: Notice[] = [];
  try {
    const result = await use({ ...loaded, store, notices });
    const diagnostics = [
      ...loaded.configWarnings,
      ...fallbackWarning(store, result.diagnostics),
      ...result.diagnostics,
    ];
    return { ...result, diagnostics, notices: [...(result.notices ?? []), ...notices] };
  } catch (error) {
    if (error instanceof MinutehandError && error.code !== 'InvalidOptions') {
      error.diagnostics.unshift(...loaded.configWarnings, ...fallbackWarning(store, error.diagnostics));
      error.notices.push(...notices);
    }
    throw error;
  } finally {
    await store.close();
  }
}

/** Creates and locks the state directory. Call it only once a write is expected. */
export async function prepareStore({ store, input }: Session): Promise<void> {
  const preparation = await store.prepare();
  if (preparation.ok) return;
  // The store may have pruned objects before it failed.
  const earlier = store.diagnostics().filter(({ what }) => what !== preparation.diagnostic.what);
  throw diagnosticError('Unavailable', [...input.diagnostics, ...earlier, preparation.diagnostic]);
}
