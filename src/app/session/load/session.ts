/** Opens a session: the store and the configuration of one call. */

import type { Config } from '#app/session/config/config.ts';
import { isConfigGiven, readSettings } from '#app/session/config/settings.ts';
import type { StoredHistory } from '#app/session/history/open-history.ts';
import { type CommonOptions, toInstant, type WriteOptions } from '#app/session/options.ts';
import type { ClusterOptions, OpenedStore, OrphanRemoval, Ports } from '#app/session/ports.ts';
import {
  diagnosticError,
  invalidOptions,
  MinutehandError,
  type Notice,
  type UseCaseResult,
} from '#app/session/result.ts';
import type { Origin } from '#core/capture/capture.ts';
import type { SavedPlan } from '#core/change/saved-plan.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { findInstallation } from './cluster-installation.ts';
import { type Input, NO_INPUT, readInput } from './input.ts';
import { errorWithInstallAdvice, withInstallAdvice } from './install-advice.ts';
import type { Installation } from './installation.ts';
import {
  installedSettings,
  type Scope,
  type ScopedSettings,
  sourceNotices,
  usableFor,
} from './installed-settings.ts';
import type { Reader } from './list.ts';
import type { ManifestSource } from './manifest-source.ts';
import type { OpenedCapture } from './open-capture.ts';
import { chooseInstallation } from './releases.ts';
import {
  localTypes,
  namespaceOf,
  namespacesToRead,
  narrowedSelection,
  narrowingOptions,
  selectionOf,
} from './select.ts';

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
  DirectoryStoreRef | ClusterStoreRef | { readonly kind: 'capture'; readonly file: string };

/** One command or library call. */
export interface Call<Options = WriteOptions, Host = Ports> {
  readonly ports: Host;
  readonly ref: StoreRef;
  readonly options: Options;
  /** Default: `all`. */
  readonly scope?: Scope | undefined;
  /** The call starts runs or takes over schedules, so it must not guess the configuration. */
  readonly startsRuns?: boolean;
  /** The call changes no object, so a name may match outside the context's namespace. */
  readonly onlyReads?: boolean;
  /** The call is about an object that only an installation executes, so its absence is worth a note. */
  readonly needsInstallation?: boolean;
  /** The name of the object that the call is about. It selects among the targets of a repository. */
  readonly focus?: string | undefined;
  /** The schedules that the call changes, as `KIND/NAME`. */
  readonly names?: readonly string[];
  /** Runs before the store is opened, and so before a cluster's configuration is known. */
  readonly beforeOpen?: (loaded: Loaded) => Promise<Partial<Loaded>>;
}

/** The settings, manifests and current time of a call. */
export interface Loaded extends Call, ScopedSettings {
  readonly origin: Origin;
  readonly input: Input;
  readonly now: Instant;
  readonly installation: Installation;
  /** Whether the caller's configuration replaces the installation's. */
  readonly hasConfig: boolean;
  /** List in the context's namespace if listing cluster-wide is forbidden. */
  readonly contextFallback: boolean;
  readonly captured?: OpenedCapture | undefined;
  readonly prune?: OrphanRemoval | undefined;
  /** The plan that a tick must match. */
  readonly saved?: (SavedPlan & { readonly file: string }) | undefined;
}

