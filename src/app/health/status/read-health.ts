/** Reads the pods, events and logs that explain the health of schedules. */

import { type NextRunOptions, readNextRuns } from '#app/health/next-run/read-next-runs.ts';
import { sharedSinkTest } from '#app/health/notify/routes.ts';
import { installerIn } from '#app/session/load/install-advice.ts';
import {
  inNamespacesOf,
  listType,
  listTypes,
  MAX_NAMESPACES,
  objectsIn,
  type Reader,
} from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import type { Evaluation, Tick } from '#app/tick/tick.ts';
import { withoutDriverJobs } from '#app/tick/without-driver-jobs.ts';
import { waitingLookup } from '#core/after/waiting.ts';
import type { ChangeSet, ScheduleChanges } from '#core/change/change-set.ts';
import type { Entry } from '#core/decide/settle.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { incompleteReason, type Listing, listingOf, type Observed, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { keyId } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { COMPLETED_EVENT, CORE_WARNING_EVENT, EVENT, WARNING_EVENT } from '#core/object/resource.ts';
import { itemsAt, storedFields } from '#core/object/value-at.ts';
import type { PodSelector } from '#core/run/phase.ts';
import { type Installer, withInstallCommand } from '#core/text/install-advice.ts';
import type { StartProblems } from '#health/next-run/next-run.ts';
import { type EventIndex, indexEvents } from '#health/past/events.ts';
import { isCompletion } from '#health/past/failed-jobs.ts';
import { assessSchedule, type HealthInput, worstFirst } from '#health/status/assess.ts';
import type { Evidence, ScheduleHealth } from '#health/status/health.ts';
import { mayAwaitStaging, withStagingProblem } from '#health/status/staging.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { DISK_ADVICE_ANNOTATION } from '#kubernetes/pods/disk-advice.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { ListOptions } from '#store/port.ts';
import { type LogOptions, withLogs } from './read-logs.ts';

const LISTS_AT_ONCE = { first: 8, later: 64 };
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
  reader: Reader,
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
  const types = sources.map(({ type }) => type);
  return listTypes(reader, types, (type) => {
    const users = byType.get(typeId(type)) ?? [];
    const compact = users[0]?.compact;
    return { ...inNamespacesOf(users), ...(compact && { compact }) };
  });
}

/** Lists the workloads of active runs whose status lacks the workload's name. */
async function readUnnamedWorkloads(
  reader: Reader,
  entries: readonly Entry[],
): Promise<readonly KubeObject[]> {
  const wanted = entries.flatMap(({ kind: { workload }, runs }) => {
    if (workload?.recordedName === undefined) return [];
    return runs
      .filter(({ phase, object }) => phase === 'running' && workload.recordedName?.(object) === undefined)
      .map(({ object: { metadata } }) => ({
        type: workload.resource,
        namespace: metadata.namespace ?? '',
        uid: metadata.uid,
      }));
  });
  const owners = new Set(wanted.map(({ uid }) => uid));
  const reduce: ListOptions['reduce'] = (page) => page.filter((one) => owners.has(controllerOf(one)?.uid));
  const types = wanted.map(({ type }) => type);
  const listed = await listTypes(reader, types, () => ({ ...inNamespacesOf(wanted), reduce }));
  return reduce([...listed.values()].flatMap(objectsIn));
}

function completeObjects(listing: Listing, namespace: string): readonly KubeObject[] | undefined {
  return listing.state === 'read' && !incompleteReason(listing, namespace) ? objectsIn(listing) : undefined;
}

function compactPod(pod: KubeObject): KubeObject {
  const { apiVersion, kind, metadata, spec, status = null } = pod;
  const { managedFields: _fields, annotations, ...rest } = metadata;
  const advice = annotations?.[DISK_ADVICE_ANNOTATION];
  const kept = advice === undefined ? rest : { ...rest, annotations: { [DISK_ADVICE_ANNOTATION]: advice } };
  const compact = (list: string): JsonObject[] =>
    itemsAt(spec, list).map((one) => storedFields(one, ['name', 'terminationMessagePolicy', 'resources']));
  const keptSpec = {
    ...storedFields(spec, ['nodeName', 'schedulerName', 'resources']),
    containers: compact('containers'),
    initContainers: compact('initContainers'),
  };
  return { apiVersion, kind, metadata: kept, spec: keptSpec, status };
}

