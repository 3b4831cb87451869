/** Reads what `nextRun` asks for from a store. */

import type { NextRunInput, OpenSchedule, StartProblems } from '#analysis/next-run/next-run.ts';
import { mayRun, nextRun, rehearsingDriver } from '#analysis/next-run/next-run.ts';
import type { Scheduler } from '#analysis/next-run/scheduler.ts';
import type { Session } from '#app/load/session.ts';
import { referred } from '#app/tick/read-for-drivers.ts';
import type { Tick } from '#app/tick/tick.ts';
import { typeForLookup } from '#core/checks/absent-referent.ts';
import type { Driver, Live, LiveObject, LiveReference } from '#core/kind/driver.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { builtInResource } from '#core/object/built-in-resources.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { NO_LIVE_READS } from '#core/reconcile/orders.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Store } from '#store/port.ts';
import { readScheduler } from './read-scheduler.ts';

const AT_ONCE = 8;

export interface NextRunOptions {
  /** Set by a tick. Its account cannot get Secrets and the like, so it does not ask for them. */
  readonly ownScheduler?: Scheduler;
  /** How far to follow a schedule: through the lists that were read, to its application, or to its Job (default). */
  readonly depthOf?: (schedule: KubeObject) => 'lists' | 'application' | 'job';
}

export interface NextRunReading {
  readonly problems: StartProblems;
  /** Names the kinds that could not be read. */
  readonly diagnostics: readonly Diagnostic[];
}

const CLUSTER_SCOPED = [
  resourceType('scheduling.k8s.io', 'v1', 'PriorityClass', 'priorityclasses', { namespaced: false }),
  resourceType('storage.k8s.io', 'v1', 'StorageClass', 'storageclasses', { namespaced: false }),
];

async function readObject(store: Store, reference: LiveReference): Promise<LiveObject> {
  const type = CLUSTER_SCOPED.find((one) => typeId(one) === typeId(reference));
  const found = await (type ? store.get(type, { ...reference, namespace: '' }) : store.find(reference));
  // Every cluster has the built-in kinds, even if a proxy hides their discovery.
  const isHidden = found.state === 'unserved' && builtInResource(reference.group, reference.kind);
  return found.state === 'failed' || isHidden ? NO_LIVE_READS.object(reference) : found;
}

/** Collects the lookups of one pass, to read them before the next. */
function liveReader(store: Store) {
  const wanted: (readonly [id: string, read: () => Promise<unknown>])[] = [];
  const unreadKinds = new Set<string>();
  function deferred<Reference, Value>(
    unread: (one: Reference) => Value,
    read: (one: Reference) => Promise<Value>,
  ) {
    const known = new Map<string, Value>();
    return (reference: Reference): Value => {
      const id = JSON.stringify(reference);
      if (!known.has(id)) wanted.push([id, async () => known.set(id, await read(reference))]);
      return known.get(id) ?? unread(reference);
    };
  }
  const live: Live = {
    object: deferred(NO_LIVE_READS.object, async (one) => {
      const found = await readObject(store, one);
      if (found.state === 'failed') unreadKinds.add(one.kind);
      return found;
    }),
    labelled: deferred(NO_LIVE_READS.labelled, async (one) => referred(await store.listLabelled(one), one)),
  };
  const read = () => mapLimited([...new Map(wanted.splice(0)).values()], AT_ONCE, (one) => one());
  return { live, read, wanted, unreadKinds };
}

export async function readNextRuns(
  session: Session,
  { observed, settings }: Tick,
  entries: readonly OpenSchedule[],
  { ownScheduler, depthOf }: NextRunOptions = {},
): Promise<NextRunReading> {
  const { store, now, origin, ref } = session;
  const { drivers } = session.ports;
  const problems = new Map<string, readonly StartProblem[]>();
  let open = entries.filter((entry) => mayRun(entry, { drivers, settings }));
  if (open.length === 0) return { problems, diagnostics: [] };
  const reader = liveReader(store);
  const input: NextRunInput = {
    ...{ observed, settings, now, drivers },
    referents: referentsOf(observed),
    scheduler: ownScheduler ?? (await readScheduler(session)),
    live: NO_LIVE_READS,
    // Files that have some classes or strategies are taken to have all.
    isAbsent: (key) =>
      origin === 'cluster'
        ? key.namespace !== '' || observed.has(typeId(key))
        : key.namespace === '' && objectsOf(observed, typeForLookup(key)).length > 0,
    findNeeded: ref.kind === 'cluster' && !ownScheduler ? reader.live.object : undefined,
  };
  const live = input.findNeeded ? reader.live : { ...NO_LIVE_READS, object: reader.live.object };
  const withApplication = { ...input, live };
  const inputs = { lists: input, application: withApplication, job: withApplication };
  const depth = ({ schedule }: OpenSchedule) => depthOf?.(schedule.object) ?? 'job';
  while (open.length > 0) {
    open = open.filter((entry) => {
      const asked = reader.wanted.length;
      problems.set(keyId(keyOf(entry.schedule.object)), nextRun(entry, inputs[depth(entry)]).problems);
      return reader.wanted.length > asked;
    });
    await reader.read();
    const rendered = open.filter((one) => depth(one) === 'job');
    inputs.job = { ...withApplication, ...(await loadTemplatesFor(rendered, drivers)) };
  }
  const kinds = input.findNeeded ? [...reader.unreadKinds].sort() : [];
  const what = `the next runs were checked without the objects of these kinds, which could not be read: ${kinds.join(', ')}`;
  return {
    problems,
    diagnostics: kinds.length === 0 ? [] : [{ code: 'EvidenceUnreadable', severity: 'note', what }],
  };
}

export async function loadTemplatesFor(schedules: readonly OpenSchedule[], drivers: readonly Driver[]) {
  const [driver] = schedules.flatMap(({ kind }) => rehearsingDriver(kind, drivers) ?? []);
  return driver?.loadTemplates?.();
}