export interface Session extends Loaded, Reader {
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

function withInstallation<L extends Loaded>(loaded: L, found: Installation): L {
  const { ports, options, hasConfig, startsRuns, scope = 'all' } = loaded;
  const installation = hasConfig ? found : usableFor(found, scope, startsRuns);
  const settings = !hasConfig && installedSettings(ports, installation, options, scope);
  return { ...loaded, ...settings, installation };
}

/** Reads everything that needs no store: the given configuration, and the manifests with their installation. */
export async function loadCall(call: Call): Promise<Loaded> {
  const { ports, ref, options, focus } = call;
  const { dryRun = 'client' } = options;
  if (dryRun !== 'client' && (dryRun !== 'server' || ref.kind !== 'cluster'))
    throw invalidOptions('`dryRun` must be "client", or "server" with a cluster');
  const captured =
    ref.kind === 'capture'
      ? await (await import('./open-capture.ts')).openCapture(ports, ref.file)
      : undefined;
  const origin = captured?.capture.origin ?? originOf(ref);
  const settings = await readSettings(ports, options, origin, captured?.config);
  const hasConfig = isConfigGiven(options, settings.config);
  const selection = (hasConfig ? selectionOf : narrowedSelection)(options, settings.config);
  const input =
    ref.kind === 'directory'
      ? await readInput(ports, ref.manifests, settings, {
          ...options,
          state: ref.state,
          focus,
          keepsTexts: true,
          cache: new Map(),
        })
      : (captured?.input ?? NO_INPUT);
  const now = resolveNow(ports, options, captured);
  const installation = chooseInstallation(input.installations, namespaceOf(options));
  const contextFallback = !options.allNamespaces;
  const read = { origin, input, now, selection, captured, installation, hasConfig, contextFallback };
  return withInstallation({ ...call, ...settings, ...read }, installation);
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
    localTypes: localTypes(ports),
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

async function openStore(loaded: Loaded): Promise<OpenedStore> {
  const { ports, ref, options, config, input, now, prune, captured, contextFallback } = loaded;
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

/** The cluster's installation is only read on demand if the caller gave a configuration, as each tick does. */
export async function installationOf(session: Session): Promise<Installation> {
  const { ports, ref, store, options, hasConfig, installation } = session;
  return ref.kind === 'cluster' && hasConfig
    ? findInstallation(ports, store, namespaceOf(options))
    : installation;
}

/**
 * Whether the caller sees no sign of an installation. A report then says nothing about its configuration and run
 * history, unless it is verbose.
 */
export function seemsUninstalled({ ref, hasConfig, installation, options }: Loaded): boolean {
  if (ref.kind !== 'cluster' || hasConfig || options.verbose) return false;
  return installation.state === 'none' || installation.state === 'unknown';
}

/** Throws if the caller has to choose among several installations. */
export function assertOneInstallation({ hasConfig, installation }: Loaded): void {
  if (hasConfig || installation.state !== 'several') return;
  throw new MinutehandError(
    'InvalidConfig',
    `nothing was written, because ${installation.problem}; pass \`namespace\` with a namespace that exactly one covers, or \`config\``,
  );
}

/** Throws if the call starts runs, and the configuration of the ticks is invalid or ambiguous. */
export function assertConfigIsCertain(loaded: Loaded): void {
  const { startsRuns, hasConfig, installation } = loaded;
  if (!startsRuns || hasConfig) return;
  assertOneInstallation(loaded);
  if (installation.state !== 'unusable') return;
  const summary = `nothing was written, because ${installation.problem}`;
  if (installation.isOutage) throw new MinutehandError('Unavailable', summary);
  const fix = [
    'fix: save the configuration that you want, correct it if necessary, and pass --config config.yaml:',
    "kubectl get configmap NAME -n NAMESPACE -o jsonpath='{.data.config\\.yaml}' > config.yaml",
  ];
  throw new MinutehandError('InvalidConfig', summary, [], fix);
}

/** Continues a session with this installation. A tick then reads only the namespaces of that one. */
export function useInstallation(session: Session, installation: Installation): Session {
  const { store, options, scope } = session;
  const installed = withInstallation(session, installation);
  const { config } = installed;
  if (scope === 'tick') store.limitTo?.(namespacesToRead(narrowingOptions(options, config), config));
  return installed;
}

async function withClusterInstallation(session: Session): Promise<Session> {
  const { ports, ref, store, options, hasConfig } = session;
  if (ref.kind !== 'cluster' || hasConfig) return session;
  return useInstallation(session, await findInstallation(ports, store, namespaceOf(options)));
}

/**
 * Opens the store of a call, and keeps it open while `use` runs. The configuration is the caller's, else that of the
 * installation in the cluster or the input, else the default.
 */
export async function withSession<R extends UseCaseResult>(
  call: Call,
  use: (session: Session) => Promise<R>,
): Promise<R> {
  const given = await loadCall(call);
  const loaded = { ...given, ...(await call.beforeOpen?.(given)) };
  const store = await openStore(loaded);
  const notices: Notice[] = [];
  let source: readonly Notice[] = [];
  let { installation } = loaded;
  const warningsFor = (reported: readonly Diagnostic[]) => [
    ...loaded.configWarnings,
    ...fallbackWarning(store, reported),
  ];
  try {
    const session = await withClusterInstallation({ ...loaded, store, notices });
    installation = session.installation;
    // A script that is a cluster's only scheduler stays quiet.
    const isOnlyScheduler = call.startsRuns && session.installation.state === 'none';
    const isReport = !call.startsRuns && !call.needsInstallation && call.scope !== 'tick';
    if (!session.hasConfig && !isOnlyScheduler && !(isReport && seemsUninstalled(session)))
      source = sourceNotices(session.installation, call.scope ?? 'all', call.options.verbose);
    const result = await use(session);
    const diagnostics = [...warningsFor(result.diagnostics), ...result.diagnostics];
    const remarks = { diagnostics, notices: [...source, ...(result.notices ?? []), ...notices] };
    return { ...result, ...withInstallAdvice(remarks, installation) };
  } catch (error) {
    if (error instanceof MinutehandError && error.code !== 'InvalidOptions') {
      error.diagnostics.unshift(...warningsFor(error.diagnostics));
      const namesSource = !['Unavailable', 'InvalidConfig', 'Stopped'].includes(error.code);
      error.notices.push(...(namesSource ? source : []), ...notices);
      throw errorWithInstallAdvice(error, installation);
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