/** Lists a namespace's Warning events from whichever of the two API groups can be read, or is in the files. */
export async function listWarnings(reader: Reader, namespace: string, isExcerpt = false): Promise<Listing> {
  const listing = await listType(reader, WARNING_EVENT, inNamespacesOf([{ namespace }]));
  if (listing.state !== 'unreadable' && !(isExcerpt && !completeObjects(listing, namespace)?.length))
    return listing;
  const core = await listType(reader, CORE_WARNING_EVENT, inNamespacesOf([{ namespace }]));
  if (core.state !== 'read') return listing;
  const objects = core.objects.map(({ object }) => {
    const { involvedObject: regarding, message: note, lastTimestamp: deprecatedLastTimestamp } = object;
    return { object: { ...object, regarding, note, deprecatedLastTimestamp } };
  });
  return { ...core, objects };
}

/** Reads the events that may explain the past slots of these schedules. */
export async function readEvents(
  { store, origin, tick }: Evaluation,
  schedules: readonly ScheduleChanges[],
): Promise<EventIndex> {
  const namespaces = [...new Set(schedules.map(({ key }) => key.namespace))];
  const warnings = await Promise.all(
    namespaces.length > MAX_NAMESPACES
      ? [store.list(WARNING_EVENT, { optional: true, records: 'none' })]
      : namespaces.map((namespace) => listWarnings({ store }, namespace, origin === 'manifests')),
  );
  return indexEvents([listingOf(tick.observed, EVENT), ...warnings].flatMap(objectsIn));
}

/** Collects the pods and events that a first health assessment requests, to read them in a few lists. */
function evidenceReader(
  reader: Reader,
  isExcerpt: boolean,
  onUnread: (what: string, listing: Listing) => void,
) {
  const wantedPods = new Map<string, { namespace: string; label: string; values: Set<string> }>();
  const wantedEvents = new Set<string>();
  const wantedCompletions = new Set<string>();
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
    completions: (namespace) => {
      wantedCompletions.add(namespace);
      requests += 1;
      return [];
    },
  };
  const listPods = async (namespace: string, anyOf: PodSelector) => {
    const listing = await listType(reader, POD, {
      ...inNamespacesOf([{ namespace }]),
      anyOf,
      compact: compactPod,
    });
    onUnread(POD.plural, listing);
    return completeObjects(listing, namespace);
  };
  const listEvents = async (namespace: string) => {
    const listing = await listWarnings(reader, namespace, isExcerpt);
    onUnread(WARNING_EVENT.plural, listing);
    return [namespace, completeObjects(listing, namespace)] as const;
  };
  const listCompletions = async (namespace: string) => {
    const listing = await listType(reader, COMPLETED_EVENT, inNamespacesOf([{ namespace }]));
    return [namespace, objectsIn(listing).filter(isCompletion)] as const;
  };
  async function read(): Promise<Evidence> {
    const pods = new Map(
      await mapLimited([...wantedPods], LISTS_AT_ONCE, async ([id, { namespace, label, values }]) => {
        const byName = new Map<string, KubeObject>();
        for (const rest = [...values]; rest.length > 0;) {
          const anyOf = { label, values: rest.splice(0, VALUES_PER_LIST) };
          const found = await listPods(namespace, anyOf);
          if (found === undefined) return [id, undefined] as const;
          for (const pod of found) byName.set(pod.metadata.name, pod);
        }
        return [id, Map.groupBy(byName.values(), ({ metadata }) => metadata.labels?.[label])] as const;
      }),
    );
    const events = new Map(await mapLimited([...wantedEvents], LISTS_AT_ONCE, listEvents));
    const completions = new Map(await mapLimited([...wantedCompletions], LISTS_AT_ONCE, listCompletions));
    return {
      pods: (namespace, { label, values }) => {
        const byValue = pods.get(`${namespace} ${label}`);
        return byValue && values.flatMap((value) => byValue.get(value) ?? []);
      },
      warnings: (namespace) => events.get(namespace) ?? [],
      completions: (namespace) => completions.get(namespace) ?? [],
    };
  }
  return { asking, requests: () => requests, read };
}

function withInstallCommands(row: ScheduleHealth, installer: Installer): ScheduleHealth {
  const { message, cause, key } = row;
  return {
    ...row,
    message: withInstallCommand(message, installer, key.namespace),
    cause: cause?.map((part) =>
      part.detail ? { ...part, detail: withInstallCommand(part.detail, installer, key.namespace) } : part,
    ),
  };
}

