import type { LabelledReference, LiveObject, LiveReference } from '#core/kind/driver.ts';
import type { Precondition } from '#core/model/change.ts';
import type { ContainerLog } from '#core/model/container-log.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Listing } from '#core/model/observed.ts';
import type { Period } from '#core/model/period.ts';
import type { FieldValue } from '#core/object/field-value.ts';
import type { Json, JsonObject, KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';

/**
 * `transient`: a retry may succeed. `conflict`: a precondition failed. `fieldConflict`: another manager owns
 * a field. `exists`: the name is taken. `terminating`: the namespace is being deleted. `lost`: the lock was
 * lost.
 */
export type FailureKind =
  | 'transient'
  | 'conflict'
  | 'fieldConflict'
  | 'exists'
  | 'forbidden'
  | 'gone'
  | 'invalid'
  | 'terminating'
  | 'lost';

export interface WriteFailure {
  readonly kind: FailureKind;
  /** The caller stopped waiting for the response. */
  readonly isAbandoned?: true;
  /**
   * The API server has called the request forbidden. The kind `forbidden` is wider: it includes an expired token and a
   * read-only state directory, for which a role is no fix.
   */
  readonly isDenied?: true;
  readonly message: string;
  readonly fix?: string;
}

export type WriteResult =
  { readonly ok: true; readonly object: KubeObject } | { readonly ok: false; readonly failure: WriteFailure };

export type ReadResult =
  { readonly state: 'found'; readonly object: KubeObject } | { readonly state: 'missing' } | FailedRead;

export interface FailedRead {
  readonly state: 'failed';
  readonly message: string;
  /** The server did not answer or had an error, so a later read may succeed. */
  readonly isOutage?: true;
  /** The API server has called the request forbidden. */
  readonly isDenied?: true;
}

export type LogResult =
  | { readonly state: 'read'; readonly text: string }
  /** The pod, its node or its log no longer exists, or the end is out of reach. A later read gives the same. */
  | { readonly state: 'gone' }
  | { readonly state: 'forbidden'; readonly message: string }
  | { readonly state: 'failed'; readonly message: string };

export interface LogRequest {
  readonly tailLines?: number | undefined;
  readonly since?: Instant | undefined;
  /** Continues until the container ends. */
  readonly follow: boolean;
  readonly signal: AbortSignal;
  /** The next piece is read once its promise is fulfilled. */
  readonly onPiece: (text: string) => Promise<void>;
}

export type PrepareResult =
  | { readonly ok: true; readonly diagnostics: readonly Diagnostic[] }
  | { readonly ok: false; readonly diagnostic: Diagnostic };

export interface ListOptions {
  /** List only these namespaces. Ignored for cluster-scoped types. */
  readonly namespaces?: readonly string[];
  /** Lists all namespaces even if the store was opened for one, and keeps this type to it. */
  readonly isClusterWide?: boolean;
  /**
   * A store may omit objects with this field value from a cluster-wide list. It records that in the listing's
   * scope, and no namespace then counts as fully read.
   */
  readonly without?: FieldValue;
  /**
   * Which managedFields the caller needs (default: all). `owners` means the owners of the status. `status` adds
   * the time of each write, and `edits` the edited fields of the spec. A store may drop the rest.
   */
  readonly records?: 'none' | 'owners' | 'status' | 'edits';
  /** The caller reports an absent or incomplete list itself, so the store adds no diagnostic. */
  readonly optional?: boolean;
  /** A store may give up on a longer list and report it as `tooLarge`. */
  readonly atMost?: number;
  /**
   * The caller reads the namespaces that it needs if this list fails. A store may give up unless one list covers all
   * namespaces.
   */
  readonly isSpeculative?: boolean;
  /** Once this is true, a store may give up and report the list as unreadable. */
  readonly isCancelled?: () => boolean;
  /** A store may omit objects that have none of these values in the label. */
  readonly anyOf?: { readonly label: string; readonly values: readonly string[] };
  /** A store may omit objects that have this label. */
  readonly withoutLabel?: string;
  /** A store may omit objects with other names. */
  readonly name?: string;
  /**
   * A filter that a store may apply to each page to save memory. If it is set, `without` also applies to lists of
   * `namespaces`. The caller must not treat the result as complete.
   */
  readonly reduce?: (page: readonly KubeObject[]) => readonly KubeObject[];
  /** A store may replace each object with this smaller form as it reads. */
  readonly compact?: (object: KubeObject) => KubeObject;
}

/** Reads and writes objects. Every implementation passes the same contract tests. */
export interface Store {
  /** The name used in messages. */
  readonly description: string;
  /** The maximum number of concurrent writes to different objects. */
  readonly writesAtOnce: number;
  /** Takes the lock. A tick that writes calls this once, before it lists anything. */
  prepare(): Promise<PrepareResult>;
  list(type: ResourceType, narrowing?: ListOptions): Promise<Listing>;
  get(type: ResourceType, key: ObjectKey): Promise<ReadResult>;
  /**
   * Finds an object of any group by kind, using discovery. Cluster-scoped kinds count as not served, because
   * a reference must stay within its namespace.
   */
  find(reference: LiveReference): Promise<LiveObject>;
  /** Lists the objects that have all of the labels, in one namespace or in all. */
  listLabelled(reference: LabelledReference): Promise<Listing>;
  /** Reads the end of a container's log, unmasked. Only the cluster store implements it. */
  readLog?(log: ContainerLog, timeoutMs: number): Promise<LogResult>;
  /** Reads a log of any length, unmasked and with timestamps. The result has no text. Only the cluster store implements it. */
  streamLog?(log: ContainerLog, request: LogRequest): Promise<LogResult>;
  /**
   * Creates an object and never modifies an existing one. The status in the body is dropped, unless the CRD
   * has no status subresource.
   */
  create(type: ResourceType, object: KubeObject): Promise<WriteResult>;
  /**
   * Replaces the status fields that Minutehand owns. Fails with `gone` if the CRD has no status subresource;
   * pass the status to `create` in that case. Annotations are replaced the same way, for types whose status
   * writes keep them (Jobs). `force` overwrites the fields of other managers.
   */
  applyStatus(
    type: ResourceType,
    key: ObjectKey,
    precondition: Precondition,
    fields: JsonObject,
    annotations?: Readonly<Record<string, string>>,
    force?: boolean,
  ): Promise<WriteResult>;
  /**
   * Sets annotations, or removes those that are null. Fails unless uid and resourceVersion still match.
   * Writes nothing if nothing changes. `labels` are written the same way. They only index long lists, so a store that
   * reads every list whole may ignore them.
   */
  annotate(
    type: ResourceType,
    key: ObjectKey,
    precondition: Precondition,
    annotations: Readonly<Record<string, string | null>>,
    labels?: Readonly<Record<string, string | null>>,
  ): Promise<WriteResult>;
  /**
   * Removes finalizers, with the same precondition as `annotate`. Removing the last one completes a pending
   * deletion.
   */
  removeFinalizers(
    type: ResourceType,
    key: ObjectKey,
    precondition: Precondition,
    finalizers: readonly string[],
  ): Promise<WriteResult>;
  /**
   * Sets one spec field, such as `['schedule', 'suspend']`, with the same precondition as `annotate`. Fails
   * with `invalid` if the parent field is missing or the object comes from a manifest.
   */
  setSpecField(
    type: ResourceType,
    key: ObjectKey,
    precondition: Precondition,
    path: readonly string[],
    value: Json,
  ): Promise<WriteResult>;
  /** Applies a JSON merge patch, whatever the resourceVersion. Only the cluster store implements it. */
  mergePatch?(type: ResourceType, key: ObjectKey, uid: string, patch: JsonObject): Promise<WriteResult>;
  /**
   * Sets a calendar's annotations through the status subresource, whatever the resourceVersion. Null removes one. Only
   * the cluster store implements it, and only built-in types keep such annotations.
   */
  annotateThroughStatus?(
    type: ResourceType,
    key: ObjectKey,
    uid: string,
    annotations: Readonly<Record<string, string | null>>,
  ): Promise<WriteResult>;
  /** Deletes an object and its dependents, with background or foreground propagation. */
  delete(
    type: ResourceType,
    key: ObjectKey,
    precondition: Precondition,
    propagation?: 'Foreground',
  ): Promise<WriteResult>;
  /** Deletes an object and its dependents, whatever the resourceVersion. Only the cluster store implements it. */
  deleteByUid?(type: ResourceType, key: ObjectKey, uid: string): Promise<WriteResult>;
  /** Releases the store's lock and connections. */
  close(): Promise<void>;
}

/** Details of a Lease whose expiry is implausibly far in the future. */
export interface StuckLease {
  /** How far the last renewal is ahead of our clock. Zero if only the duration is too long. */
  readonly aheadSeconds: number;
}

export interface LeaseHolder {
  readonly name: string;
  readonly since: Instant | undefined;
  /** The lock expires at this time unless it is renewed. */
  readonly until: Instant;
  /** Set if the expiry is later than a holder with a correct clock could have made it. */
  readonly stuck?: StuckLease;
  readonly isExtraTick?: true;
}

/** The time of the last completed tick. An unparsable time is distinct from none. */
export type LastCompletedTick =
  | { readonly state: 'none' }
  | { readonly state: 'at'; readonly at: Instant }
  | { readonly state: 'unreadable'; readonly text: string };

export type LeaseReleaseResult = { readonly ok: true } | { readonly ok: false; readonly message: string };

/** A held lease, which allows the process to write. */
export interface AcquiredLease {
  readonly recorded: LastCompletedTick;
  readonly gaps?: readonly Period[];
  /** True once another process may hold the lease. The caller must stop writing. */
  readonly isLost: () => boolean;
  /** Catches up on a renewal that a long computation has delayed. Check `isLost` afterwards. */
  readonly renewIfDue: () => Promise<void>;
  /** Releases the lease and records the completion time and the gaps, if given. Does nothing if the lease was lost. */
  readonly release: (completed: Instant | undefined, gaps?: readonly Period[]) => Promise<LeaseReleaseResult>;
}

export type LeaseAcquireResult =
  | { readonly state: 'taken'; readonly lease: AcquiredLease }
  | { readonly state: 'held'; readonly by: LeaseHolder }
  | { readonly state: 'failed'; readonly message: string; readonly fix?: string };

/** Prevents concurrent ticks and records when the last one completed. */
export interface LeaseLock {
  /** The name used in messages. */
  readonly description: string;
  /** Acquires the lease without waiting. An expired lease is taken over. */
  readonly take: () => Promise<LeaseAcquireResult>;
}

export type { Listing };

/** A `KubeConfig` of `@kubernetes/client-node`. The type is structural, so that package need not be installed. */
export interface KubeConfigLike {
  getCurrentContext(): string;
  getContextObject(name: string): { readonly namespace?: string } | null;
  getCurrentCluster(): { readonly name: string; readonly server: string; readonly proxyUrl?: string } | null;
  getCurrentUser(): { readonly name: string; readonly impersonateUser?: string } | null;
  applyToHTTPSOptions(options: object): Promise<void>;
}
