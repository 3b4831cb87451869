/** Starts and ends simulated runs, within the concurrency limits of their pools. */

import { createdAt } from '#core/decide/stuck-run.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { ConcurrencyPool } from '#core/run/lifecycle.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { kindsByRun } from './cluster.ts';
import { durationOf } from './duration.ts';
import { countRunningTests, queueDueTests, requestTest } from './restore-tests.ts';
import {
  type PoolState,
  type RunLaunch,
  type SimState,
  type SimulatedSchedule,
  wakeWatchers,
} from './state.ts';
import { addToSetMap } from './wake-queue.ts';

function stateOf({ pools, cluster, input }: SimState, { kind, run }: RunLaunch): PoolState | undefined {
  const pool = input.ignoresPools
    ? undefined
    : kind.lifecycle.queue?.poolOf(run, cluster.referents, input.settings);
  if (pool === undefined) return undefined;
  const state = pools.get(keyId(pool.key)) ?? {
    pool,
    active: [],
    queued: [],
    tests: new Map(),
    lastAdmitted: new Map(),
  };
  pools.set(keyId(pool.key), state);
  return state;
}

/** Returns the current state of the run, unless it is deleted. */
function current({ cluster }: SimState, { kind, run }: RunLaunch): KubeObject | undefined {
  const found = cluster.run(typeId(kind.run), keyId(keyOf(run)));
  return found?.metadata.uid === run.metadata.uid ? found : undefined;
}

function isRunning({ phaseOf }: ScheduleKind, run: KubeObject | undefined): run is KubeObject {
  return run !== undefined && ['pending', 'running'].includes(phaseOf(run));
}

function replace(
  sim: SimState,
  { kind, run }: RunLaunch,
  after: KubeObject | undefined,
  seenAt: Instant,
): void {
  wakeWatchers(sim, sim.cluster.replace(typeId(kind.run), run, after), seenAt);
}

function endAt({ endings, tickAt }: SimState, one: RunLaunch, at: Instant): void {
  addToSetMap(endings, tickAt(at), { ...one, at });
}

function hasCapacity(sim: SimState, state: PoolState, tick: Instant): boolean {
  state.active = state.active.filter((one) => isRunning(one.kind, current(sim, one)));
  return state.active.length + countRunningTests(state, tick) < state.pool.limit;
}

function begin(sim: SimState, one: RunLaunch, tick: Instant): void {
  replace(sim, one, one.kind.lifecycle.begun(one.run, tick), sim.tickAfter(tick));
  endAt(sim, one, instant(tick + Math.max(1, one.seconds)));
}

function recordWait(line: SimulatedSchedule | undefined, pool: ConcurrencyPool, seconds: number): void {
  const known = line?.queued.get(keyId(pool.key)) ?? { runs: 0, longestSeconds: 0 };
  const longestSeconds = Math.max(known.longestSeconds, seconds);
  line?.queued.set(keyId(pool.key), { pool, runs: known.runs + 1, longestSeconds });
}

function isSuperseded({ queued, lastAdmitted }: PoolState, { kind, run, line }: RunLaunch): boolean {
  const slotOf = kind.lifecycle.queue?.collapsibleSlot;
  const slot = slotOf?.(run);
  if (slot === undefined) return false;
  if ((lastAdmitted.get(line) ?? 0) >= slot) return true;
  return queued.some((other) => other.line === line && !other.test && slotOf?.(other.run) !== undefined);
}

/** Starts a run and schedules its end, or queues it if its pool is full. */
export function launchRun(sim: SimState, one: RunLaunch, tick: Instant): void {
  const state = stateOf(sim, one);
  if (state !== undefined && isSuperseded(state, one)) {
    one.line?.recorder.supersedeLastStart();
    replace(sim, one, undefined, sim.tickAfter(tick));
  } else if (state === undefined || hasCapacity(sim, state, tick)) {
    state?.active.push(one);
    begin(sim, one, tick);
  } else {
    state.queued.push({ ...one, since: tick });
    replace(sim, one, one.kind.lifecycle.queue?.parked(one.run) ?? one.run, sim.tickAfter(tick));
  }
}

