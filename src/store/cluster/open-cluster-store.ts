import type { Precondition } from '#core/model/change.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type Listing, typeId } from '#core/model/observed.ts';
import { countResponses, type Requests, type ServerClock } from '#core/model/requests.ts';
import { compareText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { apiVersionOf, EVENT, type ResourceType } from '#core/object/resource.ts';
import type { LeaseLock, ListOptions, Store, WriteResult } from '#store/port.ts';
import { apiClient } from './http/client.ts';
import type { Connection } from './http/connection.ts';
import { createListCache } from './http/list-cache.ts';
import { isTypeAbsent } from './http/served-kind.ts';
import type { NamespaceScope, Session } from './http/session.ts';
import { createLeaseLock, type LeaseOptions, type StartInterval } from './lease/lease-lock.ts';
import { findObject, getObject } from './read/get-object.ts';
import { type IncompleteList, incompleteListErrors, updateUnreadableNamespaces } from './read/list-errors.ts';
import { listType } from './read/list-type.ts';
import { readLog, streamLog } from './read/read-log.ts';
import { annotateThroughStatus } from './write/annotate-through-status.ts';
import { applyStatus, takeStatusOwnership } from './write/apply-status.ts';
import { annotateObject, removeFinalizers, setSpecField } from './write/change-fields.ts';
import { createObject } from './write/create-object.ts';
import { deleteObject } from './write/delete-object.ts';
import { mergePatch } from './write/patch-object.ts';

export interface ClusterOptions {
  readonly connection: Connection;
  readonly reach?: NamespaceScope;
  /** If `reach` has a fallback, these types are listed only there. */
  readonly localTypes?: readonly ResourceType[] | undefined;
  /** List in the context's namespace if listing cluster-wide is forbidden. */
  readonly contextFallback?: boolean | undefined;
  /** The request timeout. Defaults to 10 s. */
  readonly timeoutMs?: number | undefined;
  /** The total retry time per tick. Defaults to 20 s. */
  readonly retryBudgetMs?: number | undefined;
  /** Server-side dry run. */
  readonly dryRun?: boolean;
  /** `Strict` rejects unknown fields. Use it with Minutehand's own CRDs. */
  readonly fieldValidation?: 'Strict' | 'Warn';
  /** Milliseconds since the epoch. */
  readonly clock: () => number;
  readonly sleep?: (ms: number) => Promise<void>;
  /** Schedules Lease renewals. Defaults to a timer. */
  readonly repeat?: StartInterval;
  /** Stops new requests and retries. Writes in flight complete. */
  readonly stop?: AbortSignal;
  readonly onUnanswered?: ((server: string, reason: string) => void) | undefined;
}

export interface ClusterStore extends Store {
  /** The namespace of the kubeconfig context, if it sets one. */
  readonly contextNamespace: string | undefined;
  readonly contextName: string | undefined;
  readonly diagnostics: () => readonly Diagnostic[];
  /** Changes the namespaces that later lists read. */
  readonly limitTo: (scope: NamespaceScope) => void;
  /** Request statistics so far. */
  readonly requests: () => Requests;
  readonly serverClock: () => ServerClock | undefined;
  /** Takes sole ownership of status fields without changing their values. */
  readonly takeStatus: (
    type: ResourceType,
    key: ObjectKey,
    precondition: Precondition,
    fields: readonly string[],
  ) => Promise<WriteResult>;
  readonly openLease: (lease: Omit<LeaseOptions, 'clock' | 'repeat'>) => LeaseLock;
}

/** The default timeout of one request. */
const TIMEOUT_MS = 10_000;
const RETRY_BUDGET_MS = 20_000;
/** More would save round trips, but each create of a backup Job in flight takes about 1 MiB. */
const WRITES_AT_ONCE = 20;
/** A type that is not served is not asked for again for this long, which covers one tick. */
const ABSENCE_MS = 60_000;

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

function undeclared(type: ResourceType, path: string): Diagnostic {
  return {
    code: 'FieldNotDeclared',
    severity: 'warning',
    what: `the installed CRD of ${type.plural} does not declare .status.${path}, so the field is not written`,
    fix: `update the CRD ${type.plural}.${type.group} if it came from Minutehand; never replace an operator's CRD`,
  };
}

function fallbackWarning(namespace: string): Diagnostic {
  return {
    code: 'NamespaceFallback',
    severity: 'warning',
    what: `listing cluster-wide is forbidden, so only the context's namespace ${namespace} was read`,
    fix: 'choose a namespace with -n, or require all of them with -A',
  };
}

/** Reports HTTP 429 responses. */
function throttledNotes(requests: Requests): readonly Diagnostic[] {
  const count = countResponses(requests, '429');
  if (count === 0) return [];
  const note: Diagnostic = {
    code: 'Throttled',
    severity: 'note',
    what: `the server throttled ${count === 1 ? 'a request' : `${count} requests`} (429 Too Many Requests)`,
    why: 'each was retried after the requested delay, up to the retry limit',
  };
  return [note];
}

/** One note covers all types, because a missing operator means several missing CRDs. */
function absentNote(types: readonly ResourceType[]): Diagnostic {
  const sorted = types.toSorted((a, b) => compareText(a.plural, b.plural));
  const parts = [...Map.groupBy(sorted, apiVersionOf)]
    .sort(([a], [b]) => compareText(a, b))
    .map(([version, some]) => `${some.map(({ plural }) => plural).join(', ')} (${version})`);
  const [its, it] = types.length === 1 ? ['its CRD', 'it'] : ['their CRDs', 'them'];
  return {
    code: 'KindAbsent',
    severity: 'note',
    what: `this cluster does not serve ${parts.join('; ')}`,
    fix: `install ${its}; use policies/crd if no operator provides ${it}`,
  };
}

/** A store backed by the Kubernetes API. It has no lock: run names and preconditions make concurrent ticks safe. */
export function openClusterStore(options: ClusterOptions): ClusterStore {
  const { connection, clock } = options;
  const reach: NamespaceScope = { namespaces: [], fallback: [], ...options.reach };
  const found = new Map<string, Diagnostic>();
  const absent = new Map<string, ResourceType>();
  const incomplete = new Map<string, IncompleteList>();
  const report = (diagnostic: Diagnostic): void => {
    found.set(`${diagnostic.code} ${diagnostic.what}`, diagnostic);
  };
  const client = apiClient({
    connection,
    timeoutMs: options.timeoutMs ?? TIMEOUT_MS,
    retryBudgetMs: options.retryBudgetMs ?? RETRY_BUDGET_MS,
    clock,
    sleep: options.sleep ?? pause,
    stop: options.stop ?? new AbortController().signal,
    onUnanswered: options.onUnanswered,
    onWarning: (text) =>
      report({ code: 'ServerWarning', severity: 'warning', what: `the server warns: ${text}` }),
  });
  const home = options.contextFallback === true ? connection.namespace : undefined;
  const lastResort =
    home === undefined ? undefined : { namespace: home, onUse: () => report(fallbackWarning(home)) };
  const seen = createListCache();
  const session: Session = {
    client,
    reach,
    dryRun: options.dryRun === true ? 'All' : undefined,
    fieldValidation: options.fieldValidation ?? 'Warn',
    lastSeen: seen.find,
    undeclared: new Map(),
    noteUndeclared: (type, path) => {
      const paths = session.undeclared.get(typeId(type)) ?? new Set();
      session.undeclared.set(typeId(type), paths.add(path));
      if (!type.optionalStatus?.includes(path)) report(undeclared(type, path));
    },
    discovered: new Map(),
    statusSchemas: new Map(),
  };
  const common = { server: connection.server, lastResort };
  const localTypes = new Set(options.localTypes?.map(typeId));
  const reachOf = (type: ResourceType, { namespaces, isClusterWide }: ListOptions = {}): NamespaceScope => {
    const isLocal =
      localTypes.has(typeId(type)) && reach.fallback.length > 0 && !namespaces && !isClusterWide;
    return isLocal ? { namespaces: reach.fallback, fallback: [] } : reach;
  };
  const ask: Store['list'] = async (type, narrowing) => {
    const listing = await listType(client, { ...common, type, reach: reachOf(type, narrowing), narrowing });
    if (listing.state !== 'unreadable' || listing.fault?.denied !== true) return listing;
    const isAbsent = await isTypeAbsent(session, type);
    return isAbsent ? { state: 'absent' } : listing;
  };
  const absentSince = new Map<string, number>();
  const list: Store['list'] = async (type, narrowing) => {
    const since = absentSince.get(typeId(type));
    if (since !== undefined && clock() - since < ABSENCE_MS) return { state: 'absent' };
    const listing = await ask(type, narrowing);
    if (listing.state === 'absent') absentSince.set(typeId(type), clock());
    return listing;
  };
  return {
    description: connection.description,
    contextNamespace: connection.namespace,
    contextName: connection.contextName,
    writesAtOnce: WRITES_AT_ONCE,
    diagnostics: () => [
      ...found.values(),
      ...incompleteListErrors([...incomplete.values()]),
      ...throttledNotes(client.requests()),
      ...(absent.size === 0 ? [] : [absentNote([...absent.values()])]),
    ],
    requests: client.requests,
    serverClock: client.serverClock,
    limitTo: (scope) => {
      Object.assign(reach, scope);
    },
    prepare: async () => ({ ok: true, diagnostics: [] }),
    list: async (type, narrowing): Promise<Listing> => {
      const listing = await list(type, narrowing);
      if (narrowing?.optional) return listing;
      if (listing.state === 'absent') absent.set(typeId(type), type);
      else absent.delete(typeId(type));
      // Incomplete event lists are not reported, because no decision depends on them.
      const found = listing.state === 'read' && type !== EVENT ? listing.incomplete : undefined;
      const [, before] = incomplete.get(typeId(type)) ?? [];
      const gaps = updateUnreadableNamespaces(before, found, narrowing?.namespaces);
      if (gaps.size === 0) incomplete.delete(typeId(type));
      else incomplete.set(typeId(type), [type, gaps]);
      if (narrowing?.compact === undefined) seen.note(type, listing);
      return listing;
    },
    get: (type, key) => getObject(session, type, key),
    find: (reference) => findObject(session, reference),
    listLabelled: async ({ type, namespace, labels, compact }) => {
      const own = namespace === '' ? reach : { namespaces: [namespace], fallback: [] };
      const narrowing = compact && { compact };
      const listing = await listType(client, { ...common, type, reach: own, labels, narrowing });
      // Cache the objects for later writes.
      if (namespace === '') seen.note(type, listing);
      return listing;
    },
    readLog: (log, timeoutMs) => readLog(session, log, timeoutMs),
    streamLog: (log, request) => streamLog(session, log, request),
    create: (type, object) => createObject(session, type, object),
    applyStatus: (type, key, precondition, fields, annotations, force) =>
      applyStatus(session, { type, key, precondition, fields, annotations, force }),
    annotate: (type, key, precondition, annotations, labels) =>
      annotateObject(session, { type, key, precondition }, annotations, labels),
    removeFinalizers: (type, key, precondition, finalizers) =>
      removeFinalizers(session, { type, key, precondition }, finalizers),
    setSpecField: (type, key, precondition, path, value) =>
      setSpecField(session, { type, key, precondition }, path, value),
    annotateThroughStatus: (type, key, uid, annotations) =>
      annotateThroughStatus(session, { type, key }, uid, annotations),
    deleteByUid: (type, key, uid) => deleteObject(session, { type, key, precondition: { uid } }),
    mergePatch: (type, key, uid, patch) => mergePatch(session, { type, key }, uid, patch),
    delete: (type, key, precondition, propagation) =>
      deleteObject(session, { type, key, precondition }, propagation),
    takeStatus: (type, key, precondition, fields) =>
      takeStatusOwnership(session, { type, key, precondition }, fields),
    openLease: (lease) => createLeaseLock(session, { ...lease, clock, repeat: options.repeat }),
    close: async () => client.close(),
  };
}