/** Assesses the schedules of `changeSet`. It reads pods, events and, with `logs`, logs only for those that look wrong. */
export async function readHealth(
  session: Session,
  tick: Tick,
  changeSet: ChangeSet,
  options: Pick<HealthInput, 'startsHistory' | 'applied' | 'startErrors'> &
    Pick<Evidence, 'trustsHistory'> &
    NextRunOptions & { readonly logs?: LogOptions | undefined } = {},
): Promise<HealthReadResult> {
  const { origin, history } = session;
  const entries = changeSet.schedules.flatMap(({ key }) => decidedEntry(tick.reconciliation, key) ?? []);
  const unread = new Map<string, string>();
  const onUnread = (what: string, listing: Listing): void => {
    if (listing.state === 'unreadable') unread.set(what, listing.fault?.reason ?? listing.reason);
  };
  const runs = await observeOperatorRuns(session, tick, changeSet);
  for (const [id, listing] of runs) onUnread(id, listing);
  const hasAllRuns = unread.size === 0;
  for (const { healthTypes = [] } of new Set(entries.map(({ kind }) => kind)))
    for (const type of healthTypes) onUnread(type.plural, listingOf(tick.observed, type));
  const observed = new Map([...tick.observed, ...runs]);
  const all = changeSet.schedules.flatMap(({ key }) => tick.reconciliation.entries.get(keyId(key)) ?? []);
  const { problems: startProblems, ...next } = await readNextRuns(
    session,
    { ...tick, observed },
    all,
    options,
  );
  const input = {
    ...tick.reconciliation,
    ...options,
    settings: session.settings,
    changeSet,
    observed,
    startProblems,
    fullyChecked: options.ownScheduler && next.complete,
    storedHistory: history?.get,
    sharesSink: sharedSinkTest(session.config.notifications),
    waitingFor: waitingLookup({ ...tick, now: changeSet.now }),
    isExcerpt: origin === 'manifests',
  };
  const evidence = evidenceReader(session, origin === 'manifests', onUnread);
  const workloads = await readUnnamedWorkloads(withoutDriverJobs(session, tick.kinds, observed), entries);
  const { trustsHistory } = options;
  const logOptions = session.store.readLog && options.logs;
  const logTail = logOptions && (() => undefined);
  const asking = { ...input, evidence: { ...evidence.asking, workloads, logTail, trustsHistory } };
  const first = changeSet.schedules.map((schedule) => {
    const before = evidence.requests();
    return { schedule, row: assessSchedule(schedule, asking), isSuspect: evidence.requests() > before };
  });
  const found = { ...(await evidence.read()), workloads, trustsHistory };
  const suspects = first.filter(({ isSuspect }) => isSuspect).map(({ schedule }) => schedule);
  const informed = await withLogs(session, suspects, logOptions, (schedule, logTail) =>
    assessSchedule(schedule, { ...input, evidence: { ...found, logTail } }),
  );
  const assessed = first.map(({ schedule, row }) => informed.results.get(schedule) ?? row);
  const { rows, observed: staging } = await withStagingProblems(session, input, assessed);
  for (const [id, listing] of [...next.storage, ...staging]) onUnread(id, listing);
  const diagnostics = [...unread].map(
    ([what, reason]): Diagnostic => ({
      code: 'EvidenceUnreadable',
      severity: 'note',
      what: `${what} could not be read, so some problems or their causes may be missing: ${reason}`,
      fix: 'grant the list verb on them, as the current ClusterRole minutehand-read does for the built-in kinds',
    }),
  );
  diagnostics.push(...next.diagnostics, ...informed.diagnostics);
  const installer = options.ownScheduler?.installer ?? installerIn(session.installation);
  const advised = installer ? rows.map((row) => withInstallCommands(row, installer)) : rows;
  return { rows: worstFirst(advised), hasAllRuns, startProblems, diagnostics };
}

/** Reads the staging objects that runs may be waiting for, and adds their errors. Also returns the new lists. */
async function withStagingProblems(
  reader: Reader,
  { entries }: HealthInput,
  rows: readonly ScheduleHealth[],
): Promise<{ readonly rows: readonly ScheduleHealth[]; readonly observed: Observed }> {
  const wanted = rows.filter(mayAwaitStaging).flatMap(({ key }) => {
    const staging = entries.get(keyId(key))?.kind.backups?.storage?.staging;
    return staging ? { type: staging.type, namespace: key.namespace } : [];
  });
  const types = wanted.map(({ type }) => type);
  const observed = await listTypes(reader, types, (type) =>
    inNamespacesOf(wanted.filter((one) => one.type === type)),
  );
  if (observed.size === 0) return { rows, observed };
  const referents = referentsOf(observed);
  const explain = (row: ScheduleHealth): ScheduleHealth => {
    const entry = entries.get(keyId(row.key));
    return entry ? withStagingProblem(row, entry, referents) : row;
  };
  return { rows: rows.map(explain), observed };
}
