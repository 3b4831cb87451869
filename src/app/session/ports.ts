/** The ports through which every use case does its I/O. */

import type { Driver, RenderedValue } from '#core/kind/driver.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import type { Precondition } from '#core/model/change.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Requests, ServerClock } from '#core/model/requests.ts';
import type {
  FieldPath,
  Json,
  JsonObject,
  KubeObject,
  ObjectKey,
  SourcedObject,
  UnusableObject,
} from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ForecastRecord } from '#schedules/operators/forecast/record.ts';
import type { KubeConfigLike, LeaseLock, Store, WriteResult } from '#store/port.ts';
import type { TickFlags } from './config/overrides.ts';
import type { LeaseName } from './config/parsers.ts';
import type { Notice } from './result.ts';

/** The schedule kinds and drivers that the application knows. */
export interface Registry {
  readonly kinds: readonly ScheduleKind[];
  readonly drivers: readonly Driver[];
  readonly forecastRecords: readonly ForecastRecord[];
}

/** Options for removing the state of objects whose manifest is gone. */
export interface OrphanRemoval {
  /** Reports the objects without removing them. */
  readonly isDry: boolean;
  /** Whether an object is an unfinished run. */
  readonly isUnfinished: (object: KubeObject) => boolean;
}

export interface StoreRequest {
  readonly manifests: readonly SourcedObject[];
  /** The manifests' files and directories, relative to `cwd`. */
  readonly sources: readonly string[];
  /** Every manifest was read, so a missing object does not exist. */
  readonly complete: boolean;
  /** Objects that are declared but malformed. They may exist. */
  readonly unusable?: readonly UnusableObject[];
  /** The state directory, relative to `cwd`. Without it, the store is read-only. */
  readonly state: string | undefined;
  readonly now: Instant;
  /** Undefined keeps the state of objects whose manifest is gone. */
  readonly prune: OrphanRemoval | undefined;
}

export interface ClusterRequest extends ClusterReadScope {
  /** List in the context's namespace if listing cluster-wide is forbidden. */
  readonly contextFallback?: boolean;
  /** If there is a `fallback`, these types are listed only there. */
  readonly localTypes?: readonly ResourceType[];
  readonly kubeconfig?: string | KubeConfigLike | undefined;
  readonly context?: string | undefined;
  readonly cluster?: string | undefined;
  readonly user?: string | undefined;
  readonly as?: string | undefined;
  readonly timeoutMs?: number | undefined;
  readonly retryBudgetMs?: number | undefined;
  /** Writes are checked by the server and not stored. */
  readonly dryRun: boolean;
  /** Called once, when an unanswered request is first retried. */
  readonly onUnanswered?: ((server: string, reason: string) => void) | undefined;
}

export type OpenedCluster =
  | { readonly ok: true; readonly store: OpenedStore }
  /** The kubeconfig is missing or unusable. */
  | {
      readonly ok: false;
      readonly message: string;
      /** The caller asked to stop while connecting. */
      readonly stopped: boolean;
    };

/** A store, with the problems that it found while reading. */
export interface OpenedStore extends Store {
  /** The namespace of the kubeconfig context, if it sets one. */
  readonly contextNamespace?: string | undefined;
  /** The name of the kubeconfig context that has chosen the cluster. */
  readonly contextName?: string | undefined;
  readonly diagnostics: () => readonly Diagnostic[];
  /** Changes the namespaces that later lists read. Cluster only. */
  readonly limitTo?: (scope: ClusterReadScope) => void;
  /** Counts the API requests so far. Cluster only. */
  readonly requests?: () => Requests;
  /** Undefined until a response has had a date. Cluster only. */
  readonly serverClock?: () => ServerClock | undefined;
  /** Takes sole ownership of status fields without changing their values. Cluster only. */
  readonly takeStatus?: (
    type: ResourceType,
    key: ObjectKey,
    precondition: Precondition,
    fields: readonly string[],
  ) => Promise<WriteResult>;
  /** Opens a Lease. Cluster only. `holder` must be unique to the process. `onRead` may throw to prevent all writes. */
  readonly openLease?: (
    lease: LeaseName & { readonly holder: string; readonly onRead?: () => void },
  ) => LeaseLock;
}

export interface ClusterReadScope {
  /** The namespaces to read. Empty means the whole cluster. */
  readonly namespaces: readonly string[];
  /** The namespaces to read if cluster-wide lists are forbidden. */
  readonly fallback: readonly string[];
}

/** Connection options, as in kubectl. The default is the current context, or the pod's service account. */
export type ClusterOptions = Pick<ClusterRequest, 'kubeconfig' | 'context' | 'cluster' | 'user' | 'as'>;

/** `unknown`: a whole argument comes from a variable. A flag's value may still contain a placeholder if it is `valid`. */
export type TickArguments =
  | { readonly state: 'valid'; readonly flags: TickFlags }
  | { readonly state: 'invalid'; readonly problem: string }
  | { readonly state: 'unknown' };

/** Everything that the use cases need from their host. Paths are relative to `cwd`. */
export interface Ports extends Registry {
  readonly cwd: string;
  /** The default directory for downloaded charts and bases. */
  readonly cacheDir: string;
  /** Starts reporting how many builds of a repository have finished. */
  readonly renderProgress?: () => {
    readonly update: (done: number, total: number) => void;
    readonly clear: () => void;
  };
  /** Shows a notice at once, instead of with the result. */
  readonly announce?: (notice: Notice) => void;
  /** Asks for yes or no. An empty answer means `byDefault`, or else no. Set only if a person can answer. */
  readonly confirm?: (question: string, byDefault?: boolean) => Promise<boolean>;
  /** Parses the arguments of an installed tick, as the tick would. Only the command line has the parser. */
  readonly parseTickArguments?: (args: readonly string[]) => Promise<TickArguments>;
  /** Milliseconds since the epoch. */
  readonly clock: () => number;
  /** Whether the caller asked to stop. Checked between writes. */
  readonly isStopped: () => boolean;
  /** Supplies the content of the path `-`. */
  /** May stop once it has more than `maxBytes`. */
  readonly readStdin: (maxBytes?: number) => Promise<Uint8Array>;
  /** Rejects a file of more than `maxBytes` (default: 16 MiB). */
  readonly readText: (path: string, maxBytes?: number) => Promise<string>;
  readonly isDirectory: (path: string) => Promise<boolean>;
  /** Renders each string of a value as a Liquid template. `path` locates the value in errors. */
  readonly renderJson: (value: Json, path: FieldPath, variables: JsonObject) => Promise<RenderedValue>;
  /** A unique identity for locks and Leases. */
  readonly holder: () => Promise<string>;
  readonly openStore: (request: StoreRequest) => Promise<OpenedStore>;
  readonly openCluster: (request: ClusterRequest) => Promise<OpenedCluster>;
}
