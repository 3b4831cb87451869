import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { readForDrivers } from '#app/tick/read-for-drivers.ts';
import type { ApplyReport } from '#core/change/applied.ts';
import { checkChangeSet } from '#core/change/check.ts';
import type { Settings } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import type { Instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { MANAGED_JOBS } from '#schedules/managed-job/index.ts';
import type { Store } from '#store/port.ts';
import type { MemoryStore } from '#test/fakes/memory-store.ts';
import { Crash } from '#test/fakes/memory-store.ts';
import { advancePods, applyUserAction, type PodEvent, type UserAction } from './scenario.ts';
import { type JobModel, newJobModel } from './world.ts';

const SETTINGS: Settings = {
  graceSeconds: 90,
  defaultTimeZone: 'UTC',
  writers: { 'managed-jobs': 'manage' },
  retention: {},
};
const DRIVERS = [MANAGED_JOBS];

async function decideOn(store: Store, now: Instant) {
  const types = [JOB, EVENT];
  const observed = new Map(
    await Promise.all(types.map(async (type) => [typeId(type), await store.list(type)] as const)),
  );
  const seen = { observed, referents: referentsOf(observed), settings: SETTINGS, now, drivers: DRIVERS };
  const { besides = [], ...live } = await readForDrivers(store, seen);
  const reconciliation = reconcile({ ...seen, ...live, kinds: [] });
  const input = { observed, besides, kinds: [], settings: SETTINGS, drivers: DRIVERS };
  const problems = checkChangeSet(reconciliation.changeSet, input);
  if (problems.length > 0) throw new Error(problems.map(({ what }) => what).join('; '));
  return reconciliation;
}

/** Runs one tick over only the Jobs in the store: read, decide, check, apply. */
export async function tickJobs(store: Store, now: Instant): Promise<ApplyReport> {
  return applyChangeSet(store, await decideOn(store, now));
}

/** Wraps the store so that every write after the first `writes` throws a Crash. */
function dyingAfter(store: Store, writes: number): Store {
  let left = writes;
  async function write<T>(run: () => Promise<T>): Promise<T> {
    if (left <= 0) throw new Crash('after the write');
    left -= 1;
    return run();
  }
  return {
    ...store,
    create: (...asked) => write(() => store.create(...asked)),
    applyStatus: (...asked) => write(() => store.applyStatus(...asked)),
    removeFinalizers: (...asked) => write(() => store.removeFinalizers(...asked)),
    delete: (...asked) => write(() => store.delete(...asked)),
  };
}

export async function tickKilled(store: Store, now: Instant, writes: number): Promise<void> {
  try {
    await tickJobs(dyingAfter(store, writes), now);
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
  }
}

const MOST_TICKS = 12;

/** Runs ticks until one writes nothing. Pods do not change in between. */
export async function tickUntilIdle(store: Store, now: Instant): Promise<void> {
  for (let tick = 0; tick < MOST_TICKS; tick++) {
    const report = await tickJobs(store, now);
    const refused = report.diagnostics.map(({ what }) => what);
    if (refused.length > 0) throw new Error(refused.join('; '));
    if (report.works.length === 0) return;
  }
  throw new Error('it never comes to rest');
}

function ofKind(store: MemoryStore, kind: string): readonly KubeObject[] {
  return store.objects().filter((object) => object.kind === kind);
}

/** Applies one minute of pod events and user actions to the store. */
export function advanceMinute(
  store: MemoryStore,
  fates: readonly PodEvent[],
  deed: UserAction,
  now: Instant,
): void {
  const [job] = ofKind(store, 'Job');
  const pods = ofKind(store, 'Pod');
  if (job === undefined) return;
  const world: JobModel = {
    ...newJobModel({}),
    job,
    pods: new Map(pods.map((pod) => [pod.metadata.name, pod])),
  };
  const moved = applyUserAction(advancePods(world, fates, now), deed, now);
  for (const pod of pods) {
    const after = moved.pods.get(pod.metadata.name);
    if (after === undefined) store.remove(keyOf(pod));
    else if (after !== pod) store.put(after);
  }
  if (moved.job !== job) store.put(moved.job);
}

/** Returns the state of Jobs and pods, without the values that differ between test runs. */
export function storedState(store: MemoryStore): readonly unknown[] {
  return store
    .objects()
    .filter(({ kind }) => kind === 'Job' || kind === 'Pod')
    .map((object) => {
      const { annotations, finalizers, deletionTimestamp } = object.metadata;
      const { ['minutehand.dev/owner-uid']: _owner, ...marks } = annotations ?? {};
      return { id: keyId(keyOf(object)), marks, finalizers, deletionTimestamp, status: object.status };
    });
}