/** Adds a run that is active at the start. If it is already overdue, its duration starts again. */
function addExistingRun(sim: SimState, one: RunLaunch): void {
  const { from } = sim.input;
  const state = stateOf(sim, one);
  if (state !== undefined && one.kind.phaseOf(one.run) === 'pending') {
    state.queued.push({ ...one, since: from });
    return;
  }
  state?.active.push(one);
  const seconds = Math.max(1, one.seconds);
  const end = (createdAt(one.run) ?? from) + seconds;
  endAt(sim, one, instant(end <= from ? from + seconds : end));
}

/** Starts waiting runs, oldest first. Kopiur has no fixed order: each waiting run retries within a minute. */
export function startQueued(sim: SimState, tick: Instant): void {
  for (const state of sim.pools.values()) {
    queueDueTests(state, tick);
    while (state.queued.length > 0 && hasCapacity(sim, state, tick)) startNext(sim, state, tick);
  }
}

function startNext(sim: SimState, state: PoolState, tick: Instant): void {
  const next = state.queued.shift();
  if (next === undefined) return;
  if (next.test !== undefined) {
    next.test.isQueued = false;
    next.test.endsAt = tick + Math.max(1, next.seconds);
    return;
  }
  const run = current(sim, next);
  if (!isRunning(next.kind, run)) return;
  state.active.push(next);
  state.lastAdmitted.set(next.line, tick);
  if (tick - next.since >= 60) recordWait(next.line, state.pool, tick - next.since);
  begin(sim, { ...next, run }, tick);
}

/** Records the waits that last until the end of the simulation. */
export function recordRemainingWaits({ pools, input }: SimState): void {
  for (const { pool, queued } of pools.values())
    for (const { line, since, test } of queued) if (!test) recordWait(line, pool, input.until - since);
}

/** Schedules the end of each initially active run. A run with an unknown phase never ends. */
export function scheduleInitialRunEnds(sim: SimState, entries: Reconciliation['entries']): void {
  const { input, cluster, schedules, orders } = sim;
  const owners = new Map<KubeObject, SimulatedSchedule | undefined>();
  for (const [id, entry] of entries)
    if (entry.decision) for (const { object } of entry.runs) owners.set(object, schedules.get(id));
  const played = new Set<KubeObject>();
  for (const order of input.played?.orders ?? []) {
    const run = cluster.run(typeId(order.type), keyId(keyOf(order.object)));
    if (run === undefined) continue;
    played.add(run);
    orders?.add({ ...order, object: run }, owners.get(run), input.from);
  }
  for (const [type, kind] of kindsByRun(input.kinds)) {
    for (const run of cluster.runs(type).filter((one) => !played.has(one) && isRunning(kind, one))) {
      const line = owners.get(run);
      const { seconds } = line?.duration ?? durationOf(kind, [], input.durations);
      addExistingRun(sim, { kind, run, line, seconds });
    }
  }
}

/** Finishes the runs that end by this tick. Call it before deciding the tick. */
export function finishDueRuns(sim: SimState, tick: Instant): void {
  const { endings, input } = sim;
  const due = [...(endings.get(tick) ?? [])].sort((a, b) => a.at - b.at);
  endings.delete(tick);
  for (const one of due) {
    const run = current(sim, one);
    if (run === undefined) continue;
    // A terminating run disappears when it stops.
    const isStopped = run.metadata.deletionTimestamp !== undefined;
    replace(
      sim,
      { ...one, run },
      isStopped ? undefined : one.kind.lifecycle.ended(run, one.at, input.end),
      tick,
    );
    if (!isStopped) one.line?.recorder.ended(one.at, input.end === 'succeeded');
    const state = stateOf(sim, one);
    if (state !== undefined && input.end === 'succeeded') requestTest(state, one, tick);
  }
}
