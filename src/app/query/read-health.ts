import { assessSchedule, type HealthInput, worstFirst } from '#analysis/health/assess.ts';
import type { Evidence, ScheduleHealth } from '#analysis/health/health.ts';
import type { StartProblems } from '#analysis/next-run/next-run.ts';
import { POD } from '#api/resources.ts';
import type { Session } from '#app/load/session.ts';
import type { NextRunOptions } from '#app/next-run/read-next-runs.ts';
import { readNextRuns } from '#app/next-run/read-next-runs.ts';
import { listTypes } from '#app/tick/staged-read.ts';
import type { Tick } from '#app/tick/tick.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { incompleteReason, type Listing, type Observed, typeId } from '#core/model/observed.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CORE_WARNING_EVENT, WARNING_EVENT } from '#core/object/resource.ts';
import type { PodSelector } from '#core/run/phase.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Store } from '#store/port.ts';
import { withStorageProblems } from './storage-health.ts';

const LISTS_AT_ONCE = 8;
/** Label values per list request, limited to keep the URL short. */
const VALUES_PER_LIST = 60;
const LABEL_VALUE = /^\w([\w.-]{0,61}\w)?$/;

export interface HealthReadResult {
  /** Worst first. */
  readonly rows: readonly ScheduleHealth[];
  /** False if the runs of a forecast-only kind could not be read, so that its failures go unnoticed. */
  readonly hasAllRuns: boolean;
  readonly startProblems: StartProblems;
  /** Names the lists that could not be read. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Lists the runs of the forecast-only schedules. */
function observeOperatorRuns(
  store: Store,
  { reconciliation }: Tick,
  { schedules }: ChangeSet,
): Promise<Observed> {
  const sources = schedules.flatMap(({ key }) => {
    const entry = reconciliation.entries.get(keyId(key));
    if (entry === undefined || entry.decision !== undefined) return [];
    const all = [...entry.triggers.map(({ runs }) => runs), entry.schedule.gaps];
    return all.flatMap((source) =>
      source ? { compact: undefined, ...source, namespace: key.namespace } : [],
    );
  });
  const byType = Map.groupBy(sources, ({ type }) => typeId(type));
  return listTypes(
    store,
    sources.map(({ type }) => type),
    (type) => {
      const users = byType.get(typeId(type)) ?? [];
      const namespaces = [...new Set(users.map(({ namespace }) => namespace))];
      const compact = users[0]?.compact;
      return {
        optional: true,
        records: 'none',
        ...(compact && { compact }),
        ...(namespaces.length <= LISTS_AT_ONCE && { namespaces }),
      };
    },
  );
}

function objectsIn(listing: Listing | undefined, namespace: string): readonly KubeObject[] | undefined {
  return listing?.state === 'read' && !incompleteReason(listing, namespace)
    ? listing.objects.map(({ object }) => object)
    : undefined;
}

function compactPod({ apiVersion, kind, metadata, spec, status = null }: KubeObject): KubeObject {
  const { managedFields: _fields, annotations: _annotations, ...kept } = metadata;
  const { nodeName = null, schedulerName = null } = isObject(spec) ? spec : {};
  return { apiVersion, kind, metadata: kept, spec: { nodeName, schedulerName }, status };
}

function inNamespace(namespace: string) {
  return { namespaces: [namespace], optional: true, records: 'none' } as const;
}

/** Lists a namespace's Warning events from whichever of the two API groups can be read, or is in the files. */
export async function listWarnings(store: Store, namespace: string, isExcerpt = false): Promise<Listing> {
  const listing = await store.list(WARNING_EVENT, inNamespace(namespace));
  if (listing.state !== 'unreadable' && !(isExcerpt && !objectsIn(listing, namespace)?.length))
    return listing;
  const core = await store.list(CORE_WARNING_EVENT, inNamespace(namespace));
  if (core.state !== 'read') return listing;
  const objects = core.objects.map(({ object }) => {
    const { involvedObject: regarding, message: note, lastTimestamp: deprecatedLastTimestamp } = object;
    return { object: { ...object, regarding, note, deprecatedLastTimestamp } };
  });
  return { ...core, objects };
}

/** Collects the pods and events that a first health assessment requests, to read them in a few lists. */
function evidenceReader(
  store: Store,
  isExcerpt: boolean,
  onUnread: (what: string, listing: Listing) => void,
) {
  const wantedPods = new Map<string, { namespace: string; label: string; values: Set<string> }>();
  const wantedEvents = new Set<string>();
  let requests = 0;
  const asking: Evidence = {
    pods: (namespace, { label, values }) => {
      const wanted = wantedPods.get(`${namespace} ${label}`) ?? { namespace, label, values: new Set() };
      for (const value of values) if (LABEL_VALUE.test(value)) wanted.values.add(value);
      wantedPods.set(`${namespace} ${label}`, wanted);
      requests += 1;
      return undefined;
    },
    warnings: (namespace) => {
      wantedEvents.add(namespace);
      requests += 1;
      return [];
    },
  };
  const listPods = async (namespace: string, anyOf: PodSelector) => {
    const listing = await store.list(POD, { ...inNamespace(namespace), anyOf, compact: compactPod });
    onUnread(POD.plural, listing);
    return objectsIn(listing, namespace);
  };
  const listEvents = async (namespace: string) => {
    const listing = await listWarnings(store, namespace, isExcerpt);
    onUnread(WARNING_EVENT.plural, listing);
    return [namespace, objectsIn(listing, namespace)] as const;
  };
  async function read(): Promise<Evidence> {
    const pods = new Map(
      await mapLimited([...wantedPods], LISTS_AT_ONCE, async ([id, { namespace, label, values }]) => {
        const byName = new Map<string, KubeObject>();
        for (const rest = [...values]; rest.length > 0; ) {
          const anyOf = { label, values: rest.splice(0, VALUES_PER_LIST) };
          const found = await listPods(namespace, anyOf);
          if (found === undefined) return [id, undefined] as const;
          for (const pod of found) byName.set(pod.metadata.name, pod);
        }
        return [id, Map.groupBy(byName.values(), ({ metadata }) => metadata.labels?.[label])] as const;
      }),
    );
    const events = new Map(await mapLimited([...wantedEvents], LISTS_AT_ONCE, listEvents));
    return {
      pods: (namespace, { label, values }) => {
        const byValue = pods.get(`${namespace} ${label}`);
        return byValue && values.flatMap((value) => byValue.get(value) ?? []);
      },
      warnings: (namespace) => events.get(namespace) ?? [],
    };
  }
  return { asking, requests: () => requests, read };
}

/** Assesses the schedules of `changeSet`. It reads pods and events only for those that look wrong. */
export async function readHealth(
  session: Session,
  tick: Tick,
  changeSet: ChangeSet,
  options: Pick<HealthInput, 'startsHistory' | 'applied'> & NextRunOptions = {},
): Promise<HealthReadResult> {
  const { store, origin, history } = session;
  const entries = changeSet.schedules.flatMap(({ key }) => decidedEntry(tick.reconciliation, key) ?? []);
  const { problems: startProblems, ...next } = await readNextRuns(session, tick, entries, options);
  const unread = new Map<string, string>();
  const onUnread = (what: string, listing: Listing): void => {
    if (listing.state === 'unreadable') unread.set(what, listing.fault?.reason ?? listing.reason);
  };
  const runs = await observeOperatorRuns(store, tick, changeSet);
  for (const [id, listing] of runs) onUnread(id, listing);
  const hasAllRuns = unread.size === 0;
  const observed = new Map([...tick.observed, ...runs]);
  const input = {
    ...tick.reconciliation,
    ...options,
    changeSet,
    observed,
    startProblems,
    storedHistory: history?.get,
    isExcerpt: origin === 'manifests',
  };
  const reader = evidenceReader(store, origin === 'manifests', onUnread);
  const asking = { ...input, evidence: reader.asking };
  const first = changeSet.schedules.map((schedule) => {
    const before = reader.requests();
    return { schedule, row: assessSchedule(schedule, asking), isSuspect: reader.requests() > before };
  });
  const informed = { ...input, evidence: await reader.read() };
  const assessed = first.map(({ schedule, row, isSuspect }) =>
    isSuspect ? assessSchedule(schedule, informed) : row,
  );
  const { rows, observed: storage } = await withStorageProblems(store, input, assessed);
  for (const [id, listing] of storage) onUnread(id, listing);
  const diagnostics = [...unread].map(
    ([what, reason]): Diagnostic => ({
      code: 'EvidenceUnreadable',
      severity: 'note',
      what: `${what} could not be read, so some problems or their causes may be missing: ${reason}`,
      fix: 'grant the list verb on them, as the current ClusterRole minutehand-read does for the built-in kinds',
    }),
  );
  return {
    rows: worstFirst(rows),
    hasAllRuns,
    startProblems,
    diagnostics: [...diagnostics, ...next.diagnostics],
  };
}
